/** Finds the list of records in a file that wraps it in test metadata. */

import { isList, type Value } from "../operations/value.ts";
import { type HistoryRecordFile, recordFieldsOf } from "./record-file.ts";
import { TextCursor } from "./text-cursor.ts";

/** How a format is read. */
interface Format {
  /** The records from where the cursor is to the end of its text. */
  readonly read: (cursor: TextCursor) => HistoryRecordFile;
  /** The value that is next. */
  readonly readValue: (cursor: TextCursor) => Value;
}

/** How deep a list of records may stand. */
const MAX_LEVELS = 4;

/** The records of a text. Where it is one map that says more of a test, such as its name and its nodes, they are those of the only
 *  list of events or whole operations in it. */
export function readPossiblyNestedRecords(
  cursor: TextCursor,
  { read, readValue }: Format,
): HistoryRecordFile {
  const file = read(cursor);
  const [only, ...others] = file.records;
  const fields = only && recordFieldsOf(only);
  if (fields === undefined || others.length > 0 || isRecord(fields as Value)) return file;
  const [way, ...otherWays] = waysToRecords(fields as Value, MAX_LEVELS);
  if (way === undefined || otherWays.length > 0) return file;
  const at = way.reduce((place, field) => file.placeOf({ at: place, fields: null }, field), only!.at);
  cursor.at = at;
  readValue(cursor);
  const inner = new TextCursor(cursor.text.slice(0, cursor.at), cursor.file);
  inner.at = at;
  return read(inner);
}

/** The names of fields that lead to lists of records. */
function waysToRecords(value: Value, levels: number): string[][] {
  if (typeof value !== "object" || value === null) return [];
  if (isList(value)) return value.length > 0 && isRecord(value[0]!) ? [[]] : [];
  if (levels === 0) return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    waysToRecords(inner, levels - 1).map((way) => [name, ...way]),
  );
}

/** Whether a value says what an event has to, or a whole operation. */
function isRecord(value: Value): boolean {
  if (typeof value !== "object" || value === null || isList(value)) return false;
  return (
    (value.process !== undefined && value.type !== undefined) ||
    (value.client !== undefined && value.invoked !== undefined)
  );
}
