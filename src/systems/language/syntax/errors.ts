/** Locates, sorts and formats the errors of a program. */

import type { Program, Span } from "./ast.ts";

/** What is wrong with a program, where, and what to write instead. Carries its own source line, so that it can be
 *  shown without the file. `line` and `column` count from 1; `length` is that of the part to underline. */
export interface LanguageError {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly length: number;
  readonly message: string;
  readonly hint?: string;
  readonly sourceLine: string;
}

/** An error that a program runs into, such as a FAIL where a value is wanted. Its message is that of {@link formatError}. */
export class ProgramError extends Error {
  /** `file:line:column` */
  get place(): string | undefined {
    return /^(.*?:\d+:\d+): /.exec(this.message)?.[1];
  }
}

/** Where the text of a program comes from. */
export type ProgramSource = Pick<Program, "file" | "source" | "imported">;

/** The file in which a place of a program is written. */
export function fileContainingSpan({ file, imported = [] }: ProgramSource, { start }: Span): string {
  return imported.findLast((one) => one.start <= start)?.file ?? file;
}

/** Says what is wrong at a place of a program, and what to write instead. */
export type ReportError = (at: Span, message: string, hint?: string) => void;

/** Errors that are shown; whoever makes more of them wants to mend the first ones first. */
const MAX_ERRORS = 20;

/** Errors as a user reads them. */
export function formatErrors(errors: readonly LanguageError[]): string {
  const shown = errors.slice(0, MAX_ERRORS).map(formatError);
  const more = errors.length - shown.length;
  return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].join("\n");
}

/** How much of a line is shown on either side of the place. */
const MAX_COLUMNS = 80;

/** The error as a user reads it: place and message, the line with a caret below, and the hint. */
export function formatError(error: LanguageError): string {
  const gutter = `${error.line} | `;
  const first = Math.max(0, error.column - 1 - MAX_COLUMNS);
  const last = Math.min(error.sourceLine.length, error.column - 1 + MAX_COLUMNS);
  const [before, after] = [first > 0 ? "…" : "", last < error.sourceLine.length ? "…" : ""];
  // How wide a tab is, or what is shown in its place, is for others to say; the caret is right if it is one blank.
  const shown = error.sourceLine.slice(first, last).replaceAll("\t", " ");
  const indent = " ".repeat(before.length + error.column - 1 - first);
  const room = Math.max(1, last - error.column + 1);
  const caret = "^".repeat(Math.max(1, Math.min(error.length, room)));
  const lines = [
    `${error.file}:${error.line}:${error.column}: ${error.message}`,
    `${gutter}${before}${shown}${after}`,
    `${" ".repeat(gutter.length - 2)}| ${indent}${caret}`,
  ];
  if (error.hint !== undefined) lines.push(`hint: ${error.hint}`);
  return lines.join("\n");
}

/** The place, the message and the hint in one line. */
export function formatWarning({ file, line, column, message, hint }: LanguageError): string {
  return `${file}:${line}:${column}: ${message}${hint === undefined ? "" : `; ${hint}`}`;
}

/** How much of a line is kept behind the place, so that many errors in one long line do not take for ever. */
const MAX_CHARACTERS = 1000;

/** The error `message` at `span` of `source`. */
export function errorAt(source: ProgramSource, span: Span, message: string, hint?: string): LanguageError {
  const lineStart = span.start - (span.column - 1);
  const rest = source.source.slice(span.start, span.start + MAX_CHARACTERS);
  const newline = rest.search(/\r|\n/);
  const lineEnd = span.start + (newline === -1 ? rest.length : newline);
  return {
    file: fileContainingSpan(source, span),
    line: span.line,
    column: span.column,
    length: Math.max(1, Math.min(span.end, lineEnd) - span.start),
    message,
    ...(hint === undefined ? {} : { hint }),
    sourceLine: source.source.slice(lineStart, lineEnd),
  };
}

/** Errors in the order of each file, each said once. */
export function sortErrors<E extends LanguageError>(errors: readonly E[]): E[] {
  const seen = new Set<string>();
  const files = [...new Set(errors.map(({ file }) => file))];
  return [...errors]
    .sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line || a.column - b.column)
    .filter((error) => {
      const key = `${error.file}:${error.line}:${error.column}:${error.message}`;
      return !seen.has(key) && seen.add(key);
    });
}
