/** Splits the token stream into declarations and members, so that each is parsed on its own. */

import { nearestTo } from "../../schema/plain/suggestion.ts";
import { as, declarationWords, type Token } from "../syntax/tokens.ts";

/** The tokens of one declaration. */
export interface Piece {
  /** The word that it begins with, or would begin with if that were not misspelt; none if nobody knows what it is. */
  readonly kind: string | undefined;
  readonly tokens: readonly Token[];
  /** Closing braces without which it can be. */
  readonly superfluous: readonly Token[];
}

/** The words that always begin a member. `var` does so only outside bodies, since some users write it there by mistake. */
const memberStarts: ReadonlySet<string> = new Set(["shared", "method", "proc"]);

export const hasMembers = (kind: string | undefined): boolean => kind === "ADO" || kind === "DApp";

/** The tokens cut into declarations, without the closing braces that are too many. A declaration begins at one of its words,
 *  misspelt or not; what follows the end of one and begins no other is a piece by itself. */
export function splitDeclarations(tokens: readonly Token[]): Piece[] {
  /** `records` counts the braces that are open of records in the head of a DApp. */
  type Open = Piece & { tokens: Token[]; superfluous: Token[]; depth: number; records: number };
  const pieces: Open[] = [];
  let isOver = true;
  for (const [i, token] of tokens.entries()) {
    let piece = pieces.at(-1);
    const kind: string | undefined = isLocal(token, piece)
      ? undefined
      : kindOf(token, isOver ? tokens[i + 1] : undefined);
    const isMember = memberStarts.has(token.kind) || token.kind === "var";
    if (piece !== undefined && kind === undefined && isMember && hasMembers(piece.kind)) {
      // At depth 0, either the brace before is one too many, or the first one is missing.
      if (isOver) piece.superfluous.push(piece.tokens.pop()!);
      if (piece.depth === 0) piece.depth = 1;
      piece.records = 0;
    } else if (piece !== undefined && kind === undefined && isOver && token.kind === "}") {
      if (piece.kind !== undefined) piece.superfluous.push(token);
      continue;
    } else if (piece === undefined || kind !== undefined || (isOver && piece.kind !== undefined)) {
      piece = { kind, tokens: [], superfluous: [], depth: 0, records: 0 };
      pieces.push(piece);
    }
    piece.tokens.push(kind === "import" ? as(kind, token) : token);
    const isInHead = piece.kind === "DApp" && piece.depth === 0;
    if (isInHead && (piece.records > 0 || (token.kind === "{" && beginsRecord(tokens, i)))) {
      if (token.kind === "{") piece.records++;
      if (token.kind === "}") piece.records--;
      continue;
    }
    if (token.kind === "{") piece.depth++;
    if (token.kind === "}") piece.depth = Math.max(0, piece.depth - 1);
    isOver = piece.depth === 0 && endsOf(piece.kind).includes(token.kind);
  }
  // Where no other brace closes the declaration, the members behind it are what is wrong, and the rest is whole.
  for (const piece of pieces) if (piece.depth > 0) piece.tokens = piece.tokens.concat(piece.superfluous);
  return pieces;
}

/** Whether the token opens the fields of a record, `{ ts: 1 }`, and not a body. */
function beginsRecord(tokens: readonly Token[], at: number): boolean {
  const [before, brace, field, sign] = tokens.slice(at - 1, at + 3).map(({ kind }) => kind);
  return before === "name" && brace === "{" && field === "name" && sign === ":";
}

/** Whether `const` declares a local, as in other languages: it stands in a body, and further to the right than the declaration. */
function isLocal({ kind, span }: Token, piece: (Piece & { readonly depth: number }) | undefined): boolean {
  return kind === "const" && (piece?.depth ?? 0) > 1 && span.column > piece!.tokens[0]!.span.column;
}

/** The kind of declaration that begins with a word; one that is misspelt counts only where `next`, which follows, is a name,
 *  and `import`, which is a name elsewhere, where a path follows. */
function kindOf({ kind, text }: Token, next: Token | undefined): string | undefined {
  if (declarationWords.includes(kind)) return kind;
  if (text === "import" && next?.kind === "string") return text;
  return kind === "name" && next?.kind === "name" ? nearestTo(text, declarationWords) : undefined;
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
export function splitMembers(tokens: readonly Token[]): Token[][] {
  const pieces: Token[][] = [[]];
  let depth = 0;
  for (const token of tokens) {
    if (memberStarts.has(token.kind) || (token.kind === "var" && depth === 1)) pieces.push([]);
    pieces.at(-1)!.push(token);
    if (token.kind === "{") depth++;
    if (token.kind === "}") depth--;
  }
  return pieces;
}
