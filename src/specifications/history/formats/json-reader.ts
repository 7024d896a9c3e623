/** A JSON parser that keeps large integers exact and tracks source positions. */

import type { Value } from "../operations/value.ts";
import { addFieldIfAbsent, type HistoryFileRecord, type HistoryRecordFile } from "./record-file.ts";
import { parseExactDecimal, parseExactInteger, type TextCursor } from "./text-cursor.ts";

/** The records of a text of JSON values, one after another or in lists. Integers are exact. */
export function readJsonRecords(cursor: TextCursor): HistoryRecordFile {
  const records: HistoryFileRecord[] = [];
  const readOne = () => records.push({ at: cursor.at, fields: readJsonValue(cursor) });
  let isEmpty = true;
  for (skipJsonSpace(cursor); !cursor.isAtEnd; skipJsonSpace(cursor)) {
    isEmpty = false;
    if (cursor.peek() === "[") readItems(cursor, "]", readOne);
    else readOne();
  }
  const placeOf = ({ at }: HistoryFileRecord, field: string): number => offsetOfJsonPath(cursor, at, [field]);
  return { cursor, records, isEmpty, placeOf };
}

const QUOTE = 34;
const BACKSLASH = 92;
const OPEN_BRACE = 123;
const OPEN_BRACKET = 91;
const number = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const word = /\w{1,100}/y;
const words: ReadonlyMap<string, Value> = new Map([
  ["null", null],
  ["true", true],
  ["false", false],
]);

/** The value that begins here. */
export function readJsonValue(cursor: TextCursor): Value {
  const { text, at } = cursor;
  const code = text.charCodeAt(at);
  if (code === QUOTE) return readString(cursor);
  if (code === OPEN_BRACE) return readObject(cursor);
  if (code === OPEN_BRACKET) {
    const items: Value[] = [];
    readItems(cursor, "]", () => items.push(readJsonValue(cursor)));
    return items;
  }
  const small = cursor.takeSmallInteger();
  if (small >= 0) return small;
  const digits = cursor.takeDigits();
  if (number.test(digits))
    return /[.eE]/.test(digits) ? parseExactDecimal(digits) : parseExactInteger(digits);
  cursor.at = at;
  const name = cursor.take(word);
  if (name !== undefined && words.has(name)) return words.get(name)!;
  const found = name ?? (cursor.isAtEnd ? "the end of the file" : cursor.peek());
  return cursor.fail(`${found} is no JSON value`, "write one event a line, as a JSON object", at);
}

export function skipJsonSpace(cursor: TextCursor): void {
  const { text } = cursor;
  let { at } = cursor;
  for (let code = text.charCodeAt(at); ; code = text.charCodeAt(++at)) {
    if (code !== 32 && code !== 10 && code !== 13 && code !== 9) break;
  }
  cursor.at = at;
}

function readString(cursor: TextCursor): string {
  const { text, at } = cursor;
  let end = at + 1;
  let isPlain = true;
  for (let code = text.charCodeAt(end); code !== QUOTE; code = text.charCodeAt(++end)) {
    if (code === BACKSLASH) {
      isPlain = false;
      end++;
    } else if (code < 32) {
      if (code === 10) break;
      isPlain = false;
    } else if (Number.isNaN(code)) break;
  }
  if (text.charCodeAt(end) !== QUOTE)
    cursor.fail("a string without an end", 'write " at its end, on the same line', at);
  cursor.at = end + 1;
  if (isPlain) return cursor.piece(at + 1, end);
  try {
    return JSON.parse(text.slice(at, end + 1));
  } catch {
    return cursor.fail(
      "a string with a wrong escape or a control character",
      'write \\n, \\", \\\\ or \\u1234',
      at,
    );
  }
}

function readObject(cursor: TextCursor): Value {
  const fields: Record<string, Value> = {};
  readFields(cursor, (name, nameAt) => {
    const value = readJsonValue(cursor);
    if (!addFieldIfAbsent(fields, name, value))
      cursor.fail(`the field "${name}" twice`, "leave one out", nameAt);
  });
  return fields;
}

/** Goes through an object; `readField` is called where the value of a field begins, and reads it. */
function readFields(cursor: TextCursor, readField: (name: string, nameAt: number) => void): void {
  readItems(cursor, "}", () => {
    const nameAt = cursor.at;
    if (cursor.peek() !== '"') cursor.fail("a field without a name", 'write "name": value', nameAt);
    const name = readString(cursor);
    skipJsonSpace(cursor);
    if (cursor.peek() !== ":") cursor.fail(`no colon after "${name}"`, `write "${name}": value`, cursor.at);
    cursor.at++;
    skipJsonSpace(cursor);
    readField(name, nameAt);
  });
}

function readItems(cursor: TextCursor, closing: string, readItem: () => void): void {
  cursor.enter();
  const opened = cursor.at++;
  skipJsonSpace(cursor);
  if (cursor.peek() === closing) cursor.at++;
  else {
    for (;;) {
      readItem();
      skipJsonSpace(cursor);
      const separator = cursor.peek();
      if (separator !== "," && separator !== closing) {
        cursor.fail(`the bracket ${cursor.text[opened]} is not closed`, `write , or ${closing}`, cursor.at);
      }
      cursor.at++;
      if (separator === closing) break;
      skipJsonSpace(cursor);
    }
  }
  cursor.leave();
}

/** Where, in the value that begins at `at`, the part begins to which names of fields and indices of items lead, or the
 *  deepest part on the way there. */
export function offsetOfJsonPath(cursor: TextCursor, at: number, names: readonly string[]): number {
  const [wanted, ...rest] = names;
  let found = at;
  let index = 0;
  const look = (name: string): void => {
    if (name === wanted) found = offsetOfJsonPath(cursor, cursor.at, rest);
    else readJsonValue(cursor);
  };
  cursor.at = at;
  if (wanted === undefined) readJsonValue(cursor);
  else if (cursor.peek() === "{") readFields(cursor, look);
  else if (cursor.peek() === "[") readItems(cursor, "]", () => look(String(index++)));
  else readJsonValue(cursor);
  return found;
}
