/** A run on packed states, as a list from its end to its first state. Runs that begin alike share that part. */

import { type Instance, packState } from "../../modelling/model/instance.ts";
import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import type { StepRole } from "../../modelling/model/step-role.ts";

export interface Trail {
  readonly state: Int32Array;
  /** The trail without its last step; `undefined` in a first state. */
  readonly before: Trail | undefined;
  /** The index of the transition of the last step; −1 in a first state. */
  readonly action: number;
  /** The last step with its choice. It is costly to find, so it is set when it is first needed. */
  name?: ActionWithChoice;
  /** In a program, what the last step is part of. */
  role?: StepRole;
}

export const trailFromFirstState = (state: Int32Array): Trail => ({ state, before: undefined, action: -1 });

/** The trail up to each of its states, from the first one on. */
export function trailPrefixesOf(trail: Trail): Trail[] {
  const prefixes: Trail[] = [];
  for (let at: Trail | undefined = trail; at !== undefined; at = at.before) prefixes.push(at);
  return prefixes.reverse();
}

/** The trail of plain states, and of the names of the actions between them. */
export function trailOfPlainStates(
  instance: Instance,
  states: readonly object[],
  actions: readonly string[],
): Trail {
  let trail = trailFromFirstState(packState(instance, states[0]!));
  for (const [i, name] of actions.entries()) {
    const action = instance.transitions.findIndex((transition) => transition.name === name);
    trail = { state: packState(instance, states[i + 1]!), before: trail, action };
  }
  return trail;
}
