/** Reads and validates the options of `muchado check`. */

import { installedBytes } from "../../../base/machine.ts";
import { STEP_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import type { DiskLimits } from "../../runner/files/disk-file.ts";
import { CHECKPOINT_SECONDS } from "../../runner/plan/defaults.ts";
import { reductionsNamed } from "../../runner/plan/reductions.ts";
import type { CheckLimits, CheckSettings } from "../../runner/plan/settings.ts";
import { defaultBytes, usableWorkers } from "../../runner/plan/settings.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { Typed } from "./command-line.ts";
import { assignments, asTyped, bytes, either, seconds, wholeNumber } from "./option-values.ts";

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

/** @param values the bounds and faults, for a command that reads them in its own way  @throws UsageError */
export function checkOptions(typed: Typed, values?: Pick<CheckSettings, "bounds" | "faults">): CheckOptions {
  for (const [option, needed] of NEEDS)
    if (typed.value(option) !== undefined && typed.value(needed) === undefined)
      throw new UsageError(`--${option} needs --${needed}`);
  const pastViolations = typed.has("all") || typed.has("accept");
  const limits: CheckLimits = {
    maxStates: wholeNumber(typed, "max-states", { min: 1 }),
    maxDepth: wholeNumber(typed, "max-depth", { min: 0 }),
    maxSeconds: seconds(typed, "max-seconds"),
    maxBytes: memoryOf(typed),
    disk: diskLimits(typed),
    pastViolations,
    typed: [
      ...asTyped(typed, ["max-states", "max-depth", "max-seconds", "max-memory", "disk", "max-disk"]),
      ...(pastViolations ? ["--all"] : []),
      ...(typed.has("ignore-known") ? ["--ignore-known"] : []),
    ],
  };
  const [checkpoint, resume] = [typed.value("checkpoint"), typed.value("resume")];
  return {
    targets: typed.targets,
    bounds: values?.bounds ?? assignments(typed, "bound"),
    faults: values?.faults ?? assignments(typed, "faults"),
    properties: typed.values("property"),
    skip: typed.values("skip"),
    reductions: reductionsNamed(typed.value("reduce") ?? "none"),
    mayReduce: typed.value("reduce") === "auto",
    workers: workersOf(typed),
    canBeBrief: ["1", undefined].includes(typed.value("workers")),
    limits,
    // Parallel runs slow each other down. That matters with a time limit, and for the long runs that use a disk or
    // checkpoints.
    isSequential: [limits.maxSeconds, limits.disk, checkpoint, resume].some((option) => option !== undefined),
    stepSeconds: seconds(typed, "step-seconds") ?? STEP_SECONDS,
    checkpoint,
    checkpointSeconds: seconds(typed, "checkpoint-every") ?? CHECKPOINT_SECONDS,
    resume,
    inconclusive: either(typed, "inconclusive", ["fail", "warn"]),
    out: typed.value("out"),
    html: typed.value("html"),
    traceEncoding: either(typed, "trace-format", ["msgpack", "json"]),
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
  const folder = typed.value("disk");
  if (folder === undefined) return undefined;
  if (folder === "") throw new UsageError("--disk needs the name of a folder");
  return { folder, maxBytes: bytes(typed, "max-disk", MAX_DISK_BYTES) };
}

/** The memory limit in bytes: `--max-memory`, or the default. */
export function memoryOf(typed: Typed): number {
  return bytes(typed, "max-memory", installedBytes()) ?? defaultBytes();
}

/** The workers that `--workers` asks for, or else `standard`. */
export function workersOf(typed: Typed, standard?: number): number {
  return usableWorkers(wholeNumber(typed, "workers", { min: 1, max: MAX_WORKERS }) ?? standard);
}
