/** The parts of a program that an editor colours. The lexer finds them, so the program need not be whole. */

import { tokenize } from "../syntax/lexer.ts";
import { declarationKeywords, reservedWords, type Token } from "../syntax/tokens.ts";
import { basicTypes } from "../types/checker-state.ts";
import { CONTEXTUAL_KEYWORDS } from "./completion.ts";

/** As the Language Server Protocol calls them. */
export const SEMANTIC_TOKEN_TYPES = [
  "keyword",
  "string",
  "number",
  "variable",
  "comment",
  "type",
  "function",
] as const;
type Colour = (typeof SEMANTIC_TOKEN_TYPES)[number];

/** A part of one line. */
export interface SemanticToken {
  readonly start: number;
  readonly length: number;
  readonly colour: Colour;
}

const TYPE_WORDS = ["ADO", "DApp", "enum", "record"];
const THEOREM_WORDS = ["theorem", "counterexample"];
const BEFORE_STATEMENT = ["{", "}", ";"];

/** @param declarations a text that declares the types: the program with what it imports */
export function semanticTokensOf(source: string, declarations = source): SemanticToken[] {
  const types = new Set(
    tokenize(declarations, () => {}).tokens.flatMap(({ kind }, i, all) =>
      TYPE_WORDS.includes(kind) ? [all[i + 1]!.text] : [],
    ),
  );
  const { tokens } = tokenize(source, () => {});
  const procedures = tokens.flatMap(({ text }, i) => (tokens[i - 1]?.kind === "proc" ? text : []));
  const beginsStatement = (word: string, after: string): boolean => {
    if (word === "abort" || word === "effect") return after === ";";
    const isName = [":=", "=", ".", "["].includes(after) || (after === "(" && procedures.includes(word));
    return (word === "invariant" || word === "assert") && !isName;
  };
  let isInTheorem = false;
  const colourOf = ({ kind, text }: Token, before = "", after = ""): Colour | undefined => {
    if (kind === "string" || kind === "number") return kind;
    if (reservedWords.has(kind) || (text === "import" && after === "string")) return "keyword";
    if (kind !== "name") return undefined;
    if (BEFORE_STATEMENT.includes(before) && beginsStatement(text, after)) return "keyword";
    if (text === "fresh" && after === "name") return "keyword";
    if (before !== "." && (types.has(text) || basicTypes.has(text))) return "type";
    if (after === "(" || THEOREM_WORDS.includes(before)) return "function";
    return isInTheorem && before !== "." && CONTEXTUAL_KEYWORDS.includes(text) ? "keyword" : "variable";
  };
  const found: SemanticToken[] = [];
  for (const [i, token] of tokens.entries()) {
    const { start, end } = token.span;
    const from = tokens[i - 1]?.span.end ?? 0;
    // Between tokens there are only blanks and comments.
    for (const line of source.slice(from, start).matchAll(/\S.*/g))
      found.push({ start: from + line.index, length: line[0].length, colour: "comment" });
    if (declarationKeywords.includes(token.kind)) isInTheorem = THEOREM_WORDS.includes(token.kind);
    const colour = colourOf(token, tokens[i - 1]?.kind, tokens[i + 1]?.kind);
    if (colour !== undefined) found.push({ start, length: end - start, colour });
  }
  return found;
}
