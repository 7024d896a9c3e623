/** Says in one line why a file cannot be written, and tells a full disk from a user's mistake. */

import { constants } from "node:os";

/** A failed write as plain data, which another process can send. */
export interface WriteFailure {
  readonly file: string;
  /** For instance `no space left on device (ENOSPC)`. */
  readonly reason: string;
  /** Whether the disk is full, or a quota or the limit on a file's size is reached. */
  readonly isDiskFull: boolean;
}

/** A file cannot be written. Only the message is printed, and the exit code is 70. */
export class WriteError extends Error {
  override readonly name = "WriteError";
  readonly failure: WriteFailure;

  constructor(failure: WriteFailure) {
    super(`${failure.file} cannot be written: ${failure.reason}`);
    this.failure = failure;
  }
}

/** Describes what a function of `node:fs` has thrown. */
export function writeFailureOf(error: unknown): WriteFailure {
  if (error instanceof WriteError) return error.failure;
  const { code, errno, syscall, path, message } = Object(error) as Partial<NodeJS.ErrnoException>;
  // Node has no name for this error.
  const isOverQuota = errno === -constants.errno.EDQUOT;
  // Linux also answers ENOSPC when too many files are watched.
  const isDiskFull = isOverQuota || ((code === "ENOSPC" || code === "EFBIG") && syscall !== "watch");
  // Node writes `CODE: reason, call 'path'`, and the path may be that of a temporary file.
  const reason = isOverQuota
    ? "disk quota exceeded (EDQUOT)"
    : String(message).replace(/^(E[A-Z]+): ([^,]+), .*/s, "$2 ($1)");
  return { file: path ?? "a file", reason, isDiskFull };
}

/** For code that blames the user for what it catches: a full disk is not their mistake.  @throws WriteError */
export function throwIfDiskFull(error: unknown): void {
  const failure = writeFailureOf(error);
  if (failure.isDiskFull) throw new WriteError(failure);
}
