/**
 * Prepares partial-order reduction before a search. It observes on random walks how the model's steps depend on each
 * other, and tests that invariants declared stable really are. The search keeps observing, and restarts if it learns
 * more.
 */

import { hasBlackBoxes } from "../../modelling/model/black-box.ts";
import { type Instance, internedTypes, propertiesNamed } from "../../modelling/model/instance.ts";
import { type Always, isWitness, type Property } from "../../modelling/model/property.ts";
import { explore } from "./explore.ts";
import { type IndependenceObservations, StubbornSteps } from "./reduce/stubborn.ts";
import type { IdGroup } from "./reduce/symmetry.ts";
import { EnabledStepEnumerator } from "./steps/enabled-steps.ts";
import { PackedStateView } from "./steps/packed-view.ts";
import { packedInitialStatesOrNone, sampleStates, successorsUnlessThrown } from "./steps/sample.ts";

/** How many states are sampled. */
const SAMPLES = 1000;
/** The limits of a trial search, which adds observations before the real one. */
const STATES_TRIED = 20_000;
const BYTES_TRIED = 2 ** 28;
/** On a slow machine, or for a slow model, the trial ends earlier. */
const MAX_MILLISECONDS = 3000;
/** The most violations of a stable invariant whose steps are tested for a repair. */
const VIOLATIONS = 200;

/** The kinds of properties that rule out the reduction, with the words for them in the message. */
const NEED_ALL_STEPS = new Map<Property<unknown>["kind"], string>([
  ["step", "a property of steps"],
  ["atEnd", "a property of terminal states"],
  ...(["eventually", "leadsTo", "infinitelyOften", "stable"] as const).map(
    (kind) => [kind, "a liveness property"] as const,
  ),
]);

/** Partial-order reduction is not possible: the message says why. */
export class NoOrder extends Error {
  override readonly name = "NoOrder";
}

/**
 * Observes how the steps of a model depend on each other, for a search with these properties and interchangeable ids.
 * @throws NoOrder if a property is about steps, terminal states or liveness, or is wrongly declared stable.
 */
export function observeStepIndependence(
  instance: Instance,
  properties: readonly string[] = instance.defaultProperties,
  groups: readonly IdGroup[] = [],
  statesTried = STATES_TRIED,
): IndependenceObservations {
  const checked = propertiesNamed(instance, properties);
  const refusal = `${instance.model.name}: --reduce order is not possible`;
  if (hasBlackBoxes(instance))
    throw new NoOrder(`${refusal}: every step of black-box nodes passes through one observer`);
  for (const [name, { kind }] of checked) {
    const sort = NEED_ALL_STEPS.get(kind);
    if (sort !== undefined)
      throw new NoOrder(`${refusal} with ${name}, ${sort}; choose other properties with --property`);
  }
  const steps = new EnabledStepEnumerator(instance);
  const first = packedInitialStatesOrNone(instance);
  const states = [
    ...first.filter((state) => successorsUnlessThrown(steps, state)),
    ...sampleStates(steps, first, Math.min(SAMPLES, statesTried)),
  ];
  const stubborn = new StubbornSteps(instance, { groups });
  for (const state of states) {
    stubborn.moves.before.set(state);
    stubborn.list();
    const found = stepsIn(stubborn);
    stubborn.list();
    if (stepsIn(stubborn) !== found)
      throw new NoOrder(
        `${refusal}, as some action does something else when it is run again; make its body a function of the state and its parameters`,
      );
  }
  const view = new PackedStateView(instance);
  for (const [name, property] of checked) {
    if (isStable(property)) requireStable(instance, name, property, { states, steps, order: stubborn.order });
    else for (const state of states) look(property, view, state);
  }
  stubborn.addVisible(view.touched);
  // Search the first levels now, so that a discovery there does not restart a long search.
  const { order } = explore(instance, {
    properties,
    groups,
    order: stubborn.order,
    auditWork: 0,
    isTrusting: true,
    maxStates: statesTried,
    maxBytes: BYTES_TRIED,
    until: performance.now() + MAX_MILLISECONDS,
  });
  return order!;
}

function stepsIn({ moves: { before, count, found, after } }: StubbornSteps): string {
  return `${found.slice(0, count).join()} ${after.subarray(0, count * before.length).join()}`;
}

function isStable(property: Property<unknown>): property is Always<unknown> {
  return property.kind === "always" && property.isStable;
}

/** Evaluates a property on a state, so that the view records its reads. The search will report any exception. */
function look(property: Property<unknown>, view: PackedStateView, state: Int32Array): void {
  view.words.set(state);
  try {
    if (property.kind === "always")
      for (let part = 0; part < property.parts; part++) property.test(view.draft, part);
    else if (property.kind === "sometimes") isWitness(property, view.draft);
    else if (property.kind === "refines") property.view(view.draft);
  } catch {}
}

/**
 * Looks for a step that repairs a violation of a stable invariant. To get violating states, it also merges pairs of
 * sampled states by uniting their sets that only grow.
 * @throws NoOrder if it finds one
 */
function requireStable(
  instance: Instance,
  name: string,
  property: Always<unknown>,
  {
    states,
    steps,
    order,
  }: { states: readonly Int32Array[]; steps: EnabledStepEnumerator; order: IndependenceObservations },
): void {
  const view = new PackedStateView(instance);
  const { growing } = new StubbornSteps(instance, order);
  /** An exception counts as a violation only in a reachable state, since anything can be wrong in a merged one. */
  const isViolated = (state: Int32Array, part: number, isReal: boolean): boolean => {
    view.words.set(state);
    try {
      return property.test(view.draft, part) !== true;
    } catch {
      return isReal;
    }
  };
  let violations = 0;
  const check = (state: Int32Array, part: number, isReal: boolean): void => {
    if (violations >= VIOLATIONS || !isViolated(state, part, isReal)) return;
    violations++;
    const repair = successorsUnlessThrown(steps, state)?.find(
      ({ after }) => !isViolated(after, part, isReal),
    );
    if (repair === undefined) return;
    const { name: action } = instance.transitions[repair.action]!;
    throw new NoOrder(
      `${instance.model.name}: --reduce order is not possible with ${name}, which is declared stable, but a step by ${action} can repair a violation; declare it without isStable, or choose other properties with --property`,
    );
  };
  // A merged state might use up the room for interned values.
  const isInterned = internedTypes(instance).length > 0;
  for (const [i, state] of states.entries()) {
    const other = states[(i * 7919 + 1) % states.length]!;
    const both = state.map((word, at) => word | (other[at]! & growing[at]!));
    for (let part = 0; part < property.parts; part++) {
      check(state, part, true);
      if (!isInterned) check(both, part, false);
    }
  }
}
