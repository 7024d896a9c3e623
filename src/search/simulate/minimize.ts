/** Shrinks the path to a finding: fewest steps first, then fewest faults, then fewest switches between agents. */

import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import { randomsOfRuns } from "./randoms.ts";
import {
  DrawnWalk,
  type ReplayableWalk,
  runWalk,
  type ScriptedWalk,
  ScriptedWalkRunner,
  type WalkFinding,
  type WalkGoal,
} from "./walk.ts";
import type { PackedPath, StateSpaceWalker } from "./walker.ts";

export interface WalkMinimizationOptions {
  readonly goal: WalkGoal;
  /** The maximum number of walks to try. */
  readonly attempts: number;
  /** Called before each walk; `true` stops the shrinking. */
  isStopped(): boolean;
}

/** For so many attempts, one random run tries to beat each new best path. */
const ATTEMPTS_OF_RUN = 20;

/**
 * Tries variations of a path, skipping disabled steps, until none is better. For a violation, it then tries shorter
 * random runs and repeats. The result may violate a different property, and need not be the shortest path.
 * @param seed of the random runs
 */
export function minimizeWalkFinding(
  walker: StateSpaceWalker,
  finding: WalkFinding,
  options: WalkMinimizationOptions & { readonly seed: number },
): WalkFinding {
  let best = improve(walker, finding, options);
  if (options.goal !== "violation") return best;
  for (;;) {
    const other = shorter(walker, best.path.actions.length - 1, options);
    if (other === undefined) return best;
    best = improve(walker, other, options);
  }
}

/** Searches a few random runs for a violation within `length` steps. */
function shorter(
  walker: StateSpaceWalker,
  length: number,
  { seed, attempts, isStopped }: WalkMinimizationOptions & { readonly seed: number },
): WalkFinding | undefined {
  if (length < 1) return undefined;
  for (const random of randomsOfRuns(seed).take(Math.ceil(attempts / ATTEMPTS_OF_RUN))) {
    if (isStopped()) break;
    // The last step is checked but not taken.
    const walk = new DrawnWalk(random, { strategy: "mixed", steps: length - 1, isStopped });
    if (!survives(walker, walk)) return walk.finding;
  }
  return undefined;
}

function improve(
  walker: StateSpaceWalker,
  finding: WalkFinding,
  { goal, attempts, isStopped }: WalkMinimizationOptions,
): WalkFinding {
  let best = finding;
  let left = attempts;
  const isBetter = (given: ScriptedWalk): boolean => {
    left--;
    const walk = new ScriptedWalkRunner(goal, given);
    if (survives(walker, walk) || compare(walker, walk.finding!.path, best.path) >= 0) return false;
    best = walk.finding!;
    return true;
  };
  const step = (): boolean => {
    for (const variation of variations(walker, best.path)) {
      if (left <= 0 || isStopped()) return false;
      if (isBetter(variation)) return true;
    }
    return false;
  };
  while (step());
  return best;
}

/** Whether a walk finds nothing. A walk in which the model throws counts as finding nothing. */
function survives(walker: StateSpaceWalker, walk: ReplayableWalk): boolean {
  try {
    return runWalk(walker, walk);
  } catch {
    return true;
  }
}

/** Negative if `a` is the better path. */
function compare(walker: StateSpaceWalker, a: PackedPath, b: PackedPath): number {
  const [x, y] = [rate(walker, a), rate(walker, b)];
  const different = x.findIndex((value, i) => value !== y[i]);
  return different < 0 ? 0 : x[different]! - y[different]!;
}

/** Counts steps, faults and switches between agents. */
function rate({ instance, agents }: StateSpaceWalker, { states, actions }: PackedPath): number[] {
  const { words, transitions } = instance;
  const agentOfStep = Array.from(actions, (action, i) =>
    agents.of(action, states.subarray(i * words, (i + 1) * words), states, (i + 1) * words),
  );
  return [
    actions.length,
    actions.reduce((sum, action) => sum + (transitions[action]!.budget === undefined ? 0 : 1), 0),
    agentOfStep.reduce((sum, agent, i) => sum + (i > 0 && agent !== agentOfStep[i - 1] ? 1 : 0), 0),
  ];
}

/** Yields paths that differ in a few steps, the most promising first. */
function* variations(walker: StateSpaceWalker, path: PackedPath): Generator<ScriptedWalk> {
  const { first } = path;
  const steps = walker.nameSteps(path);
  for (const isLoose of [false, true]) {
    for (const rest of removals(steps)) yield { first, steps: rest, isLoose };
    for (let other = 0; other < walker.firstStates; other++) yield { first: other, steps, isLoose };
    for (const rest of withoutPairs(steps)) yield { first, steps: rest, isLoose };
  }
  for (let from = 0; from < steps.length; from++) {
    for (let to = 0; to < steps.length; to++) {
      if (from !== to) yield { first, steps: steps.toSpliced(from, 1).toSpliced(to, 0, steps[from]!) };
    }
  }
  for (let i = 0; i < steps.length; i++) {
    for (const other of walker.stepsAt(path, i)) yield { first, steps: steps.with(i, other), isLoose: true };
  }
}

/** Yields the steps with one chunk removed, using ever smaller chunks and starting from the end. */
function* removals(steps: readonly ActionWithChoice[]): Generator<ActionWithChoice[]> {
  for (let size = steps.length >> 1; size >= 1; size >>= 1) {
    for (let end = steps.length; end > 0; end -= size) yield steps.toSpliced(Math.max(0, end - size), size);
  }
}

function* withoutPairs(steps: readonly ActionWithChoice[]): Generator<ActionWithChoice[]> {
  for (let i = 0; i < steps.length; i++) {
    for (let j = i + 1; j < steps.length; j++) yield steps.toSpliced(j, 1).toSpliced(i, 1);
  }
}
