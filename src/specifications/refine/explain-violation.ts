/** Puts the violation of a built-in rule into sentences, for the terminal and the page alike. */

import type { Instance } from "../../modelling/model/instance.ts";
import { plainDraftOf } from "../../modelling/model/plain.ts";
import { type Property, viewIn } from "../../modelling/model/property.ts";
import type { SelfExplaining, StepsToViolation, ViewOf } from "../../modelling/model/violation.ts";
import type { AdoR } from "../ado/ado-r.ts";
import type { AdoView } from "./ado-view.ts";
import { explainObjection } from "./explain-objection.ts";
import { explainRefinement } from "./explain-refinement.ts";
import { type HasObserver, hasObserver } from "./observer-parts.ts";

/**
 * Explains the violation of `property` at the end of `approach`, whose short reason is `why`. The result is meant to be spread
 * into a property's result. It is empty if the reason is in a model's own words.
 * @param viewOf lets a caller that caches abstract views supply them.
 */
export function explainViolation(
  instance: Instance,
  property: Property<unknown> & SelfExplaining,
  why: string,
  approach: StepsToViolation,
  viewOf: ViewOf = (_, refinement, state) => viewIn(refinement, plainDraftOf(instance, { state })),
): { readonly explanation?: readonly string[] } {
  try {
    const explanation =
      property.explainViolation?.(instance, approach) ??
      explainByReason(instance, property, why, approach, viewOf);
    return explanation === undefined ? {} : { explanation };
  } catch {
    // An explanation runs the user's code in ways that the search did not. If that throws, the violation stands, with its reason.
    return {};
  }
}

function explainByReason(
  instance: Instance,
  property: Property<unknown>,
  why: string,
  { first, steps }: StepsToViolation,
  viewOf: ViewOf,
): readonly string[] | undefined {
  const after = steps.at(-1)?.after ?? first;
  if (hasObserver(instance) && Object.values((after as HasObserver).ado.wrong).includes(why))
    return explainObjection(why);
  const before = steps.at(-2)?.after ?? first;
  // A property that compares logs with the tree has no view, so it borrows that of the model's refinement.
  for (const one of [property, ...instance.properties.map(([, other]) => other)]) {
    if (one.kind !== "refines") continue;
    const [was, is] = [before, after].map((state) => roundsIn(viewOf(instance, one, state)));
    if (was && is) return explainRefinement(why, { before: was, after: is });
    if (one === property) return undefined;
  }
  return undefined;
}

function roundsIn(view: unknown): AdoR | undefined {
  const { rounds, answers } = Object(view) as Partial<AdoView>;
  return Array.isArray(rounds) && Array.isArray(answers) ? rounds : undefined;
}
