/** Writes the output of the command line: results to stdout, everything else to stderr. */

import { batchTextChunks } from "../../../modelling/schema/plain/json-text.ts";
import { interrupt } from "../../runner/process/interrupts.ts";

let isReaderGone = false;
let isPrinted = false;
let clear = (): void => {};

/**
 * Calls `onFailure` if stdout cannot be written, for instance on a full disk. A closed pipe, as in `muchado … | head`,
 * counts as an interrupt instead, and later output is dropped.
 */
export function watchOutputErrors(onFailure: (error: NodeJS.ErrnoException) => void): void {
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") {
      onFailure(error);
      return;
    }
    if (!isReaderGone) interrupt();
    isReaderGone = true;
  });
  process.stderr.on("error", () => {});
}

/** Registers a function that erases the progress line before each write. */
export function setProgressLineEraser(clearLine: () => void): void {
  clear = clearLine;
}

/** Prints results. */
export function print(text: string): void {
  isPrinted = true;
  clear();
  if (!isReaderGone) process.stdout.write(text);
}

/** Prints results that may be longer than a string can be. */
export function printTextChunks(pieces: Iterable<string>): void {
  for (const passage of batchTextChunks(pieces)) print(passage);
}

/** Whether any result has been printed. */
export function hasPrinted(): boolean {
  return isPrinted;
}

export function printError(text: string): void {
  clear();
  process.stderr.write(text);
}

/** Resolves when all that was printed is written. */
export async function flushStdout(): Promise<void> {
  if (!isReaderGone) await new Promise((resolve) => process.stdout.write("", resolve));
}

/** The width of the terminal behind stdout; none where it is a file or a pipe. */
export function terminalWidth(): number | undefined {
  return process.stdout.isTTY ? process.stdout.columns || undefined : undefined;
}

/**
 * Whether to print colours. The option decides first, then `NO_COLOR`, then `FORCE_COLOR`, then whether stdout is a
 * terminal.
 */
export function shouldPrintColor(isRefused: boolean): boolean {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env;
  if (isRefused || (NO_COLOR ?? "") !== "") return false;
  if (FORCE_COLOR !== undefined) return FORCE_COLOR !== "0" && FORCE_COLOR !== "false";
  return process.stdout.isTTY === true && TERM !== "dumb";
}

/** Longer lines of prose are hard to read. */
const WIDEST_PROSE = 100;

/** The width for help, lists and explanations, which are wrapped in a pipe too. */
export const proseWidth = (): number => Math.min(WIDEST_PROSE, terminalWidth() ?? WIDEST_PROSE);
