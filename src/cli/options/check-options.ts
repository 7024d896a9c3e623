/** What `muchado check` was told, every value read and validated. */

/** Where a command leaves checkpoints, and which it goes on from. */
export interface CheckpointOptions {
  /** Where to write: a file, or a folder with one for each run. */
  readonly checkpoint: string | undefined;
  readonly checkpointSeconds: number;
  /** What to go on from: a file, or a folder. */
  readonly resume: string | undefined;
}

import { availableParallelism, totalmem } from "node:os";
import { STEP_SECONDS } from "../../explore/threads/watchdog.ts";
import type { Assignments } from "../../model/assignments.ts";
import { shellWord } from "../../report/text/shell-word.ts";
import type { TraceEncoding } from "../../trace/trace-bytes.ts";
import { REDUCTIONS, type Reduction } from "../../verdict/run.ts";
import type { DiskLimits } from "../files/disk-file.ts";
import { remark } from "../process/streams.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Typed } from "./command-line.ts";
import { CHECKPOINT_SECONDS, MEMORY_PERCENT } from "./defaults.ts";
import { assignments, byteCount, MOST_SECONDS, seconds, wholeNumber } from "./option-values.ts";

export interface CheckOptions extends CheckpointOptions {
  readonly targets: readonly string[];
  readonly bounds: Assignments;
  readonly faults: Assignments;
  /** Names of properties to check; all where there are none. */
  readonly properties: readonly string[];
  readonly reductions: readonly Reduction[];
  /** Whether the search may use what reductions are known to pay. */
  readonly mayReduce: boolean;
  readonly workers: number;
  /** Whether a search that takes next to no time can do without them. */
  readonly canBeBrief: boolean;
  readonly limits: CheckLimits;
  /** Whether one run is to be done after another, each by all workers. */
  readonly isSequential: boolean;
  /** How long one step may take. */
  readonly stepSeconds: number;
  /** What a run that was stopped means for the exit code. */
  readonly inconclusive: "fail" | "warn";
  /** Where to write a file for each run. */
  readonly out: string | undefined;
  /** Where to write a page with the traces. */
  readonly html: string | undefined;
  readonly traceEncoding: TraceEncoding;
  readonly isJson: boolean;
  readonly isQuiet: boolean;
  readonly isPlain: boolean;
  readonly hasCoverage: boolean;
  /** Whether model files are type-checked beside their search. */
  readonly checksTypes: boolean;
  /** Whether to tell all of several runs that came out as they should. */
  readonly isVerbose: boolean;
}

export interface CheckLimits {
  readonly maxStates: number | undefined;
  readonly maxDepth: number | undefined;
  readonly maxSeconds: number | undefined;
  readonly maxBytes: number;
  /** Where states are kept, if not in memory. */
  readonly disk?: DiskLimits | undefined;
  /** Whether a violation does not end the search. */
  readonly pastViolations?: boolean;
  /** Limits as they were typed, for the command that repeats a run. */
  readonly typed: readonly string[];
}

const MEBIBYTE = 2 ** 20;
const GIBIBYTE = 2 ** 30;
/** Less would not hold an empty table. */
export const LEAST_BYTES = MEBIBYTE;
const MOST_DEFAULT_BYTES = 16 * GIBIBYTE;
const MOST_DISK_BYTES = 2 ** 50;
const MOST_WORKERS = 256;

