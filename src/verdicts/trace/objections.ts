/** Reads the observer's objections in the states of a trace. */

import { type Instance, systemOf } from "../../modelling/model/instance.ts";
import { replaceNodeNamePrefix } from "../../specifications/refine/node-names.ts";
import {
  hasObserver,
  observedNodeTypeOf,
  type StateWithObserver,
} from "../../specifications/refine/observer-parts.ts";

/** `property: reason` if the step into this state violates a property of the observer, whether or not the run checks it. */
export function observerViolationIn(instance: Instance, state: object): string | undefined {
  if (!hasObserver(instance)) return undefined;
  // The observer also objects for properties that the model has left out. Those objections are not reported.
  const properties = systemOf(instance)?.properties ?? {};
  const found = Object.entries((state as StateWithObserver).ado.wrong).findLast(
    ([name]) => name in properties,
  );
  return found && replaceNodeNamePrefix(found.join(": "), observedNodeTypeOf(instance)?.prefix);
}

/** A state without the wording of its objections, which differs between versions. */
export function stripViolationReasons(instance: Instance, state: object): object {
  const { ado } = state as Partial<StateWithObserver>;
  if (!hasObserver(instance) || !ado?.wrong) return state;
  return { ...state, ado: { ...ado, wrong: Object.keys(ado.wrong).sort() } };
}
