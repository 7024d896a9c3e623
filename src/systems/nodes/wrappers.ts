/** What a verdict on black-box nodes also assumes if the run is not the one for which `nodeModel` has chosen the steps. */

import { assumptionText } from "../../base/explanations/assumptions.ts";
import { ASSUMPTION_PREFIX, type CheckedRunScope } from "../../modelling/model/foreign-code.ts";
import type { ModelRunRemarks, System } from "../../modelling/model/model.ts";
import { modelBuilderFunctions } from "../../modelling/model/vocabulary.ts";
import type { ClusterEnvironment } from "./steps/cluster-rules.ts";
import type { ClusterProperties } from "./verify/own-properties.ts";

export const assumptionsOfRun = (
  rules: ClusterEnvironment,
  { properties, budgets }: CheckedRunScope,
): string[] => [
  ...(rules.requests.length > 0 && !properties.includes("no-trap")
    ? [assumptionText("unasked-answers")]
    : []),
  ...(budgets.crash && !rules.canCrash ? [assumptionText("wrapper-crashes")] : []),
];

/** The system of `nodeModel`, as it was before a wrapper could change it. */
export class UnwrappedNodeSystem {
  readonly #system: System<unknown>;
  readonly #steps: readonly unknown[];
  readonly #others: ReadonlySet<unknown>;

  constructor(system: System<unknown>) {
    this.#system = system;
    this.#steps = stepsOf(system);
    this.#others = new Set([system.account, ...Object.values(propertiesOf(system))]);
  }

  /** @throws TypeError if its steps were changed in place, which a search on packed states would not see */
  requireSameSteps(): void {
    const now = stepsOf(this.#system);
    if (now.length !== this.#steps.length || now.some((one, i) => one !== this.#steps[i]))
      throw new TypeError(
        "a wrapper changes the steps of a library in place: return a copy, as in { ...system, actions }",
      );
  }

  /** @param accountWith gets the properties that the wrapper adds or replaces */
  accountWithin(
    wrapper: System<unknown>,
    accountWith: (added: ClusterProperties) => ModelRunRemarks,
  ): ModelRunRemarks | undefined {
    const added = Object.entries(propertiesOf(wrapper)).filter(([, one]) => !this.#others.has(one));
    if (wrapper === this.#system && added.length === 0 && this.#others.has(wrapper.account)) return undefined;
    const { vacuous, remarks } = accountWith(Object.fromEntries(added));
    return { vacuous, remarks: [...remarks, ASSUMPTION_PREFIX + assumptionText("wrapper-runs")] };
  }
}

const stepsOf = ({ actions, faults }: System<unknown>): unknown[] =>
  Object.values({ ...actions, ...faults }).flatMap(({ body, parameters }) => [
    body,
    ...Object.values(parameters),
  ]);

const propertiesOf = ({
  properties,
  extraProperties,
  invariant = {},
}: System<unknown>): ClusterProperties => ({
  ...properties,
  ...extraProperties,
  ...Object.fromEntries(
    Object.entries(invariant).map(([name, test]) => [name, modelBuilderFunctions.always(test)]),
  ),
});
