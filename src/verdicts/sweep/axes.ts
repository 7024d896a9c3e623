/** The bounds and faults that a sweep varies, and how two choices of them compare. */

import type { Assignments } from "../../modelling/model/assignments.ts";

/** A bound or a fault. */
export interface SweepAxis {
  readonly name: string;
  readonly isFault: boolean;
  /**
   * - `budget`: a larger value allows all runs of a smaller one.
   * - `feature`: a budget from 1 on. At 0, the system may be another.
   * - `size`: the system grows with it, and its runs say nothing about a smaller system.
   * - `variant`: each value selects another system.
   * - `restriction`: 0 allows all runs. From 1 on it is a budget.
   * - `cut-off`: a budget that is worth raising only once a search has used it up.
   */
  readonly kind: "budget" | "feature" | "size" | "variant" | "restriction" | "cut-off";
  /** Whether it is the restriction on the total of a library's inputs. Only the user switches it on. */
  readonly isTotal?: boolean;
  readonly min: number;
  readonly max: number;
  /** The value that a check takes by default. */
  readonly usual: number;
}

/** What a scheduler knows of its target. */
export interface SweepSpace {
  readonly axes: readonly SweepAxis[];
  readonly isLibrary: boolean;
  /** Whether a violation at some budgets is one at larger budgets too. */
  readonly isMonotone: boolean;
  /** Whether searches may try a symmetry that nobody has tested. */
  readonly mayBeSymmetric: boolean;
  /** The features that make the system behave differently. */
  readonly options: readonly SweepAxis[];
  /** The features that count nodes with a role of their own, such as those outside the cluster. */
  readonly roles: readonly SweepAxis[];
  /** The features that add a property. All further features only allow more inputs. */
  readonly properties: readonly SweepAxis[];
}

/** A value for each axis. */
export type SweepPoint = readonly number[];

/** The nearest value that an axis allows. */
export const clampToAxis = ({ min, max }: SweepAxis, value: number): number =>
  Math.max(min, Math.min(max, value));

const isInRange = (axes: readonly SweepAxis[], choice: SweepPoint): boolean =>
  axes.every(({ min, max }, i) => min <= choice[i]! && choice[i]! <= max);

/** Whether a search of one choice takes all steps that a search of the other takes. */
export const sweepPointSubsumes = (axes: readonly SweepAxis[], one: SweepPoint, other: SweepPoint): boolean =>
  isSweepPointAtLeast(axes, one, other) &&
  axes.every(({ kind }, i) => kind !== "size" || one[i] === other[i]);

/** Whether two choices select the same variant, and the first is nowhere smaller. */
export function isSweepPointAtLeast(axes: readonly SweepAxis[], one: SweepPoint, other: SweepPoint): boolean {
  return axes.every(({ kind }, i) => {
    if (kind === "restriction") return one[i] === 0 || (other[i]! > 0 && one[i]! >= other[i]!);
    const isFixed = kind === "variant" || (kind === "feature" && other[i] === 0);
    return isFixed ? one[i] === other[i] : one[i]! >= other[i]!;
  });
}

/** Whether a value selects an unusual variant, or raises a budget that usually is at its least. */
export const isSwarmFeatureValue = ({ kind, min, usual }: SweepAxis, value: number): boolean =>
  !["size", "restriction", "cut-off"].includes(kind) &&
  value !== usual &&
  (kind === "variant" || usual === min);

/** Whether one more than its usual value switches a feature on. */
export const axisHasSwarmFeature = (axis: SweepAxis): boolean =>
  axis.usual < axis.max && isSwarmFeatureValue(axis, axis.usual + 1);

/** Whether it is a restriction that any search may switch on. */
export const isOptionalRestrictionAxis = ({ kind, isTotal, max }: SweepAxis): boolean =>
  kind === "restriction" && !isTotal && max > 0;

/** Whether it is a budget, of faults or of ordinary steps, that a check uses by default. */
export const isDefaultBudgetAxis = ({ kind, min, usual }: SweepAxis): boolean =>
  kind === "budget" && usual > min;

export const isDefaultStepBudgetAxis = (axis: SweepAxis): boolean =>
  isDefaultBudgetAxis(axis) && !axis.isFault;

export const isRestrictedSweepPoint = (axes: readonly SweepAxis[], choice: SweepPoint): boolean =>
  axes.some(({ kind, usual }, i) => kind === "restriction" && choice[i] !== usual);

/** The values of a choice by name. */
export function assignmentsOfSweepPoint(
  axes: readonly SweepAxis[],
  choice: SweepPoint,
): { readonly bounds: Assignments; readonly faults: Assignments } {
  const valuesOf = (areFaults: boolean): Assignments =>
    Object.fromEntries(
      axes.flatMap(({ name, isFault }, i) => (isFault === areFaults ? [[name, choice[i]!]] : [])),
    );
  return { bounds: valuesOf(false), faults: valuesOf(true) };
}

/** The inverse of {@link assignmentsOfSweepPoint}, with usual values for other bounds and no other faults; `undefined` if the bounds do not fit the axes. */
export function sweepPointOfAssignments(
  axes: readonly SweepAxis[],
  bounds: Assignments,
  faults: Assignments,
): SweepPoint | undefined {
  const choice = axes.map(({ name, isFault, usual }) =>
    isFault ? (faults[name] ?? 0) : (bounds[name] ?? usual),
  );
  const known = assignmentsOfSweepPoint(axes, choice).bounds;
  return Object.keys(bounds).every((name) => name in known) && isInRange(axes, choice) ? choice : undefined;
}

/** How many inputs and faults of each kind a run has had, as far as its last state tells that. */
export interface BudgetUsage {
  readonly used?: Assignments | undefined;
  readonly spent?: Assignments | undefined;
}

/** A choice with no more of each budget than a run has used. It then needs no limit on their total. */
export function shrinkBudgetsToUsage(
  axes: readonly SweepAxis[],
  choice: SweepPoint,
  { used, spent }: BudgetUsage,
): SweepPoint {
  return axes.map(({ name, kind, isFault, isTotal, min, usual }, i) => {
    if (isTotal) return usual;
    const count = kind === "budget" || kind === "feature" ? (isFault ? spent : used)?.[name] : undefined;
    return count !== undefined && count < choice[i]! ? Math.max(min, count) : choice[i]!;
  });
}
