/**
 * Computes the digest of a harness in Go. Build constraints select other files and packages on each platform, so it covers the
 * user's sources for all platforms, and the downloaded modules by the versions in `go.mod`.
 */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { isEditorOrOsJunkFile, portableFilesDigest } from "../../../../base/toolchain/source-digest.ts";
import { digestOfBuildInputs } from "../process/toolchain.ts";
import {
  type GoModule,
  type GoPackage,
  goFilesOf,
  isUserGoPackage,
  MUCHADO_GO_MODULE,
} from "./go-packages.ts";
import type { GoTool } from "./go-tool.ts";

type Lookup = Pick<GoTool, "find" | "manifest">;

/** @param built the packages that this platform builds, the harness last */
export function digestOfPackages(go: Lookup, built: readonly GoPackage[]): string {
  const packages = localPackages(go, built);
  const sources = packages.map((one) => `${one.ImportPath} ${digestOfPackage(one)}`).sort();
  const mains = new Set(packages.flatMap(({ Module: one }) => (one?.Main && one.GoMod) || []));
  const required = [...mains].flatMap((file) => requirementsIn(go, file));
  // A workspace, or a go.mod from before Go 1.17, can select a version that no line names.
  const unlisted = built
    .flatMap((one) => (isLocal(one) || isOwn(one) ? [] : versionOf(one.Module!)))
    .filter((version) => !required.some((one) => one.version === version));
  const modules = required.map(({ version, sum }) => `${version} ${sum}`);
  const main = built.at(-1)!.ImportPath;
  return portableFilesDigest(
    "",
    [],
    [main, sources, [...new Set(modules)].sort(), [...new Set(unlisted)].sort()],
  );
}

/** Muchado's own package is part of the engine, which digests do not cover. */
const isOwn = (one: GoPackage): boolean => one.Module?.Path === MUCHADO_GO_MODULE;

/** Whether its files are in the user's checkout: it is editable, in `vendor`, or outside of any module. */
const isLocal = (one: GoPackage): boolean =>
  !isOwn(one) && (isUserGoPackage(one) || one.Module?.Dir === undefined);

/** The local packages that the harness imports on any platform. */
function localPackages(go: Lookup, built: readonly GoPackage[]): GoPackage[] {
  const packages = built.filter(isLocal);
  const known = new Set(built.map((one) => one.ImportPath));
  let unread = packages.flatMap((one) => sourcesOf(one).filter((file) => !goFilesOf(one).includes(file)));
  while (unread.length > 0) {
    const paths = [...new Set(unread.flatMap(importsIn))].filter((path) => !known.has(path));
    for (const path of paths) known.add(path);
    const found = paths.length === 0 ? [] : go.find(paths).filter(isLocal);
    packages.push(...found);
    unread = found.flatMap(sourcesOf);
  }
  return packages;
}

function digestOfPackage(one: GoPackage): string {
  const embedded = new Set(one.EmbedFiles?.map((name) => join(one.Dir, name)));
  const files = [...goFilesOf(one), ...sourcesOf(one)].filter((file) => !isEditorOrOsJunkFile(file));
  const language = /^\d+\.\d+/.exec(one.Module?.GoVersion ?? "")?.[0];
  return portableFilesDigest(one.Dir, files, language ?? null, { embedded });
}

const SOURCE =
  /^(?![._]).*(?<!_test)\.(go|c|cc|cpp|cxx|m|h|hh|hpp|hxx|f|F|for|f90|s|S|sx|swig|swigcxx|syso)$/;

/** The files of a package that some platform may build. */
function sourcesOf({ Dir: folder }: GoPackage): string[] {
  return readdirSync(folder)
    .filter((name) => SOURCE.test(name))
    .map((name) => join(folder, name))
    .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile())
    .filter((file) => !/^\/\/go:build ignore\s*$/m.test(readFileSync(file, "latin1")));
}

/** No flag or pattern of `go list` may pass for the path of a package. */
const IMPORT_PATH = /^(?!(C|all|std|cmd|tool|work)$|.*\.\.\.|.*\.go$)\w[\w.~+/-]*$/;

function importsIn(file: string): string[] {
  if (!file.endsWith(".go")) return [];
  const code = readFileSync(file, "utf8").replaceAll(/\/\/.*|\/\*[\s\S]*?\*\//g, "");
  return (code.match(/\bimport\b\s*(\([^)]*\)|.*)/g) ?? [])
    .flatMap((declaration) => [...declaration.matchAll(/["`](.*?)["`]/g)].map(([, path]) => path!))
    .filter((path) => IMPORT_PATH.test(path));
}

/** The downloaded modules that a `go.mod` requires, each with its checksum from `go.sum`. */
function requirementsIn(go: Lookup, file: string): { version: string; sum: string }[] {
  const { Require: required, Replace: replaced } = go.manifest(file);
  const sumFile = join(dirname(file), "go.sum");
  const sums = existsSync(sumFile) ? readFileSync(sumFile, "utf8").split(/\r?\n/) : [];
  return (required ?? []).flatMap((module) => {
    const lines = (replaced ?? []).filter(({ Old }) => Old.Path === module.Path);
    const line =
      lines.find(({ Old }) => Old.Version === module.Version) ?? lines.find(({ Old }) => !Old.Version);
    const { Path, Version } = line?.New ?? module;
    // A module that a folder replaces counts by its sources.
    if (Version === undefined) return [];
    const sum = sums.find((one) => one.startsWith(`${Path} ${Version} `)) ?? "";
    return { version: versionOf({ ...module, ...(line && { Replace: line.New }) }), sum };
  });
}

const versionOf = ({ Path, Version, Replace }: GoModule): string =>
  `${Path}@${Version}${Replace === undefined ? "" : ` => ${Replace.Path}@${Replace.Version}`}`;

/** What the releases had for Muchado's own package. */
const RELEASED_OWN_DIGEST = "ed7877a54a74a59d839bc85d59e26db9d9e13314494564c2092eab38c8e54469";
/** The harness of etcd-raft omits what no dump of the releases showed, so its states are as they were. It keeps its digest too. */
const KEPT_DIGESTS = new Map([
  [
    "0aeb55d5a207925fc7b2a8cf02e9aed24b1019cbeb121d06f6ad01d15d1588ee",
    "35f8f14581840875108dda328ba6ba386ba1f20d94461a9dea6ff09c3af43f70",
  ],
]);

/**
 * The lists of digests that the releases may have had for these packages, of just the files that this platform builds. The
 * second is for a harness whose line `go 1.26` has become `go 1.26.0` since.
 */
export function formerDigestsOfPackages(built: readonly GoPackage[]): string[][] {
  const digestWith = (one: GoPackage, version: string | undefined): string => {
    if (one.ImportPath === MUCHADO_GO_MODULE) return RELEASED_OWN_DIGEST;
    const digest = digestOfBuildInputs(one.Dir, goFilesOf(one), [one.ImportPath, version]);
    return KEPT_DIGESTS.get(digest) ?? digest;
  };
  const shortVersionOf = ({ Module: module }: GoPackage): string | undefined =>
    module?.Main ? module.GoVersion?.replace(/(?<=\.\d+)\.0$/, "") : module?.GoVersion;
  return [
    built.map((one) => digestWith(one, one.Module?.GoVersion)),
    built.map((one) => digestWith(one, shortVersionOf(one))),
  ];
}
