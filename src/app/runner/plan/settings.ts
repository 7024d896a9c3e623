/** The settings of a check, and their defaults. Every entry point turns its own options into these. */

import { maxThreadsInAddressSpace } from "../../../base/address-space.ts";
import { availableBytes, availableCores } from "../../../base/machine.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { StrategyName } from "../../../search/simulate/strategy.ts";
import type { SweepRanges } from "../../../verdicts/sweep/summary.ts";
import type { TraceEncoding } from "../../../verdicts/trace/trace-bytes.ts";
import type { DiskLimits } from "../files/disk-file.ts";
import type { KnownViolationsFile } from "../files/known-file.ts";
import { printRemark } from "../process/notices.ts";
import { DEFAULT_MEMORY_PERCENT } from "./defaults.ts";
import type { AskedReduction } from "./reductions.ts";

export interface CheckSettings extends CheckpointSettings {
  /** Names in the catalog, or model files; the pinned suite if there are none. */
  readonly targets: readonly string[];
  readonly bounds: Assignments;
  readonly faults: Assignments;
  /** Names of the properties to check; the model's default ones if there are none. */
  readonly properties: readonly string[];
  /** Names of properties to leave out. */
  readonly skip?: readonly string[];
  /** The file of known violations, if there is one. */
  readonly known?: KnownViolationsFile | undefined;
  /** The reductions that the user asked for. */
  readonly reductions: readonly AskedReduction[];
  /** Whether the search may add reductions that are known to pay. */
  readonly mayReduce: boolean;
  readonly workers: number;
  /** Whether a very short search may do without workers. */
  readonly canBeBrief: boolean;
  readonly limits: CheckLimits;
  /** Whether runs go one after another, each with all workers. */
  readonly isSequential: boolean;
  /** How long one call of model code may take. */
  readonly stepSeconds: number;
  /** What an inconclusive run means for the exit code. */
  readonly inconclusive: "fail" | "warn";
  /** The folder for a file of each run and each trace. */
  readonly out: string | undefined;
  /** The file for a page with the traces. */
  readonly html: string | undefined;
  readonly traceEncoding: TraceEncoding;
  /** Whether model files are type-checked beside their search. */
  readonly checksTypes: boolean;
  /** Set for `muchado prove`. */
  readonly proving?: ProofSettings | undefined;
  /** Whether a proof asks the solver again what it has answered before. */
  readonly isFresh?: boolean;
  /** Set for `muchado sweep`. Its ranges take the place of `bounds` and `faults`. */
  readonly sweeping?: SweepSettings | undefined;
}

export interface SweepSettings {
  readonly bounds: SweepRanges;
  readonly faults: SweepRanges;
  /** Where results are kept for the next sweep. */
  readonly folder?: string | undefined;
  /** With one worker, it fixes the order of the searches. */
  readonly seed?: number | undefined;
  /** The ids of violations that are dropped from that folder. */
  readonly forgets?: readonly string[];
}

export interface CheckLimits {
  readonly maxStates: number | undefined;
  readonly maxDepth: number | undefined;
  readonly maxSeconds: number | undefined;
  readonly maxBytes: number;
  /** Where states are kept, if not in memory. */
  readonly disk?: DiskLimits | undefined;
  /** Whether the search goes on after a violation, and each distinct one is reported. */
  readonly pastViolations?: boolean;
  /** The limits as options, for the command that repeats a run. */
  readonly typed: readonly string[];
}

/** Where runs write checkpoints, and which they resume. Each is a file, or a folder with a file for each run. */
export interface CheckpointSettings {
  readonly checkpoint: string | undefined;
  readonly checkpointSeconds: number;
  readonly resume: string | undefined;
}

/** The settings of a simulation. Those that it shares with a check mean the same. */
export interface SimulationSettings extends CheckSettings {
  readonly seed: number;
  /** By default, the one that suits each target. */
  readonly strategy: StrategyName | undefined;
  /** The most steps of a run. */
  readonly steps: number;
  /** The runs to make, by number. */
  readonly from: number;
  readonly to: number;
  /** Whether the user has left the number of runs open. */
  readonly hasDefaultRuns: boolean;
  /** The budget as options: `--runs 10000`. */
  readonly budget: string;
  /** The address of a server that shares the runs with other machines. */
  readonly queue: string | undefined;
}

/** Less would not hold an empty table. */
export const MIN_MEMORY_LIMIT_BYTES = 2 ** 20;
const MAX_DEFAULT_BYTES = 16 * 2 ** 30;

/** The memory that a search may take unless a limit is given. */
export function defaultMemoryLimit(): number {
  const share = Math.floor((availableBytes() * DEFAULT_MEMORY_PERCENT) / 100);
  return Math.max(MIN_MEMORY_LIMIT_BYTES, Math.min(MAX_DEFAULT_BYTES, share));
}

/** The number of workers to use: at most one for each core, since more would only wait, and no more than `ulimit -v` has room for. */
export function usableWorkerCount(asked: number | undefined): number {
  const cores = availableCores();
  if (asked !== undefined && asked > cores)
    printRemark(`${asked} workers are asked for and ${cores} cores are available: ${cores} workers are used`);
  return Math.min(asked ?? cores, cores, maxThreadsInAddressSpace());
}

export interface ProofSettings {
  /** The solver's program, if the user names one. */
  readonly solver?: string | undefined;
  readonly assumeInRange?: boolean | undefined;
  readonly infer?: boolean | undefined;
  readonly seed?: number | undefined;
}
