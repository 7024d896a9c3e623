/** Reads the text files that a user names, with errors for users. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { UsageError } from "../process/usage-error.ts";
import { decodeText, tooLargeMessage } from "./decode-text.ts";

/** @throws UsageError, which begins with `what`, unless there is a file at `path` */
export function requireFile(path: string, what = path): void {
  if (!existsSync(path)) throw new UsageError(`${what}: there is no such file`);
  if (!statSync(path).isFile()) throw new UsageError(`${what}: it is not a file`);
}

/** A larger file is refused: it is unlikely to be a model or a recording, and could use up the memory. */
export const LARGEST_TEXT_BYTES = 256 * 2 ** 20;

/** Reads a file in any encoding that `decodeText` knows.  @throws UsageError if it is missing or not text */
export function readText(path: string): string {
  requireFile(path);
  if (statSync(path).size > LARGEST_TEXT_BYTES)
    throw new UsageError(`${path}: it cannot be read (${tooLargeMessage(LARGEST_TEXT_BYTES)})`);
  return decodeFileText(bytesOf(path), path);
}

/** Decodes the bytes that were read from `path`.  @throws UsageError if they are not text, or too many */
export function decodeFileText(bytes: Uint8Array, path: string): string {
  try {
    if (bytes.length > LARGEST_TEXT_BYTES) throw new Error(tooLargeMessage(LARGEST_TEXT_BYTES));
    return decodeText(bytes, { maxBytes: LARGEST_TEXT_BYTES });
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
