/** Parses EDN, the format of Jepsen's histories, into plain values. */

import { canonicalText, type Value } from "../operations/value.ts";
import { EdnNameDisambiguator } from "./edn-spelling.ts";
import { addFieldIfAbsent, type HistoryFileRecord, type HistoryRecordFile } from "./record-file.ts";
import { parseExactDecimal, parseExactInteger, type TextCursor } from "./text-cursor.ts";

/** The records of an EDN text, one after another or in lists, without their tags. Integers are exact. As plain values,
 *  vectors and lists become lists; maps become records; keywords are their names and symbols and characters their text,
 *  but see `EdnNameDisambiguator`; sets and tagged values become records with one field, `#set` or `#tag`. */
export function readEdnRecords(cursor: TextCursor): HistoryRecordFile {
  const { at } = cursor;
  return {
    cursor,
    ...readEdnWithDistinctNames(cursor, (reader) => reader.records(at)),
    placeOf: (record, field) => new EdnReader(cursor, new EdnNameDisambiguator()).placeOf(record, field),
  };
}

/** The value that begins here.  @throws HistoryFileError */
export function readEdnValue(cursor: TextCursor): Value {
  return new EdnReader(cursor, new EdnNameDisambiguator()).value();
}

/** Reads a text with `read`, and again if that is needed to tell its names apart. */
export function readEdnWithDistinctNames<Read>(cursor: TextCursor, read: (reader: EdnReader) => Read): Read {
  let spelling = new EdnNameDisambiguator();
  let found = read(new EdnReader(cursor, spelling));
  if (spelling.mayMeetStringsIn(cursor.text)) {
    spelling = new EdnNameDisambiguator({ notesStrings: true });
    found = read(new EdnReader(cursor, spelling));
  }
  const settled = spelling.settled();
  return settled === undefined ? found : read(new EdnReader(cursor, settled));
}

/** Whether the history is about the value of this field of a record. Names elsewhere are for people, or are known. */
function isContent(field: string): boolean {
  return field === "value" || field === "key" || field === "args" || field === "result";
}

const words: ReadonlyMap<string, Value> = new Map([
  ["nil", null],
  ["true", true],
  ["false", false],
]);
const escapes: Readonly<Record<string, string>> = {
  t: "\t",
  r: "\r",
  n: "\n",
  b: "\b",
  f: "\f",
  "\\": "\\",
  '"': '"',
};

const QUOTE = 34;
const HASH = 35;
const COLON = 58;
const SEMICOLON = 59;
const BACKSLASH = 92;
const OPEN_ROUND = 40;
const CLOSE_ROUND = 41;
const OPEN_SQUARE = 91;
const CLOSE_SQUARE = 93;
const OPEN_CURLY = 123;
const CLOSE_CURLY = 125;

/** By character up to 127: 1 for white space and commas, 2 for what else ends a word. */
const SPACE = 1;
const classes = new Uint8Array(128);
for (const code of [9, 10, 11, 12, 13, 28, 29, 30, 31, 32, 44]) classes[code] = SPACE;
for (const character of ';"()[]{}') classes[character.charCodeAt(0)] = 2;

function isSpace(code: number): boolean {
  return code < 128 ? classes[code] === SPACE : /\s/.test(String.fromCharCode(code));
}

/** Whether a word goes on with this character; not at the end of the text, where it is NaN. */
function isOfWord(code: number): boolean {
  return code < 128 ? classes[code] === 0 : code >= 128 && !isSpace(code);
}

/** Reads what stands where the cursor is. */
export class EdnReader {
  readonly #cursor: TextCursor;
  readonly #spelling: EdnNameDisambiguator;
  /** Whether what is read is compared with other values. */
  #isContent = true;
  /** Whether the last string had a backslash. */
  #hadEscape = false;
  /** Where the next backslash stands, seen from the last string; the end of the text if there is none. */
  #backslash = -1;
  /** The keys of the last record, by their places in it. */
  readonly #keys: string[] = [];

  constructor(cursor: TextCursor, spelling: EdnNameDisambiguator) {
    this.#cursor = cursor;
    this.#spelling = spelling;
  }

