/** Checks one mutant on the calling thread, and builds no counterexample. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { runWithPatchedBuiltIns } from "../../../modelling/model/audit/audit.ts";
import { isAdoProgram } from "../../../modelling/model/generated-parts.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { exploreInterruptibly } from "../../../search/explore/explore.ts";
import type { Interruptible } from "../../../search/explore/paths/interruptible.ts";
import { TimedOut, withinTime } from "../../../search/explore/steps/within-time.ts";
import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import { judgeInterruptibly } from "../../../verdicts/judge/judge.ts";
import { allowedReductionSetup } from "../plan/reductions.ts";
import { runOneTimeSlice } from "../run/in-slices.ts";
import { type ModelVariant, type ModelVariantLoader, modelVariantLoaderOf } from "./mutant-models.ts";

export interface MutantTrial {
  readonly variant: ModelVariant;
  readonly searches: readonly MutantTrialSearch[];
}

/** One search of a variant. */
export interface MutantTrialSearch {
  /** The unchanged model. */
  readonly reference: ModelReference;
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly properties: readonly string[];
  readonly maxStates: number;
  /** Whether it is beyond the target's bounds. There only a violation counts. */
  readonly isBeyond: boolean;
  /** Whether no step can be endless. The evaluator of programs has a limit of its own, and so has the host of clients. */
  readonly limitsOwnSteps: boolean;
}

export interface MutantTrialLimits {
  readonly maxBytes: number;
  /** How long a script may take for one step. */
  readonly stepSeconds: number;
}

/** `search` is an index: of the first search that fails, or of one that ended without an answer. An invalid mutant does not compile. */
export type MutantTrialResult =
  | { readonly kind: "caught"; readonly search: number; readonly by: string }
  | { readonly kind: "passed"; readonly cutOff: readonly CutOff[] }
  | { readonly kind: "invalid" };

interface CutOff {
  readonly search: number;
  readonly states?: number;
}

type Outcome =
  | { readonly kind: "passed" }
  | { readonly kind: "stopped"; readonly states: number }
  | { readonly kind: "violated" | "failed"; readonly by: string };

export async function tryMutant(
  { variant, searches }: MutantTrial,
  limits: MutantTrialLimits,
): Promise<MutantTrialResult> {
  const load = modelVariantLoaderOf(variant);
  if (load === undefined) return { kind: "invalid" };
  try {
    return await trySearches(load, searches, limits);
  } finally {
    load.close?.();
  }
}

async function trySearches(
  load: ModelVariantLoader,
  searches: readonly MutantTrialSearch[],
  limits: MutantTrialLimits,
): Promise<MutantTrialResult> {
  const cutOff: CutOff[] = [];
  for (const [i, search] of searches.entries()) {
    const outcome = await outcomeOf(load, search, limits);
    if (outcome.kind === "stopped") cutOff.push({ search: i, states: outcome.states });
    if (!("by" in outcome)) continue;
    const isCaught = !search.isBeyond || outcome.kind === "violated";
    if (isCaught) return { kind: "caught", search: i, by: outcome.by };
    if (outcome.by !== "vacuous") cutOff.push({ search: i });
  }
  return { kind: "passed", cutOff };
}

/** @param seconds how long a step may take by the clock */
async function outcomeOf(
  load: ModelVariantLoader,
  search: MutantTrialSearch,
  limits: MutantTrialLimits,
  seconds = limits.stepSeconds,
): Promise<Outcome> {
  const { maxBytes, stepSeconds } = limits;
  const usage = process.cpuUsage();
  const milliseconds = search.limitsOwnSteps ? Infinity : 1000 * seconds;
  try {
    const work = searchInterruptibly(await load(search.reference), search, maxBytes);
    for (;;) {
      const { done, value } = runWithPatchedBuiltIns(() =>
        withinTime(milliseconds, () => runOneTimeSlice(work)),
      );
      if (done) return value;
    }
  } catch (error) {
    if (!(error instanceof TimedOut)) return { kind: "failed", by: "error" };
    // On a busy machine the time may pass while this process hardly runs. That must not count as a catch.
    const hasRun =
      process.cpuUsage(usage).user / 1e6 >= stepSeconds / 2 || seconds >= DEFAULT_STEP_TIMEOUT_SECONDS;
    return hasRun ? { kind: "failed", by: "endless" } : outcomeOf(load, search, limits, 2 * seconds);
  }
}

function* searchInterruptibly(
  model: Model,
  search: MutantTrialSearch,
  maxBytes: number,
): Interruptible<Outcome> {
  const { bounds, faults, properties, maxStates } = search;
  const instance = instantiate(model, bounds, faults);
  // The compiler shows that a program's clients are interchangeable. In a script, a mutation may break the symmetry.
  const reducers = allowedReductionSetup(instance, properties, isAdoProgram(instance) ? ["symmetry"] : []);
  const exploration = yield* exploreInterruptibly(instance, { properties, maxStates, maxBytes, ...reducers });
  const [violation] = exploration.violations;
  if (violation !== undefined) return { kind: "violated", by: violation.property };
  if (exploration.ending === "fault") return { kind: "failed", by: "error" };
  const stopped = { kind: "stopped", states: exploration.states } as const;
  if (exploration.ending !== "complete") return stopped;
  const run = yield* judgeInterruptibly(instance, exploration, {
    target: "",
    repeat: "",
    workers: 1,
    seconds: 0,
    properties,
  });
  const violated = run.properties.find(({ verdict }) => verdict === "violated");
  if (violated !== undefined) return { kind: "violated", by: violated.name };
  if (run.failure !== null) return { kind: "failed", by: "error" };
  if (run.vacuous.length > 0) return { kind: "failed", by: "vacuous" };
  return run.verdict === "holds" ? { kind: "passed" } : stopped;
}
