/** Reads the log of a real system: JSON lines in one file or several. It streams them, and can be iterated repeatedly. */

import { isUtf8 } from "node:buffer";
import {
  closeSync,
  createReadStream,
  createWriteStream,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Transform, type TransformCallback } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { WriteError, writeFailureOf } from "../../../base/write-error.ts";
import type { LoggedEvent } from "../../../verdicts/validate/mapping.ts";
import { requireFile } from "../files/text-file.ts";
import { UsageError } from "../process/usage-error.ts";

/** A longer line is not an event: the file has lost its line ends. */
const LONGEST_LINE_BYTES = 16 * 2 ** 20;
/** The size limit for the output of gzip and for standard input. */
const MAX_UNPACKED_BYTES = 8 * 2 ** 30;
const PIECE_BYTES = 2 ** 16;

/** A log file, and its name in messages. */
interface NamedFile {
  readonly name: string;
  readonly path: string;
}

/** The events of several files, interleaved one line at a time. */
export class EventLog implements Iterable<LoggedEvent> {
  readonly #files: readonly NamedFile[];
  readonly #folder: string | undefined;

  private constructor(files: readonly NamedFile[], folder: string | undefined) {
    this.#files = files;
    this.#folder = folder;
  }

  /** Opens files, which may be gzipped; `-` is standard input.  @throws UsageError if one cannot be read */
  static async open(names: readonly string[], signal: AbortSignal): Promise<EventLog> {
    let folder: string | undefined;
    const files: NamedFile[] = [];
    try {
      for (const [i, name] of names.entries()) {
        if (name !== "-") requireFile(name);
        if (name !== "-" && !isPacked(name)) {
          files.push({ name, path: name });
          continue;
        }
        folder ??= mkdtempSync(join(tmpdir(), "muchado-log-"));
        const path = join(folder, String(i));
        await unpack(name, path, signal);
        files.push({ name: name === "-" ? "standard input" : name, path });
      }
      return new EventLog(files, folder);
    } catch (error) {
      if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
      throw error;
    }
  }

  *[Symbol.iterator](): Generator<LoggedEvent> {
    let open = this.#files.map(eventsIn);
    try {
      while (open.length > 0) {
        const nextOfEach = open.map((events) => [events, events.next()] as const);
        open = nextOfEach.flatMap(([events, { done }]) => (done ? [] : [events]));
        for (const [, { done, value }] of nextOfEach) if (!done) yield value;
      }
    } finally {
      for (const events of open) events.return(undefined);
    }
  }

  /** Removes what was unpacked. */
  close(): void {
    if (this.#folder !== undefined) rmSync(this.#folder, { recursive: true, force: true });
  }
}

function isPacked(path: string): boolean {
  const beginning = Buffer.alloc(2);
  const file = openSync(path, "r");
  readSync(file, beginning);
  closeSync(file);
  return beginning[0] === 0x1f && beginning[1] === 0x8b;
}

async function unpack(name: string, path: string, signal: AbortSignal): Promise<void> {
  let bytes = 0;
  const limit = new Transform({
    transform(piece: Uint8Array, _: BufferEncoding, done: TransformCallback) {
      bytes += piece.length;
      const isTooMuch = bytes > MAX_UNPACKED_BYTES;
      done(isTooMuch ? new Error(`it has more than ${MAX_UNPACKED_BYTES / 2 ** 30} GiB`) : null, piece);
    },
  });
  try {
    if (name === "-") await pipeline(process.stdin, limit, createWriteStream(path), { signal });
    else await pipeline(createReadStream(name), createGunzip(), limit, createWriteStream(path), { signal });
  } catch (error) {
    const failure = writeFailureOf(error);
    if (failure.isDiskFull) throw new WriteError({ ...failure, file: path });
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code?.startsWith("Z_") ? "it cannot be unpacked: it is cut or damaged" : message;
    throw new UsageError(`${name}: it cannot be read (${why})`);
  }
}

function* eventsIn({ name, path }: NamedFile): Generator<LoggedEvent> {
  let number = 0;
  for (const line of linesIn(path, name)) {
    if (!isUtf8(line)) throw new UsageError(`${name}:${number + 1}: it is not UTF-8: save the log as UTF-8`);
    // A CR alone ends a line too.
    for (const text of line
      .toString("utf8")
      .replace(/^\uFEFF/, "")
      .split(/\r(?!\r?$)/)) {
      const place = `${name}:${++number}`;
      if (text.trim() !== "") yield { value: parseEvent(text, place), place, file: name };
    }
  }
  if (number === 0) throw new UsageError(`${name}: the file is empty`);
}

function parseEvent(text: string, place: string): unknown {
  if (text.includes("\0"))
    throw new UsageError(
      `${place}: it has zero bytes, as UTF-16 and damaged files do: save the log as UTF-8`,
    );
  try {
    return parseExactly(text);
  } catch {
    const beginning = text.trim().slice(0, 40);
    const what = /^[{[]$/.test(beginning)
      ? "the JSON goes on in the next line; a log has one object a line, as `jq -c .` writes it"
      : /^[{[]/.test(beginning)
        ? "the JSON is cut short or damaged; without this event nothing can be said of those after it"
        : "it is no JSON; a log has one JSON object a line";
    throw new UsageError(`${place}: ${what}: ${beginning}${text.length > 40 ? "…" : ""}`);
  }
}

/** Like `JSON.parse`, but an integer that a number would round is a bigint. */
function parseExactly(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (!/(?<![.\d])\d{16}/.test(text)) return value;
  // The reviver is not told the digits, so each such integer is first wrapped in an object that no log has.
  const marked = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `{"\\u0000":"${token}"}` : token,
  );
  return JSON.parse(marked, (_, part) => (typeof part?.["\0"] === "string" ? BigInt(part["\0"]) : part));
}

/** The lines of a file without their ends. */
function* linesIn(path: string, name: string): Generator<Buffer> {
  const file = openSync(path, "r");
  try {
    let rest: Buffer[] = [];
    let length = 0;
    let number = 1;
    for (;;) {
      const piece = Buffer.alloc(PIECE_BYTES);
      const read = readSync(file, piece);
      if (read === 0) break;
      let start = 0;
      for (let end = piece.indexOf(10); end >= 0 && end < read; end = piece.indexOf(10, start)) {
        yield Buffer.concat([...rest, piece.subarray(start, end)]);
        [rest, length, start] = [[], 0, end + 1];
        number++;
      }
      rest.push(piece.subarray(start, read));
      length += read - start;
      if (length > LONGEST_LINE_BYTES)
        throw new UsageError(
          `${name}:${number}: the line has more than ${LONGEST_LINE_BYTES / 2 ** 20} MiB; a log has one event a line`,
        );
    }
    if (length > 0) yield Buffer.concat(rest);
  } finally {
    closeSync(file);
  }
}
