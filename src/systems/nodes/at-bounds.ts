/** Calls the options of `nodeModel` that are functions of the bounds. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import type { ByBounds } from "./node-options.ts";

/**
 * The value of an option at these bounds. A function gets a copy of the bounds, which it may change. An unknown name reads as
 * `undefined`, since it may be that of an optional bound.
 * @throws TypeError if the function misspells a bound, as in `prevote` for `preVote`
 */
export function optionValueAtBounds<T>(option: ByBounds<T>, bounds: Assignments): T {
  if (typeof option !== "function") return option;
  const get = (inherited: object, name: string | symbol): unknown => {
    const meant = Object.keys(bounds).find((own) => lettersOf(own) === lettersOf(name));
    if (meant !== undefined && !(name in bounds))
      throw new TypeError(`${String(name)} is no bound; did you mean ${meant}?`);
    return Reflect.get(inherited, name);
  };
  const copy: Assignments = Object.setPrototypeOf({ ...bounds }, new Proxy({}, { get }));
  try {
    return (option as (bounds: Assignments) => T)(copy);
  } finally {
    // The copy may be part of the result, which must be plain data, so it loses the proxy.
    Reflect.setPrototypeOf(copy, Object.prototype);
  }
}

const lettersOf = (name: string | symbol): string => String(name).replaceAll(/[-_]/g, "").toLowerCase();
