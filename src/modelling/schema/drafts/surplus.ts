/** Refuses the arguments that a method of a draft would ignore, as in `s.waiting.clear(1)`. */

import type { GeneratedCodeUnit } from "./code-unit.ts";
import { requireAtMostArguments } from "./errors.ts";

const ONE_TEST = { parameters: ["test"], advice: "join tests by && or ||" };
const NESTED = "it takes a single index; of several arrays or lists, choose one by [i] first";

/** The parameters by their names in generated code. */
const METHODS = {
  some: ONE_TEST,
  every: ONE_TEST,
  find: ONE_TEST,
  count: ONE_TEST,
  values: { parameters: [], advice: "filter or slice the array that it returns" },
  clear: { parameters: [], advice: "it removes all elements" },
  at: { parameters: ["i"], advice: "for several items, slice its values()" },
  truncate: { parameters: ["length"], advice: "it keeps so many items from the start" },
  get: { parameters: ["index"], advice: NESTED },
  set: { parameters: ["index", "value"], advice: NESTED },
};

type Method = keyof typeof METHODS;

/** Two further arguments are enough to tell a mistake from a call by `map` or `forEach`. */
const FURTHER = ["further", "last"];

/**
 * Source of a method's parameters, and of the start of its body. It names the further arguments, because `arguments`
 * would cost an allocation in each call until the method is optimized.
 */
export function methodPrologueSource(unit: GeneratedCodeUnit, method: Method, path = "this.$path"): string {
  const all = [...METHODS[method].parameters, ...FURTHER].join(", ");
  const refuse = unit.define(`surplus of ${method}`, "surplus", (name) => {
    const call = `${unit.bind(requireNoSurplus, "requireNoSurplus")}(path, "${method}", [${all}])`;
    return `function ${name}(path, ${all}) { ${call}; }`;
  });
  return `(${all}) { if (further !== undefined) ${refuse}(${path}, ${all});`;
}

/** Wraps a method of a plain draft. */
export function rejectExtraArguments<A extends unknown[], R>(
  path: string,
  method: Method,
  call: (...given: A) => R,
): (...given: A) => R {
  const most = METHODS[method].parameters.length;
  return (...given) => {
    if (given[most] !== undefined) requireNoSurplus(path, method, given.slice(0, most + FURTHER.length));
    return call(...given);
  };
}

function requireNoSurplus(path: string, method: Method, given: readonly unknown[]): void {
  const { parameters, advice } = METHODS[method];
  const present = given.at(-1) === undefined ? given.slice(0, parameters.length + 1) : given;
  requireAtMostArguments(parameters.length, present, `${path}.${method}`, advice);
}
