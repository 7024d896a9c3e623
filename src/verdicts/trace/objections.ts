/** Reads the observer's objections in the states of a trace. */

import { type Instance, systemOf } from "../../modelling/model/instance.ts";
import { renameNodes } from "../../specifications/refine/node-names.ts";
import {
  type HasObserver,
  hasObserver,
  observedNodesOf,
} from "../../specifications/refine/observer-parts.ts";

/** `property: reason` if the step into this state violates a property of the observer, whether or not the run checks it. */
export function objectionIn(instance: Instance, state: object): string | undefined {
  if (!hasObserver(instance)) return undefined;
  // The observer also objects for properties that the model has left out. Those objections are not reported.
  const properties = systemOf(instance)?.properties ?? {};
  const found = Object.entries((state as HasObserver).ado.wrong).findLast(([name]) => name in properties);
  return found && renameNodes(found.join(": "), observedNodesOf(instance)?.prefix);
}

/** A state without the wording of its objections, which differs between versions. */
export function withoutReasons(instance: Instance, state: object): object {
  const { ado } = state as Partial<HasObserver>;
  if (!hasObserver(instance) || !ado?.wrong) return state;
  return { ...state, ado: { ...ado, wrong: Object.keys(ado.wrong).sort() } };
}
