/**
 * What it takes to cover the features of a library. Most defects need one feature, the default size and few inputs, so those
 * choices come before a larger cluster or more faults.
 */

import {
  axisHasSwarmFeature,
  clampToAxis,
  isDefaultStepBudgetAxis,
  isRestrictedSweepPoint,
  type SweepAxis,
  type SweepPoint,
} from "./axes.ts";

/** The choices that try one feature alone at the default size. */
export interface FeatureChoices {
  /** It has one of each usual input, such as an election and a request, and no other fault. */
  readonly least: SweepPoint;
  /** Each has one more of a usual input or fault. A snapshot is of use only with a second request, for instance. */
  readonly further: readonly SweepPoint[];
}

export function choicesOfEachFeature(axes: readonly SweepAxis[]): FeatureChoices[] {
  const isUsualBudget = ({ kind, usual, min }: SweepAxis): boolean => kind === "budget" && usual > min;
  const plain = axes.map((axis) =>
    isUsualBudget(axis) ? clampToAxis(axis, axis.isFault ? 0 : 1) : axis.usual,
  );
  return axes.flatMap((feature, at) => {
    if (!axisHasSwarmFeature(feature)) return [];
    const least = plain.with(at, feature.usual + 1);
    const further = axes.flatMap((axis, i) => (isUsualBudget(axis) ? [least.with(i, least[i]! + 1)] : []));
    return { least, further: further.filter((choice) => choice.every((value, i) => value <= axes[i]!.max)) };
  });
}

/** The features that a complete search of a choice covers. It takes the default size, each usual input, and no restriction. */
export function featuresCoveredBy(axes: readonly SweepAxis[], choice: SweepPoint): SweepAxis[] {
  const isTooSmall = (axis: SweepAxis, i: number): boolean =>
    axis.kind === "size" ? choice[i]! < axis.usual : isDefaultStepBudgetAxis(axis) && choice[i] === 0;
  if (axes.some(isTooSmall) || isRestrictedSweepPoint(axes, choice)) return [];
  return axes.filter((axis, i) => axisHasSwarmFeature(axis) && choice[i]! > axis.usual);
}

/** Whether a choice has more nodes than the default, or two more of a fault. */
export const isOversizedChoice = (axes: readonly SweepAxis[], choice: SweepPoint): boolean =>
  axes.some(({ kind, isFault, usual }, i) =>
    kind === "size" ? choice[i]! > usual : isFault && choice[i]! > usual + 1,
  );
