/** Names the sizes at which Muchado rejects a declaration of the model, although its formulas have a meaning there. */

import { type Assignments, assignmentsText } from "../../../modelling/model/assignments.ts";
import { type Instance, instantiateUnpacked } from "../../../modelling/model/instance.ts";
import { isThrownByEngine } from "../../../modelling/model/stack.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import { tryModelCode } from "./plain-steps.ts";

/** The errors of a model that is valid, and only too large to search. A proof covers such a size. */
const TOO_LARGE = /too many|are exact up to/;

/**
 * Moves from an invalid size towards the size of the search, by bisection in each bound, to an invalid size beside a valid one.
 * @returns that size with its reason, as in `nodes=6: …`; `undefined` if the model is valid at `start`
 */
export function describeBoundaryInvalidSize(searched: Instance, start: Assignments): string | undefined {
  const reasonAt = (bounds: Assignments): string | undefined => {
    const built = tryModelCode(() => instantiateUnpacked(searched.model, bounds, searched.budgets));
    const reason = "error" in built && isThrownByEngine(built.error) ? thrownText(built.error) : undefined;
    return reason === undefined || TOO_LARGE.test(reason) ? undefined : reason;
  };
  if (reasonAt(start) === undefined) return undefined;
  let invalid = start;
  for (const name of Object.keys(start)) {
    let valid = searched.bounds[name]!;
    const tryAt = (value: number): void => {
      const bounds = { ...invalid, [name]: value };
      if (reasonAt(bounds) === undefined) valid = value;
      else invalid = bounds;
    };
    tryAt(valid);
    while (Math.abs(invalid[name]! - valid) > 1) tryAt(Math.floor((invalid[name]! + valid) / 2));
  }
  return `${assignmentsText(invalid)}: ${reasonAt(invalid)}`;
}
