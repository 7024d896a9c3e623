/** Samples states by a beam and by random runs. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Random } from "../../../base/random.ts";
import { registerModelVariant } from "../../../modelling/model/audit/row-watch.ts";
import { type Instance, instantiate, packState } from "../../../modelling/model/instance.ts";
import { EnabledStepEnumerator } from "../../../search/explore/steps/enabled-steps.ts";
import { packedInitialStatesOrNone } from "../../../search/explore/steps/sample.ts";
import { spendWorkSteps } from "../../prove/logic/work.ts";
import { addWordToHash, sharingStateUnpacker } from "./loader.ts";
import type { SampledInstance, StateSample } from "./sizes.ts";

/** A sample that a run has reached from its `parent`. */
export interface ReachedSample extends StateSample {
  readonly parent: ReachedSample | undefined;
}

interface Candidate {
  readonly words: Int32Array;
  readonly parent: ReachedSample | undefined;
}

/** How one run treats an action. */
interface Habit {
  readonly action: number;
  readonly weight: number;
  readonly isOrderly: boolean;
}

const MAX_DEPTH = 60;
const MAX_LEVELS_OF_FULL_WIDTH = 30;
const MAX_FIRST_STATES = 2000;
const MAX_CHOICES = { state: 100_000, level: 400_000 };
const WEIGHTS = [1, 6, 36];
/** One in so many choices of an orderly action is free. */
const DISORDER = 6;
const STEPS_PER_STATE = 150;

/** @param from where to begin, instead of the first states.  @returns no states if the model is too large at this size */
export function sampleByBeamSearch(
  size: SampledInstance,
  wanted: number,
  random: Random,
  from?: object,
): ReachedSample[] {
  const choices = choicesOf(size.instance);
  const packed = choices > MAX_CHOICES.state ? undefined : packedStart(size.instance, from);
  if (packed === undefined) return [];
  const width = Math.min(wanted, Math.ceil(MAX_CHOICES.level / choices));
  const sampler = new Sampler(size, packed.instance, random);
  sampler.beam(packed.starts, Math.ceil(width / 2));
  for (let run = 0; run < width / 2 && !sampler.isComplete; run++) sampler.walk(random.pick(packed.starts));
  if (from === undefined) for (const { state } of sampler.found) size.reached.push(state);
  return sampler.found;
}

class Sampler {
  /** Whether the beam has left no state out. */
  isComplete = true;
  readonly #size: SampledInstance;
  readonly #random: Random;
  readonly #steps: EnabledStepEnumerator;
  readonly #load: ReturnType<typeof sharingStateUnpacker>;
  readonly #cost: number;
  /** By their hashes. */
  readonly #found = new Map<number, ReachedSample>();

  constructor(size: SampledInstance, packed: Instance, random: Random) {
    this.#size = size;
    this.#random = random;
    this.#steps = new EnabledStepEnumerator(packed);
    this.#load = sharingStateUnpacker(packed.root, packed.address, packed.words);
    this.#cost = STEPS_PER_STATE + choicesOf(packed);
  }

