/** The files of Python code that the kit has listed, for nodes or for clients. */

import { join } from "node:path";
import { portableFilesDigest, readNormalizedFileBytes } from "../../../../base/toolchain/source-digest.ts";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import type { PipInstallation } from "./install.ts";
import { findInstalledFileCopies, refuseStaleInstalledCopy } from "./origins.ts";

/** The folder with the package `muchado` and the scripts that launch it. */
export const PYTHON_KIT = join(packageFolder, "harness", "python");

/** A file of the checked code, as the kit lists it. */
export interface CodeFile {
  /** Its path within its package, as in `raft/log.py`. */
  readonly name: string;
  readonly path: string;
  /** Whether pip has put it there. */
  readonly isInstalled: boolean;
}

export const isPython = ({ name }: CodeFile): boolean => name.endsWith(".py");
export const isOwn = (file: CodeFile): boolean => isPython(file) && !file.isInstalled;
export const pathsOf = (files: readonly CodeFile[]): string[] => files.map(({ path }) => path);

/** It is the same wherever the packages lie, and whether or not they are installed. */
export function digestOfCode(files: readonly CodeFile[], more: unknown): string {
  const named = files.map(({ name, path }) => [name, readNormalizedFileBytes(path).toString("latin1")]);
  return portableFilesDigest(".", [], [named, more]);
}

/**
 * The files by which the user changes the code: their own, the originals of those that pip has copied, and the requirements.
 * @throws HostError if the user's environment has a copy of a file that has been edited since
 */
export function editableFilesOf(
  code: readonly CodeFile[],
  installations: readonly PipInstallation[],
): string[] {
  const copies = findInstalledFileCopies(code.filter((file) => isPython(file) && file.isInstalled));
  for (const copy of copies)
    if (!installations.some(({ packages }) => copy.path.startsWith(packages))) refuseStaleInstalledCopy(copy);
  return [
    ...pathsOf(code.filter(isOwn)),
    ...copies.map(({ original }) => original),
    ...installations.flatMap(({ files }) => files),
  ];
}
