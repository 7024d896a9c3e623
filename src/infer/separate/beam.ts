/** Samples states by a breadth-first search that keeps only some of each level. */

import { EnabledSteps } from "../../explore/steps/enabled-steps.ts";
import type { Random } from "../../explore/steps/random.ts";
import { firstStates } from "../../explore/steps/sample.ts";
import { type Instance, instantiate, pack } from "../../model/instance.ts";
import { spend } from "../../prove/logic/work.ts";
import type { Sample, Size } from "./sizes.ts";

/** A sample that a run has reached from its `parent`. */
export interface Reached extends Sample {
  readonly parent: Reached | undefined;
}

interface Candidate {
  readonly words: Int32Array;
  readonly parent: Reached | undefined;
}

const MAX_DEPTH = 60;
const MAX_LEVELS_OF_FULL_WIDTH = 30;
const MAX_FIRST_STATES = 2000;
const MAX_CHOICES = { state: 100_000, level: 400_000 };
const STEPS_PER_STATE = 150;

/** @param from where to begin, instead of the first states.  @returns no states if the model is too large at this size */
export function beam(size: Size, wanted: number, random: Random, from?: object): Reached[] {
  const choices = choicesOf(size.instance);
  const packed = choices > MAX_CHOICES.state ? undefined : packedStart(size.instance, from);
  if (packed === undefined) return [];
  const { instance } = packed;
  const width = Math.min(wanted, Math.ceil(MAX_CHOICES.level / choices));
  const [steps, seen, found] = [new EnabledSteps(instance), new Set<number>(), [] as Reached[]];
  let level: Candidate[] = packed.starts.map((words) => ({ words, parent: undefined }));
  for (
    let depth = 0;
    level.length > 0 && depth < MAX_DEPTH && found.length < MAX_LEVELS_OF_FULL_WIDTH * width;
    depth++
  ) {
    // Each action gets its share of the next level, so that rare steps, such as a commit, are not crowded out.
    const shares = instance.transitions.map(() => ({ met: 0, kept: [] as Candidate[] }));
    for (const { words, parent } of level) {
      const sample = { state: instance.root.load(words, instance.address), size, parent };
      found.push(sample);
      const count = listed(steps, words);
      spend(STEPS_PER_STATE + choices);
      for (let step = 0; step < count; step++) {
        const after = steps.after.subarray(step * words.length, (step + 1) * words.length);
        if (seen.size === seen.add(hashOf(after)).size) continue;
        const share = shares[steps.actions[step]!]!;
        const place = share.met++ < width ? share.kept.length : random.below(share.met);
        if (place < width) share.kept[place] = { words: after.slice(), parent: sample };
      }
    }
    level = inTurns(
      shares.map(({ kept }) => shuffled(kept, random)),
      width,
    );
  }
  return found;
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
    const instance = instantiate({ ...model, bounds: Object.fromEntries(unlimited) }, bounds, budgets);
    return { instance, starts: from ? [pack(instance, from)] : firstStates(instance, MAX_FIRST_STATES) };
  } catch {
    return undefined;
  }
}

/** Lists the steps of a state, as far as none throws: a capacity may be too small for so many faults. */
function listed(steps: EnabledSteps, state: Int32Array): number {
  steps.before.set(state);
  try {
    steps.list();
  } catch {}
  return steps.count;
}

/** Two states may share it, which only loses a sample. */
function hashOf(words: Int32Array): number {
  let hash = 0;
  for (const word of words) {
    hash = Math.imul(hash ^ word, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >> 1;
}

/** One item of each list in turn, up to a number. */
function inTurns<T>(lists: readonly (readonly T[])[], most: number): T[] {
  const items: T[] = [];
  for (let i = 0; items.length < most && lists.some(({ length }) => i < length); i++)
    for (const list of lists) if (i < list.length) items.push(list[i]!);
  return items;
}

export function shuffled<T>(items: T[], random: Random): T[] {
  for (let i = items.length - 1; i > 0; i--) {
    const other = random.below(i + 1);
    [items[i], items[other]] = [items[other]!, items[i]!];
  }
  return items;
}