  get found(): ReachedSample[] {
    return [...this.#found.values()];
  }

  /** A breadth-first search that keeps only some of each level. */
  beam(starts: readonly Int32Array[], width: number): void {
    const steps = this.#steps;
    const random = this.#random;
    const seen = new Set<number>();
    let level: Candidate[] = starts.map((words) => ({ words, parent: undefined }));
    for (let depth = 0; depth < MAX_DEPTH && this.#found.size < MAX_LEVELS_OF_FULL_WIDTH * width; depth++) {
      // Each action gets its share of the next level, so that rare steps, such as a commit, are not crowded out.
      const shares = this.#size.instance.transitions.map(() => ({ met: 0, kept: [] as Candidate[] }));
      for (const candidate of level) {
        const parent = this.#visit(candidate);
        this.#list();
        for (let step = 0; step < steps.count; step++) {
          if (seen.size === seen.add(hashOf(steps.after, step, steps.before.length)).size) continue;
          const share = shares[steps.actions[step]!]!;
          const place = share.met++ < width ? share.kept.length : random.below(share.met);
          if (place < width) share.kept[place] = { words: this.#after(step), parent };
        }
      }
      level = interleave(
        shares.map(({ kept }) => random.order(kept)),
        width,
      );
    }
    this.isComplete = [...seen].every((hash) => this.#found.has(hash));
  }

  /**
   * One run, in which some actions are rare and some favour their first choices. A beam soon uses up its ballots or terms, and so
   * seldom sees several of them succeed.
   */
  walk(start: Int32Array): void {
    const random = this.#random;
    const habits = this.#size.instance.transitions.map((_, action) => ({
      action,
      weight: random.pick(WEIGHTS),
      isOrderly: random.oneIn(2),
    }));
    let next: Candidate = { words: start, parent: undefined };
    for (let depth = 0; depth < MAX_DEPTH; depth++) {
      const parent = this.#visit(next);
      const words = this.#successor(habits);
      if (words === undefined) return;
      next = { words, parent };
    }
  }

  /** Draws actions until one changes the current state. */
  #successor(habits: readonly Habit[]): Int32Array | undefined {
    const steps = this.#steps;
    const random = this.#random;
    for (const { action, isOrderly } of random.order(habits, ({ weight }) => weight)) {
      this.#list(action);
      const own: number[] = [];
      for (let step = 0; step < steps.count; step++) if (steps.changes(step)) own.push(step);
      if (own.length > 0)
        return this.#after(isOrderly && !random.oneIn(DISORDER) ? own[0]! : random.pick(own));
    }
    return undefined;
  }

  /** Takes a state as a sample, and as the current state. */
  #visit({ words, parent }: Candidate): ReachedSample {
    spendWorkSteps(this.#cost);
    this.#steps.before.set(words);
    const sample = { state: this.#load(words) as object, size: this.#size, parent };
    getOrCreate(this.#found, hashOf(words, 0, words.length), () => sample);
    return sample;
  }

  /** Lists steps as far as none throws: a capacity may be too small for so many faults. */
  #list(action?: number): void {
    try {
      this.#steps.list(action);
    } catch {}
  }

  #after(step: number): Int32Array {
    const { length } = this.#steps.before;
    return this.#steps.after.slice(step * length, (step + 1) * length);
  }
}

/** About how many bodies run in each state. */
const choicesOf = ({ transitions }: Instance): number =>
  transitions
    .map(({ parameters }) =>
      parameters.reduce((product, [, { type, within }]) => product * (within ? 1 : (type?.size ?? 1)), 1),
    )
    .reduce((sum, own) => sum + own, 1);

function packedStart({ model, bounds, budgets }: Instance, from: object | undefined) {
  const unlimited = Object.entries(model.bounds).map(([name, bound]) => [
    name,
    { ...bound, max: Math.max(bound.max, bounds[name] ?? 0) },
  ]);
  try {
    const instance = instantiate(
      registerModelVariant(model, { ...model, bounds: Object.fromEntries(unlimited) }),
      bounds,
      budgets,
    );
    return {
      instance,
      starts: from ? [packState(instance, from)] : packedInitialStatesOrNone(instance, MAX_FIRST_STATES),
    };
  } catch {
    return undefined;
  }
}

/** The hash of one of the states in `words`. Two states may share it, which only loses a sample. */
function hashOf(words: Int32Array, state: number, length: number): number {
  let hash = 0;
  for (let i = state * length; i < (state + 1) * length; i++) hash = addWordToHash(hash, words[i]!);
  return hash >> 1;
}

/** One item of each list in turn, up to a number. */
function interleave<T>(lists: readonly (readonly T[])[], most: number): T[] {
  const items: T[] = [];
  for (let i = 0; items.length < most && lists.some(({ length }) => i < length); i++)
    for (const list of lists) if (i < list.length) items.push(list[i]!);
  return items;
}
