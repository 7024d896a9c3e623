/** The entry point of the parser: turns source text into a syntax tree and a list of errors. */

import type { Declaration, Program, Span } from "../syntax/ast.ts";
import { errorAt, type LanguageError, type ReportError, sortErrors } from "../syntax/errors.ts";
import { tokenize } from "../syntax/lexer.ts";
import { retagToken } from "../syntax/tokens.ts";
import { reportExcessNesting } from "./nesting.ts";
import { parseDeclarationWithRecovery } from "./read-declaration.ts";
import { splitDeclarations } from "./split-tokens.ts";

export interface ParseResult {
  /** If there are errors, as much as could be parsed. */
  readonly program: Program;
  /** Every syntax error, in the order of the text. */
  readonly errors: readonly LanguageError[];
}

/** The limit on the length of a program, in characters. It is hundreds of times the length of those that people write. */
const MAX_CHARACTERS = 1_000_000;

/** The program that `source` spells, in time linear in its length. Never throws: whatever is wrong is in `errors`. */
export function parseProgram(source: string, file: string): ParseResult {
  const errors: LanguageError[] = [];
  const report: ReportError = (at, message, hint) => {
    errors.push(errorAt({ file, source }, at, message, hint));
  };
  const result = (declarations: readonly Declaration[]): ParseResult => ({
    program: { file, source, declarations },
    errors: sortErrors(errors),
  });
  if (source.length > MAX_CHARACTERS) {
    const [most, length] = [MAX_CHARACTERS, source.length].map((count) => count.toLocaleString("en"));
    const start = { start: 0, end: 1, line: 1, column: 1 };
    report(start, `this program has ${length} characters, more than ${most}`, "split it up");
    return result([]);
  }
  const binary = findBinaryCharacter(source);
  if (binary !== undefined) {
    report(binary, "this is not a text file (UTF-8)", "save it as UTF-8");
    return result([]);
  }
  const { tokens, damaged } = tokenize(source, report);
  if (reportExcessNesting(tokens, report)) return result([]);
  const reportUnlessDamaged: ReportError = (at, message, hint) => {
    if (!damaged.has(at.line)) report(at, message, hint);
  };
  const end = tokens.at(-1)!;
  const pieces = splitDeclarations(tokens.slice(0, -1));
  const declarations = pieces.flatMap((piece, i) => {
    const next = pieces[i + 1];
    const first = next?.tokens[0];
    return (
      parseDeclarationWithRecovery(
        piece,
        first === undefined ? end : retagToken(next?.kind ?? "stop", first),
        reportUnlessDamaged,
      ) ?? []
    );
  });
  return result(declarations);
}

/** The place of the first character that marks a binary file: a NUL, or U+FFFD, which stands for bytes that are not UTF-8. */
function findBinaryCharacter(source: string): Span | undefined {
  const start = source.search(/[\0\ufffd]/);
  if (start < 0) return undefined;
  const lines = source.slice(0, start).split("\n");
  return { start, end: start + 1, line: lines.length, column: lines.at(-1)!.length + 1 };
}
