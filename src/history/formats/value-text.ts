/** Parses a single value that a user typed. */

import type { Value } from "../operations/value.ts";
import { readEdnValue } from "./edn-reader.ts";
import { readJsonValue } from "./json-reader.ts";
import { HistoryFileError, TextCursor } from "./text-cursor.ts";

/** The value that a person means by a word: JSON, else EDN, else the word itself.
 *  @throws RangeError for what begins like a list, a record or a string, and is none */
export function valueOfWord(word: string): Value {
  for (const read of [readJsonValue, readEdnValue]) {
    try {
      const cursor = new TextCursor(word.trim(), "");
      const value = read(cursor);
      if (cursor.isAtEnd) return value;
    } catch (error) {
      if (!(error instanceof HistoryFileError)) throw error;
    }
  }
  if (/^\s*[[{("#]/.test(word))
    throw new RangeError(`${word} is no value; write JSON, such as 0, "a" or [1, 2]`);
  return word;
}
