/**
 * Builds the object in which a body gets its parameters. The object rejects a misspelt name, which would read as
 * `undefined`.
 */

import { StateMisuse } from "../schema/drafts/errors.ts";
import { unknownNameTrapPrototype } from "../schema/drafts/unknown-names.ts";

/** A *choice*: a value for each parameter of an action. */
export type ParameterValues = { readonly [parameter: string]: unknown };

/** Makes a choice from `values`, each mapped by `shown`. Missing parameters are `undefined` until they are assigned. */
export type ParameterValuesFactory = (
  values?: ParameterValues,
  shown?: (value: unknown) => unknown,
) => { [parameter: string]: unknown };

/** @param isOptional whether the body may read this name although it is not a parameter of this action */
export function parameterValuesFactory(
  action: string,
  names: readonly string[],
  isOptional: (name: string) => boolean,
): ParameterValuesFactory {
  const prototype = unknownNameTrapPrototype((_, name) =>
    isOptional(name)
      ? undefined
      : new StateMisuse(`${name} is not a parameter of ${action}; it has ${names.join(", ") || "none"}`),
  );
  // Defining class fields does not trigger the prototype's trap, and instances of a class are fast to create and to read.
  const keys = names.map((name) => `[${JSON.stringify(name)}]`);
  const Choice = new Function(`return class {
    ${keys.map((key) => `${key};`).join(" ")}
    constructor(values, shown) { ${keys.map((key) => `this${key} = shown(values${key});`).join(" ")} }
  };`)();
  Object.setPrototypeOf(Choice.prototype, prototype);
  return (values = {}, shown = (value) => value) => new Choice(values, shown);
}

/**
 * Expands a type structurally. A model's inferred type appears in its declaration file, which cannot name the types of
 * this package or those local to `system`. Types can be recursive, so the depth is limited.
 */
export type ExpandedType<V, Levels extends number = 5> = 0 extends Levels | (1 & V)
  ? unknown
  : V extends string
    ? `${V}`
    : V extends number
      ? number
      : V extends boolean | null | undefined
        ? V
        : { readonly [K in keyof V]: ExpandedType<V[K], [0, 0, 1, 2, 3, 4][Levels]> };
