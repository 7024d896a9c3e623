/** Files of text that somebody names. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { UsageError } from "../process/usage-error.ts";
import { decodeText, tooLarge } from "./decode-text.ts";

/** @throws UsageError, which begins with `what`, unless there is a file at `path` */
export function requireFile(path: string, what = path): void {
  if (!existsSync(path)) throw new UsageError(`${what}: there is no such file`);
  if (!statSync(path).isFile()) throw new UsageError(`${what}: it is not a file`);
}

/** More is refused: it would be no text that somebody wrote or recorded, or take all memory. */
export const LARGEST_TEXT_BYTES = 256 * 2 ** 20;

/** The text of a file, in whatever way `decodeText` knows it was saved.  @throws UsageError if there is none */
export function readText(path: string): string {
  requireFile(path);
  if (statSync(path).size > LARGEST_TEXT_BYTES)
    throw new UsageError(`${path}: it cannot be read (${tooLarge(LARGEST_TEXT_BYTES)})`);
  return textOf(bytesOf(path), path);
}

/** The text in what was read from `path`.  @throws UsageError if it is none, or too large */
export function textOf(bytes: Uint8Array, path: string): string {
  try {
    if (bytes.length > LARGEST_TEXT_BYTES) throw new Error(tooLarge(LARGEST_TEXT_BYTES));
    return decodeText(bytes, { mostBytes: LARGEST_TEXT_BYTES });
  } catch (error) {
    throw new UsageError(`${path}: it cannot be read (${(error as Error).message})`);
  }
}

function bytesOf(path: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new UsageError(`${path}: it cannot be read (${(error as Error).message})`);
  }
}
