/** The table of a sweep: the largest choices that hold, and those that a scout has finished and that still need their check. */

import {
  isSweepPointAtLeast,
  type SweepAxis,
  type SweepPoint,
  type SweepSpace,
} from "../../../verdicts/sweep/axes.ts";
import { axesCoveredBy, countAbsentInputs } from "../../../verdicts/sweep/feature-coverage.ts";
import type { PassedSweepPoint } from "../../../verdicts/sweep/summary.ts";
import type { SweepTaskReport } from "../../../verdicts/sweep/turn.ts";

/** A choice that holds, and what its check has assumed. */
export interface SweepRow extends PassedSweepPoint {
  readonly assumptions: readonly string[];
}

/** The work of a choice's check: a fixed part, and a multiple of its scout's. */
export interface SweepCheckCostEstimate {
  readonly fixed: number;
  readonly timesScout: number;
}

export interface ScoutedSweepChoice {
  readonly choice: SweepPoint;
  readonly states: number;
  /** A guess of the work of its check. */
  readonly work: number;
  /** The features and the usual faults of a library that its row would cover. */
  readonly features: readonly SweepAxis[];
}

/** How far a sweep has got. */
export interface SweepProgress {
  readonly work: number;
  readonly seconds: number;
  readonly secondsLeft: number;
  readonly threads: number;
}

/** Checks get the last part of a sweep's time, since a violation makes the table needless. */
const LAST_PART = 0.15;
/** Before that, they get these parts of the work: until there is a row, and from then on. */
const FIRST_ROW_PART = 0.2;
const EARLY_PART = 0.05;
/** While a feature of a library has no row, they get this further part of the work that comes after so many units. */
const FOR_FEATURES = { part: 0.25, after: 45 };
/** A check begins at the latest when so many times its guess is left. */
const MARGIN = 1.5;
/** While other searches wait, a check must be worth this part of the largest row of its size. */
const MIN_WORTH = 1 / 20;
const NEW_VALUE_WORTH = 10;
/** A system that is smaller than usual has room for more features, but says less: of two nodes, every majority has both. */
const SMALL_WORTH = 1 / 100;

export class SweepTable {
  readonly #axes: readonly SweepAxis[];
  readonly #isLibrary: boolean;
  readonly #checkCost: SweepCheckCostEstimate;
  #rows: { readonly choice: SweepPoint; readonly row: SweepRow }[] = [];
  #scouted: ScoutedSweepChoice[] = [];
  /** The guesses for the checks that have begun. */
  #checkedWork = 0;
  readonly #coveredFeatures = new Set<SweepAxis>();

  constructor(
    { axes, isLibrary }: Pick<SweepSpace, "axes" | "isLibrary">,
    checkCost: SweepCheckCostEstimate,
  ) {
    this.#isLibrary = isLibrary;
    this.#checkCost = checkCost;
    this.#axes = axes;
  }

  get isEmpty(): boolean {
    return this.#rows.length === 0;
  }

  /** With the most states first. */
  get rows(): SweepRow[] {
    return this.#rows.map(({ row }) => row).sort((a, b) => b.states - a.states);
  }

