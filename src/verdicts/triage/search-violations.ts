/**
 * A breadth-first search that hands every violating step to a triage. The search of `explore` keeps one violation of each property and
 * no paths, which is what makes it fast. So this one runs after it, on one thread, and only if something is violated.
 */

import { type Instance, packState } from "../../modelling/model/instance.ts";
import { stepsOfTransition } from "../../modelling/model/plain.ts";
import type { Exploration } from "../../search/explore/explore.ts";
import {
  canonicalizerOf,
  deadValueResetter,
  type StateReductionOptions,
} from "../../search/explore/kernel/merge-options.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { trailSuccessorsOf } from "./successors.ts";
import { type Trail, trailFromFirstState } from "./trail.ts";
import type { DistinctViolation, DistinctViolationCollector } from "./triage.ts";
import { ViolationSearchQueue } from "./visits.ts";

export interface ViolationSearchOptions extends Partial<StateReductionOptions> {
  /** The most steps of a run. */
  readonly maxDepth?: number;
  readonly maxBytes: number;
  /** Whether the search should end with this violation. */
  readonly isLast?: (violation: DistinctViolation) => boolean;
}

/** How far the search has come. It is up to date even if the search is interrupted. */
export interface ViolationSearchProgress {
  states: number;
}

/** The length of the runs that a search has covered, and at least of those that end with its violations. */
export function depthCovered({ ending, depth, violations }: Exploration): number {
  const lengths = violations.map((found) => found.depth + (found.step === undefined ? 0 : 1));
  return ending === "complete" ? Infinity : Math.max(depth, ...lengths);
}

/** States between two chances to interrupt the search. */
const STATES_PER_YIELD = 32;

/** @returns why it has ended: `complete` if it has seen all runs up to `maxDepth` */
export function* searchViolations(
  instance: Instance,
  triage: DistinctViolationCollector,
  options: ViolationSearchOptions,
  progress: ViolationSearchProgress = { states: 0 },
): Interruptible<"complete" | "violation" | "memory"> {
  const { maxDepth = Infinity, maxBytes, isLast } = options;
  const visits = new ViolationSearchQueue(instance.words, representativesOf(instance, options));
  const successorsOf = trailSuccessorsOf(instance);
  let isDone = false;

  function* take(parent: number, steps: readonly Trail[]): Interruptible<void> {
    const isBehind = parent >= 0 && visits.isBehind(parent);
    for (const step of steps) {
      const violated = triage.violatedBy(step, isBehind);
      visits.add(parent, step, isBehind || violated.length > 0);
      if (violated.length === 0) continue;
      const trail = parent < 0 ? step : { ...step, before: visits.trailTo(parent) };
      for (const property of violated) {
        const distinct = yield* triage.add(trail, property, isBehind);
        if (distinct !== undefined && isLast?.(distinct)) isDone = true;
      }
    }
  }

  for (const { after } of stepsOfTransition(instance, instance.init, instance.root.initial))
    yield* take(-1, [trailFromFirstState(packState(instance, after))]);
  for (let depth = 0, visit = 0; depth < maxDepth && visit < visits.size; depth++)
    for (const levelEnd = visits.size; visit < levelEnd; visit++) {
      progress.states = visits.states;
      if (isDone) return "violation";
      if (visit % STATES_PER_YIELD === 0) yield;
      if (visits.bytes > maxBytes) return "memory";
      if (visits.isBehind(visit) && !triage.looksBehind) continue;
      yield* take(visit, successorsOf(trailFromFirstState(visits.stateOf(visit))));
    }
  return isDone ? "violation" : "complete";
}

/** The visits keep states as the steps have left them, so each trail is a real run. Only the table merges them. */
function representativesOf(
  instance: Instance,
  { groups = [], dead }: Partial<StateReductionOptions>,
): (state: Int32Array) => Int32Array {
  if (groups.length === 0 && dead === undefined) return (state) => state;
  const words = new Int32Array(instance.words);
  const reset = deadValueResetter(instance, words, { groups, dead });
  const canonicalizer = canonicalizerOf(instance, words, { groups, dead });
  return (state) => {
    words.set(state);
    reset?.();
    canonicalizer.canonicalize();
    return words;
  };
}
