/** Builds and runs a harness in Go that uses the package in `harness/go`. */

import { randomUUID } from "node:crypto";
import { copyFileSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { requireOptions } from "../../../schema/arguments.ts";
import { cacheFolder, readCached, writeCached } from "../../../toolchain/cache.ts";
import type { Replacement } from "../../../toolchain/sources.ts";
import { DUMP_IS_WHOLE, type Host } from "../host.ts";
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
import { GOROUTINES_TAG, runtimeTexts } from "./go-runtime.ts";
import { GoTool, writeOverlay } from "./go-tool.ts";
import { type Built, ProgramHost } from "./program-host.ts";
import { digestOf, folderAt, oncePerRun, replacedIn } from "./toolchain.ts";

/** The options of `goProgram`. */
export interface GoProgramOptions {
  /** The folder of the package `main`, within a Go module. */
  readonly folder: string | URL;
  /** Text to be replaced before the build, in that module or in one that it takes from a folder. The files stay as they are. */
  readonly replace?: readonly Replacement[];
  /** Lets a node have goroutines and timers, as `docs/harness-goroutines.md` describes. It needs Go 1.26 or later. */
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
  return new ProgramHost(() => oncePerRun(["go", options], () => built(options)), options.callSeconds);
}

function requireFlags(flags: unknown): void {
  if (!Array.isArray(flags) || !flags.every((flag) => typeof flag === "string" && flag.startsWith("-")))
    throw new TypeError('flags must list flags of `go build` with their values, such as ["-tags=debug"]');
  const own = flags.find((flag) => /^--?(o|overlay|C)(=|$)/.test(flag));
  if (own !== undefined) throw new TypeError(`flags cannot have ${own}, which Muchado sets itself`);
}

const ASSUMPTIONS = [
  "closures, values of methods and of generic functions, package variables, the environment and the omitted fields hold no state of a node",
  "goroutines, timers, files and the omitted capacities hold no state of a node, nor does which of two equal objects outside it a pointer leads to",
  "a node's goroutines and timers do nothing between its inputs",
];
const ASSUMPTIONS_OF_GOROUTINES = [
  "closures, values of methods and of generic functions, package variables, the environment, files and the omitted fields and capacities hold no state of a node, nor does which of two equal objects outside it a pointer leads to",
  "the locals of a blocked goroutine hold no state beyond where and for what it waits, and a call that the harness says no longer matters changes nothing",
  "the open calls of a node to one peer fail all together: none gets its reply after a later call or a `TrySend` to that peer has failed",
  "a reply finds its call by the contents of the request, so after a duplicate, a crash or an abandoned call it does not matter that a call may get the reply to an earlier equal one, and not its own",
  "calls fail only as often as the bound sendFailed allows, and never with `callsFail: false`",
  "no goroutine serves several nodes, as a worker does that is started once for the process",
  "it does not matter that each node has its own clock, which begins in the year 2000, while files and the initialisation of packages have the real time",
  "all goroutines block before a node's next input, so no input overtakes what an earlier one has started",
  "one order of goroutines, select cases and maps is explored within an input, without preemption, and other orders and random numbers lead to no other behaviour",
  "timers expire only when the harness fires them, each after a long time and while it is awaited, no time passes otherwise, a restart sets the clock back, and of a time it only matters whether it is past, now or future",
  "the timers of one Fire expire one by one, the shortest delay first, as if all were set at once, or in any one order after IgnoreDelays; no other order matters, nor a delay that only a timer keeps, nor an input or a new timer between two of them",
  "it is no defect by itself if a method ends by runtime.Goexit, or if any goroutine but that of an input blocks for ever, even that of a `Respond`",
];
const ASSUMPTION_OF_DUMP = `${DUMP_IS_WHOLE}, also where an omission matches several types of one name, from any package or function, or both a field and a type; no \`sync.Map\` is copied, and no string or pointer that is made with \`unsafe\` shares memory with other data or reaches beyond its type`;
const ASSUMPTION_OF_JSON =
  "it does no harm that values travel and are compared as JSON, in which 1 equals 1.0, no two pointers lead to one object, and no escape, spelling of a number, sign of zero or repeated key is kept, nor the order of keys in an observed value";
const ASSUMPTION_OF_RUNTIME =
  "the code does the same with the versions and build tags that you ship, whatever GOMAXPROCS is, whatever `len` and `cap` say of a timer's channel, and whether or not a time has a monotonic reading";
const ASSUMPTION_OF_C = "the memory of C holds no state of a node";
const ASSUMPTION_OF_HEADERS =
  "`replace` need not change a file that C or assembly includes: their compilers may read the original";
const assumptionOfOriginal = (module: string): string =>
  `the original ${module} does the same as the library's replacement for it: the harness's go.mod lacks that \`replace\` line`;

function built(options: GoProgramOptions): Built {
  const { replace = [], assumptions = [], flags = [], goroutines = false } = options;
  const folder = folderAt(options.folder);
  const go = new GoTool(folder, { flags, tags: goroutines ? [GOROUTINES_TAG] : [] });
  const packages = go.packages();
  refuseStaleVendor(packages, go.moduleFolder);
  const editable = packages.filter(isEditable);
  const libraries = packages.flatMap(librariesOf);
  const replaced = [...replacedIn(editable.flatMap(filesOf), replace)];
  const changesOtherCode = replaced.some(([file]) => !file.endsWith(".go"));
  const texts = [...replaced, ...(goroutines ? runtimeTexts(go) : [])];
  const { path, digest } = build(go, packages, new Map(texts));
  // A harness without these options keeps the digest that its certificates have.
  const choices = goroutines || flags.length > 0 ? [{ goroutines, flags }] : [];
  const watched = editable.flatMap((one) => watchedFilesOf(one, go.moduleFolder));
  return {
    command: [path],
    name: packages.at(-1)!.ImportPath,
    folder,
    digest: digestOf(folder, libraries, [packages.map(digestOfPackage), replace, ...choices]),
    executableDigest: digest,
    files: [...new Set([...watched, ...libraries])],
    assumptions: [
      ...(goroutines ? ASSUMPTIONS_OF_GOROUTINES : ASSUMPTIONS),
      ASSUMPTION_OF_DUMP,
      ASSUMPTION_OF_RUNTIME,
      ASSUMPTION_OF_JSON,
      ...(packages.some(usesC) ? [ASSUMPTION_OF_C] : []),
      ...(changesOtherCode ? [ASSUMPTION_OF_HEADERS] : []),
      ...go.lostReplacements(packages).map(assumptionOfOriginal),
      ...assumptions,
    ],
  };
}

/** Has Go decide what to rebuild, except for C and assembly: Go notices neither a changed library nor a header in another folder. */
function build(go: GoTool, packages: readonly Package[], texts: ReadonlyMap<string, string>): Executable {
  const scratch = mkdtempSync(join(cacheFolder(), "go-"));
  try {
    const made = join(scratch, "harness");
    const latest = `go-${digestOf(go.folder, [], [go.folder, [...texts], ...go.flags])}.txt`;
    const unsure = packages.filter((one) => isEditable(one) && (usesC(one) || one.SFiles !== undefined));
    const mustLink = unsure.length > 0 || packages.some(usesC);
    // Go does not link again if it finds its output up to date.
    if (!mustLink) restore(latest, made);
    const overlay = writeOverlay([...texts, ...unsure.map(freshFileOf)], scratch);
    // The build id would tell the fresh files apart.
    const linking = mustLink ? [`-ldflags=${go.linkerFlags} -buildid=`] : [];
    go.run("build", "-buildvcs=false", ...go.flags, "-overlay", overlay, ...linking, "-o", made, ".");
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
