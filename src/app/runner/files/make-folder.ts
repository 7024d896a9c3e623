/** Creates a folder with its missing parents. */

import { existsSync, mkdirSync, rmdirSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { isFolder } from "./folder-files.ts";

/**
 * Creates the missing folders one level at a time, and removes them again on a failure. Node's recursive `mkdir` never
 * returns on a file system that allows no new folders, such as /proc.
 */
export function makeFolder(path: string): void {
  const missing: string[] = [];
  let folder = resolve(path);
  for (; !existsSync(folder) && folder !== dirname(folder); folder = dirname(folder)) missing.unshift(folder);
  const made: string[] = [];
  try {
    for (const folder of missing) if (makeOne(folder)) made.unshift(folder);
    if (!isFolder(path)) throw new Error("it is there, and not a folder");
  } catch (error) {
    for (const folder of made) rmdirSync(folder);
    throw error;
  }
}

/** @returns whether this call created it; another process may have been faster. */
function makeOne(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch (error) {
    if (isFolder(folder)) return false;
    throw error;
  }
}
