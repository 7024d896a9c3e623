/** The packages of a harness in Go: their files, and which of them are the user's. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { HostError } from "../host.ts";
import { findLinkerLibraries, isNativeLibraryPath } from "../process/executables.ts";

const FILE_LISTS = [
  ...["GoFiles", "CgoFiles", "CFiles", "CXXFiles", "HFiles", "SFiles", "EmbedFiles"],
  ...["MFiles", "FFiles", "SwigFiles", "SwigCXXFiles", "SysoFiles"],
] as const;

/** What to ask of `go list`. */
export const GO_LIST_FIELDS = [
  "ImportPath",
  "Name",
  "Dir",
  "Standard",
  "Module",
  "CgoLDFLAGS",
  ...FILE_LISTS,
];

/** As `go list` prints it. */
export type GoPackage = { readonly [list in (typeof FILE_LISTS)[number]]?: readonly string[] } & {
  readonly ImportPath: string;
  readonly Name: string;
  readonly Dir: string;
  readonly Standard?: boolean;
  readonly CgoLDFLAGS?: readonly string[];
  readonly Module?: GoModule;
};

/** A module in a folder `vendor` has neither `Dir` nor `GoMod`. */
export interface GoModule {
  readonly Path: string;
  readonly Version?: string;
  readonly Main?: boolean;
  readonly Dir?: string;
  readonly GoMod?: string;
  readonly GoVersion?: string;
  readonly Replace?: { readonly Path: string; readonly Version?: string };
}

export const MUCHADO_GO_MODULE = "muchado/node";

export const goFilesOf = (one: GoPackage): string[] =>
  FILE_LISTS.flatMap((list) => one[list] ?? []).map((file) => join(one.Dir, file));

export const usesCgoOrSwig = (one: GoPackage): boolean =>
  [one.CgoFiles, one.SwigFiles, one.SwigCXXFiles].some((files) => files !== undefined);

/** Whether it is the user's own code, and not a downloaded module. */
export function isUserGoPackage({ Module: module }: GoPackage): boolean {
  if (module === undefined || module.Path === MUCHADO_GO_MODULE) return false;
  return module.Main === true || (module.Replace !== undefined && module.Replace.Version === undefined);
}

/** The libraries of C that a package links, as far as it says where they are. */
export function cgoLibrariesOf({ CgoLDFLAGS: flags = [], Dir: folder }: GoPackage): string[] {
  const after = (option: string): string[] =>
    flags.flatMap((flag, i) => (flag.startsWith(option) ? [flag.slice(2) || (flags[i + 1] ?? "")] : []));
  const paths = flags.filter(isNativeLibraryPath).map((path) => resolve(folder, path));
  const folders = after("-L").map((path) => resolve(folder, path));
  const names = after("-l").map((name) => name.replace(/^:/, ""));
  return [...paths.filter(existsSync), ...findLinkerLibraries(folders, names)];
}

/** @param root the folder that the paths of `replace` start from */
export function watchedFilesOf(one: GoPackage, root: string): string[] {
  const original = originalOf(one, root);
  const originals = original ? goFilesOf({ ...one, Dir: original }) : [];
  return [...goFilesOf(one), ...originals, one.Module?.GoMod ?? join(root, "vendor", "modules.txt")];
}

/** Go builds the copies in `vendor` without a look at the folders that they were made of. @throws HostError if one differs */
export function refuseStaleVendoredPackages(packages: readonly GoPackage[], root: string): void {
  for (const one of packages) {
    const original = originalOf(one, root);
    if (original === undefined) continue;
    const sources = readdirSync(original).filter((name) => /^[^._].*(?<!_test)\.go$/.test(name));
    const copied = goFilesOf(one).map((file) => relative(one.Dir, file));
    const stale = [...copied, ...sources].find((name) => {
      const [now, copy] = [original, one.Dir].map((folder) => textAt(join(folder, name)));
      return now !== copy && (copy !== undefined || !/^\/\/go:build ignore\b/m.test(now!));
    });
    if (stale !== undefined)
      throw new HostError(
        `${join(original, stale)} differs from its copy in vendor, which Go would build: run \`go mod vendor\` in ${root}`,
      );
  }
}

const textAt = (path: string): string | undefined =>
  existsSync(path) ? readFileSync(path, "latin1") : undefined;

/** The folder that a vendored package was copied from, if `replace` names one and it is there. */
function originalOf({ Module: module, ImportPath: path }: GoPackage, root: string): string | undefined {
  if (module?.Replace === undefined || (module.Replace.Version ?? module.Dir) !== undefined) return undefined;
  const original = join(resolve(root, module.Replace.Path), path.slice(module.Path.length));
  return existsSync(original) ? original : undefined;
}
