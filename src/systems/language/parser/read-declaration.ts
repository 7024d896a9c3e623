/** Runs the parsers on one declaration and recovers from errors between its members. */

import type {
  AdoDeclaration,
  DappDeclaration,
  Declaration,
  InvariantDeclaration,
  Procedure,
  VariableDeclaration,
} from "../syntax/ast.ts";
import type { ReportError } from "../syntax/errors.ts";
import { declarationKeywords, type Token, tokenKindLabel } from "../syntax/tokens.ts";
import { isWithinNestingLimit } from "./nesting.ts";
import {
  parseAdoHead,
  parseDappHead,
  parseDeclaration,
  parseProcedure,
  parseVariable,
} from "./parse-declaration.ts";
import { parseInvariant } from "./parse-statement.ts";
import { type DeclarationTokens, isAdoOrDappKeyword, splitMemberTokens } from "./split-tokens.ts";
import { ParseAborted, TokenReader } from "./token-reader.ts";

/**
 * Parses one declaration; `next` is the token after it. The members of an ADO or a DApp are parsed one by one, so that an error in
 * one does not hide errors in the others.
 */
export function parseDeclarationWithRecovery(
  piece: DeclarationTokens,
  next: Token,
  report: ReportError,
): Declaration | undefined {
  const { kind, tokens, superfluous } = piece;
  const reader = new TokenReader([...tokens, next], report);
  const declarations = declarationKeywords.map(tokenKindLabel);
  if (reader.next.kind !== kind) reader.complain("declaration", ...declarations);
  if (kind === undefined) return undefined;
  const members = isAdoOrDappKeyword(kind) ? new MemberReader(piece, next, report) : undefined;
  const read = members ? members.read() : tryParse(() => parseDeclaration(reader, kind));
  const declaration = read && isWithinNestingLimit(read, report) ? read : undefined;
  if ((members ?? reader).missesBrace) return declaration;
  for (const { span } of superfluous) {
    report(span, "there is one `}` too many", "take it out, or open what it closes");
  }
  return declaration;
}

/** The result of `read`, or `undefined` if it meets unreadable text. */
function tryParse<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ParseAborted) return undefined;
    throw error;
  }
}

/** For each keyword of an ADO's members, the one that a DApp uses instead, and the reverse. */
const counterparts = new Map([
  ["shared", "var"],
  ["method", "proc"],
  ["var", "shared"],
  ["proc", "method"],
]);

/** Reads an ADO or a DApp. */
class MemberReader {
  missesBrace = false;
  readonly #owner: "ADO" | "DApp";
  readonly #piece: DeclarationTokens;
  readonly #next: Token;
  readonly #report: ReportError;
  readonly #variables: VariableDeclaration[] = [];
  readonly #procedures: Procedure[] = [];
  readonly #invariants: InvariantDeclaration[] = [];
  readonly #procedureNames: ReadonlySet<string>;

  constructor(piece: DeclarationTokens, next: Token, report: ReportError) {
    this.#owner = piece.kind === "ADO" ? "ADO" : "DApp";
    this.#piece = piece;
    this.#next = next;
    this.#report = report;
    this.#procedureNames = new Set(
      piece.tokens.flatMap(({ text }, i) => (piece.tokens[i - 1]?.kind === "proc" ? text : [])),
    );
  }

  read(): AdoDeclaration | DappDeclaration | undefined {
    const { tokens } = this.#piece;
    const [head, ...members] = splitMemberTokens(tokens);
    const isAdo = this.#owner === "ADO";
    const read = this.#readPart(head!, members[0], (reader) =>
      isAdo
        ? ({ kind: "ado", ...parseAdoHead(reader) } as const)
        : ({ kind: "dapp", ...parseDappHead(reader) } as const),
    );
    members.forEach((member, i) => {
      this.#readPart(member, members[i + 1], (reader) => this.#readMember(reader));
    });
    if (read === undefined) return undefined;
    const first = tokens[0]!.span;
    const span = { ...first, end: tokens.at(-1)!.span.end };
    const variables = this.#variables;
    const procedures = this.#procedures;
    if (read.kind === "ado") return { ...read, fields: variables, methods: procedures, span };
    return {
      ...read,
      variables,
      procedures,
      ...(this.#invariants.length > 0 && { invariants: this.#invariants }),
      span,
    };
  }

  /** Parses the head or one member with `read`. After the last member it also expects the closing brace. */
  #readPart<T>(
    tokens: readonly Token[],
    following: readonly Token[] | undefined,
    read: (reader: TokenReader) => T,
  ) {
    const reader = new TokenReader(
      [...tokens, following?.[0] ?? this.#next],
      this.#report,
      this.#procedureNames,
    );
    const found = tryParse(() => {
      const part = read(reader);
      const isLast = following === undefined;
      if (isLast && reader.takeIf("}") === undefined) this.#failAfterMember(reader);
      if (!reader.isOver) this.#failAfterMember(reader);
      return part;
    });
    this.missesBrace ||= reader.missesBrace;
    return found;
  }

  #failAfterMember(reader: TokenReader): never {
    const members = this.#owner === "ADO" ? ["`shared`", "`method`"] : ["`var`", "`proc`"];
    return reader.fail(this.#owner === "ADO" ? "ado" : "dapp", ...members, "`}`");
  }

  #readMember(reader: TokenReader): void {
    if (reader.isWord("invariant")) {
      const invariant = parseInvariant(reader);
      const hint = "move it into the DApp, and name the object there: `invariant o.field >= 0;`";
      if (this.#owner === "ADO") this.#report(invariant.span, "an ADO has no invariants", hint);
      this.#invariants.push(invariant);
      return;
    }
    const { kind, text, span } = reader.take();
    const isForeign = (kind === "var" || kind === "proc") === (this.#owner === "ADO");
    if (isForeign) {
      const whose = this.#owner === "ADO" ? "a DApp" : "an ADO";
      this.#report(span, `\`${text}\` belongs into ${whose}`, `write \`${counterparts.get(kind)}\` instead`);
    }
    if (kind === "shared" || kind === "var") this.#variables.push(parseVariable(reader));
    else this.#procedures.push(parseProcedure(reader));
  }
}
