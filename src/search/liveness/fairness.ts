/** Numbers the fairness constraints of a model: one for each fair action, or for each choice of its `per` parameters. */

import type { ParameterValues } from "../../modelling/model/choice.ts";
import type { Instance, Transition } from "../../modelling/model/instance.ts";
import type { Fairness } from "../../modelling/model/model.ts";

export interface FairnessConstraint {
  /** Index of the instance's transition. */
  readonly action: number;
  readonly kind: Fairness;
  /** The action and the parameter values that the constraint covers: `deliver(to: n2)`. */
  readonly name: string;
}

/** All constraints of an instance, numbered. */
export class FairnessConstraints {
  readonly all: readonly FairnessConstraint[];
  readonly #numbers: readonly (NumberOf | undefined)[];

  constructor(instance: Instance) {
    const all: FairnessConstraint[] = [];
    this.#numbers = instance.transitions.map((transition, action) => {
      if (transition.fairness === undefined) return undefined;
      const { kind } = transition.fairness;
      const first = all.length;
      const { names, numberOf } = valuesOf(transition);
      all.push(...names.map((name) => ({ action, kind, name })));
      return (choice) => first + numberOf(choice);
    });
    this.all = all;
  }

  /** The constraint that a step meets; −1 where there is none. */
  metBy(action: number, choice: ParameterValues): number {
    return this.#numbers[action]?.(choice) ?? -1;
  }
}

type NumberOf = (choice: ParameterValues) => number;

/** Names and numbers the combinations of values of an action's `per` parameters. */
function valuesOf({ name, fairness, parameters }: Transition): {
  readonly names: readonly string[];
  readonly numberOf: NumberOf;
} {
  const named = parameters.filter(([parameter]) => fairness!.per.includes(parameter));
  let texts = [""];
  const indices = named.map(([parameter, domain]) => {
    // Instantiation has checked that these domains are numbered and small.
    const { count, value } = domain.numbering!;
    const values = Array.from({ length: count }, (_, i) => value(i));
    texts = texts.flatMap((text) =>
      values.map((value) => `${text}${text && ", "}${parameter}: ${domain.print(value)}`),
    );
    // Compare codes, not texts: null and "none" print alike.
    const codeOf = (value: unknown): number => domain.type!.encode(value, parameter);
    const numbers = new Map(values.map((value, i) => [codeOf(value), i]));
    return { parameter, codeOf, count, numbers };
  });
  return {
    names: texts.map((text) => (text === "" ? name : `${name}(${text})`)),
    numberOf: (choice) =>
      indices.reduce((number, { parameter, codeOf, count, numbers }) => {
        return number * count + numbers.get(codeOf(choice[parameter]))!;
      }, 0),
  };
}
