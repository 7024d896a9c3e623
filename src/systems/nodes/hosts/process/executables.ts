/** Keeps executables under the digests of their bytes, so that no later build can change what a run executes. */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { buildOnce, cachedBuildFolder } from "./toolchain.ts";

export interface Executable {
  readonly path: string;
  /** SHA-256 of its bytes, in hexadecimal. */
  readonly digest: string;
}

const NAME = process.platform === "win32" ? "harness.exe" : "harness";

/** Copies what a toolchain has built into the cache. */
export function cacheExecutable(built: string): Executable {
  const bytes = readFileSync(built);
  const digest = createHash("sha256").update(bytes).digest("hex");
  const folder = buildOnce(digest, (out) => writeAtomically(join(out, NAME), bytes, { mode: 0o700 }));
  return { path: join(folder, NAME), digest };
}

/** Where the executable with this digest is, unless it has been removed. */
export const cachedExecutablePath = (digest: string): string => join(cachedBuildFolder(digest), NAME);

const LIBRARY_FILES = ["lib*.a", "lib*.so", "lib*.dylib", "*.lib"];

/** The files that a linker can take for `-l` with these names and `-L` with these folders. */
export function findLinkerLibraries(folders: readonly string[], names: readonly string[]): string[] {
  const files = names.flatMap((name) => [name, ...LIBRARY_FILES.map((file) => file.replace("*", name))]);
  const paths = folders.flatMap((folder) => files.map((file) => join(folder, file)));
  return paths.filter((path) => isNativeLibraryPath(path) && existsSync(path));
}

export function allLinkerLibrariesIn(folder: string): string[] {
  const names = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder) : [];
  return findLinkerLibraries([folder], names.filter(isNativeLibraryPath));
}

export const isNativeLibraryPath = (path: string): boolean => /\.(a|o|obj|so|dylib|lib)$/.test(path);
