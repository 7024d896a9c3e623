/** Validates the bounds and fault budgets of a run, and adds the defaults of those that are not given. */

import { showValue } from "../schema/drafts/errors.ts";
import type { Assignments } from "./assignments.ts";
import { type Bound, BoundsError, type Model, type System } from "./model.ts";

/** The largest fault budget. */
export const MAX_BUDGET = 255;

/** The model that a run with these settings checks; see {@link Model.at}. It keeps the name and the expected verdict of `model`. */
export function modelForSettings(model: Model, bounds: Assignments, faults: Assignments): Model {
  const other = model.at?.(bounds, faults);
  if (other === undefined) return model;
  const { expected: _, ...rest } = other;
  return { ...rest, name: model.name, ...(model.expected && { expected: model.expected }) };
}

/** @param most the maximum of a bound whose declared maximum is smaller */
export function resolveBounds(
  model: Model,
  bounds: { readonly [name: string]: number },
  most = 0,
): { [name: string]: number } {
  for (const [name, value] of Object.entries(bounds)) {
    const bound = Object.hasOwn(model.bounds, name) ? model.bounds[name] : undefined;
    if (bound === undefined) {
      const known = Object.keys(model.bounds).join(", ") || "none";
      throw new BoundsError(`${model.name} has no bound "${name}"; its bounds: ${known}`);
    }
    if (!Number.isInteger(value) || value < bound.min || value > Math.max(bound.max, most)) {
      const elsewhere = bound.givenBy === undefined ? "" : `: change it in ${bound.givenBy}`;
      const wrong =
        bound.min === bound.max
          ? `${name} can only be ${bound.min}, not ${value}${elsewhere}`
          : `${name}=${value} is not an integer in ${bound.min}..${bound.max}`;
      throw new BoundsError(`${model.name}: ${wrong}`);
    }
  }
  return {
    ...Object.fromEntries(Object.entries(model.bounds).map(([name, bound]) => [name, bound.default])),
    ...bounds,
  };
}

export const isOptionalBoundOff = (bound: Bound, value: number): boolean =>
  bound.isOptional === true && [value, bound.default, bound.simulated ?? 0].every((one) => one === 0);

/** The chosen bounds without those that are off, so that a model can gain features and keep its earlier runs. */
export function omitDisabledBounds(
  { bounds }: Model,
  chosen: { readonly [name: string]: number },
): { [name: string]: number } {
  return Object.fromEntries(
    Object.entries(chosen).filter(([name, value]) => !isOptionalBoundOff(bounds[name]!, value)),
  );
}

export class UnknownFault extends BoundsError {
  readonly fault: string;

  constructor(fault: string, message: string) {
    super(message);
    this.fault = fault;
  }
}

export function resolveFaultBudgets(
  model: Model,
  system: System<unknown>,
  faults: { readonly [name: string]: number },
  most = MAX_BUDGET,
): { [name: string]: number } {
  const known = system.faults ?? {};
  const unknown = Object.keys(faults).find((name) => !Object.hasOwn(known, name));
  if (unknown !== undefined) {
    const names = (system.generated?.faultNames ?? Object.keys(known)).join(", ") || "none";
    const asBound = Object.hasOwn(model.bounds, unknown) ? ", but a bound of that name" : "";
    throw new UnknownFault(
      unknown,
      `${model.name} has no fault "${unknown}"${asBound}; its faults: ${names}`,
    );
  }
  const budgets = Object.entries(known).map(([name, { budget }]) => [name, faults[name] ?? budget] as const);
  for (const [name, budget] of budgets) {
    if (!Number.isInteger(budget) || budget < 0 || budget > most)
      throw new BoundsError(
        `${model.name}: fault ${name}=${showValue(budget)} is not an integer in 0..${most}`,
      );
  }
  return Object.fromEntries(budgets);
}
