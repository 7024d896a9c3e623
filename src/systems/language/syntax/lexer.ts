/** Turns source text into tokens and reports lexical errors. */

import type { Span } from "./ast.ts";
import type { ReportError } from "./errors.ts";
import { compoundAssignments, otherLanguageOperatorFixes, otherLanguageQuotePairs } from "./foreign-signs.ts";
import { operatorsAndPunctuation, reservedWords, type Token } from "./tokens.ts";

/** The result of tokenizing a text. */
export interface TokenizeResult {
  /** The last token has the kind `stop`, which marks the end of the text. */
  readonly tokens: readonly Token[];
  /** The lines with unreadable text. The parser reports nothing on them, since its errors would mostly follow from that text. */
  readonly damaged: ReadonlySet<number>;
}

/** Splits a program into tokens, in linear time. Syntax of other languages is reported, and read as what it likely means. */
export function tokenize(source: string, report: ReportError): TokenizeResult {
  return new Lexer(source, report).run();
}

const escapeRegExp = (text: string): string => text.replace(/[^\w\s]/g, "\\$&");
const everySign = [
  ...operatorsAndPunctuation,
  "…",
  ...otherLanguageOperatorFixes.keys(),
  ...compoundAssignments,
].sort((a, b) => b.length - a.length);

const blanks = /\s+/y;
const sign = new RegExp(everySign.map(escapeRegExp).join("|"), "y");
const number = /[0-9]+/y;
const name = /[A-Za-z_][A-Za-z0-9_]*/y;
/** Matches a name even if it has letters beyond ASCII, so that it can be reported as a whole. */
const anyName = /[\p{L}\p{M}\p{N}_]+/uy;

class Lexer {
  readonly #source: string;
  readonly #report: ReportError;
  readonly #tokens: Token[] = [];
  readonly #damaged = new Set<number>();
  readonly #foreignNames = new Set<string>();
  /** For each foreign quotation mark, the latest line on which it was not closed. That line is not searched again. */
  readonly #unclosed = new Map<string, number>();
  #at = 0;
  #line = 1;
  #lineStart = 0;
  /** The run of unreadable characters that ends at the current position. It is reported as one error. */
  #unreadable: Span | undefined;

  constructor(source: string, report: ReportError) {
    this.#source = source;
    this.#report = report;
  }

  run(): TokenizeResult {
    while (this.#at < this.#source.length) {
      const unreadable = this.#unreadable;
      this.#unreadable = undefined;
      const isKnown =
        this.#readBlank() ||
        this.#readComment() ||
        this.#readString() ||
        this.#readWord(name) ||
        this.#readWord(number) ||
        this.#readSign();
      if (!isKnown) {
        this.#unreadable = { ...(unreadable ?? this.#spanHere(1)), end: this.#at + 1 };
        this.#at++;
      } else if (unreadable !== undefined) this.#reportUnreadable(unreadable);
    }
    if (this.#unreadable !== undefined) this.#reportUnreadable(this.#unreadable);
    this.#tokens.push({ kind: "stop", text: "", span: this.#spanHere(0) });
    return { tokens: this.#tokens, damaged: this.#damaged };
  }

  #reportUnreadable(at: Span): void {
    this.#damaged.add(at.line);
    this.#report(
      at,
      "these characters mean nothing here",
      "take them out, or put them in quotes or a comment",
    );
  }

  #spanHere(length: number): Span {
    const start = this.#at;
    return { start, end: start + length, line: this.#line, column: start - this.#lineStart + 1 };
  }

