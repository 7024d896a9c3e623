/** The token cursor that the parsers share. */

import type { IdentifierWithSpan, Span } from "../syntax/ast.ts";
import type { ReportError } from "../syntax/errors.ts";
import { type Token, tokenKindLabel } from "../syntax/tokens.ts";
import { unexpectedTokenError } from "./syntax-errors.ts";

/** Thrown where a piece of a program cannot be read on; what is wrong has been reported. */
export class ParseAborted extends Error {}

/** Goes through the tokens of one piece of a program. The last of them is what stops it, and is never taken. */
export class TokenReader {
  readonly report: ReportError;
  /** Whether a `{` was missing, so that one `}` seems to be too many. */
  missesBrace = false;
  /** The procedures that the enclosing DApp declares. */
  readonly procedures: ReadonlySet<string>;
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[], report: ReportError, procedures: ReadonlySet<string> = new Set()) {
    this.procedures = procedures;
    this.#tokens = tokens;
    this.report = report;
  }

  get next(): Token {
    return this.#tokens[this.#at]!;
  }

  /** The token that was taken last. */
  get last(): Token {
    return this.#tokens[Math.max(0, this.#at - 1)]!;
  }

  get isOver(): boolean {
    return this.#at === this.#tokens.length - 1;
  }

  /** The token `distance` behind the next one. */
  at(distance: number): Token {
    return this.#tokens[this.#at + distance] ?? this.#tokens.at(-1)!;
  }

  is(...kinds: readonly string[]): boolean {
    return kinds.includes(this.next.kind) && !this.isOver;
  }

  /** Whether a word of theorems comes next, which is a name elsewhere. */
  isWord(...texts: readonly string[]): boolean {
    return this.is("name") && texts.includes(this.next.text);
  }

  take(): Token {
    const { next } = this;
    if (!this.isOver) this.#at++;
    return next;
  }

  takeIf(...kinds: readonly string[]): Token | undefined {
    return this.is(...kinds) ? this.take() : undefined;
  }

  /** Takes a token of this kind. `rule` is what is being read, and `others` could stand here, too.  @throws Unreadable */
  expect(kind: string, rule: string, ...others: readonly string[]): Token {
    return this.takeIf(kind) ?? this.fail(rule, ...others, tokenKindLabel(kind));
  }

  expectName(rule: string, ...others: readonly string[]): IdentifierWithSpan {
    const { text, span } = this.expect("name", rule, ...others);
    return { text, span };
  }

  /** Takes `right`, or reports that `wrong` stands for it. */
  expectSign(right: string, wrong: string, hint: string, rule: string): void {
    const found = this.takeIf(wrong);
    if (found === undefined) this.expect(right, rule);
    else this.report(found.span, `expected \`${right}\` but found \`${wrong}\``, hint);
  }

  /** Reports that something else should stand here.  @throws Unreadable */
  fail(rule: string, ...expected: readonly string[]): never {
    this.complain(rule, ...expected);
    throw new ParseAborted();
  }

  /** Reports that something else should stand here; what is missing is missed right behind the token before. */
  complain(rule: string, ...expected: readonly string[]): void {
    const { next, last } = this;
    if (expected.includes("`{`")) this.missesBrace = true;
    const isElsewhere = expected.length === 1 || next.span.line > last.span.line;
    const isMissing = next.text === "" || (isElsewhere && expected.at(-1) === "`;`");
    const { message, hint } = unexpectedTokenError(rule, expected, next, last);
    this.report(isMissing ? behind(last.span, last.text) : next.span, message, hint);
  }

  /** The span from `first` to the token that was taken last. */
  since({ start, line, column }: Span): Span {
    return { start, end: this.last.span.end, line, column };
  }
}

function behind({ end, line, column }: Span, text: string): Span {
  return { start: end, end: end + 1, line, column: column + text.length };
}

/** From the beginning of `first` to the end of `last`. */
export function joinSpans(first: Span, last: Span): Span {
  return { start: first.start, end: last.end, line: first.line, column: first.column };
}
