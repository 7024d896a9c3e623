/**
 * Builds and runs a harness in Go that uses the package in `harness/go`.
 *
 * `go-tool.ts` runs the toolchain, `go-packages.ts` finds the sources, `go-digest.ts` digests them, and `go-runtime.ts` changes the
 * runtime for a harness with goroutines. A `ChildProcessHost` runs the executable.
 */

import { randomUUID } from "node:crypto";
import { copyFileSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { cacheFolder, readCached, writeCached } from "../../../../base/toolchain/cache.ts";
import { portableFilesDigest } from "../../../../base/toolchain/source-digest.ts";
import type { Replacement } from "../../../../base/toolchain/sources.ts";
import { registerLegacyDigests } from "../../../../modelling/model/foreign-code.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import type { Host } from "../host.ts";
import { cachedExecutablePath, cacheExecutable, type Executable } from "../process/executables.ts";
import { type BuiltProgram, ChildProcessHost } from "../process/program-host.ts";
import {
  digestOfBuildInputs,
  oncePerRun,
  requireFolderPath,
  textsAfterReplacements,
} from "../process/toolchain.ts";
import { digestOfPackages, formerDigestsOfPackages } from "./go-digest.ts";
import {
  cgoLibrariesOf,
  type GoPackage,
  goFilesOf,
  isUserGoPackage,
  refuseStaleVendoredPackages,
  usesCgoOrSwig,
  watchedFilesOf,
} from "./go-packages.ts";
import { GOROUTINES_TAG, patchedGoRuntimeFiles } from "./go-runtime.ts";
import { GoTool, writeGoBuildOverlay } from "./go-tool.ts";

/** The options of `goProgram`. */
export interface GoProgramOptions {
  /** The folder of the package `main`, within a Go module. */
  readonly folder: string | URL;
  /** Text to be replaced before the build, in that module or in one that it takes from a folder. The files stay as they are. */
  readonly replace?: readonly Replacement[];
  /** Lets a node have goroutines and timers, as `docs/reference/harness-goroutines.md` describes. */
  readonly goroutines?: boolean;
  /** Further flags of `go build`, such as `["-tags=debug"]`. */
  readonly flags?: readonly string[];
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
}

/** The host for a harness in Go. It needs `go` in the PATH, which downloads the modules that the harness requires. */
export function goProgram(options: GoProgramOptions): Host {
  requireOptions("goProgram", options, [
    "folder",
    "replace",
    "goroutines",
    "flags",
    "callSeconds",
    "assumptions",
  ]);
  requireFlags(options.flags ?? []);
  return new ChildProcessHost(
    () => ({
      ...oncePerRun(["go", options], () => buildExecutable(options)),
      hasScratchAsTemporaryFolder: true,
    }),
    options.callSeconds,
  );
}

function requireFlags(flags: unknown): void {
  if (!Array.isArray(flags) || !flags.every((flag) => typeof flag === "string" && flag.startsWith("-")))
    throw new TypeError('flags must list flags of `go build` with their values, such as ["-tags=debug"]');
  const own = flags.find((flag) => /^--?(o|overlay|C)(=|$)/.test(flag));
  if (own !== undefined) throw new TypeError(`flags cannot have ${own}, which Muchado sets itself`);
}

const ASSUMPTIONS = [
  assumptionText("go-globals"),
  assumptionText("go-hidden-state"),
  assumptionText("go-background"),
];
const ASSUMPTIONS_OF_GOROUTINES = [
  assumptionText("goroutine-globals"),
  assumptionText("goroutine-locals"),
  assumptionText("goroutine-calls-fail-together"),
  assumptionText("goroutine-replies"),
  assumptionText("goroutine-call-failures"),
  assumptionText("goroutine-sharing"),
  assumptionText("goroutine-clocks"),
  assumptionText("goroutine-blocking"),
  assumptionText("goroutine-order"),
  assumptionText("goroutine-timers"),
  assumptionText("goroutine-timer-order"),
  assumptionText("goroutine-stuck"),
];

function buildExecutable(options: GoProgramOptions): BuiltProgram {
  const { replace = [], assumptions = [], flags = [], goroutines = false } = options;
  const folder = requireFolderPath(options.folder);
  const go = new GoTool(folder, { flags, tags: goroutines ? [GOROUTINES_TAG] : [] });
  const packages = go.packages();
  refuseStaleVendoredPackages(packages, go.moduleFolder);
  const editable = packages.filter(isUserGoPackage);
  const libraries = packages.flatMap(cgoLibrariesOf);
  const replaced = [...textsAfterReplacements(editable.flatMap(goFilesOf), replace)];
  const changesOtherCode = replaced.some(([file]) => !file.endsWith(".go"));
  const texts = [...replaced, ...(goroutines ? patchedGoRuntimeFiles(go) : [])];
  const { path, digest: executableDigest } = build(go, packages, new Map(texts));
  const digest = portableFilesDigest(folder, libraries, [
    digestOfPackages(go, packages),
    replace,
    flags,
    go.tags,
  ]);
  registerLegacyDigests(digest, () => {
    const choices = goroutines || flags.length > 0 ? [{ goroutines, flags }] : [];
    return formerDigestsOfPackages(packages).map((list) =>
      digestOfBuildInputs(folder, libraries, [list, replace, ...choices]),
    );
  });
  const watched = editable.flatMap((one) => watchedFilesOf(one, go.moduleFolder));
  return {
    command: [path],
    name: packages.at(-1)!.ImportPath,
    folder,
    digest,
    executableDigest,
    files: [...new Set([...watched, ...libraries])],
    assumptions: [
      ...(goroutines ? ASSUMPTIONS_OF_GOROUTINES : ASSUMPTIONS),
      assumptionText("go-dump"),
      assumptionText("go-build"),
      assumptionText("go-json"),
      ...(packages.some(usesCgoOrSwig) ? [assumptionText("go-c-memory")] : []),
      ...(changesOtherCode ? [assumptionText("go-included-files")] : []),
      ...go.lostReplacements(packages).map((module) => assumptionText("go-lost-replace", { module })),
      ...assumptions,
    ],
  };
}

/** Has Go decide what to rebuild, except for C and assembly: Go notices neither a changed library nor a header in another folder. */
function build(go: GoTool, packages: readonly GoPackage[], texts: ReadonlyMap<string, string>): Executable {
  const scratch = mkdtempSync(join(cacheFolder(), "go-"));
  try {
    const made = join(scratch, "harness");
    const latest = `go-${digestOfBuildInputs(go.folder, [], [go.folder, [...texts], ...go.flags])}.txt`;
    const unsure = packages.filter(
      (one) => isUserGoPackage(one) && (usesCgoOrSwig(one) || one.SFiles !== undefined),
    );
    const mustLink = unsure.length > 0 || packages.some(usesCgoOrSwig);
    // Go does not link again if it finds its output up to date.
    if (!mustLink) restore(latest, made);
    const overlay = writeGoBuildOverlay([...texts, ...unsure.map(freshFileOf)], scratch);
    // The build id would tell the fresh files apart.
    const linking = mustLink ? [`-ldflags=${go.linkerFlags} -buildid=`] : [];
    go.run("build", "-buildvcs=false", ...go.flags, "-overlay", overlay, ...linking, "-o", made, ".");
    const executable = cacheExecutable(made);
    writeCached(latest, executable.digest);
    return executable;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Copies the executable whose digest a cached file has, if there is one. */
function restore(name: string, to: string): void {
  const digest = readCached(name)?.toString();
  const path = digest && cachedExecutablePath(digest);
  if (path && existsSync(path)) copyFileSync(path, to);
}

/** A file without code that Go has never seen, so that it compiles the package again. */
const freshFileOf = (one: GoPackage): [string, string] => [
  join(one.Dir, "muchado-fresh.go"),
  `package ${one.Name} // ${randomUUID()}\n`,
];
