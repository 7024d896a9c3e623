/** The cursor, located errors and exact number parsing that the history readers share. */

import type { Value } from "../operations/value.ts";

/** A mistake in a history file: one line with the place, what is wrong, and what to write instead. */
export class HistoryFileError extends Error {
  override readonly name = "HistoryFileError";
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** From 1, in UTF-16 units. */
  readonly column: number;
  readonly problem: string;
  readonly hint: string;

  constructor(place: { file: string; line: number; column: number }, problem: string, hint: string) {
    super(`${place.file}:${place.line}:${place.column}: ${problem}; ${hint}`);
    this.file = place.file;
    this.line = place.line;
    this.column = place.column;
    this.problem = problem;
    this.hint = hint;
  }
}

const MAX_LEVELS = 200;
const MAX_DIGITS = 10_000;
/** Pieces of text that are not longer are looked up among those that were met lately. The engine copies them; a longer piece
 *  would keep the whole text that it is from. */
const SHORT = 12;
const KEPT_PIECES = 1024;
const pieces: (string | undefined)[] = new Array(KEPT_PIECES).fill(undefined);

/** A place in a text that moves on as the text is read. */
export class TextCursor {
  at = 0;
  readonly text: string;
  readonly file: string;
  #depth = 0;

  constructor(text: string, file: string) {
    this.text = text;
    this.file = file;
  }

  get isAtEnd(): boolean {
    return this.at >= this.text.length;
  }

  /** The next character; empty at the end. */
  peek(): string {
    return this.text.charAt(this.at);
  }

  /** Moves over what the sticky `pattern` matches here and gives it; `undefined` if it does not match. */
  take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    if (found !== undefined) this.at += found.length;
    return found;
  }

  /** The text between two places. Histories say the same few words again and again, so that most are there already: that
   *  is quicker than a new one, which would have to be hashed wherever it names something. */
  piece(from: number, to: number): string {
    const { text } = this;
    const length = to - from;
    if (length > SHORT || length === 0) return text.slice(from, to);
    const ends = text.charCodeAt(from) * 31 + text.charCodeAt(to - 1) * 3331;
    const slot = (length * 7 + ends + text.charCodeAt(from + (length >> 1)) * 331) & (KEPT_PIECES - 1);
    const known = pieces[slot];
    if (known !== undefined && known.length === length && text.startsWith(known, from)) return known;
    const piece = text.slice(from, to);
    pieces[slot] = piece;
    return piece;
  }

  /** Goes into a bracket, which `leave` leaves.  @throws HistoryFileError where there are too many of them */
  enter(): void {
    if (++this.#depth > MAX_LEVELS)
      this.fail(`nested deeper than ${MAX_LEVELS}`, "write one event a line", this.at);
  }

  leave(): void {
    this.#depth--;
  }

  /** Moves over a whole number of a few digits, as most are, and gives it; -1 for any other, at which the cursor stays. */
  takeSmallInteger(): number {
    const { text, at } = this;
    let value = 0;
    let end = at;
    let code = text.charCodeAt(end);
    for (; code >= 48 && code <= 57; code = text.charCodeAt(++end)) value = 10 * value + code - 48;
    const length = end - at;
    const hasZeroBefore = length > 1 && text.charCodeAt(at) === 48;
    if (length === 0 || length > 15 || hasZeroBefore || isOfNumber(code)) return -1;
    this.at = end;
    return value;
  }

  /** Moves over the digits, signs, points and exponents that come next and gives them; empty if there are none. */
  takeDigits(): string {
    const { text, at } = this;
    let end = at;
    while (isOfNumber(text.charCodeAt(end))) end++;
    if (end - at > MAX_DIGITS)
      this.fail(`a number of more than ${MAX_DIGITS} digits`, "write it as a string", at);
    this.at = end;
    return text.slice(at, end);
  }

  /** @throws HistoryFileError at the place `at` */
  fail(problem: string, hint: string, at: number): never {
    const [line] = lineNumbersAtOffsets(this.text, [at]);
    const column = at - (at === 0 ? -1 : this.text.lastIndexOf("\n", at - 1));
    throw new HistoryFileError({ file: this.file, line: line!, column }, problem, hint);
  }
}

function isOfNumber(code: number): boolean {
  // 0 to 9, + - . E e
  return (
    (code >= 48 && code <= 57) || code === 43 || code === 45 || code === 46 || code === 69 || code === 101
  );
}

/** The lines, from 1, of places in a text. */
export function lineNumbersAtOffsets(text: string, places: readonly number[]): number[] {
  const lines = new Array<number>(places.length);
  let line = 1;
  let start = 0;
  let end = text.indexOf("\n");
  for (let i = 0; i < places.length; i++) {
    const at = places[i]!;
    if (at < start) return linesOutOfOrder(text, places);
    while (end >= 0 && end < at) {
      line++;
      start = end + 1;
      end = text.indexOf("\n", start);
    }
    lines[i] = line;
  }
  return lines;
}

function linesOutOfOrder(text: string, places: readonly number[]): number[] {
  const order = Array.from(places.keys()).sort((a, b) => places[a]! - places[b]!);
  const sorted = lineNumbersAtOffsets(
    text,
    order.map((i) => places[i]!),
  );
  const lines = new Array<number>(places.length);
  for (const [rank, i] of order.entries()) lines[i] = sorted[rank]!;
  return lines;
}

/** An integer of any size, exactly. */
export function parseExactInteger(digits: string): number | bigint {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : BigInt(digits.replace(/^\+/, ""));
}

/**
 * Parses a number with a fraction or an exponent. If it is too precise, too large or too small for a double, it becomes a
 * record with its digits in the field `#number`, and so equals only itself.
 */
export function parseExactDecimal(digits: string): Value {
  const number = Number(digits);
  const exact = scientific(digits);
  return exact === scientific(String(number)) ? number : { "#number": exact };
}

/** A number in the one way that begins and ends with a digit other than 0: `-15e-1`; as it is where it is none. */
function scientific(text: string): string {
  const [, sign, whole, fraction = "", exponent = "0"] =
    /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/.exec(text) ?? [];
  if (whole === undefined) return text;
  const significant = (whole + fraction).replace(/^0+/, "");
  const digits = significant.replace(/(?<!0)0+$/, "");
  if (digits === "") return "0";
  const power = BigInt(exponent) - BigInt(fraction.length) + BigInt(significant.length - digits.length);
  return `${sign === "-" ? "-" : ""}${digits}e${power}`;
}
