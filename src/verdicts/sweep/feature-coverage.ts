/**
 * What it takes to cover the features of a library. Most defects need one feature, the default size and few inputs, so those
 * choices are *owed*: they come before a larger cluster or more faults.
 */

import {
  axisHasSwarmFeature,
  clampToAxis,
  isDefaultBudgetAxis,
  isDefaultStepBudgetAxis,
  isRestrictedSweepPoint,
  type SweepAxis,
  type SweepPoint,
  type SweepSpace,
} from "./axes.ts";
import type { SweepSearchTask, SweepTaskReport } from "./turn.ts";

/** The priorities of owed choices: of those that will probably cover a feature, and of the others. */
const PRIORITY = { covering: 8, further: 1 };
/** A feature whose least choice is cut after this much work is also tried with an input less. */
const COSTLY_WORK = 1;

interface OwedChoice {
  /** Its values, joined. */
  readonly key: string;
  readonly priority: number;
  /** It is owed only until this feature is covered. */
  readonly until?: SweepAxis;
}

export class FeatureCoverage {
  readonly #space: SweepSpace;
  /** For each feature, the choice with it alone, one of each usual input, and no other fault. */
  readonly #leastChoices = new Map<SweepAxis, SweepPoint>();
  readonly #covered = new Set<SweepAxis>();
  #owed: OwedChoice[] = [];

  constructor(space: SweepSpace) {
    const { axes, isLibrary } = space;
    this.#space = space;
    const plain = axes.map((axis) =>
      isDefaultBudgetAxis(axis) ? clampToAxis(axis, axis.isFault ? 0 : 1) : axis.usual,
    );
    for (const [at, feature] of axes.entries()) {
      if (!isLibrary || !axisHasSwarmFeature(feature)) continue;
      const least = plain.with(at, feature.usual + 1);
      this.#leastChoices.set(feature, least);
      this.#owed.push({ key: least.join(), priority: PRIORITY.covering, until: feature });
      // A snapshot is of most use with a second request, for instance.
      for (const choice of [least, ...neighboursOf(axes, least, isDefaultBudgetAxis, +1)])
        this.#owed.push({ key: choice.join(), priority: PRIORITY.further });
    }
  }

  get leastChoices(): SweepPoint[] {
    return [...this.#leastChoices.values()];
  }

  get owed(): readonly OwedChoice[] {
    return this.#owed;
  }

  /** The names of the features that no complete search has covered; `undefined` unless the target is a library with features. */
  get uncovered(): string[] | undefined {
    const features = [...this.#leastChoices.keys()];
    if (features.length === 0) return undefined;
    return features.flatMap((feature) => (this.#covered.has(feature) ? [] : feature.name));
  }

  /** Learns how a search has ended.  @returns the choices with fewer inputs that are owed from now on */
  settle({ choice, work }: SweepSearchTask, { ending, isReduced }: SweepTaskReport): SweepPoint[] {
    const { axes } = this.#space;
    if (ending === "complete" && !isReduced) {
      for (const axis of axesCoveredBy(axes, choice)) this.#covered.add(axis);
      this.#owed = this.#owed.filter(({ until }) => until === undefined || !this.#covered.has(until));
    }
    const [feature] = [...this.#leastChoices].find(([, least]) => least.join() === choice.join()) ?? [];
    if (feature === undefined || this.#covered.has(feature)) return [];
    if (ending === "vacuous") this.#owePartners(feature, choice);
    if (ending !== "cut" || work < COSTLY_WORK) return [];
    // A change of members appends an entry itself, and so costs as much as a second request.
    const smaller = neighboursOf(axes, choice, isDefaultStepBudgetAxis, -1);
    for (const one of smaller)
      this.#owed.push({ key: one.join(), priority: PRIORITY.covering, until: feature });
    return smaller;
  }

  /** A feature may happen only together with another: a new voter needs a node outside the cluster. */
  #owePartners(feature: SweepAxis, least: SweepPoint): void {
    const { axes, roles } = this.#space;
    for (const partner of this.#leastChoices.keys()) {
      if (partner === feature) continue;
      const isLikely = roles.includes(partner) || partner.kind === "budget";
      const priority = isLikely ? PRIORITY.covering : PRIORITY.further;
      const choice = least.with(axes.indexOf(partner), partner.usual + 1);
      this.#owed.push({ key: choice.join(), priority, until: feature });
    }
  }
}

/** The choices that differ from one by a step on one of some axes. */
function neighboursOf(
  axes: readonly SweepAxis[],
  choice: SweepPoint,
  isVaried: (axis: SweepAxis) => boolean,
  step: number,
): SweepPoint[] {
  return axes.flatMap((axis, i) => {
    const value = choice[i]! + step;
    return isVaried(axis) && clampToAxis(axis, value) === value ? [choice.with(i, value)] : [];
  });
}

/** How many of the inputs that a check has by default, such as elections and requests, a choice has none of. */
export const countAbsentInputs = (axes: readonly SweepAxis[], choice: SweepPoint): number =>
  axes.filter((axis, i) => isDefaultStepBudgetAxis(axis) && choice[i] === 0).length;

/** Whether a choice has the default size or more, no restriction, and the usual inputs. If there are several, one may be absent. */
function isCoveringChoice(axes: readonly SweepAxis[], choice: SweepPoint): boolean {
  const isSmall = axes.some(({ kind, usual }, i) => kind === "size" && choice[i]! < usual);
  const mayBeAbsent = axes.filter(isDefaultStepBudgetAxis).length > 1 ? 1 : 0;
  return !isSmall && !isRestrictedSweepPoint(axes, choice) && countAbsentInputs(axes, choice) <= mayBeAbsent;
}

/** The features and the default faults that a search of a choice covers, if it is complete and not vacuous. */
export function axesCoveredBy(axes: readonly SweepAxis[], choice: SweepPoint): SweepAxis[] {
  if (!isCoveringChoice(axes, choice)) return [];
  return axes.filter((axis, i) =>
    axisHasSwarmFeature(axis) ? choice[i]! > axis.usual : axis.isFault && axis.usual > 0 && choice[i]! > 0,
  );
}

/** Whether a choice has more nodes than the default, or two more of a fault. */
export const isOversizedChoice = (axes: readonly SweepAxis[], choice: SweepPoint): boolean =>
  axes.some(({ kind, isFault, usual }, i) =>
    kind === "size" ? choice[i]! > usual : isFault && choice[i]! > usual + 1,
  );
