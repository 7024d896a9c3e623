/** The strategies by which a random walk chooses its next step. */

import type { Random } from "fast-check";
import { canRunScenarios } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";

/** The candidate steps: those that change the state, as far as the walker knows. */
export interface CandidateSteps {
  readonly count: number;
  /** The action of the i-th step. The steps of one action are contiguous. */
  action(i: number): number;
  isFault(i: number): boolean;
  /** The agent that takes the i-th step. */
  agent(i: number): number;
}

/** The index of the chosen step; `position` counts the steps taken before. */
export type ChooseStep = (candidates: CandidateSteps, position: number) => number;

/** Creates the chooser for a walk of at most `steps` steps among `agents` agents. */
type Strategy = (random: Random, walk: { readonly steps: number; readonly agents: number }) => ChooseStep;

/** One step in this many switches agents without being forced to. */
const STEPS_WITHOUT_SWITCH = 12;
/** The number of levels of preference for newly enabled steps: half of the steps, three quarters, … */
const MAX_PATIENCE = 4;
/** The number of weight levels for actions, and the ratio between levels. */
const RAREST = 3;
const RARER = 4;
/** How often the priorities of a walk change. */
const PRIORITY_CHANGES = 3;

/** Each enabled step is as likely as the others, every choice of its parameters counting as a step. */
const uniform: Strategy = (random) => (candidates) => any(random, candidates.count);

/** Each enabled action is as likely as the others, then each of its choices. */
const actions: Strategy = (random) => (candidates) => among(random, candidates, () => true);

/**
 * Prefers steps that the previous step enabled, so that one protocol round finishes before another starts. It detects
 * them when an agent has more choices for an action than before the previous step. Otherwise it picks an action by weights
 * drawn per walk.
 */
const consequences: Strategy = (random, { agents }) => {
  const patience = 1 - 2 ** -(1 + any(random, MAX_PATIENCE));
  const odds = new Map<number, number>();
  const oddsOf = (action: number): number => {
    const known = odds.get(action) ?? RARER ** -any(random, RAREST);
    odds.set(action, known);
    return known;
  };
  let [known, before] = [new Map<number, number>(), new Map<number, number>()];
  let lastPosition = -1;
  return (candidates, position) => {
    const choices = new Map<number, number>();
    const kindOf = (i: number): number => candidates.action(i) * agents + candidates.agent(i);
    const kinds = Array.from({ length: candidates.count }, (_, i) => kindOf(i));
    for (const kind of kinds) choices.set(kind, (choices.get(kind) ?? 0) + 1);
    // A lazy walker asks again at the same position if the chosen step is not enabled.
    if (position !== lastPosition) [known, before, lastPosition] = [before, choices, position];
    const goesOn = nextFraction(random) < patience;
    const isNew = (i: number): boolean => choices.get(kinds[i]!)! > (known.get(kinds[i]!) ?? 0);
    return among(random, candidates, (i) => !goesOn || isNew(i), oddsOf);
  };
};

/** Usually stays with the same agent for as long as it has a step. */
const fewSwitches: Strategy = (random) => {
  let last = -1;
  return (candidates) => {
    const isOn = any(random, STEPS_WITHOUT_SWITCH) > 0;
    const chosen = among(random, candidates, (i) => !isOn || candidates.agent(i) === last);
    last = candidates.agent(chosen);
    return chosen;
  };
};

/** Faults happen only in the first steps, each time with probability ½. */
const faultsEarly: Strategy = (random, { steps }) => {
  const end = 1 + any(random, Math.ceil(steps / 8));
  return (candidates, position) => {
    const wantsFault = position < end && any(random, 2) === 0;
    return among(random, candidates, (i) => candidates.isFault(i) === wantsFault);
  };
};

/** Faults happen only after a random position in the walk, then with probability ½. */
const faultsLate: Strategy = (random, { steps }) => {
  const start = 1 + any(random, Math.ceil(steps / 2));
  return (candidates, position) => {
    const wantsFault = position >= start && any(random, 2) === 0;
    return among(random, candidates, (i) => candidates.isFault(i) === wantsFault);
  };
};

