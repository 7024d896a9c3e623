/** Reads the options of `check` and `sweep` that concern known violations. */

import { KnownViolationsFile } from "../../runner/files/known-file.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "./command-line.ts";

/**
 * Opens the file of known violations, if there is one, and removes from it those that `--forget` names.
 * @returns also the ids of `--forget` that the file lacks, which can only be those of a sweep's results
 * @throws UsageError
 */
export async function openKnownViolationsFile(
  typed: RawArguments,
): Promise<{ readonly known: KnownViolationsFile | undefined; readonly forgets: readonly string[] }> {
  const path = typed.value("known");
  const accepts = typed.has("accept");
  const ids = typed.values("forget");
  if (typed.has("ignore-known")) {
    if (path !== undefined || accepts || ids.length > 0)
      throw new UsageError("--ignore-known reads no file: leave out --known, --accept and --forget");
    return { known: undefined, forgets: [] };
  }
  if (accepts && typed.has("watch"))
    throw new UsageError("--accept would pass every mistake that you save: leave out --watch");
  const known = await KnownViolationsFile.open({ path, accepts });
  const forgets = known?.forget(ids) ?? ids;
  if (forgets.length > 0 && typed.value("results") === undefined)
    throw new UsageError(`--forget: no known violation has the id ${JSON.stringify(forgets[0])}`);
  return { known, forgets };
}
