/** Lists the recordings in a folder. */

import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "../process/usage-error.ts";

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** A kind of recording, as it is found in folders. */
interface RecordingKind {
  /** Picks among the names of the files in one folder. */
  readonly choose: (names: string[]) => string[];
  /** The message for a folder that has none. */
  readonly lack: string;
}

/** The files that `paths` name, each once. `-` stays, for standard input.  @throws UsageError if a folder has none */
export function listRecordingFiles(paths: readonly string[], { choose, lack }: RecordingKind): string[] {
  const files = paths.flatMap((path) => {
    if (path === "-" || !isFolder(path)) return [path];
    const found = filesBelow(path, choose);
    if (found.length === 0) throw new UsageError(`${path}: ${lack}`);
    return found;
  });
  return [...new Set(files)];
}

/** The files below a folder, in name order. */
function filesBelow(folder: string, choose: RecordingKind["choose"]): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  // Jepsen links to its latest run from beside it, so links are not followed to folders.
  const folders = entries.filter((entry) => entry.isDirectory() && !entry.name.startsWith("."));
  const names = entries.filter((entry) => !entry.isDirectory()).map(({ name }) => name);
  return [
    ...choose(names).map((name) => join(folder, name)),
    ...folders.flatMap(({ name }) => filesBelow(join(folder, name), choose)),
  ];
}
