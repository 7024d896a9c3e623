/** Validates the option `recovery`, and makes the plan of the test from it. */

import { noSuchFieldError } from "../../modelling/schema/drafts/errors.ts";
import { toPlainJsonValue } from "../../modelling/schema/plain/json.ts";
import { largerQuorumSize, majorityOf } from "../../specifications/refine/members.ts";
import { optionValueAtBounds } from "./at-bounds.ts";
import type { NodeOptions } from "./node-options.ts";
import type { RecoveryCheckSettings } from "./recovery/plan.ts";

/** Each set of nodes that may be down is tried. */
const MAX_NODES = 9;
const FIELDS = ["elects", "keepsAlive", "request", "leavesJoint"];

/** `undefined` if the model does not ask for `recovers`.  @throws TypeError */
export function recoveryCheckSettingsOf(
  options: NodeOptions,
  bounds: { readonly [name: string]: number },
): RecoveryCheckSettings | undefined {
  const { name, timers = {}, quorum = majorityOf, requests = (id) => [`r${id}`] } = options;
  const recovery = optionValueAtBounds(options.recovery, bounds);
  if (!recovery) return undefined;
  const stray = Object.keys(recovery).find((field) => !FIELDS.includes(field));
  if (stray !== undefined) throw noSuchFieldError(name, stray, "recovery", FIELDS);
  if (bounds.nodes! > MAX_NODES) throw new RangeError(`${name}: recovers takes at most ${MAX_NODES} nodes`);
  const timersOf = (field: "elects" | "keepsAlive"): string[] => {
    if (recovery[field] === undefined)
      throw new TypeError(
        `${name}: recovery must name its timers, as in { elects: "election", keepsAlive: "heartbeat" }`,
      );
    return known(recovery[field]);
  };
  const known = (given: string | readonly string[]): string[] => {
    const names = [given].flat();
    const unknown = names.find((timer) => !Object.hasOwn(timers, timer));
    if (unknown !== undefined) throw noSuchFieldError(name, unknown, "the timers", Object.keys(timers));
    return names;
  };
  const { leavesJoint = false } = recovery;
  return {
    elects: timersOf("elects"),
    keepsAlive: timersOf("keepsAlive"),
    leavesJoint: leavesJoint === false ? undefined : known(leavesJoint === true ? [] : leavesJoint),
    firstId: (bounds.request ?? 0) + 1,
    request(id) {
      const request = recovery.request
        ? recovery.request(id)
        : optionValueAtBounds((own) => requests(id, own), bounds)?.[0];
      if (request === undefined)
        throw new TypeError(`${name}: recovers needs a write with the id ${id}: give recovery.request`);
      return toPlainJsonValue(request, "the request of recovery");
    },
    needed: largerQuorumSize(quorum),
    keepsMessages: options.network === "channels",
  };
}
