/**
 * Lets a thread read and write a program's named pipes itself, which saves two switches of threads in each call.
 *
 * A blocking read has no timeout, and nothing can stop a thread that is in one. So the relay keeps writing a *marker* into the pipe
 * of the program's stdout. That wakes the reader, which takes the markers out again. The relay's thread loads this file alone.
 */

import { closeSync, constants, openSync, readSync, writeSync } from "node:fs";

/** The paths of two named pipes. */
export interface PipePaths {
  readonly stdin: string;
  readonly stdout: string;
}

/** File descriptors, which all threads of the process share. Only `stdout` blocks. */
export interface PipeDescriptors {
  readonly stdin: number;
  readonly stdout: number;
  /** Writes to the pipe of `stdout`. */
  readonly waker: number;
}

/** Time is counted in slices, so a run that was suspended does not blame the program when it goes on. */
export const PIPE_WAIT_SLICE_MILLISECONDS = 100;

/** It is part of no valid reply, and so short that it is written in one piece. */
const MARKER = "\0muchado:wake\0";
/** One read must empty a pipe, which holds this much where pages are large. */
const READ_BYTES = 2 ** 20;
/** A program that prints without end must not fill the memory. */
const MAX_LINE_BYTES = 2 ** 27;

/** A pipe that is open for both reading and writing need not wait for its other end, and never breaks. */
export function openPipes({ stdin, stdout }: PipePaths): PipeDescriptors {
  const flags = constants.O_RDWR | constants.O_NONBLOCK;
  const waker = openSync(stdout, flags);
  return { stdin: openSync(stdin, flags), stdout: openSync(stdout, "r"), waker };
}

export function closePipes(pipes: PipeDescriptors): void {
  for (const descriptor of Object.values(pipes)) closeSync(descriptor);
}

/** Makes the current or the next read return. A full pipe does that anyway. */
export function wakePipeReader({ waker }: PipeDescriptors): void {
  zeroOn("EAGAIN", () => writeSync(waker, MARKER));
}

/** @returns the bytes for which the pipe has no room */
export function writeAvailableToPipe({ stdin }: PipeDescriptors, bytes: Buffer): Buffer {
  return bytes.subarray(zeroOn("EAGAIN", () => writeSync(stdin, bytes)));
}

let buffer: Buffer | undefined;

/** Waits for output or a marker. The next call overwrites the result. */
export function readPipeChunk({ stdout }: PipeDescriptors): Buffer {
  buffer ??= Buffer.alloc(READ_BYTES);
  const length = zeroOn("EINTR", () => readSync(stdout, buffer!, 0, READ_BYTES, null));
  return buffer.subarray(0, length);
}

function zeroOn(code: string, transfer: () => number): number {
  try {
    return transfer();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === code) return 0;
    throw error;
  }
}

/** Cuts a program's output into lines. */
export class OutputLineSplitter {
  /** The unfinished line, with one character for each byte: a marker may stand within a character of UTF-8. */
  #rest = "";

  /** The lines that these bytes complete, without markers and blank lines. */
  cut(bytes: Buffer): string[] {
    const parts = bytes.toString("latin1").split("\n");
    parts[0] = this.#rest + parts[0];
    this.#rest = parts.at(-1)!.length > MAX_LINE_BYTES ? "" : parts.pop()!;
    // Trimming also removes a carriage return and a byte order mark.
    return parts.map((part) => asUtf8(part.replaceAll(MARKER, "")).trim()).filter((line) => line !== "");
  }
}

const asUtf8 = (bytes: string): string =>
  /[\x80-\xff]/.test(bytes) ? Buffer.from(bytes, "latin1").toString() : bytes;