  add(choice: SweepPoint, row: SweepRow): void {
    for (const feature of this.#featuresOf(choice)) this.#coveredFeatures.add(feature);
    if (this.#hasAtLeast(choice)) return;
    const isLeft = (other: { readonly choice: SweepPoint }): boolean =>
      !isSweepPointAtLeast(this.#axes, choice, other.choice);
    this.#rows = [...this.#rows.filter(isLeft), { choice, row }];
    this.#scouted = this.#scouted.filter(isLeft);
  }

  addScouted(choice: SweepPoint, { states, work }: Pick<SweepTaskReport, "states" | "work">): void {
    const cost = this.#checkCost;
    if (!this.#hasAtLeast(choice))
      this.#scouted.push({
        choice,
        states,
        work: cost.fixed + cost.timesScout * work,
        features: this.#featuresOf(choice),
      });
  }

  /** The scouted choice whose check should begin now. The clock only leaves out checks that would take too long, and starts the last ones. */
  due({ work, seconds, secondsLeft, threads }: SweepProgress): ScoutedSweepChoice | undefined {
    // A slow machine or library takes more than a second for a unit of work.
    const pace = Math.max(1, (threads * seconds) / Math.max(1, work + this.#checkedWork));
    const left = secondsLeft / pace;
    const last = (LAST_PART * (seconds + secondsLeft)) / pace;
    const ofFeature = this.isEmpty ? undefined : this.#bestOfNewFeature(Math.min(left, last));
    if (ofFeature !== undefined) {
      const granted = EARLY_PART * work + FOR_FEATURES.part * Math.max(0, work - FOR_FEATURES.after);
      return ofFeature.work <= granted - this.#checkedWork || left < last ? ofFeature : undefined;
    }
    const best = this.isEmpty
      ? (this.bestScouted(Math.min(left, 2 * last)) ?? this.bestScouted(left))
      : this.bestScouted(Math.min(left, last), MIN_WORTH);
    if (best === undefined) return undefined;
    const saved = (this.isEmpty ? FIRST_ROW_PART : EARLY_PART) * work - this.#checkedWork;
    return best.work <= saved || left < Math.max(last, MARGIN * best.work) ? best : undefined;
  }

  /** The cheapest check of a feature that has no row, with all usual inputs if it can. The budgets that every check names come before the optional features. */
  #bestOfNewFeature(work: number): ScoutedSweepChoice | undefined {
    const isNew = (feature: SweepAxis): boolean => !this.#coveredFeatures.has(feature);
    const absentIn = ({ choice }: ScoutedSweepChoice): number => countAbsentInputs(this.#axes, choice);
    const fitting = this.#scouted
      .filter((one) => one.work <= work && one.features.some(isNew))
      .sort((a, b) => absentIn(a) - absentIn(b) || a.work - b.work);
    return (
      fitting.find((one) => one.features.some((axis) => isNew(axis) && axis.kind === "budget")) ?? fitting[0]
    );
  }

  #featuresOf(choice: SweepPoint): SweepAxis[] {
    return this.#isLibrary ? axesCoveredBy(this.#axes, choice) : [];
  }

  /** The scouted choice that would add most to the table, among those whose check takes at most so much work. */
  bestScouted(work: number, minWorth = 0): ScoutedSweepChoice | undefined {
    let [best, most]: [ScoutedSweepChoice | undefined, number] = [undefined, 0];
    for (const one of this.#scouted) {
      const worth = one.work <= work ? this.#worthOf(one, minWorth) : undefined;
      if (worth !== undefined && (best === undefined || worth > most)) [best, most] = [one, worth];
    }
    return best;
  }

  /**
   * Its states, and more for each value that is above those of all its rivals: the rows whose system is at least as large.
   * @returns `undefined` if that is less than the part `minWorth` of a rival's states
   */
  #worthOf({ choice, states }: ScoutedSweepChoice, minWorth: number): number | undefined {
    const sizes = [...this.#axes.keys()].filter((i) => this.#axes[i]!.kind === "size");
    const rivals = this.#rows.filter((other) => sizes.every((i) => other.choice[i]! >= choice[i]!));
    const newValues = choice.filter((value, i) => value > 0 && rivals.every((one) => value > one.choice[i]!));
    const worth = states * Math.max(1, NEW_VALUE_WORTH * newValues.length);
    if (rivals.some(({ row }) => worth < minWorth * row.states)) return undefined;
    return sizes.some((i) => choice[i]! < this.#axes[i]!.usual) ? SMALL_WORTH * worth : worth;
  }

  /** Its check has begun. */
  dropScouted(scouted: ScoutedSweepChoice): void {
    this.#checkedWork += scouted.work;
    this.#scouted = this.#scouted.filter((other) => other !== scouted);
  }

  #hasAtLeast(choice: SweepPoint): boolean {
    return this.#rows.some((other) => isSweepPointAtLeast(this.#axes, other.choice, choice));
  }
}