  /** What `pattern` matches right here. */
  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#source)?.[0];
  }

  /** Advances to the offset `end`, and counts the lines on the way. */
  #advanceTo(end: number): true {
    const source = this.#source;
    for (let at = this.#at; at < end; at++) {
      const code = source.charCodeAt(at);
      if (code !== LINE_FEED && (code !== CARRIAGE_RETURN || source.charCodeAt(at + 1) === LINE_FEED))
        continue;
      this.#line++;
      this.#lineStart = at + 1;
    }
    this.#at = end;
    return true;
  }

  #push(kind: string, length: number, text = this.#source.slice(this.#at, this.#at + length)): true {
    this.#tokens.push({ kind, text, span: this.#spanHere(length) });
    this.#at += length;
    return true;
  }

  #readBlank(): boolean {
    const found = this.#match(blanks);
    return found !== undefined && this.#advanceTo(this.#at + found.length);
  }

  #readComment(): boolean {
    const source = this.#source;
    if (source.startsWith("//", this.#at)) return this.#advanceTo(this.#endOfLine());
    if (source[this.#at] === "#") return this.#readForeignComment();
    if (!source.startsWith("/*", this.#at)) return false;
    const end = source.indexOf("*/", this.#at + 2);
    if (end < 0) this.#report(this.#spanHere(2), "this comment never ends", "close it with `*/`");
    return this.#advanceTo(end < 0 ? source.length : end + 2);
  }

  #readForeignComment(): true {
    const before = this.#tokens.at(-1);
    if (before?.span.line === this.#line && ![";", "{", "}"].includes(before.kind))
      this.#damaged.add(this.#line);
    const hint = "a comment begins with `//`, and not equal is `!=`";
    this.#report(this.#spanHere(1), "`#` means nothing here", hint);
    return this.#advanceTo(this.#endOfLine());
  }

  #endOfLine(): number {
    let end = this.#at;
    while (end < this.#source.length && !isLineBreak(this.#source.charCodeAt(end))) end++;
    return end;
  }

  #readString(): boolean {
    const source = this.#source;
    const quote = source[this.#at]!;
    const closing = quote === '"' ? quote : otherLanguageQuotePairs.get(quote);
    if (closing === undefined || this.#unclosed.get(quote) === this.#line) return false;
    let end = this.#at + 1;
    while (end < source.length && !isLineBreak(source.charCodeAt(end)) && !closing.includes(source[end]!)) {
      end += source[end] === "\\" && !isLineBreak(source.charCodeAt(end + 1)) ? 2 : 1;
    }
    const isClosed = end < source.length && closing.includes(source[end]!);
    const inner = source.slice(this.#at + 1, end);
    const length = Math.min(end + (isClosed ? 1 : 0), source.length) - this.#at;
    if (quote !== '"') {
      // An apostrophe by itself is no quote.
      if (!isClosed) this.#unclosed.set(quote, this.#line);
      if (!isClosed) return false;
      const hint = `write \`"${shortenForHint(inner)}"\``;
      this.#report(this.#spanHere(length), 'a string stands between straight double quotes, `"`', hint);
    } else if (!isClosed) {
      this.#damaged.add(this.#line);
      this.#report(this.#spanHere(length), "this string does not end on its line", 'close it with `"`');
    }
    return this.#push("string", length, `"${inner}"`);
  }

  #readWord(pattern: RegExp): boolean {
    const text = this.#match(pattern) ?? "";
    if (this.#source.charCodeAt(this.#at + text.length) > LAST_ASCII) {
      const foreign = this.#match(anyName) ?? "";
      if (foreign.length > text.length) return this.#readForeignName(foreign);
    }
    if (text === "") return false;
    return this.#push(
      pattern === number ? "number" : reservedWords.has(text) ? text : "name",
      text.length,
      text,
    );
  }

  /** Reports a name with letters beyond ASCII the first time that it occurs, and then treats it as an ordinary name. */
  #readForeignName(text: string): boolean {
    if (!this.#foreignNames.has(text)) {
      const hint = "names are ASCII letters, digits and `_`";
      this.#report(this.#spanHere(text.length), "this name has other letters than names may", hint);
    }
    this.#foreignNames.add(text);
    return this.#push("name", text.length, text);
  }

  #readSign(): boolean {
    const text = this.#match(sign);
    if (text === undefined) return false;
    const meant = otherLanguageOperatorFixes.get(text);
    if (meant !== undefined) {
      this.#report(this.#spanHere(text.length), `\`${text}\` is no operator`, `write \`${meant}\``);
    }
    return this.#push(text === "…" ? "..." : (meant ?? text), text.length);
  }
}

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const LAST_ASCII = 127;

const isLineBreak = (code: number): boolean => code === LINE_FEED || code === CARRIAGE_RETURN;

/** Cuts a text to the length that a hint can show. */
export function shortenForHint(text: string): string {
  return text.length <= 40 ? text : `${text.slice(0, 39)}…`;
}
