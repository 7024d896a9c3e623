/** Plans a sweep: finds the axes of a model, within the ranges that the user has set. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { MAX_BUDGET } from "../../../modelling/model/chosen-bounds.ts";
import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import { blackBoxOf, unrequestedFaultNames } from "../../../modelling/model/generated-parts.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { isSystemSizeBound } from "../../../proofs/prove/stages/scope.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import { assignmentsOfSweepPoint, type SweepAxis } from "../../../verdicts/sweep/axes.ts";
import type { SweepRange, SweepRanges } from "../../../verdicts/sweep/summary.ts";
import { UsageError } from "../process/usage-error.ts";
import type { SweepSettings } from "./settings.ts";

type Values = { readonly bounds: Assignments; readonly faults: Assignments };

const limitsOf = (range: SweepRange = {}): Exclude<SweepRange, number> =>
  typeof range === "number" ? { min: range, max: range } : range;

/** The values at which the model is built to find its axes: within each range the nearest to the default.  @throws UsageError */
export function initialSweepValues({ bounds }: Model, sweeping: SweepSettings): Values {
  const nearest = (ranges: SweepRanges, usualOf: (name: string) => number): Assignments => {
    const values = Object.entries(ranges).map(([name, range]) => {
      const { min = 0, max = Infinity } = limitsOf(range);
      if (!(min <= max)) throw new UsageError(`${name}=${rangeText(range)} leaves no value`);
      return [name, Math.min(max, Math.max(min, usualOf(name)))];
    });
    return Object.fromEntries(values);
  };
  return {
    bounds: nearest(sweeping.bounds, (name) => bounds[name]?.default ?? 0),
    faults: nearest(sweeping.faults, () => 1),
  };
}

/** Those of the {@link initialSweepValues} that may not be the defaults. Only a built model knows the default of a fault. */
export function nonDefaultSweepValues(model: Model, sweeping: SweepSettings): Assignments {
  const { bounds, faults } = initialSweepValues(model, sweeping);
  const moved = Object.entries(bounds).filter(([name, value]) => value !== model.bounds[name]?.default);
  return { ...Object.fromEntries(moved), ...faults };
}

/** @param instance the model at its {@link initialSweepValues} */
export function sweepAxesOf(instance: Instance, sweeping: SweepSettings): SweepAxis[] {
  const ofBounds = Object.entries(instance.model.bounds).map(([name, { min, max }]): SweepAxis => {
    const kind = kindOf(instance, name);
    const isTotal = kind === "restriction" && name === "inputs" && blackBoxOf(instance) !== undefined;
    return { name, isFault: false, kind, isTotal, min, max, usual: instance.bounds[name] ?? 0 };
  });
  const unnamed = blackBoxOf(instance)?.unnamedFaults ?? addedFaults(instance, sweeping);
  const budgets = { ...unnamed, ...instance.budgets };
  const ofFaults = Object.entries(budgets).map(([name, usual]): SweepAxis => {
    return { name, isFault: true, kind: "budget", min: 0, max: MAX_BUDGET, usual };
  });
  return [...ofBounds, ...ofFaults].map((axis) => {
    const { min = 0, max = Infinity } = limitsOf(
      (axis.isFault ? sweeping.faults : sweeping.bounds)[axis.name],
    );
    return { ...axis, min: Math.max(min, axis.min), max: Math.min(max, axis.max) };
  });
}

/** With 0, the faults that a program could name. A user who has limited all others wants a sweep that ends, and gets none of them. */
function addedFaults(instance: Instance, { faults }: SweepSettings): Assignments {
  const isLimited = Object.keys(instance.budgets).every((name) => limitsOf(faults[name]).max !== undefined);
  return isLimited ? {} : Object.fromEntries(unrequestedFaultNames(instance).map((name) => [name, 0]));
}

function kindOf(instance: Instance, name: string): SweepAxis["kind"] {
  const { runsOut, isOptional, isRestriction, isCutOff, min, max } = instance.model.bounds[name]!;
  if (isCutOff) return "cut-off";
  if (isRestriction) return "restriction";
  if (runsOut) return isOptional ? "feature" : "budget";
  if (min === max || isOptional) return "variant";
  return isSize(instance, name) ? "size" : "variant";
}

/** A model is built at many bounds to find out. That would start a harness or a compiler for each, so those get a guess. */
function isSize(instance: Instance, name: string): boolean {
  if (blackBoxOf(instance)) return name === "nodes";
  if (foreignCodeDigestsIn(instance.root).length === 0) return isSystemSizeBound(instance, name);
  const { isFree, min } = instance.model.bounds[name]!;
  return isFree ?? min > 0;
}

/** The values of the axes that have only one. */
export function fixedAxisValues(axes: readonly SweepAxis[]): Values {
  const fixed = axes.filter(({ min, max }) => min === max);
  return assignmentsOfSweepPoint(
    fixed,
    fixed.map(({ min }) => min),
  );
}

/** The ranges, the folder and the seed as options, for the command that repeats a sweep. */
export function sweepCliArguments({ bounds, faults, folder, seed }: SweepSettings): string[] {
  const words = (option: string, ranges: SweepRanges): string[] =>
    Object.entries(ranges).map(([name, range]) => `--${option} ${name}=${rangeText(range)}`);
  const results = folder === undefined ? [] : [`--results ${quoteShellWord(folder)}`];
  return [
    ...words("bound", bounds),
    ...words("faults", faults),
    ...results,
    ...(seed === undefined ? [] : [`--seed ${seed}`]),
  ];
}

const rangeText = (range: SweepRange): string =>
  typeof range === "number" ? `${range}` : `${range.min ?? ""}..${range.max ?? ""}`;
