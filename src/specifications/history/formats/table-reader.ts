/** Reads history records from delimited tables such as CSV. */

import type { Value } from "../operations/value.ts";
import { readJsonValue } from "./json-reader.ts";
import type { HistoryFileRecord, HistoryRecordFile } from "./record-file.ts";
import type { TextCursor } from "./text-cursor.ts";
import { parseWholeTextAsValue } from "./value-text.ts";

/** What spreadsheets and programs put between cells. */
const SEPARATORS = [",", ";", "\t", "|"];
/** How far down the names of the columns may stand. */
const MAX_ROWS_ABOVE = 10;
/** Columns that a table of events, or of whole operations, has at least. */
const NEEDED = [
  ["process", "type"],
  ["client", "invoked"],
  ["type", "f"],
  ["method", "invoked"],
];

interface Row {
  readonly at: number;
  readonly cells: readonly Cell[];
}

interface Cell {
  readonly at: number;
  readonly text: string;
  readonly isQuoted: boolean;
}

/** The records of a table (CSV, RFC 4180): the names of fields in one row, a record in each below. Cells are JSON or
 *  Python where they can be, else text; an empty one is null. Nothing if there is no such table. */
export function readTableRecords(cursor: TextCursor): HistoryRecordFile | undefined {
  for (const separator of SEPARATORS) {
    const head = headOf(cursor, separator);
    if (head === undefined) continue;
    const names = head.cells.map(({ text }) => text.trim().toLowerCase());
    const rows: Row[] = [];
    for (let row = rowAt(cursor, separator); row !== undefined; row = rowAt(cursor, separator))
      if (row.cells.some(({ text }) => text.trim() !== "")) rows.push(row);
    if (rows.length === 0)
      cursor.fail("no row follows the names of the columns", "was the file cut off?", head.at);
    const style = styleOf(rows, names);
    const records = rows.map((row) => recordOf(row, names, style, cursor));
    const placeOf = ({ at }: HistoryFileRecord, field: string): number => {
      cursor.at = at;
      return rowAt(cursor, separator)!.cells[names.indexOf(field)]?.at ?? at;
    };
    return { cursor, records, isEmpty: false, placeOf };
  }
  return undefined;
}

/** The row with the names, behind which the cursor then is. */
function headOf(cursor: TextCursor, separator: string): Row | undefined {
  cursor.at = 0;
  for (let above = 0; above <= MAX_ROWS_ABOVE; above++) {
    // Lines above the names, and rows with another separator, may have quotes that are no cells.
    const { text, at } = cursor;
    const end = text.indexOf("\n", at) + 1 || text.length;
    const names = text
      .slice(at, end)
      .toLowerCase()
      .split(separator)
      .map((name) => name.replaceAll('"', "").trim());
    if (NEEDED.some((needed) => needed.every((name) => names.includes(name))))
      return rowAt(cursor, separator);
    cursor.at = end;
  }
  return undefined;
}

/** The habits of the program that wrote a table. They say what its quotes and spaces mean. */
interface Style {
  /** Whether it quotes even a missing value, so that `""` is null and not the empty text. */
  readonly quotesNull: boolean;
  /** Whether it puts spaces around cells. */
  readonly isPadded: boolean;
}

/** The column of plain words, which need neither quotes nor spaces, shows the style. */
function styleOf(rows: readonly Row[], names: readonly string[]): Style {
  const column = names.indexOf(names.includes("method") ? "method" : "type");
  const words = rows.flatMap(({ cells }) => cells[column] ?? []);
  const hasBareNull = ({ cells }: Row): boolean =>
    cells.some(({ text, isQuoted }) => !isQuoted && isNull(text.trim()));
  return {
    quotesNull: words.every(({ isQuoted }) => isQuoted) && !rows.some(hasBareNull),
    isPadded: words.some(({ text }) => text !== text.trim()),
  };
}

/** Databases write NULL or \N for null. */
const isNull = (text: string): boolean => text === "" || text === "NULL" || text === "\\N";

function recordOf(
  { at, cells }: Row,
  names: readonly string[],
  style: Style,
  cursor: TextCursor,
): HistoryFileRecord {
  if (cells.length > names.length && cells.slice(names.length).some(({ text }) => text.trim() !== "")) {
    const hint = 'write a value with commas in quotes: "[1, 2]"';
    cursor.fail(`${cells.length} cells where there are ${names.length} columns`, hint, at);
  }
  const fields: Record<string, Value> = {};
  for (const [i, name] of names.entries()) {
    const value = cells[i] === undefined ? null : readCell(cells[i], style);
    // An empty cell says that there is no key, no index and no time.
    if (name !== "" && (value !== null || name === "value" || name === "result")) fields[name] = value;
  }
  if (fields.args !== undefined && !Array.isArray(fields.args)) fields.args = [fields.args];
  return { at, fields };
}

/** Spreadsheets write TRUE for true. */
function readCell({ text: written, isQuoted }: Cell, { quotesNull, isPadded }: Style): Value {
  const trimmed = written.trim();
  const text = isPadded && !isQuoted ? trimmed : written;
  if (isQuoted ? quotesNull && isNull(text) : isNull(trimmed)) return null;
  if (/^(?:true|false)$/i.test(trimmed)) return trimmed.toLowerCase() === "true";
  const value = parseWholeTextAsValue(trimmed, readJsonValue);
  if (value !== undefined) return value;
  return (
    (/^[[{(]/.test(trimmed) ? parseWholeTextAsValue(fromPython(trimmed), readJsonValue) : undefined) ?? text
  );
}

const PYTHON_WORDS: { readonly [word: string]: string } = {
  None: "null",
  True: "true",
  False: "false",
  "(": "[",
  ")": "]",
  ",)": "]",
};

/** Python's `csv` module writes a list, a tuple or a dictionary as Python does: `['a', None]`. */
function fromPython(text: string): string {
  return text.replace(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|None|True|False|,?\)|\(/g, (token) => {
    if (!token.startsWith("'")) return PYTHON_WORDS[token] ?? token;
    return `"${token.slice(1, -1).replace(/\\.|"/g, (part) => (part === "\\'" ? "'" : part === '"' ? '\\"' : part))}"`;
  });
}

/** The next row; nothing at the end. */
function rowAt(cursor: TextCursor, separator: string): Row | undefined {
  const { text, at } = cursor;
  if (cursor.isAtEnd) return undefined;
  const cells: Cell[] = [];
  for (;;) {
    cells.push(cellAt(cursor));
    const next = cursor.peek();
    cursor.at++;
    if (next !== separator) break;
  }
  return { at, cells };

  function cellAt(cursor: TextCursor): Cell {
    const start = cursor.at;
    let end = start;
    while (text[end] === " ") end++;
    if (text[end] === '"') return quotedAt(cursor, end);
    while (end < text.length && text[end] !== separator && text[end] !== "\n") end++;
    cursor.at = end;
    return { at: start, text: text.slice(start, end).replace(/\r$/, ""), isQuoted: false };
  }

  function quotedAt(cursor: TextCursor, start: number): Cell {
    let end = text.indexOf('"', start + 1);
    while (end >= 0 && text[end + 1] === '"') end = text.indexOf('"', end + 2);
    if (end < 0) cursor.fail("a cell without an end", 'write " at its end', start);
    let after = end + 1;
    while (text[after] === " " || text[after] === "\r") after++;
    cursor.at = after;
    return { at: start, text: text.slice(start + 1, end).replaceAll('""', '"'), isQuoted: true };
  }
}
