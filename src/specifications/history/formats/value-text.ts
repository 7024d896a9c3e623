/** Parses a single value that a user typed. */

import type { Value } from "../operations/value.ts";
import { readEdnValue } from "./edn-reader.ts";
import { readJsonValue } from "./json-reader.ts";
import { HistoryFileError, TextCursor } from "./text-cursor.ts";

/** The value that a person means by a word: JSON, else EDN, else the word itself.
 *  @throws RangeError for what begins like a list, a record or a string, and is none */
export function parseJsonEdnOrText(word: string): Value {
  for (const read of [readJsonValue, readEdnValue]) {
    const value = parseWholeTextAsValue(word.trim(), read);
    if (value !== undefined) return value;
  }
  if (/^\s*[[{("#]/.test(word))
    throw new RangeError(`${word} is no value; write JSON, such as 0, "a" or [1, 2]`);
  return word;
}

/** The value that is all of a text; `undefined` if `read` finds none, or something follows it. */
export function parseWholeTextAsValue(text: string, read: (cursor: TextCursor) => Value): Value | undefined {
  const cursor = new TextCursor(text, "");
  try {
    const value = read(cursor);
    return cursor.isAtEnd ? value : undefined;
  } catch (error) {
    if (error instanceof HistoryFileError) return undefined;
    throw error;
  }
}
