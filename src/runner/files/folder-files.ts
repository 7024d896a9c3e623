/** Lists the recordings in a folder. */

import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** The files below a folder, in name order. `choose` picks among the names of the files in each folder. */
export function filesBelow(folder: string, choose: (names: string[]) => string[]): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  // Jepsen links to its latest run from beside it, so links are not followed to folders.
  const folders = entries.filter((entry) => entry.isDirectory() && !entry.name.startsWith("."));
  const names = entries.filter((entry) => !entry.isDirectory()).map(({ name }) => name);
  return [
    ...choose(names).map((name) => join(folder, name)),
    ...folders.flatMap(({ name }) => filesBelow(join(folder, name), choose)),
  ];
}
