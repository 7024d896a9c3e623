/** Outcomes that the instances of one thread share, so that a search at other bounds need not repeat the calls of earlier ones. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import type { Host, Json, PointFault } from "../hosts/host.ts";
import type { NodeCallResult } from "./outcome.ts";
import { type AddressedInput, type LocalState, toHostInput } from "./values.ts";

/** When a thread has so many outcomes, it drops them all. */
const MAX_OUTCOMES = 2 ** 18;

/**
 * By host, then by the number of nodes and their settings, then by local state and input. They are kept as JSON, since a sweep
 * collects garbage often, and the collector need not look into a text.
 */
const outcomes = new Map<Host, Map<string, Map<string, string>>>();
let size = 0;

/** Returns a known outcome of a call, or else runs it. */
export type MemoizedNodeCallRunner = (
  local: LocalState,
  input: AddressedInput,
  run: () => NodeCallResult,
) => NodeCallResult;

export function sharedCallCache(nodes: {
  readonly host: Host;
  readonly count: number;
  readonly settings: Json;
  readonly pointFaults: readonly PointFault[];
}): MemoizedNodeCallRunner {
  const setup = JSON.stringify([nodes.count, nodes.settings, nodes.pointFaults]);
  return (local, input, run) => {
    if (size > MAX_OUTCOMES) {
      outcomes.clear();
      size = 0;
    }
    const ofHost = getOrCreate(outcomes, nodes.host, () => new Map());
    const known = getOrCreate(ofHost, setup, () => new Map<string, string>());
    const key = JSON.stringify([local._host, toHostInput(input)]);
    const text = known.get(key);
    foreignCodeCallHooks.onCall(0);
    if (text !== undefined) return JSON.parse(text);
    const report = run();
    known.set(key, JSON.stringify(report));
    size++;
    return report;
  };
}
