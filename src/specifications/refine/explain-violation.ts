/** Puts the violation of a built-in rule into sentences, for the terminal and the page alike. */

import { companionPropertyName, isCompanionProperty } from "../../modelling/model/companions.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { plainDraftOf } from "../../modelling/model/plain.ts";
import { abstractViewAsJson, type Property } from "../../modelling/model/property.ts";
import type {
  AbstractViewProvider,
  SelfExplainingProperty,
  StepsToViolation,
} from "../../modelling/model/violation.ts";
import { type AdoView, isAdoView } from "./ado-view.ts";
import {
  adoViewMistakeAdvice,
  diagnoseObserverViolation,
  diagnoseRefusedStep,
  unledLogAdvice,
} from "./diagnosis.ts";
import { explainObserverViolation } from "./explain-objection.ts";
import { explainRefinementFailure } from "./explain-refinement.ts";
import { inferOwnerNamePrefix, replaceNodeNamePrefix } from "./node-names.ts";
import { hasObserver, observedNodeTypeOf, type StateWithObserver } from "./observer-parts.ts";
import { isAdoSpecification } from "./refines-ado.ts";

/**
 * Explains the violation of `property` at the end of `approach`, whose short reason is `why`. The result is meant to be spread
 * into a property's result. It is empty if the reason is in a model's own words.
 * @param viewOf lets a caller that caches abstract views supply them.
 */
export function explainViolation(
  instance: Instance,
  property: Property<unknown> & SelfExplainingProperty,
  why: string,
  approach: StepsToViolation,
  viewOf: AbstractViewProvider = (_, refinement, state) =>
    abstractViewAsJson(refinement, plainDraftOf(instance, { state })),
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
  viewOf: AbstractViewProvider,
): readonly string[] | undefined {
  const { first, steps, isAssumed } = approach;
  const after = steps.at(-1)?.after ?? first;
  if (hasObserver(instance) && Object.values((after as StateWithObserver).ado.wrong).includes(why)) {
    const hasAgreement = instance.properties.some(([name]) => name === "agreement");
    const { ado } = after as StateWithObserver;
    const diagnosis =
      property.kind === "refines"
        ? diagnoseObserverViolation(why, ado, hasAgreement)
        : unledLogAdvice(why, ado);
    return explainObserverViolation(why)
      ?.map((sentence) => replaceNodeNamePrefix(sentence, observedNodeTypeOf(instance)?.prefix))
      .concat(isAssumed ? [] : diagnosis);
  }
  // A property that compares logs with the tree has no view, so it borrows that of the model's refinement.
  const candidates = property.kind === "refines" ? [property] : instance.properties.map(([, other]) => other);
  for (const one of candidates) {
    if (one.kind !== "refines") continue;
    const viewAt = (state: object): unknown => viewOf(instance, one, state);
    const views = [viewAt(steps.at(-2)?.after ?? first), viewAt(after)] as [AdoView, AdoView];
    const isOfAdo = isAdoSpecification(one.specification);
    if (!isOfAdo && !isCompanionProperty(one) && !views.every(isAdoView)) continue;
    const [was, is] = views.map((view) => (isAdoView(view) ? view.rounds : []));
    const prefix = inferOwnerNamePrefix(instance, approach, viewAt);
    const explanation = explainRefinementFailure(why, { before: was!, after: is!, prefix });
    if (explanation === undefined || isAssumed) return explanation;
    const diagnosis =
      one === property && !isCompanionProperty(one)
        ? diagnoseRefusedStep(why, views, companionPropertyName(instance.properties, one))
        : adoViewMistakeAdvice(why);
    return [...explanation, ...diagnosis];
  }
  return undefined;
}
