/**
 * The turns of novelty searches and random runs. As in swarm testing (Groce and others, 2012), each has only some features: one feature
 * can hide the defect of another, and with fewer of them a turn gets deeper.
 *
 * The turns come in rounds of growing length. A round of novelty searches begins with a *main* turn for each size of cluster, which has
 * all inputs, faults and properties, and no option. Then each size and each set of options get two turns: a *full* one with all
 * inputs, and a *sparse* one with a few. Turns with the same size and options share a library's calls, which are most of the cost.
 */

import type { Random } from "../base/random.ts";
import { MAX_SEED } from "../simulate/shared.ts";
import { type Axis, type Choice, clamped, hasFeature, isInUse, type Space } from "./axes.ts";
import { coveringArray } from "./covering-array.ts";
import type { Turn } from "./turn.ts";

export type SwarmMethod = "novelty" | "random";

interface Style {
  /** The sizes of cluster in the order of their turns: how far each is from the default, and its part of the work. */
  readonly sizes: readonly { readonly step: number; readonly part: number }[];
  /** The part of each size for its main turn. */
  readonly mainPart: number;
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
      { step: -2, part: 0.05 },
      { step: -1, part: 0.38 },
      { step: 0, part: 0.53 },
      { step: 1, part: 0.04 },
    ],
    mainPart: 0.5,
    moreInputs: 2,
    faultBudget: 1,
    maxWork: 240,
    chances: { fault: 1, prepared: 0.7, property: 0.7 },
  },
  random: {
    sizes: [
      { step: 0, part: 0.6 },
      { step: -1, part: 0.2 },
      { step: -2, part: 0.05 },
      { step: 1, part: 0.075 },
      { step: 2, part: 0.075 },
    ],
    mainPart: 0,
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
/** A sparse turn has each further input with one of these chances. */
const SPARSE_CHANCES = [0, 0.4];
/** The work of the first round. A later one gets as much as all before it. */
const FIRST_ROUND_WORK = 2;
/** A shorter turn would mostly build its model, and is left out. */
const MIN_WORK = 0.015;
/** A shorter turn is less likely to ask an optional property, since a few tests of recovery would use it up. */
const PROPERTY_WORK = 0.3;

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
    const roundWork = Math.max(FIRST_ROUND_WORK, spent());
    for (const { part, step, ...recipe } of recipesOf(space.options, style, random)) {
      const work = Math.min(style.maxWork, part * roundWork);
      if (work < MIN_WORK) continue;
      const choice = choiceOf(space, { ...recipe, step: step + shift }, { style, work }, random);
      yield { choice, method, work, seed: random.below(MAX_SEED + 1) };
    }
  }
}

/** A turn of a round: how far its size is from the default, and its part of the round's work. */
interface Recipe {
  readonly step: number;
  readonly part: number;
  readonly options: readonly Axis[];
  readonly load: "main" | "full" | "sparse";
}

function* recipesOf(all: readonly Axis[], { sizes, mainPart }: Style, random: Random): Generator<Recipe> {
  for (const { step, part } of sizes) yield { step, part: mainPart * part, options: [], load: "main" };
  for (const { step, part: ofSize } of sizes)
    for (const { options, part: ofOptions } of optionSets(all, step < 0, random)) {
      const part = (1 - mainPart) * ofSize * ofOptions;
      yield { step, part: FULL_PART * part, options, load: "full" };
      yield { step, part: (1 - FULL_PART) * part, options, load: "sparse" };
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

function choiceOf(
  space: Space,
  { step, options, load }: Omit<Recipe, "part">,
  { style, work }: { readonly style: Style; readonly work: number },
  random: Random,
): Choice {
  const property = Math.min(style.chances.property, work / PROPERTY_WORK);
  const chances = {
    main: { input: 1, fault: 1, prepared: 1, property: 1 },
    full: { ...style.chances, input: 1, property },
    sparse: { input: random.pick(SPARSE_CHANCES), fault: 0.5, prepared: 0, property },
  }[load];
  const wantedOf = (axis: Axis): number => {
    const { kind, usual } = axis;
    // The second value of a variant may matter too, such as two nodes outside the cluster.
    const raisedIf = (isOn: boolean): number =>
      usual + (isOn ? (kind !== "variant" || random.oneIn(4) ? 2 : 1) : 0);
    if (space.options.includes(axis)) return raisedIf(options.includes(axis));
    if (space.properties.includes(axis)) return raisedIf(random.chance(chances.property));
    if (axis.isFault) return random.chance(chances.fault) ? Math.max(usual, style.faultBudget) : 0;
    if (kind === "size") return usual + step;
    // Only a restriction without degrees, such as a prepared start, loses few defects.
    if (kind === "restriction") return axis.max === 1 && random.chance(chances.prepared) ? 1 : usual;
    if (hasFeature(axis)) return raisedIf(random.chance(chances.input));
    return kind === "variant" ? usual : usual + style.moreInputs;
  };
  return space.axes.map((axis) => clamped(axis, wantedOf(axis)));
}
