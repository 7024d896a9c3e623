/** The object in which a body gets its parameters. It refuses a misspelt name, which would read as `undefined`. */

import { Misread } from "../schema/drafts/errors.ts";
import { refusingNames } from "../schema/drafts/unknown-names.ts";

/** Makes such an object with what `shown` makes of the given values; the others are `undefined` until they are assigned. */
export type MakeChoice = (
  values?: { readonly [parameter: string]: unknown },
  shown?: (value: unknown) => unknown,
) => { [parameter: string]: unknown };

/** @param isOptional whether the body has a reason to ask for a name that is no parameter of this action */
export function choiceMaker(
  action: string,
  names: readonly string[],
  isOptional: (name: string) => boolean,
): MakeChoice {
  const prototype = refusingNames((_, name) =>
    isOptional(name)
      ? undefined
      : new Misread(`${name} is not a parameter of ${action}; it has ${names.join(", ") || "none"}`),
  );
  // The fields of a class are defined without asking the trap, and its objects are quick to make and to read.
  const keys = names.map((name) => `[${JSON.stringify(name)}]`);
  const Choice = new Function(`return class {
    ${keys.map((key) => `${key};`).join(" ")}
    constructor(values, shown) { ${keys.map((key) => `this${key} = shown(values${key});`).join(" ")} }
  };`)();
  Object.setPrototypeOf(Choice.prototype, prototype);
  return (values = {}, shown = (value) => value) => new Choice(values, shown);
}