  /** Those from a place to the end of the text. */
  records(from: number): Pick<HistoryRecordFile, "records" | "isEmpty"> {
    const cursor = this.#cursor;
    cursor.at = from;
    const records: HistoryFileRecord[] = [];
    let isEmpty = true;
    for (this.#skip(); !cursor.isAtEnd; this.#skip()) {
      isEmpty = false;
      const code = cursor.text.charCodeAt(cursor.at);
      if (code === OPEN_SQUARE || code === OPEN_ROUND) {
        for (const opened = this.#enter(); this.#hasMore(opened);) records.push(this.#record());
      } else records.push(this.#record());
    }
    return { records, isEmpty };
  }

  placeOf({ at }: HistoryFileRecord, field: string): number {
    const cursor = this.#cursor;
    cursor.at = at;
    this.#skipTag();
    let found = at;
    for (const opened = this.#enter(); this.#hasMore(opened); this.value()) {
      if (this.#key(opened) === field) found = cursor.at;
    }
    return found;
  }

  /** A map with its fields, whatever its tag is. */
  #record(): HistoryFileRecord {
    const cursor = this.#cursor;
    const { at } = cursor;
    if (cursor.text.charCodeAt(at) === HASH) this.#skipTag();
    if (cursor.text.charCodeAt(cursor.at) !== OPEN_CURLY) return { at, fields: this.value() };
    const fields: Record<string, Value> = {};
    this.#isContent = false;
    let number = 0;
    for (const opened = this.#enter(); this.#hasMore(opened); number++) {
      const keyAt = cursor.at;
      const name = this.#keyAsBefore(number) ?? this.#key(opened);
      this.#keys[number] = name;
      this.#isContent = isContent(name);
      const value = this.value();
      this.#isContent = false;
      if (!addFieldIfAbsent(fields, name, value))
        cursor.fail(`the key ${name} twice`, "leave one out", keyAt);
    }
    this.#isContent = true;
    return { at, fields };
  }

  /** The key that is next, if the record before had it in the same place, as most have. */
  #keyAsBefore(number: number): string | undefined {
    const { text, at } = this.#cursor;
    const name = this.#keys[number];
    if (name === undefined || text.charCodeAt(at) !== COLON || !text.startsWith(name, at + 1))
      return undefined;
    const end = at + 1 + name.length;
    const next = text.charCodeAt(end + 1);
    if (text.charCodeAt(end) !== 32 || !(isOfWord(next) || next === QUOTE || next === OPEN_SQUARE))
      return undefined;
    this.#cursor.at = end;
    return name;
  }

  /** `#jepsen.history.Op` */
  #skipTag(): void {
    const { text, at } = this.#cursor;
    const next = text.charCodeAt(at + 1);
    if (text.charCodeAt(at) !== HASH || !isOfWord(next) || next === HASH) return;
    this.#word();
    this.#skip();
    if (text.charCodeAt(this.#cursor.at) !== OPEN_CURLY) this.#cursor.at = at;
  }

  value(): Value {
    const cursor = this.#cursor;
    this.#skip();
    const { text, at } = cursor;
    const code = text.charCodeAt(at);
    if (code === QUOTE) return this.#name("string", this.#string());
    if (code === OPEN_CURLY) return this.#map();
    if (code === OPEN_SQUARE || code === OPEN_ROUND) return this.#list();
    if (code === COLON) {
      cursor.at++;
      return this.#name("keyword", this.#word());
    }
    if (code === HASH) return this.#dispatched();
    return this.#atom();
  }

  #name(kind: "string" | "keyword" | "symbol", name: string): string {
    return this.#isContent ? this.#spelling.name(kind, name) : name;
  }

  /** Reads a form that begins with #. */
  #dispatched(): Value {
    const cursor = this.#cursor;
    const next = cursor.text.charCodeAt(cursor.at + 1);
    if (next === QUOTE) {
      cursor.at++;
      return { "#regex": this.#rawString() };
    }
    if (next === OPEN_CURLY) {
      cursor.at++;
      const items = this.#list().map((item) => ({ item, text: canonicalText(item) }));
      items.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
      return { "#set": items.map(({ item }) => item) };
    }
    if (next === HASH) return this.#atom();
    const tag = this.#word();
    cursor.enter();
    const value = { [tag]: this.value() };
    cursor.leave();
    return value;
  }

  #list(): Value[] {
    const items: Value[] = [];
    for (const opened = this.#enter(); this.#hasMore(opened);) items.push(this.value());
    return items;
  }

  /** Goes into the bracket that stands here.  @returns where it does */
  #enter(): number {
    this.#cursor.enter();
    return this.#cursor.at++;
  }

