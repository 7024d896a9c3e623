/** Samples the states of a model by random walks, for the tests that precede a reduced search. */

import { type Instance, packState } from "../../../modelling/model/instance.ts";
import { initialStates } from "../../../modelling/model/plain.ts";
import type { EnabledStepEnumerator, Successor } from "./enabled-steps.ts";

/** Steps of a random walk. */
const WALK = 40;
/** Walks through a small model meet the same states all the time, so they cache up to this many steps. */
const MAX_KEPT_STEPS = 20_000;

/**
 * About `count` distinct states on random walks from the `first` states; the sample is the same each time. It omits
 * states in which an action throws, since the search reports those.
 */
export function sampleStates(
  steps: EnabledStepEnumerator,
  first: readonly Int32Array[],
  count: number,
): Int32Array[] {
  const seen = new Map<string, { readonly state: Int32Array; readonly next: readonly Int32Array[] }>();
  let keptSteps = 0;
  const successorsOf = (state: Int32Array): readonly Int32Array[] | undefined => {
    const key = state.join();
    const known = seen.get(key)?.next;
    if (known !== undefined && known.length > 0) return known;
    const next = successorsUnlessThrown(steps, state)
      ?.map(({ after }) => after)
      .filter((after) => after.some((word, i) => word !== state[i]));
    if (next === undefined) return undefined;
    keptSteps += next.length;
    seen.set(key, { state, next: keptSteps <= MAX_KEPT_STEPS ? next : [] });
    return next;
  };
  const random = makeFixedSeedRandom();
  for (let walk = 0; walk < count && seen.size < count; walk++) {
    let state = first[random(first.length)];
    for (let step = 0; step < WALK && state !== undefined; step++) {
      const next = successorsOf(state);
      state = next?.[random(next.length)];
    }
  }
  return [...seen.values()].map(({ state }) => state);
}

/** Draws whole numbers below its argument, the same in every run. Learnt rules and stored counts may depend on them, so this is no `Random`. */
export function makeFixedSeedRandom(): (below: number) => number {
  let seed = 1;
  return (below) => {
    seed = (Math.imul(seed, 0x41c64e6d) + 12345) & 0x7fffffff;
    return Math.floor((seed / 2 ** 31) * below);
  };
}

/** The initial states, or the first `most`; none if generating them throws, which the search will report. */
export function packedInitialStatesOrNone(instance: Instance, most?: number): Int32Array[] {
  try {
    return initialStates(instance, most).map((state) => packState(instance, state));
  } catch {
    return [];
  }
}

/** The steps of a state; `undefined` where an action throws. */
export function successorsUnlessThrown(
  steps: EnabledStepEnumerator,
  state: Int32Array,
): Successor[] | undefined {
  try {
    return steps.of(state);
  } catch {
    return undefined;
  }
}