/**
 * Agents have random priorities, and the first that can go on does; at a few random positions it falls behind all others
 * (after Burckhardt et al., "A randomized scheduler with probabilistic guarantees of finding bugs", 2010; the guarantee
 * does not carry over, for an agent here may have several steps to choose from).
 */
const priorities: Strategy = (random, { steps, agents }) => {
  const ranks = Array.from({ length: agents }, () => nextFraction(random));
  const changes = new Set(Array.from({ length: PRIORITY_CHANGES }, () => any(random, steps)));
  let lowest = 0;
  const first = (candidates: CandidateSteps): number => {
    let best = candidates.agent(0);
    for (let i = 1; i < candidates.count; i++) {
      if (ranks[candidates.agent(i)]! > ranks[best]!) best = candidates.agent(i);
    }
    return best;
  };
  return (candidates, position) => {
    if (changes.has(position)) ranks[first(candidates)] = --lowest;
    const agent = first(candidates);
    return among(random, candidates, (i) => candidates.agent(i) === agent);
  };
};

const PURE = {
  uniform,
  actions,
  consequences,
  "few-switches": fewSwitches,
  "faults-early": faultsEarly,
  "faults-late": faultsLate,
  priorities,
} as const;

/** How random runs choose among the enabled steps; `mixed` takes one of the others for each run, and `scenarios` is for libraries. */
export type StrategyName = keyof typeof PURE | "mixed" | "scenarios";

export const defaultStrategy = (instance: Instance): StrategyName =>
  canRunScenarios(instance) ? "scenarios" : "mixed";

/** The names of all strategies. */
export const STRATEGIES = ["mixed", ...Object.keys(PURE), "scenarios"] as StrategyName[];

/** The chooser for one walk. `mixed` uses `consequences` for half of the walks, and otherwise any applicable strategy. It stands in where there are no scenarios. */
export function stepChooser(
  name: StrategyName,
  random: Random,
  walk: { readonly steps: number; readonly agents: number; readonly hasFaults: boolean },
): ChooseStep {
  if (name !== "mixed" && name !== "scenarios") return PURE[name](random, walk);
  if (any(random, 2) === 0) return consequences(random, walk);
  const all = Object.entries(PURE).filter(([other]) => walk.hasFaults || !other.startsWith("faults"));
  return all[any(random, all.length)]![1](random, walk);
}

/** A random integer in 0 … count−1. */
function any(random: Random, count: number): number {
  return count < 2 ? 0 : random.nextInt(0, count - 1);
}

/**
 * Picks a step that satisfies `isWanted`, or any step if none does. It draws an action weighted by `oddsOf` and then
 * one of its choices, so that actions with many choices do not crowd out the others.
 */
function among(
  random: Random,
  candidates: CandidateSteps,
  isWanted: (i: number) => boolean,
  oddsOf: (action: number) => number = () => 1,
): number {
  const all = Array.from({ length: candidates.count }, (_, i) => i);
  const wanted = all.filter(isWanted);
  const steps = wanted.length > 0 ? wanted : all;
  const starts = steps.flatMap((step, i) =>
    i === 0 || candidates.action(step) !== candidates.action(steps[i - 1]!) ? [i] : [],
  );
  const odds = starts.map((start) => oddsOf(candidates.action(steps[start]!)));
  let left = nextFraction(random) * odds.reduce((sum, one) => sum + one, 0);
  let pick = 0;
  while (pick < odds.length - 1 && left >= odds[pick]!) left -= odds[pick++]!;
  const [start, end] = [starts[pick]!, starts[pick + 1] ?? steps.length];
  return steps[start + any(random, end - start)]!;
}

/** A number from 0 up to 1, exclusive, with 53 random bits. */
export function nextFraction(random: Random): number {
  const high = random.nextInt(0, 2 ** 26 - 1);
  const low = random.nextInt(0, 2 ** 27 - 1);
  return (high * 2 ** 27 + low) / 2 ** 53;
}
