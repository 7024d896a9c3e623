/** Finds out how the numbers of a model depend on its bounds, by building it at several. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { type Instance, instantiateBoundless } from "../../../modelling/model/instance.ts";
import type { FormulaOverBounds } from "./expression.ts";

/** The name of a bound in code, where `s` is the state. */
export const boundIdentifier = (name: string): string => name.replaceAll(/^(?=\d|s$)|\W/g, "_");

export function compileFormulaOverBounds(text: string, bounds: readonly string[]): FormulaOverBounds {
  const code = new Function("$", ...bounds.map(boundIdentifier), `return ${text}`);
  return { text, at: (values, operand) => code(operand, ...bounds.map((name) => values[name])) };
}

/** By how much each bound is moved. A quotient shows only after several steps. */
const BOUND_OFFSETS = [6, 3, 2, 1, -1];
const DIVISORS = [1, 2, 3];

/** A number of the model, with one value for each of the {@link ModelAtNearbyBounds.instances}. */
export type ValuesAtNearbyBounds = readonly (number | undefined)[];

/** The model at its given bounds and at nearby ones, from which formulas for its numbers are fitted. */
export class ModelAtNearbyBounds {
  /** The first one has the given bounds, and each other one differs from it in one bound. */
  readonly instances: readonly Instance[];
  readonly free: readonly string[];

  constructor({ model, bounds, budgets }: Instance, free: readonly string[]) {
    const moved = free.flatMap((name) =>
      BOUND_OFFSETS.map((by) => ({ ...bounds, [name]: bounds[name]! + by })),
    );
    this.free = free;
    this.instances = [bounds, ...moved].flatMap((other) => {
      try {
        return instantiateBoundless(model, other, budgets);
      } catch {
        // A model throws for bounds that make no sense together.
        return [];
      }
    });
  }

  /** The free bounds on which a number depends. */
  boundsOf(readings: ValuesAtNearbyBounds): string[] {
    return this.free.filter((name) => this.#moved(name).some((i) => readings[i] !== readings[0]));
  }

  /** A formula that gives these readings: a product of two bounds, or a sum of bounds that is perhaps divided. */
  fit(readings: ValuesAtNearbyBounds): FormulaOverBounds | undefined {
    const names = this.boundsOf(readings);
    const texts = [
      ...DIVISORS.flatMap((by) => this.#quotients(readings, names, by)),
      ...this.#products(readings, names),
    ];
    const fits = ({ at }: FormulaOverBounds): boolean =>
      this.instances.every(({ bounds }, i) => at(bounds) === readings[i]);
    return texts.map((text) => compileFormulaOverBounds(text, this.free)).find(fits);
  }

  /** The indices of the instances in which a bound is moved, the farthest first. */
  #moved(name: string): number[] {
    return [...this.instances.keys()].filter((i) => this.#bounds(i)[name] !== this.#bounds(0)[name]);
  }

  #bounds(index: number): Assignments {
    return this.instances[index]!.bounds;
  }

  #quotients(readings: ValuesAtNearbyBounds, names: readonly string[], divisor: number): string[] {
    const base = this.#bounds(0);
    const terms = names.map((name) => {
      const far = this.#moved(name)[0]!;
      const slope = (readings[far]! - readings[0]!) / (this.#bounds(far)[name]! - base[name]!);
      return { code: boundIdentifier(name), factor: Math.round(divisor * slope), value: base[name]! };
    });
    const rest = divisor * readings[0]! - terms.reduce((sum, { factor, value }) => sum + factor * value, 0);
    if (divisor === 1) return [sumText(terms, rest)];
    return Array.from({ length: divisor }, (_, remainder) => {
      const whole = Math.floor((rest + remainder) / divisor);
      const sum = sumText(terms, rest + remainder - divisor * whole);
      const code = `Math.floor(${/[+-]/.test(sum) ? `(${sum})` : sum} / ${divisor})`;
      return sumText([{ code, factor: 1 }], whole);
    });
  }

  #products(readings: ValuesAtNearbyBounds, names: readonly string[]): string[] {
    if (names.length !== 2) return [];
    const rest = readings[0]! - names.reduce((product, name) => product * this.#bounds(0)[name]!, 1);
    return [sumText([{ code: names.map(boundIdentifier).join(" * "), factor: 1 }], rest)];
  }
}

/** A sum as code, such as `2 * faulty + 1`. `rest` is its constant. */
function sumText(terms: readonly { code: string; factor: number }[], rest: number): string {
  const parts = [
    ...terms.map(({ code, factor }) => ({
      sign: factor,
      text: Math.abs(factor) === 1 ? code : `${Math.abs(factor)} * ${code}`,
    })),
    { sign: rest, text: String(Math.abs(rest)) },
  ].filter(({ sign }) => sign !== 0);
  const text = parts.map(({ sign, text }) => `${sign < 0 ? "-" : "+"} ${text}`).join(" ");
  return text.replace(/^\+ /, "").replace(/^- /, "-") || "0";
}
