/** Checks whether a file or a folder can be written, without changing anything. */

import { accessSync, constants, existsSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { UsageError } from "../process/usage-error.ts";

/** Checks that a file can be written in an existing folder.  @throws UsageError, beginning with `what` */
export function checkWritable(what: string, path: string): void {
  const problem = whyNotWritable(path);
  if (problem !== undefined) throw new UsageError(`${what}: ${problem}`);
}

/** Checks that files can be written to a folder, which need not exist yet.  @throws UsageError, beginning with `path` */
export function checkFolderWritable(path: string): void {
  let there = resolve(path);
  while (!existsSync(there) && there !== dirname(there)) there = dirname(there);
  const problem = whyNotFolder(there);
  if (problem !== undefined) throw new UsageError(`${path}: ${problem}`);
}

function whyNotWritable(path: string): string | undefined {
  if (path === "") return "a path has at least one character";
  if (path.includes("\0")) return "a path has no null character";
  if (/[/\\]$/.test(path)) return "it is a folder, not a file";
  if (existsSync(path) && !statSync(path).isFile()) return "it is there, and not a file";
  return whyNotFolder(dirname(path)) ?? (existsSync(path) ? whyNotAccessible(path) : undefined);
}

function whyNotFolder(folder: string): string | undefined {
  if (!existsSync(folder)) return `there is no folder ${folder}`;
  if (!statSync(folder).isDirectory()) return `${folder} is not a folder`;
  return whyNotAccessible(folder);
}

function whyNotAccessible(path: string): string | undefined {
  try {
    accessSync(path, constants.W_OK);
    return undefined;
  } catch (error) {
    return `it cannot be written to (${(error as Error).message})`;
  }
}
