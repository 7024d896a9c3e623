/** Writes files that only serve later runs. */

import { remark } from "../process/notices.ts";

const unwritable = new Set<string>();

/** A full disk must not cost a run its answer, so a failure is only reported, once for each file. */
export function tryToKeep(file: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    if (!unwritable.has(file)) remark(`${file} cannot be written: ${(error as Error).message}`);
    unwritable.add(file);
  }
}
