/** The abstract level of a trace. Its printed views, events, trees and violation all share one view of each state. */

import type { Instance } from "../../modelling/model/instance.ts";
import { plainDraftOf } from "../../modelling/model/plain.ts";
import {
  abstractViewAsJson,
  explainAbstractStep,
  type Property,
  type Refines,
  STUTTER_EXPLANATION,
} from "../../modelling/model/property.ts";
import { inferOwnerNamePrefix } from "../../specifications/refine/node-names.ts";
import { hasObserver, observedNodeTypeOf } from "../../specifications/refine/observer-parts.ts";

type Refinement = Refines<unknown, unknown>;

/** The cached views, by property and state. Plain states are immutable, so a view is valid for as long as its state lives. */
const views = new WeakMap<Refinement, WeakMap<object, unknown>>();

/** The abstract view of a plain state, computed on first use. */
export function abstractViewOf(instance: Instance, property: Refinement, state: object): unknown {
  const known = views.get(property) ?? new WeakMap();
  views.set(property, known);
  if (!known.has(state)) known.set(state, abstractViewAsJson(property, plainDraftOf(instance, { state })));
  return known.get(state);
}

/** The abstract view of a state, as printed lines. A specification may print one string instead, which is split. */
export function abstractViewLines(
  instance: Instance,
  property: Refinement,
  state: object,
): readonly string[] {
  const printed = property.specification.print(abstractViewOf(instance, property, state)) as
    | readonly string[]
    | string;
  return typeof printed === "string" ? printed.split("\n") : printed;
}

/** What the names of the ADO's owners begin with in the trace of a path. */
export function adoOwnerNamePrefix(
  instance: Instance,
  property: Property<unknown> | undefined,
  path: Parameters<typeof inferOwnerNamePrefix>[1],
): string {
  if (hasObserver(instance)) return observedNodeTypeOf(instance)?.prefix ?? "n";
  if (property?.kind !== "refines") return "n";
  return inferOwnerNamePrefix(instance, path, (state) => abstractViewOf(instance, property, state));
}

/** The events that explain a step; empty for a stutter and for a step that the specification rejects. */
export function refinementEventsOfStep(
  instance: Instance,
  property: Refinement,
  action: string,
  { before, after }: { before: object; after: object },
): readonly string[] {
  const { specification } = property;
  const [was, is] = [before, after].map((state) => abstractViewOf(instance, property, state));
  const explanation = explainAbstractStep(specification, was, is);
  const outcome = specification.outcomes?.[action];
  if (explanation === STUTTER_EXPLANATION && outcome !== undefined) return [outcome];
  return "events" in explanation ? explanation.events : [];
}
