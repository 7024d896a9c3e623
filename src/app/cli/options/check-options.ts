/** Reads and validates the options of `muchado check`. */

import { installedMemoryBytes } from "../../../base/machine.ts";
import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import type { DiskLimits } from "../../runner/files/disk-file.ts";
import { CHECKPOINT_SECONDS } from "../../runner/plan/defaults.ts";
import { parseReductions } from "../../runner/plan/reductions.ts";
import type { CheckLimits, CheckSettings } from "../../runner/plan/settings.ts";
import { defaultMemoryLimit, usableWorkerCount } from "../../runner/plan/settings.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "./command-line.ts";
import {
  givenOptionsAsArguments,
  readByteCount,
  readNamedNumbersOption,
  readSeconds,
  readTwoChoiceOption,
  readWholeNumber,
} from "./option-values.ts";

export interface CheckCommandOptions extends CheckSettings {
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
export function checkOptions(
  typed: RawArguments,
  values?: Pick<CheckSettings, "bounds" | "faults">,
): CheckCommandOptions {
  for (const [option, needed] of NEEDS)
    if (typed.value(option) !== undefined && typed.value(needed) === undefined)
      throw new UsageError(`--${option} needs --${needed}`);
  const pastViolations = typed.has("all") || typed.has("accept");
  const limits: CheckLimits = {
    maxStates: readWholeNumber(typed, "max-states", { min: 1 }),
    maxDepth: readWholeNumber(typed, "max-depth", { min: 0 }),
    maxSeconds: readSeconds(typed, "max-seconds"),
    maxBytes: memoryLimitOf(typed),
    disk: diskLimits(typed),
    pastViolations,
    typed: [
      ...givenOptionsAsArguments(typed, [
        "max-states",
        "max-depth",
        "max-seconds",
        "max-memory",
        "disk",
        "max-disk",
      ]),
      ...(pastViolations ? ["--all"] : []),
      ...(typed.has("ignore-known") ? ["--ignore-known"] : []),
    ],
  };
  const [checkpoint, resume] = [typed.value("checkpoint"), typed.value("resume")];
  return {
    targets: typed.targets,
    bounds: values?.bounds ?? readNamedNumbersOption(typed, "bound"),
    faults: values?.faults ?? readNamedNumbersOption(typed, "faults"),
    properties: typed.values("property"),
    skip: typed.values("skip"),
    reductions: parseReductions(typed.value("reduce") ?? "none"),
    mayReduce: typed.value("reduce") === "auto",
    workers: workerCountOf(typed),
    canBeBrief: ["1", undefined].includes(typed.value("workers")),
    limits,
    // Parallel runs slow each other down. That matters with a time limit, and for the long runs that use a disk or
    // checkpoints.
    isSequential: [limits.maxSeconds, limits.disk, checkpoint, resume].some((option) => option !== undefined),
    stepSeconds: readSeconds(typed, "step-seconds") ?? DEFAULT_STEP_TIMEOUT_SECONDS,
    checkpoint,
    checkpointSeconds: readSeconds(typed, "checkpoint-every") ?? CHECKPOINT_SECONDS,
    resume,
    inconclusive: readTwoChoiceOption(typed, "inconclusive", ["fail", "warn"]),
    out: typed.value("out"),
    html: typed.value("html"),
    traceEncoding: readTwoChoiceOption(typed, "trace-format", ["msgpack", "json"]),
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

function diskLimits(typed: RawArguments): DiskLimits | undefined {
  const folder = typed.value("disk");
  if (folder === undefined) return undefined;
  if (folder === "") throw new UsageError("--disk needs the name of a folder");
  return { folder, maxBytes: readByteCount(typed, "max-disk", MAX_DISK_BYTES) };
}

/** The memory limit in bytes: `--max-memory`, or the default. */
export function memoryLimitOf(typed: RawArguments): number {
  return readByteCount(typed, "max-memory", installedMemoryBytes()) ?? defaultMemoryLimit();
}

/** The workers that `--workers` asks for, or else `standard`. */
export function workerCountOf(typed: RawArguments, standard?: number): number {
  return usableWorkerCount(readWholeNumber(typed, "workers", { min: 1, max: MAX_WORKERS }) ?? standard);
}
