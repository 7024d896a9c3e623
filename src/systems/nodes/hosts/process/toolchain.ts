/** What the hosts of compiled languages share: reading sources, running a toolchain, and keeping what it has built. */

import { createHash } from "node:crypto";
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { join, relative, sep } from "node:path";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { isMainOrCommandThread } from "../../../../base/leading-thread.ts";
import { restrictWritesToOwner, trustedCacheSubfolder } from "../../../../base/toolchain/cache.ts";
import {
  PROGRAM_NOT_FOUND_MESSAGE,
  runToolToCompletion,
} from "../../../../base/toolchain/processes/run-to-end.ts";
import { type Replacement, replaceExactlyOnce, sourcePathOf } from "../../../../base/toolchain/sources.ts";
import { HostError } from "../host.ts";
import { type CommandInvocation, wrapBatchFileInShell } from "./batch-file.ts";
import { stderrTail } from "./last-words.ts";

/** The path of a folder that a user has named. @throws HostError if there is none */
export function requireFolderPath(given: string | URL, locate = sourcePathOf): string {
  const folder = locate(given);
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new HostError(`the folder of the harness, ${folder}, does not exist`);
  return folder;
}

const NO_SOURCES = /^(\..*|node_modules|target|__pycache__)$/;

/** A file, or the files below a folder, sorted. Hidden files and the usual folders of packages and builds are left out. */
export const sourceFilesBelow = (path: string): string[] => filesWithin(path, []);

/** @param above the real paths of the folders on the way, to which a link may lead back */
function filesWithin(path: string, above: readonly string[]): string[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return existsSync(path) ? [path] : [];
  const real = realpathSync(path);
  if (above.includes(real)) return [];
  const names = readdirSync(path).filter((name) => !NO_SOURCES.test(name));
  return names.sort().flatMap((name) => filesWithin(join(path, name), [...above, real]));
}

/**
 * SHA-256, in hexadecimal, of files with their paths from `folder`, and of any JSON that also decides what is built. Each
 * byte and the order of the files count, as a key of the cache needs. Certificates need a `portableFilesDigest`.
 * @param fixed the hashes that stand for some files, whatever they contain
 */
export function digestOfBuildInputs(
  folder: string,
  files: readonly string[],
  more: unknown,
  fixed?: ReadonlyMap<string, string>,
): string {
  const hash = (contents: string | Buffer): string => createHash("sha256").update(contents).digest("hex");
  const named = files.map((file) => [
    relative(folder, file).split(sep).join("/"),
    fixed?.get(file) ?? hash(readFileSync(file)),
  ]);
  return hash(JSON.stringify([named, more]));
}

/** The new texts of the files that replacements change, by path. @throws HostError unless each text stands in just one place */
export function textsAfterReplacements(
  files: readonly string[],
  replace: readonly Replacement[],
): Map<string, string> {
  const before = new Map(files.map((file) => [file, readFileSync(file, "utf8")]));
  const after = new Map(before);
  try {
    for (const one of replace) replaceExactlyOnce(after, one);
  } catch (error) {
    throw new HostError((error as Error).message);
  }
  return new Map([...after].filter(([file, text]) => text !== before.get(file)));
}

/**
 * The cached folder for a digest. If there is none, `build` fills an empty folder, which is then renamed: so a build that fails
 * or runs twice at once does no harm, and what it builds must not depend on its own path.
 */
export function buildOnce(digest: string, build: (folder: string) => void): string {
  const kept = cachedBuildFolder(digest);
  if (existsSync(kept)) return kept;
  const own = mkdtempSync(`${kept}.`);
  try {
    build(own);
    restrictWritesToOwner(own);
    renameSync(own, kept);
  } catch (error) {
    if (!existsSync(kept)) throw error;
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
  return kept;
}

/** The folder that `buildOnce` fills for a digest. */
export const cachedBuildFolder = (digest: string): string =>
  trustedCacheSubfolder(`${digest}-${process.platform}-${process.arch}`);

/** Calls `make` on the leading thread. Worker threads that begin later get a copy of the result for the same `key`, which is JSON. */
export function oncePerRun<Result extends object>(key: unknown, make: () => Result): Result {
  const name = `muchado:${JSON.stringify(key)}`;
  if (isMainOrCommandThread || getEnvironmentData(name) === undefined) setEnvironmentData(name, make());
  return getEnvironmentData(name) as Result;
}

export interface BuildToolInvocation extends CommandInvocation {
  /** What to do if the tool is missing: "install Go from https://go.dev/dl". */
  readonly advice?: string;
}

/** Runs a tool to its end, and returns its stdout. @throws HostError if it is missing or fails */
export function runTool({ advice = "install it, or add it to PATH", ...call }: BuildToolInvocation): string {
  const { command, folder } = call;
  const started = wrapBatchFileInShell(call);
  const { how, isSuccess, stdout, stderr } = runToolToCompletion({
    ...started,
    env: { ...process.env, ...started.env },
  });
  if (isSuccess) return stdout;
  if (how === PROGRAM_NOT_FOUND_MESSAGE)
    throw new HostError(`the harness is built with \`${command[0]}\`, which was not found: ${advice}`);
  const why = stderrTail(`${stdout}\n${stderr}`) || ` \`${command[0]}\` ${how}`;
  throw new HostError(`the harness in ${folder} could not be built:${why}`);
}

/** Whether a tool has failed because it could not write somewhere. */
export const isDeniedAccess = (error: unknown): boolean =>
  /permission denied|access is denied|read-only file system|not a directory/i.test(String(error));
