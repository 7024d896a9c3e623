/** What can be written at a place of a program, as far as its names tell. */

import { tokenize } from "../syntax/lexer.ts";
import { words } from "../syntax/tokens.ts";

/** Words of the language, of imports and of theorems, and every name that the program has; it need not be whole. */
export function completionsIn(source: string): string[] {
  const { tokens } = tokenize(source, () => {});
  const names = tokens.flatMap(({ kind, text }) => (kind === "name" ? [text] : []));
  return [...new Set([...words, ...WORDS_IN_PLACES, ...names])].sort();
}

/** Ordinary names elsewhere. */
const WORDS_IN_PLACES = [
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
  "fails",
  "then",
  "over",
];
