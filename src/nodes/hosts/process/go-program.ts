/** Builds and runs a harness in Go that uses the package in `harness/go`. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Replacement } from "../../../compiled/compile.ts";
import { requireOptions } from "../../../schema/arguments.ts";
import type { Host } from "../host.ts";
import { type Built, ProgramHost } from "./program-host.ts";
import { buildOnce, digestOf, folderAt, oncePerRun, replacedIn, runTool } from "./toolchain.ts";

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

const OWN_MODULE = "muchado/node";
const EXECUTABLE = process.platform === "win32" ? "harness.exe" : "harness";
const ASSUMPTION = "closures, package variables and the omitted fields hold no state of a node";
/** The settings of the toolchain that change what it builds. */
const SETTINGS = ["GOVERSION", "GOOS", "GOARCH", "GOFLAGS", "GOEXPERIMENT", "CGO_ENABLED"];

function built({ replace = [], assumptions = [], ...options }: GoProgramOptions): Built {
  const folder = folderAt(options.folder);
  const packages = packagesOf(folder);
  const editable = packages.filter(isEditable);
  const texts = replacedIn(editable.flatMap(filesOf), replace);
  const digests = packages.map((one) =>
    digestOf(one.Dir, filesOf(one), [one.ImportPath, one.Module?.GoVersion]),
  );
  const digest = digestOf(folder, [], [digests, replace]);
  const kept = buildOnce(digestOf(folder, [], [digest, go(folder, "env", ...SETTINGS)]), (out) => {
    const flags = ["-buildvcs=false", "-overlay", writeOverlay(texts, out)];
    go(folder, "build", ...flags, "-o", join(out, EXECUTABLE), ".");
  });
  return {
    command: [join(kept, EXECUTABLE)],
    name: packages.at(-1)!.ImportPath,
    folder,
    digest,
    files: [...new Set(editable.flatMap((one) => [...filesOf(one), one.Module!.GoMod]))],
    assumptions: [ASSUMPTION, ...assumptions],
  };
}

const go = (folder: string, ...words: string[]): string =>
  runTool({ command: ["go", ...words], folder, advice: "install Go from https://go.dev/dl" });

const FILE_LISTS = ["GoFiles", "CgoFiles", "CFiles", "CXXFiles", "HFiles", "SFiles", "EmbedFiles"] as const;

/** As `go list` prints it. */
type Package = { readonly [list in (typeof FILE_LISTS)[number]]?: readonly string[] } & {
  readonly ImportPath: string;
  readonly Dir: string;
  readonly Standard?: boolean;
  readonly Module?: {
    readonly Path: string;
    readonly Main?: boolean;
    readonly GoMod: string;
    readonly GoVersion?: string;
    readonly Replace?: { readonly Version?: string };
  };
};

/** All that the package in a folder imports, except the standard library, and then that package. */
function packagesOf(folder: string): Package[] {
  const fields = ["ImportPath", "Dir", "Standard", "Module", ...FILE_LISTS];
  const printed = go(folder, "list", "-deps", `-json=${fields.join()}`, ".");
  const all: Package[] = printed.split(/^(?=\{)/m).map((text) => JSON.parse(text));
  return all.filter((one) => !one.Standard);
}

const filesOf = (one: Package): string[] =>
  FILE_LISTS.flatMap((list) => one[list] ?? []).map((file) => join(one.Dir, file));

/** Whether it is the user's own code, and not a downloaded module. */
function isEditable({ Module: module }: Package): boolean {
  if (module === undefined || module.Path === OWN_MODULE) return false;
  return module.Main === true || (module.Replace !== undefined && module.Replace.Version === undefined);
}

/** Writes the file that makes `go build` read these texts in place of their files, and returns its path. */
function writeOverlay(texts: ReadonlyMap<string, string>, folder: string): string {
  const copies = [...texts].map(([file, text], i) => {
    const copy = join(folder, `replaced-${i}`);
    writeFileSync(copy, text);
    return [file, copy];
  });
  const overlay = join(folder, "overlay.json");
  writeFileSync(overlay, JSON.stringify({ Replace: Object.fromEntries(copies) }));
  return overlay;
}
