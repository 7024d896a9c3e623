/** Writes files that the answer of a run does not need. */

import { writeFailureOf } from "../../../base/write-error.ts";
import { printRemark } from "../process/notices.ts";

const unwritable = new Set<string>();

/** A full disk must not cost a run its answer, so a failure is only reported, once for each file.  @returns whether it is written */
export function tryToWriteFile(file: string, write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    if (!unwritable.has(file)) printRemark(`${file} cannot be written: ${writeFailureOf(error).reason}`);
    unwritable.add(file);
    return false;
  }
}
