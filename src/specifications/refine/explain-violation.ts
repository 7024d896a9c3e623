/** Puts the violation of a built-in rule into sentences, for the terminal and the page alike. */

import { companionNameOf, isCompanion } from "../../modelling/model/companions.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { plainDraftOf } from "../../modelling/model/plain.ts";
import { type Property, viewIn } from "../../modelling/model/property.ts";
import type { SelfExplaining, StepsToViolation, ViewOf } from "../../modelling/model/violation.ts";
import { type AdoView, isAdoView } from "./ado-view.ts";
import { blameView, diagnoseObjection, diagnoseStep } from "./diagnosis.ts";
import { explainObjection } from "./explain-objection.ts";
import { explainRefinement } from "./explain-refinement.ts";
import { ownerPrefixIn, renameNodes } from "./node-names.ts";
import { type HasObserver, hasObserver, observedNodesOf } from "./observer-parts.ts";
import { isAdoSpecification } from "./refines-ado.ts";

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
  approach: StepsToViolation,
  viewOf: ViewOf,
): readonly string[] | undefined {
  const { first, steps, isAssumed } = approach;
  const after = steps.at(-1)?.after ?? first;
  if (hasObserver(instance) && Object.values((after as HasObserver).ado.wrong).includes(why)) {
    const hasAgreement = instance.properties.some(([name]) => name === "agreement");
    const isDiagnosed = property.kind === "refines" && !isAssumed;
    return explainObjection(why)
      ?.map((sentence) => renameNodes(sentence, observedNodesOf(instance)?.prefix))
      .concat(isDiagnosed ? diagnoseObjection(why, (after as HasObserver).ado, hasAgreement) : []);
  }
  // A property that compares logs with the tree has no view, so it borrows that of the model's refinement.
  const candidates = property.kind === "refines" ? [property] : instance.properties.map(([, other]) => other);
  for (const one of candidates) {
    if (one.kind !== "refines") continue;
    const viewAt = (state: object): unknown => viewOf(instance, one, state);
    const views = [viewAt(steps.at(-2)?.after ?? first), viewAt(after)] as [AdoView, AdoView];
    const isOfAdo = isAdoSpecification(one.specification);
    if (!isOfAdo && !isCompanion(one) && !views.every(isAdoView)) continue;
    const [was, is] = views.map((view) => (isAdoView(view) ? view.rounds : []));
    const prefix = ownerPrefixIn(instance, approach, viewAt);
    const explanation = explainRefinement(why, { before: was!, after: is!, prefix });
    if (explanation === undefined || isAssumed) return explanation;
    const diagnosis =
      one === property && !isCompanion(one)
        ? diagnoseStep(why, views, companionNameOf(instance.properties, one))
        : blameView(why);
    return [...explanation, ...diagnosis];
  }
  return undefined;
}
