/** What a verdict on black-box nodes also assumes if the run is not the one for which `nodeModel` has chosen the steps. */

import { ASSUMED, type RunChoice } from "../model/foreign-code.ts";
import { type Account, type System, vocabulary } from "../model/model.ts";
import type { ClusterRules } from "./steps/cluster.ts";
import type { Properties } from "./verify/own-properties.ts";

const ANSWERS_ARE_ASKED =
  "every answer has the id of a request that a client has made: others are ignored, and only no-trap objects to them";
const CRASHES_UNTOLD =
  "the crashes that this search leaves out do not matter: a wrapper must call `system(bounds, budgets)` with both arguments to get them all";
const WRAPPER_NEEDS_NO_MORE =
  "the steps and properties that a wrapper adds, replaces or removes need none of the runs that the search leaves out for those of `nodeModel`: with timers, requests, messages and faults that change no node, with a crash before a send or an answer, or that end while a send can still fail";

export const assumptionsOfRun = (world: ClusterRules, { properties, budgets }: RunChoice): string[] => [
  ...(world.requests.length > 0 && !properties.includes("no-trap") ? [ANSWERS_ARE_ASKED] : []),
  ...(budgets.crash && !world.canCrash ? [CRASHES_UNTOLD] : []),
];

/** The system of `nodeModel`, as it was before a wrapper could change it. */
export class OriginalSystem {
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
  accountWithin(wrapper: System<unknown>, accountWith: (added: Properties) => Account): Account | undefined {
    const added = Object.entries(propertiesOf(wrapper)).filter(([, one]) => !this.#others.has(one));
    if (wrapper === this.#system && added.length === 0 && this.#others.has(wrapper.account)) return undefined;
    const { vacuous, remarks } = accountWith(Object.fromEntries(added));
    return { vacuous, remarks: [...remarks, ASSUMED + WRAPPER_NEEDS_NO_MORE] };
  }
}

const stepsOf = ({ actions, faults }: System<unknown>): unknown[] =>
  Object.values({ ...actions, ...faults }).flatMap(({ body, parameters }) => [
    body,
    ...Object.values(parameters),
  ]);

const propertiesOf = ({ properties, extraProperties, invariant = {} }: System<unknown>): Properties => ({
  ...properties,
  ...extraProperties,
  ...Object.fromEntries(Object.entries(invariant).map(([name, test]) => [name, vocabulary.always(test)])),
});
