/** What a verdict on black-box nodes also assumes if the run is not the one for which `nodeModel` has chosen the steps. */

import type { RunChoice } from "../model/foreign-code.ts";
import { assumptionsAmong } from "../model/foreign-code.ts";
import type { System } from "../model/model.ts";
import type { World } from "./steps/cluster.ts";

const ANSWERS_ARE_ASKED =
  "every answer has the id of a request that a client has made: others are ignored, and only no-trap objects to them";
const CRASHES_UNTOLD =
  "the crashes that this search leaves out do not matter: a wrapper must call `system(bounds, budgets)` with both arguments to get them all";
const WRAPPER_NEEDS_NO_MORE =
  "the steps and properties that a wrapper adds or replaces need none of the crashes, timers and messages that the search leaves out for those of `nodeModel`";

/** @param made the system of `nodeModel`, before anybody could change it */
export function assumptionsOfRuns(world: World, made: System<unknown>): (run: RunChoice) => string[] {
  const [parts, { account }] = [new Set(partsOf(made)), made];
  return ({ properties, budgets, system, isComplete }) => [
    ...(world.requests.length > 0 && !properties.includes("no-trap") ? [ANSWERS_ARE_ASKED] : []),
    ...(budgets.crash && !world.canCrash ? [CRASHES_UNTOLD] : []),
    ...(system === made && partsOf(made).every((one) => parts.has(one)) ? [] : [WRAPPER_NEEDS_NO_MORE]),
    ...(isComplete && system?.account !== account ? assumptionsAmong(account!({}).remarks ?? []) : []),
  ];
}

function partsOf({
  init,
  actions,
  faults,
  properties,
  extraProperties,
  invariant,
}: System<unknown>): unknown[] {
  return [
    init,
    ...[actions, faults, properties, extraProperties, invariant].flatMap((part) => Object.values(part ?? {})),
  ];
}
