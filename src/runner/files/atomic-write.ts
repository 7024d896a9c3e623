/** Writes files atomically. */

import { existsSync, realpathSync, renameSync, rmSync, writeFileSync } from "node:fs";

/** Writes a temporary file and renames it, so that no reader sees half a file. Follows a symbolic link. */
export function writeAtomically(file: string, content: string | Uint8Array): void {
  const path = existsSync(file) ? realpathSync(file) : file;
  const partial = `${path}.${process.pid}.partial`;
  try {
    writeFileSync(partial, content);
    renameSync(partial, path);
  } catch (error) {
    rmSync(partial, { force: true });
    throw error;
  }
}
