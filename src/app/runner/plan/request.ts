/** The options of `check()`, `prove()`, `sweep()` and the MCP server, and their translation into settings. */

import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import type { ReductionOptionValue } from "../../../verdicts/judge/run.ts";
import type { SweepRanges } from "../../../verdicts/sweep/summary.ts";
import { CHECKPOINT_SECONDS, MAX_TIMER_SECONDS, SWEEP_SECONDS } from "./defaults.ts";
import { parseReductions } from "./reductions.ts";
import type { CheckSettings } from "./settings.ts";
import { defaultMemoryLimit, usableWorkerCount } from "./settings.ts";

/** What to check, and how far. The defaults are those of `muchado check`. */
export interface CheckOptions<B extends string = string> {
  /** Bounds of the model by name. */
  readonly bounds?: { readonly [K in B]?: number };
  /** How often each fault can happen. */
  readonly faults?: { readonly [name: string]: number };
  /** Names of the properties to check, in place of the model's default ones. */
  readonly properties?: readonly string[];
  /** Names of properties to leave out. */
  readonly skip?: readonly string[];
  /** Reductions of the state space. For a model in hand, the default is `"none"`. */
  readonly reduce?: ReductionOptionValue;
  /** Whether to go on after a violation, until every property is decided, and to list each distinct violation. */
  readonly all?: boolean;
  /** Where to stop; a run that was stopped is inconclusive. */
  readonly maxStates?: number;
  readonly maxDepth?: number;
  readonly maxSeconds?: number;
  /** The memory for states, in bytes. */
  readonly maxBytes?: number;
}

/** The options for a model file or a model of the catalog, which a child process searches. */
export interface CheckFileOptions extends CheckOptions {
  /** The number of threads; by default one for each core. */
  readonly workers?: number;
  /** A file of known violations. They are no `counterexample`, and the search goes past them. */
  readonly known?: string;
  /** Aborting it ends the search. */
  readonly signal?: AbortSignal;
}

/** What to prove. The defaults are those of `muchado prove`. A bound that is given is fixed, and a fault with 0 is left out. */
export interface ProveOptions<B extends string = string>
  extends Pick<CheckOptions<B>, "bounds" | "faults" | "properties" | "maxStates" | "maxSeconds">,
    Pick<CheckFileOptions, "workers" | "signal"> {
  /** The Z3 program to run; by default the package `z3-solver`, or else `z3` on the PATH. */
  readonly solver?: string;
  /** Whether to ask the solver again, even about obligations that have not changed. */
  readonly fresh?: boolean;
  /** Whether to look for the conjuncts that are missing. */
  readonly infer?: boolean;
  /** Chooses the states from which they are inferred. */
  readonly seed?: number;
  /** Whether to assume, and not prove, that no step gives a part of the state a value outside its type. */
  readonly assumeInRange?: boolean;
}

/** What to sweep. The defaults are those of `muchado sweep`. */
export interface SweepOptions
  extends Pick<CheckFileOptions, "properties" | "reduce" | "maxSeconds" | "maxBytes" | "workers" | "signal">,
    Pick<CheckFileOptions, "skip" | "all" | "known"> {
  /** A number fixes a bound, and `{ min, max }` limits it. */
  readonly bounds?: SweepRanges;
  readonly faults?: SweepRanges;
  /** The folder in which results are kept for the next sweep. */
  readonly results?: string;
  /** With one worker, it fixes the order of the searches. */
  readonly seed?: number;
}

/** What turns a check into a proof. */
export type ProofMode = Pick<CheckSettings, "proving" | "isFresh">;

/** A check as plain data, which can be sent to another process. */
export interface CheckRequest
  extends Omit<CheckFileOptions, "signal">,
    ProofMode,
    Pick<CheckSettings, "sweeping"> {
  readonly target: string;
  /** The folder for trace files. */
  readonly out?: string;
}

/** @throws UsageError for an unknown reduction */
export function checkSettingsOf(request: CheckRequest): CheckSettings {
  const { maxStates, maxDepth, maxBytes, all = false, workers, sweeping } = request;
  const { maxSeconds = sweeping && SWEEP_SECONDS } = request;
  const reduce: string = request.reduce ?? "auto";
  const given = { states: maxStates, depth: maxDepth, seconds: maxSeconds, memory: maxBytes };
  const typed = definedEntries(given).map(([name, value]) => `--max-${name} ${value}`);
  return {
    targets: [request.target],
    bounds: Object.fromEntries(definedEntries(request.bounds)),
    faults: Object.fromEntries(definedEntries(request.faults)),
    properties: request.properties ?? [],
    skip: request.skip ?? [],
    reductions: parseReductions(reduce),
    mayReduce: reduce === "auto",
    workers: usableWorkerCount(workers),
    canBeBrief: (workers ?? 1) === 1,
    limits: {
      maxStates,
      maxDepth,
      pastViolations: all,
      maxSeconds: maxSeconds && Math.min(maxSeconds, MAX_TIMER_SECONDS),
      maxBytes: maxBytes ?? defaultMemoryLimit(),
      typed: all ? [...typed, "--all"] : typed,
    },
    isSequential: maxSeconds !== undefined,
    stepSeconds: DEFAULT_STEP_TIMEOUT_SECONDS,
    checkpoint: undefined,
    checkpointSeconds: CHECKPOINT_SECONDS,
    resume: undefined,
    inconclusive: "fail",
    out: request.out,
    html: undefined,
    traceEncoding: "msgpack",
    checksTypes: true,
    sweeping,
    ...(request.proving && { proving: request.proving, isFresh: request.isFresh === true }),
  };
}

/** The entries that have a value: `{ nodes: undefined }` asks for nothing. */
function definedEntries(values: { readonly [name: string]: number | undefined } = {}): [string, number][] {
  return Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]));
}
