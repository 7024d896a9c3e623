/** Generates complete random runs for tests that drive a real system. */

import type { Random } from "fast-check";
import type { Instance } from "../../modelling/model/instance.ts";
import { enabledSteps, initialStates, isSameState, type PlainStep } from "../../modelling/model/plain.ts";
import type { PlainDataPath } from "../explore/paths/find-paths.ts";
import { randomsOfRuns } from "./randoms.ts";

export const RUN_FILTER_MODES = ["all", "covering"] as const;

export interface RandomRunsOptions {
  readonly seed: number;
  readonly runs: number;
  /** The maximum length of a run. */
  readonly steps: number;
  /** Whether to keep `all` runs, or only those that cover a new action or a new pair of consecutive actions. */
  readonly keep: (typeof RUN_FILTER_MODES)[number];
}

/** Draws runs one at a time. Yields `undefined` for a discarded run. */
export function* generateRandomRuns(
  instance: Instance,
  { seed, runs, steps, keep }: RandomRunsOptions,
): Generator<PlainDataPath | undefined> {
  const firstStates = initialStates(instance);
  const covered = new Set<string>();
  for (const random of randomsOfRuns(seed).take(runs)) {
    const first = firstStates[random.nextInt(0, firstStates.length - 1)]!;
    const run = { first, steps: drawnSteps(instance, first, steps, random) };
    const actions = run.steps.map(({ label }) => label.action);
    const before = covered.size;
    for (const [i, action] of actions.entries()) covered.add(action).add(`${actions[i - 1] ?? ""} ${action}`);
    yield keep === "all" || covered.size > before ? run : undefined;
  }
}

/** Chooses uniformly among the actions that change the state, then among that action's steps. */
function drawnSteps(instance: Instance, first: object, most: number, random: Random): PlainStep[] {
  const taken: PlainStep[] = [];
  for (let state = first; taken.length < most; state = taken.at(-1)!.after) {
    const enabled = new Map<string, PlainStep[]>();
    for (const step of enabledSteps(instance, state)) {
      const { action } = step.label;
      if (!isSameState(step.after, state)) enabled.set(action, [...(enabled.get(action) ?? []), step]);
    }
    if (enabled.size === 0) break;
    const those = [...enabled.values()][random.nextInt(0, enabled.size - 1)]!;
    taken.push(those[random.nextInt(0, those.length - 1)]!);
  }
  return taken;
}
