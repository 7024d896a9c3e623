/** Looks at some states from all parts of a search once more, for what misreads them: a misspelt field, say. */

import { inspect } from "../model/inspect.ts";
import { type Instance, propertiesNamed } from "../model/instance.ts";
import { Misread } from "../schema/drafts/type.ts";
import { BLOCK, Control, type Memory } from "./kernel/memory.ts";
import { readState } from "./kernel/read-state.ts";
import { Breach } from "./steps/fault.ts";

/** States that are looked at in any case, and how long it may take to look at more: as part of the search, and at least. */
const LEAST_STATES = 14;
/** Steps that are tried, after which fewer states are enough: some states have many thousands. */
const MOST_STEPS = 10_000;
const PART = 0.01;
const MILLISECONDS = 5;

/** The state in which each action first had a step. A sample would miss what follows the guards of a rare action. */
export class FirstSteps {
  readonly #fired: Float64Array;
  #waiting: readonly number[];
  readonly #found: { readonly actions: number[]; readonly state: Int32Array; readonly depth: number }[] = [];

  constructor(fired: Float64Array) {
    this.#fired = fired;
    this.#waiting = [...fired.keys()];
  }

  /** All steps of `state` have been counted. */
  left(state: Int32Array, depth: number): void {
    for (let i = 0; i < this.#waiting.length; i++)
      if (this.#fired[this.#waiting[i]!]! > 0) this.#note(state, depth);
  }

  #note(state: Int32Array, depth: number): void {
    const actions = this.#waiting.filter((action) => this.#fired[action]! > 0);
    this.#waiting = this.#waiting.filter((action) => this.#fired[action] === 0);
    this.#found.push({ actions, state: state.slice(), depth });
  }

  /** Like {@link inspectSome}, for these states and actions. */
  inspect(instance: Instance, onState: (state: Int32Array, depth: number) => void): void {
    for (const { actions, state, depth } of this.#found) {
      onState(state, depth);
      const transitions = actions.map((action) => instance.transitions[action]!);
      inspect(instance, instance.root.load(state, instance.address), [], transitions);
    }
  }
}

/**
 * Calls `onState` with each state and its depth before it is looked at.
 * @throws ActionError or Breach where something misreads one
 */
export function inspectSome(
  instance: Instance,
  memory: Memory,
  names: readonly string[],
  searched: number,
  onState: (state: Int32Array, depth: number) => void,
): void {
  const { control, levels, fill } = memory;
  const properties = propertiesNamed(instance, names);
  const blocks = control[Control.blocks]!;
  const deadline = performance.now() + Math.max(MILLISECONDS, PART * searched);
  let seen = 0;
  let tried = 0;
  for (const index of spread(blocks * BLOCK)) {
    const block = Math.floor(index / BLOCK);
    if (index % BLOCK >= fill[block]!) continue;
    if ((++seen > LEAST_STATES || tried > MOST_STEPS) && performance.now() > deadline) return;
    const state = readState(memory, index);
    let depth = control[Control.depth]! + 1;
    while (depth > 0 && levels[depth]! > block) depth--;
    onState(state, depth);
    tried += inspectState(instance, state, properties);
  }
}

/** Looks at one state for what misreads it.  @returns how many steps were tried  @throws ActionError or Breach */
export function inspectState(
  instance: Instance,
  state: Int32Array,
  properties: Instance["properties"],
): number {
  try {
    return inspect(instance, instance.root.load(state, instance.address), properties);
  } catch (error) {
    throw error instanceof Misread ? new Breach(error.message) : error;
  }
}

/** The numbers below `count`: the first ones, the start of the last block, then others from ever smaller parts. */
function* spread(count: number): Generator<number> {
  for (let i = 0; i < Math.min(count, LEAST_STATES / 2); i++) yield i;
  if (count > BLOCK) yield count - BLOCK;
  for (let step = count / 2; step >= 1; step /= 2)
    for (let at = step; at < count; at += 2 * step) yield Math.floor(at);
}