/** @throws UsageError */
export function checkOptions(typed: Typed): CheckOptions {
  const number = (option: string, min: number): number | undefined => {
    const text = typed.value(option);
    return text === undefined ? undefined : wholeNumber(option, text, { min, max: Number.MAX_SAFE_INTEGER });
  };
  const time = (option: string): number | undefined => {
    const text = typed.value(option);
    return text === undefined ? undefined : seconds(option, text, { max: MOST_SECONDS });
  };
  for (const [option, needed] of NEEDS)
    if (typed.value(option) !== undefined && typed.value(needed) === undefined)
      throw new UsageError(`--${option} needs --${needed}`);
  const limits: CheckLimits = {
    maxStates: number("max-states", 1),
    maxDepth: number("max-depth", 0),
    maxSeconds: time("max-seconds"),
    maxBytes: memoryOf(typed),
    disk: diskLimits(typed),
    pastViolations: typed.has("all"),
    typed: [
      ...["max-states", "max-depth", "max-seconds", "max-memory", "disk", "max-disk"].flatMap((option) =>
        typed.values(option).map((value) => `--${option} ${shellWord(value)}`),
      ),
      ...(typed.has("all") ? ["--all"] : []),
    ],
  };
  const [checkpoint, resume] = [typed.value("checkpoint"), typed.value("resume")];
  return {
    targets: typed.targets,
    bounds: assignments("bound", typed.values("bound")),
    faults: assignments("faults", typed.values("faults")),
    properties: typed.values("property"),
    reductions: reductions(typed.value("reduce")),
    mayReduce: typed.value("reduce") === "auto",
    workers: workersOf(typed),
    canBeBrief: ["1", undefined].includes(typed.value("workers")),
    limits,
    // Beside others, a run takes longer; and who wants checkpoints or a disk for one expects that it takes long.
    isSequential: [limits.maxSeconds, limits.disk, checkpoint, resume].some((option) => option !== undefined),
    stepSeconds: time("step-seconds") ?? STEP_SECONDS,
    checkpoint,
    checkpointSeconds: time("checkpoint-every") ?? CHECKPOINT_SECONDS,
    resume,
    inconclusive: meaningOfInconclusive(typed.value("inconclusive")),
    out: typed.value("out"),
    html: typed.value("html"),
    traceEncoding: traceEncoding(typed.value("trace-format")),
    isJson: typed.has("json"),
    isQuiet: typed.has("quiet"),
    isPlain: typed.has("no-color"),
    hasCoverage: typed.has("coverage"),
    checksTypes: !typed.has("no-types"),
    isVerbose: typed.has("verbose"),
  };
}

/** Options that say nothing without another one. */
const NEEDS = [
  ["trace-format", "out"],
  ["checkpoint-every", "checkpoint"],
  ["max-disk", "disk"],
  ["machines", "queue"],
] as const;

function diskLimits(typed: Typed): DiskLimits | undefined {
  const [folder, size] = [typed.value("disk"), typed.value("max-disk")];
  if (folder === undefined) return undefined;
  if (folder === "") throw new UsageError("--disk needs the name of a folder");
  const range = { min: LEAST_BYTES, max: MOST_DISK_BYTES };
  return { folder, maxBytes: size === undefined ? undefined : byteCount("--max-disk", size, range) };
}

/** What `--max-memory` allows. */
export function memoryOf(typed: Typed): number {
  const text = typed.value("max-memory");
  return text === undefined
    ? defaultBytes()
    : byteCount("--max-memory", text, { min: LEAST_BYTES, max: totalmem() });
}

/** What a search may take where nothing is said. */
export function defaultBytes(): number {
  return Math.max(
    LEAST_BYTES,
    Math.min(MOST_DEFAULT_BYTES, Math.floor((process.availableMemory() * MEMORY_PERCENT) / 100)),
  );
}

/** How many workers are asked for, by `--workers` or else by `standard`; more than there are cores would only wait. */
export function workersOf(typed: Typed, standard?: number): number {
  const cores = availableParallelism();
  const text = typed.value("workers");
  const asked = text === undefined ? standard : wholeNumber("workers", text, { min: 1, max: MOST_WORKERS });
  if (asked !== undefined && asked > cores) {
    remark(`${asked} workers are asked for and ${cores} cores are available: ${cores} workers are used`);
  }
  return Math.min(asked ?? cores, cores);
}

function traceEncoding(text = "msgpack"): TraceEncoding {
  if (text !== "msgpack" && text !== "json") {
    throw new UsageError(`--trace-format: ${JSON.stringify(text)} is neither msgpack nor json`);
  }
  return text;
}

/** Some of {@link REDUCTIONS}, `none`, or `auto`, which asks for none. */
function reductions(text = "none"): readonly Reduction[] {
  if (text === "none" || text === "auto") return [];
  return [...new Set(text.split(","))].map((name) => {
    const known = REDUCTIONS.find((reduction) => reduction === name);
    if (known !== undefined) return known;
    const choices = `${REDUCTIONS.join(", ")}, ${REDUCTIONS.join()}, none or auto`;
    throw new UsageError(`--reduce: ${JSON.stringify(name)} is no reduction; choose ${choices}`);
  });
}

function meaningOfInconclusive(text = "fail"): "fail" | "warn" {
  if (text !== "fail" && text !== "warn") {
    throw new UsageError(`--inconclusive: ${JSON.stringify(text)} is neither fail nor warn`);
  }
  return text;
}
