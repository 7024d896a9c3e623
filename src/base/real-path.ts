/** Finds the file that a path leads to, also before that file is written. */

import { lstatSync, readlinkSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join, sep } from "node:path";

/** The absolute path without links. As for the operating system, `..` after a link leaves the link's target.  @throws if no folder is there */
export function realPathOf(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })) return realpathSync.native(path);
  const folder = realpathSync.native(dirname(path));
  if (!lstatSync(path, { throwIfNoEntry: false })) return join(folder, basename(path));
  const target = readlinkSync(path);
  return realPathOf(isAbsolute(target) ? target : folder + sep + target);
}
