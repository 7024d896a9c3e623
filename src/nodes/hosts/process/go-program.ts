/** Builds and runs a harness in Go that uses the package in `harness/go`. */

import { randomUUID } from "node:crypto";
import { copyFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { requireOptions } from "../../../schema/arguments.ts";
import { cacheFolder, readCached, writeCached } from "../../../toolchain/cache.ts";
import type { Replacement } from "../../../toolchain/sources.ts";
import type { Host } from "../host.ts";
import { type Executable, keep, keptPath } from "./executables.ts";
import {
  digestOfPackage,
  filesOf,
  isEditable,
  librariesOf,
  type Package,
  refuseStaleVendor,
  usesC,
  watchedFilesOf,
} from "./go-packages.ts";
import { GoTool } from "./go-tool.ts";
import { type Built, ProgramHost } from "./program-host.ts";
import { digestOf, folderAt, oncePerRun, replacedIn } from "./toolchain.ts";

/** The options of `goProgram`. */
export interface GoProgramOptions {
  /** The folder of the package `main`, within a Go module. */
  readonly folder: string | URL;
  /** Text to be replaced before the build, in that module or in one that it takes from a folder. The files stay as they are. */
  readonly replace?: readonly Replacement[];
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
}

/** The host for a harness in Go. It needs `go` in the PATH, which downloads the modules that the harness requires. */
export function goProgram(options: GoProgramOptions): Host {
  requireOptions("goProgram", options, ["folder", "replace", "callSeconds", "assumptions"]);
  return new ProgramHost(() => oncePerRun(["go", options], () => built(options)), options.callSeconds);
}

const ASSUMPTIONS = [
  "closures, package variables and the omitted fields hold no state of a node",
  "goroutines, timers, files and the omitted capacities hold no state of a node, nor does which of two equal objects outside it a pointer leads to",
  "a node's goroutines and timers do nothing between its inputs",
];
const ASSUMPTION_OF_C = "the memory of C holds no state of a node";

function built({ replace = [], assumptions = [], ...options }: GoProgramOptions): Built {
  const folder = folderAt(options.folder);
  const go = new GoTool(folder);
  const packages = go.packages();
  refuseStaleVendor(packages, go.moduleFolder);
  const editable = packages.filter(isEditable);
  const libraries = packages.flatMap(librariesOf);
  const { path, digest } = build(go, packages, replacedIn(editable.flatMap(filesOf), replace));
  const watched = editable.flatMap((one) => watchedFilesOf(one, go.moduleFolder));
  return {
    command: [path],
    name: packages.at(-1)!.ImportPath,
    folder,
    digest: digestOf(folder, libraries, [packages.map(digestOfPackage), replace]),
    executableDigest: digest,
    files: [...new Set([...watched, ...libraries])],
    assumptions: [...ASSUMPTIONS, ...(packages.some(usesC) ? [ASSUMPTION_OF_C] : []), ...assumptions],
  };
}

/** Has Go decide what to rebuild, except for C: Go notices neither a changed library nor a header in another folder. */
function build(go: GoTool, packages: readonly Package[], texts: ReadonlyMap<string, string>): Executable {
  const scratch = mkdtempSync(join(cacheFolder(), "go-"));
  try {
    const made = join(scratch, "harness");
    const latest = `go-${digestOf(go.folder, [], [go.folder, [...texts]])}.txt`;
    const hasC = packages.some(usesC);
    // Go does not link again if it finds its output up to date.
    if (!hasC) restore(latest, made);
    const fresh = packages.filter((one) => isEditable(one) && usesC(one)).map(freshFileOf);
    const overlay = writeOverlay([...texts, ...fresh], scratch);
    // The build id would tell the fresh files apart.
    const linking = hasC ? [`-ldflags=${go.linkerFlags} -buildid=`] : [];
    go.run("build", "-buildvcs=false", "-overlay", overlay, ...linking, "-o", made, ".");
    const executable = keep(made);
    writeCached(latest, executable.digest);
    return executable;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Copies the executable whose digest a cached file has, if there is one. */
function restore(name: string, to: string): void {
  const digest = readCached(name)?.toString();
  const path = digest && keptPath(digest);
  if (path && existsSync(path)) copyFileSync(path, to);
}

/** A file without code that Go has never seen, so that it compiles the package again. */
const freshFileOf = (one: Package): [string, string] => [
  join(one.Dir, "muchado-fresh.go"),
  `package ${one.Name} // ${randomUUID()}\n`,
];

/** Writes the file that makes `go build` read these texts in place of their files, and returns its path. */
function writeOverlay(texts: readonly (readonly [string, string])[], folder: string): string {
  const copies = texts.map(([file, text], i) => {
    const copy = join(folder, `replaced-${i}`);
    writeFileSync(copy, text);
    return [file, copy];
  });
  const overlay = join(folder, "overlay.json");
  writeFileSync(overlay, JSON.stringify({ Replace: Object.fromEntries(copies) }));
  return overlay;
}
