/** The format-independent records that every reader of history files produces. */

import { isList, type Value } from "../operations/value.ts";
import type { TextCursor } from "./text-cursor.ts";

/** The records of a file in order, whatever its format. */
export interface HistoryRecordFile {
  readonly cursor: TextCursor;
  readonly records: readonly HistoryFileRecord[];
  /** Whether the file says nothing at all, not even that there are no records. */
  readonly isEmpty: boolean;
  /** Set if the records come from several files, so that their order says nothing of time. */
  readonly isJoined?: boolean;
  /** Where the value of a field stands; costs as much as to read the record again. */
  readonly placeOf: (record: HistoryFileRecord, field: string) => number;
}

export interface HistoryFileRecord {
  /** Offset in the text at which it begins. */
  readonly at: number;
  /** By name, if it is a map. */
  readonly fields: Value;
}

export type RecordFields = { readonly [name: string]: Value | undefined };

/** The fields of a record; `undefined` if it is no map. */
export function recordFieldsOf({ fields }: HistoryFileRecord): RecordFields | undefined {
  return typeof fields === "object" && fields !== null && !isList(fields) ? fields : undefined;
}

/** Adds a field, whatever it is called. Says whether it is a new one. */
export function addFieldIfAbsent(fields: Record<string, Value>, name: string, value: Value): boolean {
  if (fields[name] !== undefined && Object.hasOwn(fields, name)) return false;
  if (name === "__proto__")
    Object.defineProperty(fields, name, { value, enumerable: true, configurable: true, writable: true });
  else fields[name] = value;
  return true;
}
