/** Splits the token stream into declarations and members, so that each is parsed on its own. */

import { closestSpelling } from "../../../base/suggestion.ts";
import { declarationKeywords, retagToken, type Token } from "../syntax/tokens.ts";

/** The tokens of one declaration. */
export interface DeclarationTokens {
  /** The word that it begins with, or would begin with if that were not misspelt; none if nobody knows what it is. */
  readonly kind: string | undefined;
  readonly tokens: readonly Token[];
  /** The closing braces that it has too many of. */
  readonly superfluous: readonly Token[];
}

/** The words that always begin a member. `var` does so only outside bodies, since some users write it there by mistake. */
const memberStarts: ReadonlySet<string> = new Set(["shared", "method", "proc"]);

export const isAdoOrDappKeyword = (kind: string | undefined): boolean => kind === "ADO" || kind === "DApp";

/** A piece that is being read. */
class OpenPiece implements DeclarationTokens {
  readonly kind: string | undefined;
  tokens: Token[] = [];
  readonly superfluous: Token[] = [];
  /** How many of its braces are open. */
  depth = 0;
  /** Whether its latest token ends it. */
  isOver = false;
  /** The open braces of records in the head of a DApp, which `depth` leaves out. */
  #records = 0;

  constructor(kind: string | undefined) {
    this.kind = kind;
  }

  add(token: Token, opensRecord: boolean): void {
    this.tokens.push(token);
    const change = Number(token.kind === "{") - Number(token.kind === "}");
    if (this.kind === "DApp" && this.depth === 0 && (this.#records > 0 || opensRecord)) {
      this.#records += change;
      return;
    }
    this.depth = Math.max(0, this.depth + change);
    this.isOver = this.depth === 0 && endsOf(this.kind).includes(token.kind);
  }

  /** At depth 0, either the brace before the member is one too many, or the first one is missing. */
  beginMember(): void {
    if (this.isOver) this.superfluous.push(this.tokens.pop()!);
    this.depth = Math.max(1, this.depth);
    this.#records = 0;
  }
}

/**
 * Cuts the tokens into declarations, and sets superfluous closing braces aside. A declaration begins at its keyword, even a
 * misspelt one. Tokens between two declarations are a piece by themselves.
 */
export function splitDeclarations(tokens: readonly Token[]): DeclarationTokens[] {
  const pieces: OpenPiece[] = [];
  for (const [i, token] of tokens.entries()) {
    const last = pieces.at(-1);
    const next = (last?.isOver ?? true) ? tokens[i + 1] : undefined;
    const kind = isLocal(token, last) ? undefined : kindOf(token, next);
    const isMember = memberStarts.has(token.kind) || token.kind === "var";
    if (last === undefined || kind !== undefined) pieces.push(new OpenPiece(kind));
    else if (isMember && isAdoOrDappKeyword(last.kind)) last.beginMember();
    else if (last.isOver && token.kind === "}") {
      if (last.kind !== undefined) last.superfluous.push(token);
      continue;
    } else if (last.isOver && last.kind !== undefined) pieces.push(new OpenPiece(undefined));
    pieces.at(-1)!.add(kind === "import" ? retagToken(kind, token) : token, beginsRecord(tokens, i));
  }
  // If no other brace closes a declaration, the mistake is in the members behind its end.
  for (const piece of pieces) if (piece.depth > 0) piece.tokens = piece.tokens.concat(piece.superfluous);
  return pieces;
}

/** Whether the token opens the fields of a record, `{ ts: 1 }`, and not a body. */
function beginsRecord(tokens: readonly Token[], at: number): boolean {
  return ["name", "{", "name", ":"].every((kind, i) => tokens[at - 1 + i]?.kind === kind);
}

/** Whether `const` declares a local, as in other languages: it stands in a body, and further to the right than the declaration. */
function isLocal({ kind, span }: Token, piece: OpenPiece | undefined): boolean {
  return kind === "const" && (piece?.depth ?? 0) > 1 && span.column > piece!.tokens[0]!.span.column;
}

/** The kind of declaration that begins with a word; one that is misspelt counts only where `next`, which follows, is a name,
 *  and `import`, which is a name elsewhere, where a path follows. */
function kindOf({ kind, text }: Token, next: Token | undefined): string | undefined {
  if (declarationKeywords.includes(kind)) return kind;
  if (text === "import" && next?.kind === "string") return text;
  return kind === "name" && next?.kind === "name" ? closestSpelling(text, declarationKeywords) : undefined;
}

/** The tokens that end a declaration of this kind, outside braces. */
function endsOf(kind: string | undefined): readonly string[] {
  switch (kind) {
    case undefined:
      return ["}", ";"];
    case "import":
    case "const":
    case "theorem":
    case "counterexample":
      return [";"];
    default:
      return ["}"];
  }
}

/** The head of an ADO or DApp, then its members. */
export function splitMemberTokens(tokens: readonly Token[]): Token[][] {
  const pieces: Token[][] = [[]];
  let depth = 0;
  for (const [i, token] of tokens.entries()) {
    const isInvariant = token.text === "invariant" && ["{", "}", ";"].includes(tokens[i - 1]?.kind ?? "");
    if (memberStarts.has(token.kind) || ((token.kind === "var" || isInvariant) && depth === 1))
      pieces.push([]);
    pieces.at(-1)!.push(token);
    if (token.kind === "{") depth++;
    if (token.kind === "}") depth--;
  }
  return pieces;
}
