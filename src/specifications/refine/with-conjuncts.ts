/** Adds conjuncts to a model without editing it. The file that `muchado prove --infer --out` writes uses this. */

import type { Model } from "../../modelling/model/model.ts";
import type { Invariant } from "../../modelling/model/property.ts";
import { refuseDuplicateNames } from "./with-history.ts";

/**
 * The same model with more conjuncts in its invariant.
 * @param conjuncts gets the bounds, the function of each hint by its name, and the model's system
 */
export function withConjuncts<M extends Model>(
  model: M,
  conjuncts: (bounds: never, hints: never, system: never) => Invariant<never>,
): M {
  const system: Model["system"] = (bounds, budgets) => {
    const own = model.system(bounds, budgets);
    const hints = Object.entries(own.hints ?? {}).map(([name, { value }]) => [name, value]);
    const added = conjuncts(bounds as never, Object.fromEntries(hints) as never, own as never);
    const known = Object.keys(own.invariant ?? {});
    refuseDuplicateNames("conjunct", added, known);
    // Other claims may rest on the new conjuncts. An existing conjunct does not, since that would keep it from being a corollary.
    const restsOn = Object.entries(own.restsOn ?? {}).map(([claim, others]) => [
      claim,
      known.includes(claim) ? others : [...others, ...Object.keys(added)],
    ]);
    return { ...own, invariant: { ...own.invariant, ...added }, restsOn: Object.fromEntries(restsOn) };
  };
  return { ...model, system };
}
