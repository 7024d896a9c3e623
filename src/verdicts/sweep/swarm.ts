/**
 * The turns of novelty searches and random runs. As in swarm testing (Groce and others, 2012), each has only some features: one feature
 * can hide the defect of another, and with fewer of them a turn gets deeper.
 *
 * A *series* has a cluster, a set of options, a load of inputs, and its part of the work. Each of its turns is as long as all before it. The
 * clusters and options of the series never change: turns share a library's calls, which are most of the cost, only if those are equal.
 */

import type { Random } from "../../base/random.ts";
import { MAX_SEED } from "../../search/simulate/shared.ts";
import {
  axisHasSwarmFeature,
  clampToAxis,
  isDefaultStepBudgetAxis,
  type SweepAxis,
  type SweepPoint,
  type SweepSpace,
} from "./axes.ts";
import { coveringArray } from "./covering-array.ts";
import type { ActionsNeededByViolation, SweepSearchTask, SweepTaskReport } from "./turn.ts";

export type SwarmSearchMethod = "novelty" | "random";

/** What a turn has besides its cluster and options. */
interface Load {
  readonly part: number;
  /** The work of the first turn. A shorter one would only build its model, or test recovery a few times. */
  readonly minWork: number;
  /** The chances of each further input, of each fault, of a prepared start, and of each optional property. A turn draws one of `input`. */
  readonly input: readonly number[];
  readonly fault: number;
  readonly prepared: number;
  readonly property: number;
  /** Whether its turns would spend most of their work on meeting a costly violation again, once that is known. */
  readonly meetsKnown?: boolean;
}

interface Style {
  /** The part of the work for each size of cluster, by how far that is from the default. */
  readonly sizes: readonly { readonly step: number; readonly part: number }[];
  readonly loads: readonly Load[];
  /** How far it raises the budgets of the usual inputs, and the budget of a fault. A random run uses only what it draws. */
  readonly moreInputs: number;
  readonly faultBudget: number;
  /** The calls of a longer turn would take too much memory. */
  readonly maxWork: number;
}

const SPARSE: Load = { part: 0.2, minWork: 0.05, input: [0, 0.4], fault: 0.7, prepared: 0, property: 0.25 };

const STYLES: { readonly [method in SwarmSearchMethod]: Style } = {
  novelty: {
    sizes: [
      { step: -2, part: 0.07 },
      { step: -1, part: 0.38 },
      { step: 0, part: 0.51 },
      { step: 1, part: 0.04 },
    ],
    loads: [
      { part: 0.6, minWork: 0.15, input: [1], fault: 1, prepared: 1, property: 1, meetsKnown: true },
      { part: 0.2, minWork: 0.05, input: [1], fault: 1, prepared: 0.5, property: 0 },
      SPARSE,
    ],
    moreInputs: 2,
    faultBudget: 1,
    maxWork: 240,
  },
  random: {
    sizes: [
      { step: 0, part: 0.6 },
      { step: -1, part: 0.2 },
      { step: -2, part: 0.05 },
      { step: 1, part: 0.075 },
      { step: 2, part: 0.075 },
    ],
    loads: [
      { part: 0.45, minWork: 0.05, input: [1], fault: 0.5, prepared: 0, property: 0 },
      { part: 0.3, minWork: 0.15, input: [1], fault: 0.5, prepared: 0, property: 1 },
      { ...SPARSE, part: 0.25, property: 0.1 },
    ],
    moreInputs: 4,
    faultBudget: 4,
    maxWork: 30,
  },
};

/** The parts for no option, for all, for the rows of a covering array, and for each option alone. */
const OPTION_PARTS = { none: 0.55, all: 0.17, pairs: 0.14, alone: 0.14 };
/** The parts for no node with a role, for one, and for two. */
const ROLE_PARTS = [0.65, 0.3, 0.05] as const;

/** For a load that meets known violations: how much of its part it keeps, and the chance that a turn keeps clear of them. */
const PAST_KNOWN = { part: 0.25, avoidance: 0.75 };

/** Some axes with how far each is raised, and a part of the work. */
interface Setting {
  readonly raised: readonly (readonly [SweepAxis, number])[];
  readonly part: number;
}

interface Series extends Setting {
  readonly step: number;
  readonly load: Load;
  spent: number;
}

/** The series that would be least ahead of its part gets the next turn. So those with small parts begin late. */
export class SwarmScheduler {
  readonly #space: SweepSpace;
  readonly #method: SwarmSearchMethod;
  readonly #style: Style;
  readonly #random: Random;
  readonly #all: Series[];
  readonly #seriesOf = new WeakMap<SweepSearchTask, Series>();

  constructor(space: SweepSpace, method: SwarmSearchMethod, random: Random) {
    this.#space = space;
    this.#method = method;
    this.#style = STYLES[method];
    this.#random = random;
    this.#all = seriesOf(space, this.#style, random);
  }

