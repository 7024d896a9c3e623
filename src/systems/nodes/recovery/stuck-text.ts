/** Tells what the nodes of a cluster that does not recover keep doing. */

import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { observedMembershipOf, showMembership } from "../../../specifications/refine/members.ts";
import { printAddressedInput, printLocalState } from "../calls/values.ts";
import type { RecoveryAttempt } from "./attempt.ts";
import type { FaultFreeCluster, InputAtNode } from "./calm-cluster.ts";
import type { FaultFreeRun, StimulusWithEnsuingInputs } from "./calm-run.ts";

/** The most inputs that a line lists. */
const MAX_LISTED = 6;
/** The most inputs of a loop that is shown. */
const MAX_LOOP = 24;
/** How many lost leaders are shown. */
const LAST_LEADERS = 3;

/** A sentence and the last inputs; `undefined` unless a node has failed. */
export function recoveryNodeFailureText(
  { cluster, opening, rounds }: FaultFreeRun,
  down: readonly number[],
): string | undefined {
  const { failed } = cluster;
  if (failed === undefined) return undefined;
  const last = rounds.flat().slice(-MAX_LISTED);
  const { failure } = cluster.localOf(failed)._host;
  const lines =
    last.length > 0 ? last.map((turn) => lineOf(turn)) : [`  ${listOf(opening.slice(-MAX_LISTED))}`];
  return [`${whenWith(down)}, ${roundOwnerText(failed)} fails: ${failure}`, "before that:", ...lines].join(
    "\n",
  );
}

/**
 * A sentence, a line for each timer and request of the cycle, and a line for each node. Without a cycle, the later half of the attempt
 * takes its place.
 */
export function stuckRecoveryText(attempt: RecoveryAttempt, down: readonly number[]): string {
  const { cluster, opening, rounds, cycle } = attempt;
  const late = rounds.slice(cycle?.from ?? rounds.length >> 1).flat();
  const latest = new Map(late.map((turn) => [nameOf(turn.stimulus), turn]));
  const loop = cluster.isSilent ? [] : loopAtEndOf(late.at(-1)?.given ?? []);
  return [
    `${whenWith(down)}, ${whatLacks(attempt)}`,
    ...(opening.length === 0 ? [] : ["first:", `  ${listOf(opening)}`]),
    "the nodes keep doing this:",
    ...[...latest.keys()].sort().map((name) => lineOf(latest.get(name)!, loop)),
    ...(loop.length === 0 ? [] : ["meanwhile these go round and round, without any timer:"]),
    ...loop.map((one) => `  ${printInput(one)}`),
    cycle
      ? "that brings every node back to exactly this state, so it never ends:"
      : `after ${rounds.length} rounds:`,
    ...nodeLines(cluster),
  ].join("\n");
}

/** A sentence, the last rounds, a line for each leader that they lose, and a line for each node. */
export function deposedLeadersText({ cluster, rounds }: FaultFreeRun, down: readonly number[]): string {
  const { deposed } = cluster;
  return [
    `${whenWith(down)}, the cluster keeps no leader: it loses ${deposed.length} in a row while all timers run equally fast`,
    "the nodes keep doing this:",
    ...rounds
      .flat()
      .slice(-MAX_LISTED)
      .map((turn) => lineOf(turn)),
    "the last leaders step down at these inputs:",
    ...deposed
      .slice(-LAST_LEADERS)
      .map((one) => `  ${roundOwnerText(one.at)} in term ${one.term}: ${printInput(one)}`),
    `after ${rounds.length} rounds:`,
    ...nodeLines(cluster),
  ].join("\n");
}

const whenWith = (down: readonly number[]): string =>
  `once faults stop${down.length === 0 ? "" : `, with ${down.map(roundOwnerText).join(" and ")} down for good`}`;

function whatLacks({ cluster, stillJoint }: RecoveryAttempt): string {
  const members = stillJoint === undefined ? undefined : observedMembershipOf(cluster.localOf(stillJoint));
  if (members?.outgoing === undefined)
    return "no new request is committed and reaches all members that are up";
  return `a new request is committed, but the change of members does not end: ${roundOwnerText(stillJoint!)} stays in ${showMembership(members)}`;
}

const nodeLines = (cluster: FaultFreeCluster): string[] =>
  cluster.up.map((at) => `  ${roundOwnerText(at)}: ${printLocalState(cluster.localOf(at))}`);

const areEqual = (one: InputAtNode, other: InputAtNode): boolean =>
  one.at === other.at && one.input === other.input;

/** The inputs that come again and again in the later half of these, each once. */
function loopAtEndOf(given: readonly InputAtNode[]): readonly InputAtNode[] {
  const late = given.slice(given.length >> 1);
  const firsts = late.filter((one) => late.find((other) => areEqual(one, other)) === one);
  const loop = firsts.filter((one) => late.filter((other) => areEqual(one, other)).length > 2);
  return loop.length <= MAX_LOOP ? loop : [];
}

const nameOf = ({ at, input }: InputAtNode): string =>
  `${roundOwnerText(at)} ${input.kind === "timer" ? input.name : input.kind}`;

/** `n1 heartbeat: n1→n2 ping; n2→n1 pong`, without the inputs of the loop. */
function lineOf({ stimulus, given }: StimulusWithEnsuingInputs, loop: readonly InputAtNode[] = []): string {
  const following = given.filter((one) => one !== stimulus && !loop.some((other) => areEqual(one, other)));
  return `  ${nameOf(stimulus)}: ${listOf(following) || (loop.length > 0 ? "nothing new" : "reaches nobody")}`;
}

const printInput = ({ at, input }: InputAtNode): string =>
  `${input.kind === "message" ? "" : `${roundOwnerText(at)} `}${printAddressedInput(input)}`;

function listOf(inputs: readonly InputAtNode[]): string {
  const more = inputs.length > MAX_LISTED ? [`${inputs.length - MAX_LISTED} more`] : [];
  return [...inputs.slice(0, MAX_LISTED).map(printInput), ...more].join("; ");
}
