/** Keeps the entries of a class path under the digests of their bytes, so that no later build can change what a run executes. */

import { cpSync, existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { sourcePathOf } from "../../../../base/toolchain/sources.ts";
import { HostError } from "../host.ts";
import { buildOnce, digestOfBuildInputs } from "../process/toolchain.ts";
import { manifestClassPathOf } from "./jar.ts";

export interface CachedClassPathEntry {
  readonly path: string;
  readonly digest: string;
  readonly isJar: boolean;
}

/** Copies a jar or a folder of classes into the cache. */
export function cacheClassPathEntry(entry: string): CachedClassPathEntry {
  const isJar = statSync(entry).isFile();
  const digest = digestOfBuildInputs(dirname(entry), filesBelow(entry), "class path");
  const name = basename(entry);
  const copy = (out: string): void => cpSync(entry, join(out, name), { recursive: true, dereference: true });
  return { path: join(buildOnce(digest, copy), name), digest, isJar };
}

/**
 * The jars and folders that a user's class path stands for, in the order in which `java` would search them.
 * @throws HostError for an entry that is missing, unless it is among several in one text: Gradle lists folders that it has not made
 */
export function classPathEntries(classPath: readonly (string | URL)[], folder: string): string[] {
  const found = new Set<string>();
  const add = (entry: string): void => {
    if (found.has(entry) || !existsSync(entry)) return;
    found.add(entry);
    // The copy in the cache has no neighbours.
    if (statSync(entry).isFile()) manifestClassPathOf(realpathSync(entry)).forEach(add);
  };
  for (const given of classPath) {
    const parts = partsOf(given, folder);
    for (const path of parts.map((part) => resolvePathOrUrl(part, folder))) {
      const isWildcard = /^\*(\.jar)?$/.test(basename(path));
      const place = isWildcard ? dirname(path) : path;
      if (existsSync(place)) (isWildcard ? jarsIn(place) : [place]).forEach(add);
      else if (parts.length === 1)
        throw new HostError(`${place} is on the harness's class path, and does not exist`);
    }
  }
  return [...found];
}

/** The name of a folder can contain the delimiter too. */
function partsOf(given: string | URL, folder: string): (string | URL)[] {
  const isOne = isUrl(given) || existsSync(resolvePathOrUrl(given, folder).replace(/\*$/, ""));
  return isOne ? [given] : String(given).trim().split(delimiter).filter(Boolean);
}

function jarsIn(folder: string): string[] {
  const names = readdirSync(folder).filter((name) => /\.(jar|JAR)$/.test(name));
  return names.sort().map((name) => join(folder, name));
}

const isUrl = (given: string | URL): boolean => String(given).startsWith("file:");

export const resolvePathOrUrl = (given: string | URL, folder: string): string =>
  isUrl(given) ? sourcePathOf(given) : resolve(folder, String(given));

/** A file, or all files below a folder, sorted. No name is left out by itself, since a package may be called `target`. */
export function filesBelow(path: string, isLeftOut: (path: string) => boolean = () => false): string[] {
  const stats = isLeftOut(path) ? undefined : statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.isFile() ? [path] : [];
  const names = readdirSync(path).sort();
  return names.flatMap((name) => filesBelow(join(path, name), isLeftOut));
}
