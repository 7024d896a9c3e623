/** Keeps the entries of a class path under the digests of their bytes, so that no later build can change what a run executes. */

import { cpSync, existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { HostError } from "../host.ts";
import { buildOnce, digestOf } from "../process/toolchain.ts";

export interface KeptEntry {
  readonly path: string;
  readonly digest: string;
  readonly isJar: boolean;
}

/** Copies a jar or a folder of classes into the cache. */
export function keepEntry(entry: string): KeptEntry {
  const isJar = statSync(entry).isFile();
  const digest = digestOf(dirname(entry), filesBelow(entry), "class path");
  const name = basename(entry);
  const copy = (out: string): void => cpSync(entry, join(out, name), { recursive: true, dereference: true });
  return { path: join(buildOnce(digest, copy), name), digest, isJar };
}

/** What a user's entry stands for. `java` would pass over one that is missing.  @throws HostError if it is */
export function entriesAt(path: string): string[] {
  const isWildcard = basename(path) === "*";
  const place = isWildcard ? dirname(path) : path;
  if (!existsSync(place)) throw new HostError(`${place} is on the harness's class path, and does not exist`);
  if (!isWildcard) return [path];
  const jars = readdirSync(place).filter((name) => name.endsWith(".jar"));
  return jars.sort().map((name) => join(place, name));
}

/** A file, or all files below a folder, sorted. No name is left out by itself, since a package may be called `target`. */
export function filesBelow(path: string, isLeftOut: (path: string) => boolean = () => false): string[] {
  const stats = isLeftOut(path) ? undefined : statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.isFile() ? [path] : [];
  const names = readdirSync(path).sort();
  return names.flatMap((name) => filesBelow(join(path, name), isLeftOut));
}
