/** Extracts events from Jepsen's text logs and console output. */

import type { Value } from "../operations/value.ts";
import { type EdnReader, readEdnWithDistinctNames } from "./edn-reader.ts";
import type { HistoryFileRecord, HistoryRecordFile } from "./record-file.ts";
import type { TextCursor } from "./text-cursor.ts";

/** The process, type, f and value of an event in one line, as Jepsen prints them, perhaps behind what a logger says. */
const event = /(?:^|\s):?(\d+|nemesis)[\t ]+:(invoke|ok|fail|info)[\t ]+:?(\S+)/;
const anyEvent = new RegExp(event, "m");
/** An event begins not much later in its line. */
const LONGEST_HEAD = 1000;

/** Whether a text has lines in which Jepsen prints events. */
export function isJepsenLog(text: string): boolean {
  return anyEvent.test(text);
}

/** The events in Jepsen's `history.txt`, in its log, or in what it prints on a console; other lines of a log are skipped. */
export function readJepsenLogRecords(cursor: TextCursor): HistoryRecordFile {
  const records = readEdnWithDistinctNames(cursor, (reader) => eventsIn(cursor, reader));
  return { cursor, records, isEmpty: records.length === 0, placeOf: ({ at }) => at };
}

function eventsIn(cursor: TextCursor, reader: EdnReader): HistoryFileRecord[] {
  const { text } = cursor;
  const records: HistoryFileRecord[] = [];
  let hasOnlyEvents = true;
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf("\n", start);
    const end = newline < 0 ? text.length : newline;
    const found = event.exec(text.slice(start, Math.min(end, start + LONGEST_HEAD)));
    if (found !== null) {
      const [head, process, type, f] = found;
      hasOnlyEvents &&= found.index === 0;
      cursor.at = start + found.index + head.length;
      const value = valueBefore(end, cursor, reader, process!);
      const fields = { process: process!, type: type!, ...(f !== "nil" && { f: f! }), value };
      records.push({ at: start + found.index + (/^\s/.test(head) ? 1 : 0), fields });
    } else if (hasOnlyEvents && records.length > 0 && text.slice(start, end).trim() !== "") {
      cursor.fail(
        "a line without an event",
        "write process, :type, :f and value, with tabs between them",
        start,
      );
    }
    start = end + 1;
  }
  return records;
}

function valueBefore(end: number, cursor: TextCursor, reader: EdnReader, process: string): Value {
  if (process === "nemesis" || cursor.text.slice(cursor.at, end).trim() === "") return null;
  while (/[\t ]/.test(cursor.peek())) cursor.at++;
  const { at } = cursor;
  const value = reader.value();
  if (cursor.at > end)
    cursor.fail("a value that does not end on its line", "write each event on one line", at);
  return value;
}
