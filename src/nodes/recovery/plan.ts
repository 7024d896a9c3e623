/** What the test of `recovers` needs to know of a model at given bounds. */

import { majorityOf } from "../../refine/members.ts";
import { noField } from "../../schema/drafts/errors.ts";
import { asJson } from "../../schema/plain/json.ts";
import type { Json } from "../hosts/host.ts";
import { atBounds } from "../node-bounds.ts";
import type { NodeOptions } from "../node-options.ts";

export interface Plan {
  readonly elects: readonly string[];
  readonly keepsAlive: readonly string[];
  /** The first id that no request of the search has. */
  readonly firstId: number;
  request(id: number): Json;
  /** How many of so many voters must be up, both to elect and to commit. */
  needed(voters: number): number;
  /** Whether the messages that are under way arrive. Only channels promise that. */
  readonly keepsMessages: boolean;
}

/** Each set of nodes that may be down is tried. */
const MAX_NODES = 9;
const FIELDS = ["elects", "keepsAlive", "request"];

/** `undefined` if the model does not ask for `recovers`.  @throws TypeError */
export function planOf(options: NodeOptions, bounds: { readonly [name: string]: number }): Plan | undefined {
  const { name, timers = {}, quorum = majorityOf, requests = (id) => [`r${id}`] } = options;
  const recovery = atBounds(options.recovery, bounds);
  if (!recovery) return undefined;
  const stray = Object.keys(recovery).find((field) => !FIELDS.includes(field));
  if (stray !== undefined) throw noField(name, stray, "recovery", FIELDS);
  if (bounds.nodes! > MAX_NODES) throw new RangeError(`${name}: recovers takes at most ${MAX_NODES} nodes`);
  const timersOf = (field: "elects" | "keepsAlive"): string[] => {
    if (recovery[field] === undefined)
      throw new TypeError(
        `${name}: recovery must name its timers, as in { elects: "election", keepsAlive: "heartbeat" }`,
      );
    const names = [recovery[field]].flat();
    const unknown = names.find((timer) => !Object.hasOwn(timers, timer));
    if (unknown !== undefined) throw noField(name, unknown, "the timers", Object.keys(timers));
    return names;
  };
  return {
    elects: timersOf("elects"),
    keepsAlive: timersOf("keepsAlive"),
    firstId: (bounds.request ?? 0) + 1,
    request(id) {
      const request = recovery.request ? recovery.request(id) : requests(id, bounds)?.[0];
      if (request === undefined)
        throw new TypeError(`${name}: recovers needs a write with the id ${id}: give recovery.request`);
      return asJson(request, "the request of recovery");
    },
    needed: (voters) => Math.max(quorum(voters), voters + 1 - quorum(voters)),
    keepsMessages: options.network === "channels",
  };
}

export const recoveryAssumption = ({ keepsMessages }: Plan): string =>
  `for recovers, a bounded test from each state: faults stop, messages under way ${keepsMessages ? "arrive" : "are lost"}, all later ones arrive in order, and nodes that hear no leader time out one at a time`;
