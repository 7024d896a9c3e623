/** Reads and validates the options of `muchado check`. */

import { totalmem } from "node:os";
import { STEP_SECONDS } from "../../explore/threads/watchdog.ts";
import { shellWord } from "../../report/text/shell-word.ts";
import type { DiskLimits } from "../../runner/files/disk-file.ts";
import { byteCount } from "../../runner/plan/amounts.ts";
import { CHECKPOINT_SECONDS, MAX_SECONDS } from "../../runner/plan/defaults.ts";
import { reductionsNamed } from "../../runner/plan/reductions.ts";
import type { CheckLimits, CheckSettings } from "../../runner/plan/settings.ts";
import { defaultBytes, MIN_BYTES, usableWorkers } from "../../runner/plan/settings.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { TraceEncoding } from "../../trace/trace-bytes.ts";
import type { Typed } from "./command-line.ts";
import { assignments, seconds, wholeNumber } from "./option-values.ts";

export interface CheckOptions extends CheckSettings {
  readonly isJson: boolean;
  readonly isQuiet: boolean;
  readonly isPlain: boolean;
  readonly hasCoverage: boolean;
  /** Whether to print in full even those of several runs that ended as expected. */
  readonly isVerbose: boolean;
}

const MAX_DISK_BYTES = 2 ** 50;
const MAX_WORKERS = 256;

/** @throws UsageError */
export function checkOptions(typed: Typed): CheckOptions {
  const number = (option: string, min: number): number | undefined => {
    const text = typed.value(option);
    return text === undefined ? undefined : wholeNumber(option, text, { min, max: Number.MAX_SAFE_INTEGER });
  };
  const time = (option: string): number | undefined => {
    const text = typed.value(option);
    return text === undefined ? undefined : seconds(option, text, { max: MAX_SECONDS });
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
    reductions: reductionsNamed(typed.value("reduce") ?? "none"),
    mayReduce: typed.value("reduce") === "auto",
    workers: workersOf(typed),
    canBeBrief: ["1", undefined].includes(typed.value("workers")),
    limits,
    // Parallel runs slow each other down. That matters with a time limit, and for the long runs that use a disk or
    // checkpoints.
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

/** Pairs of an option and the option that it requires. */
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
  const range = { min: MIN_BYTES, max: MAX_DISK_BYTES };
  return { folder, maxBytes: size === undefined ? undefined : byteCount("--max-disk", size, range) };
}

/** The memory limit in bytes: `--max-memory`, or the default. */
export function memoryOf(typed: Typed): number {
  const text = typed.value("max-memory");
  return text === undefined
    ? defaultBytes()
    : byteCount("--max-memory", text, { min: MIN_BYTES, max: totalmem() });
}

/** The workers that `--workers` asks for, or else `standard`. */
export function workersOf(typed: Typed, standard?: number): number {
  const text = typed.value("workers");
  return usableWorkers(
    text === undefined ? standard : wholeNumber("workers", text, { min: 1, max: MAX_WORKERS }),
  );
}

function traceEncoding(text = "msgpack"): TraceEncoding {
  if (text !== "msgpack" && text !== "json") {
    throw new UsageError(`--trace-format: ${JSON.stringify(text)} is neither msgpack nor json`);
  }
  return text;
}

function meaningOfInconclusive(text = "fail"): "fail" | "warn" {
  if (text !== "fail" && text !== "warn") {
    throw new UsageError(`--inconclusive: ${JSON.stringify(text)} is neither fail nor warn`);
  }
  return text;
}
