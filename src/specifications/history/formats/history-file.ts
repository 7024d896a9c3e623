/** Detects the format of a history file and parses the file into a history. */

import type { History } from "../operations/history.ts";
import type { FailedCall } from "../operations/history-recorder.ts";
import { readEdnRecords, readEdnValue } from "./edn-reader.ts";
import { hasClientNames, type JoinedHistoryFiles, joinHistoryFiles } from "./joined-files.ts";
import { readJsonRecords, readJsonValue } from "./json-reader.ts";
import { isJepsenLog, readJepsenLogRecords } from "./log-reader.ts";
import { readPossiblyNestedRecords } from "./nested-records.ts";
import { type HistoryRecordFile, recordFieldsOf } from "./record-file.ts";
import { TWO_CALLS_IN_FLIGHT_MESSAGE } from "./recorded-calls.ts";
import { type EventReadingOptions, historyOfEvents } from "./recorded-events.ts";
import { historyOfOperations } from "./recorded-operations.ts";
import { readTableRecords } from "./table-reader.ts";
import { HistoryFileError, lineNumbersAtOffsets, TextCursor } from "./text-cursor.ts";

/** How a file is read. */
export interface HistoryFileOptions extends EventReadingOptions {
  /** Name of the file, for messages. */
  readonly file: string;
}

/** The history of a file, and where it stands there. */
export interface RecordedHistory {
  readonly history: History;
  /** By position in the history, the line of that event, from 1. */
  readonly lines: readonly number[];
  /** By position in the history, the file of that event; absent unless files were joined. */
  readonly files?: readonly string[];
  /** The calls that certainly did not take effect; absent if there are none. */
  readonly failed?: readonly FailedCall[];
  /** Set if the file has records and none is of a client, as when only the nemesis ran. */
  readonly hasNoClients?: boolean;
  /** Set if it has calls and names none of their clients, which are then made up. */
  readonly isAnonymous?: boolean;
}

/**
 * The history in a file of any format that `parseHistoryRecords` knows.
 *
 * Its records are events as Jepsen has them (`{"process": 0, "type": "invoke", "f": "read", "value": null}`, then `ok`,
 * `fail` or `info`), or whole operations (`{"client": 0, "method": "read", "args": [], "result": 1, "invoked": 10,
 * "returned": 20}`).
 * @throws HistoryFileError
 */
export function parseHistory(text: string, options: HistoryFileOptions): RecordedHistory {
  const file = parseHistoryRecords(text, options.file);
  return historyIn(file, options, (offsets) => ({ lines: lineNumbersAtOffsets(file.cursor.text, offsets) }));
}

export interface HistoryText {
  readonly file: string;
  readonly text: string;
}

/**
 * The one history that several files tell together, each in any format. A name stands for one client in all files, unless that
 * client would have two calls in flight.
 * @throws HistoryFileError
 */
export function parseJoinedHistory(
  texts: readonly HistoryText[],
  options: EventReadingOptions,
): RecordedHistory {
  const files = texts.map(({ file, text }) => parseHistoryRecords(text, file));
  const historyOf = (joined: JoinedHistoryFiles) => historyIn(joined, options, joined.placesOf);
  try {
    return historyOf(joinHistoryFiles(files));
  } catch (error) {
    if (!(error instanceof HistoryFileError && error.message.includes(TWO_CALLS_IN_FLIGHT_MESSAGE)))
      throw error;
    return historyOf(joinHistoryFiles(files, true));
  }
}

function historyIn(
  file: HistoryRecordFile,
  options: EventReadingOptions,
  placesOf: (offsets: readonly number[]) => Pick<RecordedHistory, "lines" | "files">,
): RecordedHistory {
  const { cursor, records, isEmpty } = file;
  // Nobody wants to hear that a file which was cut or mixed up is linearizable.
  if (isEmpty) cursor.fail("no event", "write one a line, or [] if nothing happened", 0);
  const areOperations = records[0] !== undefined && recordFieldsOf(records[0])?.invoked !== undefined;
  const { history, failed, offsets } = areOperations
    ? historyOfOperations(file, options.recording)
    : historyOfEvents(file, options);
  return {
    history,
    ...placesOf(offsets),
    ...(failed.length > 0 && { failed }),
    ...(records.length > 0 && offsets.length === 0 && { hasNoClients: true }),
    ...(records.length > 0 && !hasClientNames(records) && { isAnonymous: true }),
  };
}

/** Where an event stands. */
export interface HistoryFileLocation {
  /** Absent unless files were joined. */
  readonly file?: string;
  readonly line: number;
}

export function historyFileLocationAt(
  { lines, files }: RecordedHistory,
  position: number,
): HistoryFileLocation {
  const line = lines[position]!;
  return files === undefined ? { line } : { file: files[position]!, line };
}

/**
 * Reads a file in the first format that its name or its text fits: EDN, JSON, Jepsen's log, or a table.
 * @throws HistoryFileError, also if none fits
 */
export function parseHistoryRecords(written: string, file: string): HistoryRecordFile {
  // The readers end lines at LF, so one takes the place of each CR that ends a line alone.
  const cursor = new TextCursor(
    written.includes("\r") ? written.replace(/\r(?!\r?\n)/g, "\n") : written,
    file,
  );
  const { text } = cursor;
  if (/\.edn(\.gz)?$/i.test(file) || ednBeginning.test(text))
    return readPossiblyNestedRecords(cursor, { read: readEdnRecords, readValue: readEdnValue });
  if (jsonBeginning.test(text))
    return readPossiblyNestedRecords(cursor, { read: readJsonRecords, readValue: readJsonValue });
  if (isJepsenLog(text)) return readJepsenLogRecords(cursor);
  return readTableRecords(cursor) ?? refuseFormat(text, file);
}

/** Text that says nothing is an empty file of any format. */
function refuseFormat(text: string, file: string): HistoryRecordFile {
  const cursor = new TextCursor(text, file);
  if (text.trim() === "") return readJsonRecords(cursor);
  const event = '{"process": 0, "type": "invoke", "f": "read"}';
  const hint = `write one event a line, such as ${event}, or name process, type, f and value in the first row of a table`;
  return cursor.fail("this is no history in a format that is known", hint, 0);
}

/** A map whose first key is a keyword, or a tagged value, perhaps in a list and after comments. */
const ednBeginning = /^(?:\s|;[^\n]*\n)*[[(]?\s*(?:\{\s*:|#)/;
const jsonBeginning = /^\s*[[{]/;
