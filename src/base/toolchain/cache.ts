/**
 * `toolchain` has what the modules that call a compiler share. `sources.ts` and `c-sources.ts` find and read the source files,
 * `processes/run-to-end.ts` runs the compiler, and `processes/running-program.ts` exchanges lines with a program that keeps running.
 * This file keeps the results between runs: compiled modules, harnesses, and also the answers of the solver.
 *
 * Muchado executes and trusts the files in the cache, so it uses only those that no other user can have written. Root is trusted.
 * Windows has no such modes, and its folders are per user.
 */

import { randomUUID } from "node:crypto";
import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  type Stats,
  statSync,
} from "node:fs";
import { homedir, tmpdir, userInfo } from "node:os";
import { dirname, join, resolve } from "node:path";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { writeAtomically } from "../atomic-write.ts";
import { isMainOrCommandThread } from "../leading-thread.ts";
import { temporaryFolder } from "./temporary-folder.ts";

/** The contents of a file in the cache; `undefined` if there is none that can be trusted. */
export function readCached(name: string): Buffer | undefined {
  try {
    const file = join(cacheFolder(), name);
    const stats = lstatSync(file);
    return stats.isFile() && isOwn(stats) ? readFileSync(file) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Writes a file to the cache, and ignores errors.
 * @returns whether a later process will find it
 */
export function writeCached(name: string, contents: Uint8Array | string): boolean {
  try {
    const folder = cacheFolder();
    writeAtomically(join(folder, name), contents, { mode: 0o600 });
    return folder !== getEnvironmentData(PASSING_FOLDER);
  } catch {
    return false;
  }
}

/**
 * The path of a folder in the cache, which either does not exist or can be trusted with all that is in it.
 * @param options.isShielded whether a folder that only its owner can enter may hold files of any mode, as a toolchain leaves them
 * @throws Error if there is no cache
 */
export function trustedCacheSubfolder(name: string, { isShielded = false } = {}): string {
  const path = join(cacheFolder(), name);
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return path;
  const isClosed = isShielded && isOwn(stats) && (stats.mode & OPEN_TO_OTHERS) === 0;
  if (stats.isDirectory() && (isClosed || isOwnTree(path))) return path;
  // Removing it is not safe while another user can change it.
  const aside = `${path}.untrusted-${randomUUID()}`;
  renameSync(path, aside);
  notice(`another user could write in ${path}, so it is built again; you can remove ${aside}`);
  return path;
}

/** A folder in the cache for a toolchain. If it cannot be written, as after `sudo`, a temporary folder takes its place. */
export function toolchainCacheFolder(name: string): string {
  const usual = trustedCacheSubfolder(name, { isShielded: true });
  const folder = ensureWritableFolder(usual) ? usual : join(passingFolder(), name);
  mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
  return folder;
}

/** Whether files can be put into a folder. It is made if it is missing. */
export function ensureWritableFolder(folder: string): boolean {
  try {
    mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Removes the write permission of group and others from a build's files, which a lax umask would leave. */
export function restrictWritesToOwner(folder: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    const stats = lstatSync(join(folder, name));
    if (!stats.isSymbolicLink()) chmodSync(join(folder, name), stats.mode & ~(GROUP_WRITES | OTHERS_WRITE));
  }
}

/**
 * The real path of the cache: `muchado` in the user's cache folder, or else a folder of this user among the temporary files, or
 * else one that ends with this process.
 * @throws Error if not even that can be made
 */
export function cacheFolder(): string {
  const usual = prepareFolder(() =>
    resolve(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "muchado"),
  );
  if ("folder" in usual) return usual.folder;
  const spare = prepareFolder(() => resolve(tmpdir(), `muchado-cache-${process.geteuid?.() ?? "user"}`));
  const folder = "folder" in spare ? spare.folder : passingFolder();
  if (usual.unsafe !== undefined)
    notice(`another user can write ${usual.unsafe}, so the cache is in ${folder}`);
  return folder;
}

const PRIVATE_FOLDER = 0o700;
const GROUP_WRITES = 0o020;
const OTHERS_WRITE = 0o002;
const OPEN_TO_OTHERS = 0o077;
const STICKY = 0o1000;

/** A usable folder, or a failure. `unsafe` is the path that another user can write, if that is the reason. */
type Prepared = { readonly folder: string } | { readonly unsafe?: string };

function prepareFolder(place: () => string): Prepared {
  try {
    const path = place();
    // Nothing is made in a folder of another user: it could lock them out of their own cache.
    const above = unsafeOnWayTo(path);
    if (above !== undefined) return { unsafe: above };
    mkdirSync(path, { recursive: true, mode: PRIVATE_FOLDER });
    const folder = realpathSync(path);
    const unsafe =
      unsafeOnWayTo(path) ?? unsafeOnWayTo(folder) ?? (isOwn(lstatSync(folder)) ? undefined : folder);
    if (unsafe !== undefined) return { unsafe };
    accessSync(folder, constants.W_OK);
    return { folder };
  } catch {
    return {};
  }
}

/** The first folder or link on a path with which another user could redirect it. In a sticky folder, they cannot move ours. */
function unsafeOnWayTo(path: string): string | undefined {
  const above = dirname(path) === path ? undefined : unsafeOnWayTo(dirname(path));
  if (above !== undefined) return above;
  const stats = lstatSync(path, { throwIfNoEntry: false });
  const isSafe =
    stats === undefined || isOwn(stats) || (isTrustedUser(stats.uid) && (stats.mode & STICKY) !== 0);
  return isSafe ? undefined : path;
}

function isOwnTree(path: string): boolean {
  try {
    const stats = lstatSync(path);
    if (!isOwn(stats)) return false;
    return !stats.isDirectory() || readdirSync(path).every((name) => isOwnTree(join(path, name)));
  } catch (error) {
    // A build that runs at the same time removes files.
    return (error as NodeJS.ErrnoException).code === "ENOENT";
  }
}

/** Whether only this user and root can write a file or folder. The mode of a link means nothing. */
function isOwn(stats: Stats): boolean {
  if (process.geteuid === undefined) return true;
  const isShared =
    (stats.mode & OTHERS_WRITE) !== 0 || ((stats.mode & GROUP_WRITES) !== 0 && stats.gid !== privateGroup());
  return isTrustedUser(stats.uid) && (stats.isSymbolicLink() || !isShared);
}

/** In a user namespace, root's files have another owner. */
const isTrustedUser = (uid: number): boolean =>
  uid === process.geteuid!() || uid === 0 || uid === statSync("/").uid;

/** The group that has this user's name and no other member. Systems with such groups let them write every new file. */
function privateGroup(): number | undefined {
  try {
    const { username, gid } = userInfo();
    const lines = readFileSync("/etc/group", "utf8").split("\n");
    const [, , id, members] = lines.find((line) => line.startsWith(`${username}:`))!.split(":");
    // Containers put any user into root's group.
    return gid !== 0 && Number(id) === gid && ["", username].includes(members!) ? gid : undefined;
  } catch {
    return undefined;
  }
}

const PASSING_FOLDER = "muchado:cache";

/** A temporary folder that is removed when the process exits. Threads that start later share it. */
function passingFolder(): string {
  const known = getEnvironmentData(PASSING_FOLDER) as string | undefined;
  if (known !== undefined && existsSync(known)) return known;
  const made = temporaryFolder();
  setEnvironmentData(PASSING_FOLDER, made);
  return made;
}

let tell: (text: string) => void = () => {};
const told = new Set<string>();

/** Sets the function that receives notices about parts of the cache that are not used. */
export function sendCacheNoticesTo(receiver: (text: string) => void): void {
  tell = receiver;
}

function notice(text: string): void {
  if (isMainOrCommandThread && !told.has(text)) tell(text);
  told.add(text);
}
