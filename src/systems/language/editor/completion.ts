/** Completions for a position in a program. */

import { LIVENESS_CLAIM_KINDS } from "../syntax/ast.ts";
import { tokenize } from "../syntax/lexer.ts";
import { builtInClientFlags, builtInFunctionNames, builtInOperations } from "../syntax/names.ts";
import { reservedWords } from "../syntax/tokens.ts";
import type { TypedProgram } from "../types/typed.ts";
import { memberDefinitionsAt, nameWithEnclosingSyntaxAt, receiverTypeOf } from "./definition.ts";

/** The text that may be missing after a name that is being typed. */
const ENDINGS = ["", ";", "();", ");", ") {}", " given clients = 1;"];

const WORDS_OF_PROOFS = [
  "invariant",
  "assert",
  "effect",
  "fresh",
  "done",
  "answer",
  "has",
  "issued",
  "pending",
];

/** Behind a dot, the members of what stands before it; elsewhere all words and names.  @param read reads another text in place of `source` */
export function completionsAt(
  source: string,
  offset: number,
  read: (text: string) => TypedProgram,
): string[] {
  const before = source.slice(0, offset);
  const isBehindDot = /(?<!\.)\.\w*$/.test(before);
  for (const ending of isBehindDot ? ENDINGS : []) {
    const typed = read(`${before}_${ending}${source.slice(offset)}`);
    const place = nameWithEnclosingSyntaxAt(typed, offset);
    const members = place && memberDefinitionsAt(typed, place);
    if (place === undefined || members === undefined) continue;
    const isCall = place.procedure !== undefined && receiverTypeOf(typed, place)?.kind === "object";
    return [...members.map(({ name }) => name.text), ...(isCall ? builtInOperations : [])];
  }
  return completionsIn(read(source).program.source);
}

/** Words of the language, of imports and of theorems, and every name that the program has; it need not be whole. */
function completionsIn(source: string): string[] {
  const { tokens } = tokenize(source, () => {});
  const names = tokens.flatMap(({ kind, text }) => (kind === "name" ? [text] : []));
  return [
    ...new Set([
      ...reservedWords,
      "abort",
      ...WORDS_OF_PROOFS,
      ...CONTEXTUAL_KEYWORDS,
      ...builtInFunctionNames,
      ...builtInClientFlags,
      ...names,
    ]),
  ].sort();
}

/** Ordinary names elsewhere. */
export const CONTEXTUAL_KEYWORDS: readonly string[] = [
  ...LIVENESS_CLAIM_KINDS,
  "import",
  "implements",
  "returns",
  "always",
  "never",
  "sometimes",
  "given",
  "each",
  "client",
  "clients",
  "calls",
  "times",
  "crashes",
  "lost",
  "late",
  "fails",
  "then",
  "over",
];
