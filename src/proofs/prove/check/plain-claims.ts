/** The claims of a proof on plain states, as a search decides them. They have the names that `system/claims.ts` gives them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { ReusableDraft } from "../../../modelling/model/plain.ts";
import {
  abstractViewAsJson,
  explainAbstractStep,
  type Refines,
  type SafetyProperty,
} from "../../../modelling/model/property.ts";
import {
  checkAbstractStep,
  checkInitialAbstractView,
  violationReasonAt,
} from "../../../modelling/model/violation.ts";
import type { AdoView } from "../../../specifications/refine/ado-view.ts";
import { adoOptionsOf, type RefinesAdoOptions } from "../../../specifications/refine/refines-ado.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import * as rules from "../ado/rules.ts";

/** The tests may throw. */
export interface ConcreteClaimTests {
  readonly states: Map<string, (state: object) => boolean>;
  /** A first state has none before it. */
  readonly steps: Map<string, (before: object | undefined, after: object) => boolean>;
  /** The claims about states that follow from those about steps. */
  readonly theorems: Set<string>;
  /** The claims about steps that say nothing of first states. */
  readonly ofLaterSteps: Set<string>;
}

export function concreteClaimTests(
  instance: Instance,
  { conjuncts, properties }: ProofScope,
): ConcreteClaimTests {
  const claims: ConcreteClaimTests = {
    states: new Map(),
    steps: new Map(),
    theorems: new Set(),
    ofLaterSteps: new Set(),
  };
  for (const [name, one] of propertiesNamed(instance, [...conjuncts, ...properties])) {
    const property = one as SafetyProperty<unknown>;
    const holds = (before: object | undefined, after: object): boolean =>
      violationReasonAt(instance, property, { before, after }) === undefined;
    if (property.kind === "refines") addRefinement(claims, name, property, instance);
    else if (property.kind === "step") claims.steps.set(name, holds);
    else claims.states.set(name, (state) => holds(undefined, state));
    if (property.kind === "step") claims.ofLaterSteps.add(name);
  }
  return claims;
}

function addRefinement(
  claims: ConcreteClaimTests,
  name: string,
  property: Refines<unknown, unknown>,
  instance: Instance,
): void {
  const { specification } = property;
  const stage = new ReusableDraft(instance);
  const views = new WeakMap<object, unknown[]>();
  const view = (state: object): unknown =>
    getOrCreate(views, state, () => [abstractViewAsJson(property, stage.show(state))])[0];
  claims.steps.set(`${name}/view`, (_, after) => {
    view(after);
    return true;
  });
  const options = adoOptionsOf(specification);
  if (options !== undefined) {
    addRules(claims, name, view as (state: object) => AdoView, options);
    return;
  }
  const { invariant: _, ...rest } = specification;
  const steps = { ...rest, initial: (first: unknown) => specification.initial(first) };
  if (specification.invariant !== undefined)
    claims.states.set(
      `${name}/invariant`,
      (state) => "events" in checkAbstractStep(specification, view(state), view(state)),
    );
  claims.steps.set(name, (before, after) =>
    before === undefined
      ? checkInitialAbstractView(steps, view(after)) === undefined
      : "events" in explainAbstractStep(specification, view(before), view(after)),
  );
}

function addRules(
  claims: ConcreteClaimTests,
  name: string,
  view: (state: object) => AdoView,
  options: RefinesAdoOptions,
): void {
  const { states, steps } = claims;
  const theorems = {
    form: rules.areRoundsWellFormed,
    order: rules.areParentRoundsEarlier,
    tree: rules.isRoundTree,
    safety: rules.areCommitsAdopted,
  };
  for (const [part, test] of Object.entries(theorems)) {
    states.set(`${name}/${part}`, (state) => test(view(state).rounds));
    claims.theorems.add(`${name}/${part}`);
  }
  states.set(`${name}/answers`, (state) => rules.areClientAnswersCorrect(view(state), options));
  steps.set(`${name}/rounds`, (before, after) => {
    const { rounds } = view(after);
    if (before === undefined) return rounds.length === 0;
    return (
      rules.areRoundsWellFormed(rounds) &&
      rounds.every(({ round }, i) => i === 0 || rounds[i - 1]!.round < round)
    );
  });
  const guards = {
    history: rules.preservesRoundHistory,
    pull: rules.areAdoPullsAllowed,
    push: rules.areAdoPushesAllowed,
  };
  for (const [part, test] of Object.entries(guards)) {
    steps.set(`${name}/${part}`, (before, after) => test(view(before!).rounds, view(after).rounds, options));
    claims.ofLaterSteps.add(`${name}/${part}`);
  }
}
