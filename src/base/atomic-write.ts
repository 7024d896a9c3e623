/** Writes files atomically: a reader never sees half a file, and a write that fails leaves the old file as it was. */

import { chmodSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { threadId } from "node:worker_threads";
import { WriteError, writeFailureOf } from "./write-error.ts";

export interface AtomicWriteOptions {
  /** Makes a new file with this mode in place of whatever is there. By default, a link is followed and a file keeps its mode. */
  readonly mode?: number;
}

/** Writes a temporary file in the same folder, and renames it.  @throws WriteError */
export function writeAtomically(
  file: string,
  content: string | Uint8Array,
  { mode }: AtomicWriteOptions = {},
): void {
  try {
    const old = mode === undefined ? statSync(file, { throwIfNoEntry: false }) : undefined;
    const path = old === undefined ? file : realpathSync(file);
    // Containers that share a folder may have the same process id.
    const partial = join(
      dirname(path),
      `.muchado-${process.pid}-${threadId}-${process.hrtime.bigint()}.partial`,
    );
    try {
      writeFileSync(partial, content, { mode: mode ?? old?.mode });
      // The umask may have narrowed the mode. Some file systems refuse `chmod`, so it is called only then.
      if (old !== undefined && statSync(partial).mode !== old.mode) chmodSync(partial, old.mode);
      renameSync(partial, path);
    } catch (error) {
      rmSync(partial, { force: true });
      throw error;
    }
  } catch (error) {
    throw new WriteError({ ...writeFailureOf(error), file });
  }
}
