/** Defines the language's tokens, keywords and punctuation. */

import type { Span } from "./ast.ts";

/** One word, sign or value of a program. */
export interface Token {
  /** A keyword or sign is its own kind. `stop` ends a text; a declaration stops where the next begins. */
  readonly kind: string;
  /** As it is written. */
  readonly text: string;
  readonly span: Span;
}

/** The words that no name can be. Those of theorems (`given`, `each`, …) are ordinary names elsewhere. */
export const reservedWords: ReadonlySet<string> = new Set([
  ...[
    "ADO",
    "DApp",
    "enum",
    "record",
    "const",
    "shared",
    "method",
    "var",
    "proc",
    "theorem",
    "counterexample",
  ],
  ...["if", "else", "while", "for", "in", "break", "continue", "return", "this", "true", "false", "None"],
  ...["Some", "FAIL", "me", "request", "any", "option", "forall", "exists"],
]);

/** The signs of the language. */
export const operatorsAndPunctuation: readonly string[] = [
  ...["{", "}", "(", ")", "[", "]", ";", ",", ":=", ":", "...", "..", "."],
  ...["==>", "==", "!=", "<=", ">=", "<", ">", "=", "||", "&&", "|", "!!", "!", "?", "+", "-", "*", "/", "%"],
];

/** The words that begin a declaration. */
export const declarationKeywords = ["ADO", "DApp", "enum", "record", "const", "theorem", "counterexample"];

/** A kind of token as messages name it. */
export function tokenKindLabel(kind: string): string {
  return { name: "a name", number: "a number", string: "a string" }[kind] ?? `\`${kind}\``;
}

/** A token taken for one of another kind. */
export function retagToken(kind: string, { text, span }: Token): Token {
  return { kind, text, span };
}

/** Which numbers there are, written or computed: those of which every one has a value of its own. */
export const numberRangeHint = `numbers go from -${Number.MAX_SAFE_INTEGER} to ${Number.MAX_SAFE_INTEGER}`;
