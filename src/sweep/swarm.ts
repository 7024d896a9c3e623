/**
 * The turns of novelty searches and random runs. As in swarm testing (Groce and others, 2012), each has only some features: one feature
 * can hide the defect of another, and with fewer of them a turn gets deeper.
 *
 * The turns come in rounds of growing length. A round has two turns for each size of cluster and each set of options: a *full* one with all
 * inputs, and one with a few. Turns with the same size and options share a library's calls, which are most of the cost.
 */

import type { Random } from "../base/random.ts";
import { type Axis, type Choice, clamped, hasFeature, isInUse, type Space } from "./axes.ts";
import { coveringArray } from "./covering-array.ts";
import type { Turn } from "./turn.ts";

export type SwarmMethod = "novelty" | "random";

interface Style {
  /** The sizes of cluster in the order of their turns: how far each is from the default, and its part of the work. */
  readonly sizes: readonly { readonly step: number; readonly part: number }[];
  /** How far it raises the budgets of the usual inputs, and the budget of a fault. A random run uses only what it draws. */
  readonly moreInputs: number;
  readonly faultBudget: number;
  /** The calls of a longer turn would take too much memory. */
  readonly maxWork: number;
  /** The chances that a full turn has a fault, a prepared start, and an optional property. */
  readonly chances: { readonly fault: number; readonly prepared: number; readonly property: number };
}

const STYLES: { readonly [method in SwarmMethod]: Style } = {
  novelty: {
    sizes: [
      { step: -2, part: 0.06 },
      { step: -1, part: 0.32 },
      { step: 0, part: 0.57 },
      { step: 1, part: 0.05 },
    ],
    moreInputs: 2,
    faultBudget: 1,
    maxWork: 240,
    chances: { fault: 1, prepared: 0.8, property: 0.8 },
  },
  random: {
    sizes: [
      { step: 0, part: 0.6 },
      { step: -1, part: 0.2 },
      { step: -2, part: 0.05 },
      { step: 1, part: 0.075 },
      { step: 2, part: 0.075 },
    ],
    moreInputs: 4,
    faultBudget: 4,
    maxWork: 30,
    chances: { fault: 0.5, prepared: 0, property: 0.25 },
  },
};

/** The parts for no option, for a covering array, and for each option alone. Tiny clusters are cheap enough to meet every pair. */
const OPTION_PARTS = {
  tiny: { none: 0.2, pairs: 0.5, alone: 0.3 },
  other: { none: 0.3, pairs: 0.15, alone: 0.55 },
};
const FULL_PART = 0.65;
/** A turn that is not full has each further input with one of these chances. */
const SPARSE_CHANCES = [0, 0.4];
/** The work of the first round. A later one gets this part of the work so far. */
const [FIRST_ROUND_WORK, ROUND_PART] = [1.5, 0.7];
/** A shorter turn would mostly build its model, and is left out. */
const MIN_WORK = 0.015;
/** A shorter turn is less likely to ask an optional property, since a few tests of recovery would use it up. */
const PROPERTY_WORK = 0.3;
const MAX_SEED = 2 ** 31;

/** @param spent gives the work that these turns have taken so far */
export function* swarmTurns(
  space: Space,
  method: SwarmMethod,
  random: Random,
  spent: () => number,
): Generator<Turn, never> {
  const style = STYLES[method];
  // Where sizes and not budgets limit the runs, exhaustive searches soon cover the default size.
  const shift = space.axes.some(isInUse) ? 0 : 1;
  for (;;) {
    const roundWork = Math.max(FIRST_ROUND_WORK, ROUND_PART * spent());
    for (const size of style.sizes)
      for (const { options, part } of optionSets(space.options, size.step < 0, random))
        for (const isFull of [true, false]) {
          const work = Math.min(
            style.maxWork,
            roundWork * size.part * part * (isFull ? FULL_PART : 1 - FULL_PART),
          );
          if (work < MIN_WORK) continue;
          const choice = choiceOf(space, { style, step: size.step + shift, options, isFull, work }, random);
          yield { choice, method, work, seed: random.below(MAX_SEED) };
        }
  }
}

function optionSets(
  all: readonly Axis[],
  isTiny: boolean,
  random: Random,
): { options: Axis[]; part: number }[] {
  if (all.length === 0) return [{ options: [], part: 1 }];
  const { none, pairs, alone } = OPTION_PARTS[isTiny ? "tiny" : "other"];
  const [, ...rows] = coveringArray(random.order(all));
  return [
    { options: [], part: none },
    ...rows.map((options) => ({ options, part: pairs / rows.length })),
    ...all.map((option) => ({ options: [option], part: alone / all.length })),
  ];
}

interface Recipe {
  readonly style: Style;
  readonly step: number;
  readonly options: readonly Axis[];
  readonly isFull: boolean;
  readonly work: number;
}

function choiceOf(space: Space, { style, step, options, isFull, work }: Recipe, random: Random): Choice {
  const chances = isFull
    ? { ...style.chances, input: 1 }
    : { ...style.chances, input: random.pick(SPARSE_CHANCES), fault: 0.5, prepared: 0 };
  const wantedOf = (axis: Axis): number => {
    const { kind, usual } = axis;
    // The second value of a variant may matter too, such as two nodes outside the cluster.
    const raisedIf = (isOn: boolean): number =>
      usual + (isOn ? (kind !== "variant" || random.oneIn(4) ? 2 : 1) : 0);
    if (space.options.includes(axis)) return raisedIf(options.includes(axis));
    if (space.properties.includes(axis))
      return raisedIf(random.chance(Math.min(chances.property, work / PROPERTY_WORK)));
    if (axis.isFault) return random.chance(chances.fault) ? Math.max(usual, style.faultBudget) : 0;
    if (kind === "size") return usual + step;
    // Only a restriction without degrees, such as a prepared start, loses few defects.
    if (kind === "restriction") return axis.max === 1 && random.chance(chances.prepared) ? 1 : usual;
    if (hasFeature(axis)) return raisedIf(random.chance(chances.input));
    return kind === "variant" ? usual : usual + style.moreInputs;
  };
  return space.axes.map((axis) => clamped(axis, wantedOf(axis)));
}