  /** @param known the costly violations that the sweep goes past */
  next(known: readonly ActionsNeededByViolation[] = []): SweepSearchTask {
    const style = this.#style;
    const random = this.#random;
    const workOf = ({ load, spent }: Series): number =>
      Math.min(style.maxWork, Math.max(load.minWork, spent));
    const meetsKnown = (load: Load): boolean => known.length > 0 && load.meetsKnown === true;
    const dueAt = (series: Series): number =>
      (series.spent + workOf(series)) / series.part / (meetsKnown(series.load) ? PAST_KNOWN.part : 1);
    const series = this.#all.reduce((one, other) => (dueAt(other) < dueAt(one) ? other : one));
    // Once its turns no longer grow, only other inputs take a series further.
    const load = series.spent >= 2 * style.maxWork ? SPARSE : series.load;
    const drawn = choiceOf(this.#space, { ...series, load }, style, random);
    const avoids = meetsKnown(load) && random.chance(PAST_KNOWN.avoidance);
    const choice = avoids ? avoiding(this.#space.axes, drawn, known, random) : drawn;
    const turn = { choice, method: this.#method, work: workOf(series), seed: random.below(MAX_SEED + 1) };
    series.spent += turn.work;
    this.#seriesOf.set(turn, series);
    return turn;
  }

  /** A test of recovery may go far past the end of a slice. Then its series pays for that, and not the others. */
  settle(turn: SweepSearchTask, { work }: SweepTaskReport): void {
    this.#seriesOf.get(turn)!.spent += Math.max(0, work - turn.work);
  }
}

function seriesOf({ axes, options, roles }: SweepSpace, { sizes, loads }: Style, random: Random): Series[] {
  // Where sizes and not budgets limit the runs, exhaustive searches soon cover the default size.
  const shift = axes.some(isDefaultStepBudgetAxis) ? 0 : 1;
  const settings = optionSettings(random.order(options)).flatMap((one) =>
    roleSettings(roles).map((other) => ({
      raised: [...one.raised, ...other.raised],
      part: one.part * other.part,
    })),
  );
  return sizes.flatMap((size) =>
    settings.flatMap(({ raised, part }) =>
      loads.map((load) => ({
        raised,
        load,
        step: size.step + shift,
        part: size.part * part * load.part,
        spent: 0,
      })),
    ),
  );
}

function optionSettings(options: readonly SweepAxis[]): Setting[] {
  const { none, all, pairs, alone } = OPTION_PARTS;
  // An option with a budget, such as a timer, may have to happen twice.
  const on = (axis: SweepAxis) => [axis, axis.kind === "variant" ? 1 : 2] as const;
  const [, ...rows] = coveringArray(options);
  const singles = [...options.map(on), ...options.filter(hasThirdValue).map((axis) => [axis, 2] as const)];
  return [
    { raised: [], part: none },
    { raised: options.map(on), part: all },
    ...rows.map((row) => ({ raised: row.map(on), part: pairs / rows.length })),
    ...singles.map((single) => ({ raised: [single], part: alone / singles.length })),
  ];
}

const hasThirdValue = ({ kind, usual, max }: SweepAxis): boolean => kind === "variant" && usual + 2 <= max;

function roleSettings(roles: readonly SweepAxis[]): Setting[] {
  const [none, ...some] = ROLE_PARTS;
  const ofRole = (role: SweepAxis): Setting[] =>
    some.map((part, i) => ({ raised: [[role, i + 1]], part: part / roles.length }));
  return [{ raised: [], part: none }, ...roles.flatMap(ofRole)];
}

function choiceOf(
  space: SweepSpace,
  { step, raised, load }: Series,
  style: Style,
  random: Random,
): SweepPoint {
  const raises = new Map(raised);
  const input = random.pick(load.input);
  const wantedOf = (axis: SweepAxis): number => {
    const { kind, usual } = axis;
    const raisedWith = (chance: number): number =>
      usual + (random.chance(chance) ? (kind === "variant" ? 1 : 2) : 0);
    if (space.options.includes(axis) || space.roles.includes(axis)) return usual + (raises.get(axis) ?? 0);
    if (space.properties.includes(axis)) return raisedWith(load.property);
    if (axis.isFault) return random.chance(load.fault) ? Math.max(usual, style.faultBudget) : 0;
    if (kind === "size") return usual + step;
    // Only a restriction without degrees, such as a prepared start, loses few defects.
    if (kind === "restriction") return axis.max === 1 && random.chance(load.prepared) ? 1 : usual;
    if (axisHasSwarmFeature(axis)) return raisedWith(input);
    return kind === "variant" || kind === "cut-off" ? usual : usual + style.moreInputs;
  };
  return space.axes.map((axis) => clampToAxis(axis, wantedOf(axis)));
}

/** Leaves out one feature or fault of each known violation. */
function avoiding(
  axes: readonly SweepAxis[],
  choice: SweepPoint,
  known: readonly ActionsNeededByViolation[],
  random: Random,
): SweepPoint {
  const optional = [...axes.keys()].filter((i) => axes[i]!.isFault || axisHasSwarmFeature(axes[i]!));
  const causes = known.map((needs) => optional.filter((i) => needs.includes(axes[i]!.name)));
  let rest = choice;
  // A violation with few causes leaves little choice, and often settles the others.
  for (const some of causes.sort((a, b) => a.length - b.length)) {
    if (some.length === 0 || some.some((i) => rest[i] === axes[i]!.min)) continue;
    const i = random.pick(some);
    rest = rest.with(i, axes[i]!.min);
  }
  return rest;
}
