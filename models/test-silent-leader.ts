/** For tests: logs of a leader that stores what it invokes without saying so. */

import type { Known } from "../src/validate/mapping.ts";
import { logOf } from "../src/validate/test-cluster.ts";
import { type ValidateOptions, type Validation, validate } from "../src/validate/validate.ts";
import multiPaxos from "./protocols/multi-paxos.ts";

const logLength = (at: number, length: number) => (s: { nodes: { held: readonly string[] }[] }) =>
  s.nodes[at]!.held.length === length;
/** How the leader of a ballot is elected, and how long its log is then. */
export const elected = (ballot: number, length: number): Known[] => [
  { action: "startElection", with: { ballot } },
  { action: "promise", with: { message: { ballot }, at: 0 } },
  { action: "promise", with: { message: { ballot }, at: 1 } },
  { action: "becomeLeader", with: { ballot }, after: logLength(ballot - 1, length) },
];
/** What is told of 30 methods. */
export const methods = Array.from({ length: 30 }, (_, i): Known[] => [
  { action: "invoke", with: { ballot: 1 } },
  { action: "accept", with: { message: { index: i + 1 }, at: 2 } },
  { action: "answer", with: { ballot: 1 }, after: (s) => s.rounds[1].committed === i + 1 },
]).flat();
export const filledIn = (
  log: readonly Known[],
  options?: ValidateOptions,
): Pick<Validation, "verdict" | "filled"> => {
  const bounds = { ballots: 2, entries: 99 };
  return validate(
    multiPaxos,
    logOf(log),
    { event: (known) => known },
    { properties: [], bounds, ...options },
  );
};