  /** Whether the bracket that was entered at `opened` holds another value, which is then next; if not, it is left. */
  #hasMore(opened: number): boolean {
    this.#skip();
    const cursor = this.#cursor;
    const { text } = cursor;
    if (text.charCodeAt(cursor.at) !== closingOf(text.charCodeAt(opened))) {
      this.#requireMore(opened);
      return true;
    }
    cursor.leave();
    cursor.at++;
    return false;
  }

  /** @param opened where the bracket begins that is not closed yet */
  #requireMore(opened: number): void {
    const { text, at } = this.#cursor;
    if (at < text.length) return;
    const closing = String.fromCharCode(closingOf(text.charCodeAt(opened)));
    this.#cursor.fail(`the bracket ${text[opened]} is not closed`, `write ${closing} at its end`, opened);
  }

  #map(): Value {
    const fields: Record<string, Value> = {};
    for (const opened = this.#enter(); this.#hasMore(opened);) {
      const { at } = this.#cursor;
      const name = this.#key(opened);
      if (!addFieldIfAbsent(fields, name, this.value()))
        this.#cursor.fail(`the key ${name} twice`, "leave one out", at);
    }
    return fields;
  }

  /** The key that is next in the map at `opened`, as a name; its value is next then. */
  #key(opened: number): string {
    const cursor = this.#cursor;
    const { at } = cursor;
    const key = this.value();
    this.#skip();
    this.#requireMore(opened);
    if (cursor.text.charCodeAt(cursor.at) === CLOSE_CURLY)
      cursor.fail("a map with a key that has no value", "write a value after each key", at);
    return typeof key === "string" ? key : canonicalText(key);
  }

  #atom(): Value {
    const cursor = this.#cursor;
    const { text, at } = cursor;
    const code = text.charCodeAt(at);
    if ((code >= 48 && code <= 57) || code === 43 || code === 45) {
      const small = cursor.takeSmallInteger();
      if (small >= 0) {
        if (!isOfWord(text.charCodeAt(cursor.at)))
          return this.#isContent ? this.#spelling.integer(small) : small;
        cursor.at = at;
      }
      const number = this.#number();
      if (number !== undefined) return number;
    }
    const word = this.#word();
    if (word === "") {
      const found = cursor.isAtEnd ? "the end of the file" : cursor.peek();
      cursor.fail(`${found} where a value should be`, "check the brackets before it", at);
    }
    const known = words.get(word);
    return known === undefined ? this.#name("symbol", word) : known;
  }

  /** Nothing, and the cursor stays, if what begins like a number is none. */
  #number(): Value | undefined {
    const cursor = this.#cursor;
    const { text, at } = cursor;
    const digits = cursor.takeDigits();
    const suffix = text.charAt(cursor.at);
    if (suffix === "N" || suffix === "M") cursor.at++;
    if (!isOfWord(text.charCodeAt(cursor.at))) {
      if (/^[+-]?\d+$/.test(digits) && suffix !== "M") {
        const integer = parseExactInteger(digits);
        return typeof integer === "number" && this.#isContent ? this.#spelling.integer(integer) : integer;
      }
      if (/^[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?$/.test(digits) && suffix !== "N") {
        const decimal = parseExactDecimal(digits);
        return typeof decimal === "number" && this.#isContent ? this.#spelling.decimal(decimal) : decimal;
      }
    }
    cursor.at = at;
    return undefined;
  }

  /** Reads up to white space or a bracket. A character literal, such as \(, may itself be a bracket. */
  #word(): string {
    const cursor = this.#cursor;
    const { text, at } = cursor;
    let end = at;
    if (text.charCodeAt(at) === BACKSLASH && at + 1 < text.length && !isSpace(text.charCodeAt(at + 1)))
      end += 2;
    while (isOfWord(text.charCodeAt(end))) end++;
    cursor.at = end;
    return cursor.piece(at, end);
  }

  #string(): string {
    const { at } = this.#cursor;
    const text = this.#rawString();
    if (!this.#hadEscape) return text;
    return text.replace(/\\(u[0-9a-fA-F]{4}|.)/gs, (written, code: string) => {
      if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
      return (
        escapes[code] ?? this.#cursor.fail(`the escape ${written}`, 'write \\n, \\", \\\\ or \\u1234', at)
      );
    });
  }

  /** Reads the text between the quotes. */
  #rawString(): string {
    const cursor = this.#cursor;
    const { text, at } = cursor;
    this.#hadEscape = false;
    if (this.#backslash < at) {
      const next = text.indexOf("\\", at);
      this.#backslash = next < 0 ? text.length : next;
    }
    let end = text.indexOf('"', at + 1);
    if (end >= 0 && end < this.#backslash) {
      cursor.at = end + 1;
      return cursor.piece(at + 1, end);
    }
    end = at + 1;
    for (let code = text.charCodeAt(end); code !== QUOTE; code = text.charCodeAt(++end)) {
      if (code === BACKSLASH) {
        this.#hadEscape = true;
        end++;
      }
      if (end >= text.length) cursor.fail("a string without an end", 'write " at its end', at);
    }
    cursor.at = end + 1;
    return cursor.piece(at + 1, end);
  }

  /** Moves over white space, comments and discarded values. */
  #skip(): void {
    const cursor = this.#cursor;
    const { text } = cursor;
    for (;;) {
      const code = text.charCodeAt(cursor.at);
      if (isSpace(code)) cursor.at++;
      else if (code === SEMICOLON) {
        const end = text.indexOf("\n", cursor.at);
        cursor.at = end < 0 ? text.length : end;
      } else if (code === HASH && text.charAt(cursor.at + 1) === "_") {
        cursor.at += 2;
        cursor.enter();
        const wasContent = this.#isContent;
        this.#isContent = false;
        this.value();
        this.#isContent = wasContent;
        cursor.leave();
      } else return;
    }
  }
}

function closingOf(opening: number): number {
  return opening === OPEN_ROUND ? CLOSE_ROUND : opening === OPEN_SQUARE ? CLOSE_SQUARE : CLOSE_CURLY;
}
