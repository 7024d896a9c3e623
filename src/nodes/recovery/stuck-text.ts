/** Tells what the nodes of a cluster that does not recover keep doing. */

import { showOwner } from "../../ado/ado-r.ts";
import { printDelivery, printLocal } from "../calls/values.ts";
import type { RecoveryAttempt } from "./attempt.ts";
import type { CalmInput } from "./calm-cluster.ts";

/** The most inputs that a line lists. */
const MAX_LISTED = 6;

/** A sentence, a line for each timer and request that still comes in the later half of the attempt, and a line for each node. */
export function stuckText({ cluster, opening, rounds }: RecoveryAttempt, down: readonly number[]): string {
  const { failed, up } = cluster;
  const when = `once faults stop${down.length === 0 ? "" : `, with ${down.map(showOwner).join(" and ")} down for good`}`;
  if (failed !== undefined) {
    const last = rounds
      .flat()
      .filter((given) => given.length > 0)
      .slice(-MAX_LISTED);
    const { failure } = cluster.localOf(failed)._host;
    const lines = last.length > 0 ? last.map(lineOf) : [`  ${listOf(opening.slice(-MAX_LISTED))}`];
    return [`${when}, ${showOwner(failed)} fails: ${failure}`, "before that:", ...lines].join("\n");
  }
  const late = rounds
    .slice(rounds.length >> 1)
    .flat()
    .filter((given) => given.length > 0);
  const latest = new Map(late.map((given) => [nameOf(given[0]!), given]));
  return [
    `${when}, no new request is committed and reaches all members that are up`,
    ...(opening.length === 0 ? [] : ["first:", `  ${listOf(opening)}`]),
    "the nodes keep doing this:",
    ...[...latest.keys()].sort().map((name) => lineOf(latest.get(name)!)),
    `after ${rounds.length} rounds:`,
    ...up.map((at) => `  ${showOwner(at)}: ${printLocal(cluster.localOf(at))}`),
  ].join("\n");
}

const nameOf = ({ at, input }: CalmInput): string =>
  `${showOwner(at)} ${input.kind === "timer" ? input.name : input.kind}`;

/** `n1 heartbeat: n1→n2 ping; n2→n1 pong` */
const lineOf = ([first, ...following]: readonly CalmInput[]): string =>
  `  ${nameOf(first!)}: ${listOf(following) || "reaches nobody"}`;

function listOf(inputs: readonly CalmInput[]): string {
  const print = ({ at, input }: CalmInput): string =>
    `${input.kind === "message" ? "" : `${showOwner(at)} `}${printDelivery(input)}`;
  const more = inputs.length > MAX_LISTED ? [`${inputs.length - MAX_LISTED} more`] : [];
  return [...inputs.slice(0, MAX_LISTED).map(print), ...more].join("; ");
}
