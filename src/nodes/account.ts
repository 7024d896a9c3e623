/** Words what a verdict on black-box nodes rests on: the runs that it leaves out, and its assumptions. */

import { ASSUMED } from "../model/foreign-code.ts";
import type { Account } from "../model/model.ts";
import { isOfProgress } from "../model/property.ts";
import { REACCEPTS } from "../refine/assumed.ts";
import { majorityOf, membersOf } from "../refine/members.ts";
import type { Nodes } from "./calls/calls.ts";
import type { Local } from "./calls/values.ts";
import { ANY_FIELD } from "./fields-read.ts";
import { lostInPrinting, misprintedIn } from "./hosts/exact-json.ts";
import { DUMP_IS_WHOLE } from "./hosts/host.ts";
import { misspeltFields } from "./misspelt-fields.ts";
import { type Plan, recoveryAssumption } from "./recovery/plan.ts";
import type { RunningNodes } from "./running-nodes.ts";
import type { ClusterRules } from "./steps/cluster.ts";
import { deviationsRemark } from "./steps/deviations.ts";
import { NEVER_PREPARED, scriptRemark } from "./steps/preparation.ts";
import { blindSpots } from "./verify/blind-spots.ts";
import type { Properties } from "./verify/own-properties.ts";
import { unobservedFields } from "./verify/unobserved-fields.ts";
import { showsOnlyNoOps, whyRequestsAreUnseen } from "./verify/unseen-requests.ts";

const SYMMETRIC =
  "the nodes differ only in their numbers, and no code, request or property names one, depends on their order in a tie or a loop, or computes with them other than to go round the ring, so the first timer may as well fire at n1";
const RECOVERS_IN_ANY_ORDER =
  "the test of recovers, which goes through the nodes by their numbers, would end alike if it began at another";
const SAME_TWICE =
  "a node does the same whenever it gets the same inputs: no order of a hash map, clock, random number or thread has a say";
const REQUESTS_IN_ORDER =
  "a node takes each request once, except by the fault resend, and before the next one is made: none is overtaken or lost, not even by a crash before its first effect";
const ALL_GOES_ON =
  "for properties of progress and of the end, every message arrives, even across a crash, except by the fault lose; crashed nodes restart, jobs finish, and timers fire and requests come while their bounds last, of which one that changes nothing uses none";
const SHOWN_BEFORE_CRASH =
  "for these properties, a call counts as finished and observed once its last effect has happened, and storing the same value again is no effect";
const REPEATED_FOR_EVER =
  "for these properties, the network repeats every message for ever, so a node that fails to send one again goes unnoticed: the network `bags` would show that";
const REPEATED_UNTIL_QUIET =
  "during the script, the network repeats every message until no copy changes anything";
const STARTS_AT_ONCE =
  "the model's own properties need no state in which a node is down or has yet to start: a start, with all that it sends and answers, may be part of the crash or of the first state";
const CHANGES_NEED_MORE =
  "while the voters change, a commit needs as many of them as an election: Adore's R1 is not tested for smaller quorums";
const NODES_AS_SHOWN =
  "the model's own properties expect observations as traces show them: keys are sorted, members are sorted and listed once, a log entry has only term and value, which is null for a no-op, a built-in field that is null is absent, and a node that is down has no fields; but each also has a field `_host`, so none is empty or equals another";
const READ_AS_WRITTEN =
  "the model's own properties, which are not audited, misspell no field, and compare the contents of arrays and objects with `equal`: `===`, `includes` and a `Set` may take equal ones for different";
const OBJECT_IS_PURE =
  "the `object` changes nothing in place, has different keys for states that act differently, compares the contents of arrays and objects and not their identity or the order of their keys, need not tell a result of `undefined` from `null`, and is right in its `partition` and `isReadOnly` if it has them";
const STEPS_AS_TAKEN =
  "the model's own properties of steps accept an input that changes nothing, and a crash within a call if they accept the call and then the crash";
const FIRST_RESULTS =
  "the model's own properties need only the first two different results of a request, with sorted keys: an answer that comes twice is listed once, one of `undefined` is `null`, and a request has no fields but `request`, `after` and `results`";
const NETWORK_UNREAD =
  "the model's own properties do not look into the network, which lacks ignored messages";
const COUNTS_UNREAD =
  "the model's own properties read neither `used` nor `spent`, which lack the timers and faults that change nothing";
const OBSERVED_BETWEEN_CALLS =
  "observing, dumping or describing a node and its messages changes nothing, and no leadership, commit or other observed value comes and goes within one call";
const LACKS_NOTHING = "the fields that observations lack, at times or always, would violate no property";
const ONLY_NO_OPS = "all log entries are no-ops, as the observations say: none shows a value";
const STORES_LAST =
  "each store is atomic, and durable at once, and a node needs neither the order of its keys nor to tell a stored null from a missing key";
const JOBS_IN_ORDER =
  "the jobs and writes of one queue finish in the order in which they began, none finishes during a call, and none outlasts a crash";
const LATEST_SEND_FAILS =
  "a node hears only that its latest send to a peer has failed, among those that can fail, and never that an earlier one has";
const FAILED_SEND_ARRIVES = "a send that is reported as failed still arrives, except by the fault lose";
const OF_NETWORK = {
  bags: ["the network repeats no message, except by the fault duplicate"],
  channels: [
    "messages keep their order, and none is repeated or lost, even in a crash, except by the faults duplicate and lose, which take the first message of a channel; a copy comes right behind its original",
  ],
  messages: [],
};

/** What is known of a run before its search. */
export interface RunFacts {
  /** The assumptions of the host. */
  readonly ofHost: readonly string[];
  readonly canSendsFail: boolean;
  readonly recovery: Plan | undefined;
  /** Whether the model has further bounds, and no `settings` to pass them on. */
  readonly hasUntoldBounds: boolean;
  /** Whether the model has requests, at any bounds. */
  readonly hasClients: boolean;
  /** The model's own properties, and the fields that they read. */
  readonly own: Properties;
  readonly read: ReadonlySet<string>;
  /** The built-in properties whose names the model has taken, and the others. */
  readonly replaced: readonly string[];
  readonly kept: readonly string[];
  /** The optional bounds that are 0. */
  readonly off: readonly string[];
}

const when = (applies: boolean | undefined, ...assumptions: string[]): string[] =>
  applies ? assumptions : [];

/** What the search assumes whatever its host, and whatever the nodes do. */
function assumptionsOf({ host, count, settings }: Nodes, world: ClusterRules, given: RunFacts): string[] {
  const { canSendsFail, recovery, read, own, hasUntoldBounds } = given;
  const seesSteps = Object.values(own).some(({ kind }) => kind === "step" || kind === "refines");
  const seesProgress = Object.values(own).some(isOfProgress);
  const seesRequests = [...read].some((name) => name !== "nodes");
  return [
    ...when(!host.isDeterministic, SAME_TWICE),
    OBSERVED_BETWEEN_CALLS,
    ...OF_NETWORK[world.network],
    ...when(world.canCrash, STORES_LAST),
    ...when(world.script.length > 0 && world.network === "messages", REPEATED_UNTIL_QUIET),
    ...when(seesSteps, STEPS_AS_TAKEN),
    ...when(world.queues.length > 0, JOBS_IN_ORDER),
    ...when(canSendsFail, LATEST_SEND_FAILS),
    ...when(canSendsFail && world.network === "channels", FAILED_SEND_ARRIVES),
    ...(recovery ? [recoveryAssumption(recovery)] : []),
    ...when(world.requests.length > 0, REQUESTS_IN_ORDER),
    ...when(seesProgress, ALL_GOES_ON),
    ...when(seesProgress && world.canCrash, SHOWN_BEFORE_CRASH),
    ...when(seesProgress && world.network === "messages", REPEATED_FOR_EVER),
    ...settingsAssumptions(Object.keys(Object(settings)), hasUntoldBounds),
    ...misprintedIn([settings, world.requests]).map(
      (digits) => `a number in the settings or requests may be read as ${digits}`,
    ),
    ...lostInPrinting([settings, world.requests]).map(
      (lost) => `it does not matter that JSON leaves ${lost} out of the settings and requests`,
    ),
    ...quorumAssumptions(world, count),
    ...when(world.reaccepts, REACCEPTS),
    ...when(read.has(ANY_FIELD) || read.has("nodes"), NODES_AS_SHOWN),
    ...when(read.size > 0, STARTS_AT_ONCE, READ_AS_WRITTEN),
    ...when(seesRequests && world.requests.length > 0, FIRST_RESULTS),
    ...when(read.has(ANY_FIELD) && !world.isEveryMessageDue, NETWORK_UNREAD),
    ...when(read.has(ANY_FIELD) && !world.isEveryStepCounted, COUNTS_UNREAD),
  ];
}

/** A feature that a bound should switch on stays off if its setting is missing or misspelt. */
function settingsAssumptions(names: readonly string[], hasUntoldBounds: boolean): string[] {
  const ways =
    "the nodes need no bound or variable of the model but what the host's options and the requests give them";
  if (names.length > 0) return [`${ways}, and what they read by exactly these names: ${names.join(", ")}`];
  return hasUntoldBounds ? [`${ways}, since the option \`settings\` is missing`] : [];
}

/** @throws TypeError unless the quorum is a number */
export function requireQuorum({ quorum }: ClusterRules, nodes: number): number {
  const size = quorum(nodes);
  if (!Number.isFinite(size))
    throw new TypeError(`quorum(${nodes}) is ${size}, and must say how many of these nodes are a quorum`);
  return size;
}

function quorumAssumptions(world: ClusterRules, nodes: number): string[] {
  const size = requireQuorum(world, nodes);
  return size < majorityOf(nodes)
    ? [`it is enough that ${size} of ${nodes} nodes hold a committed entry`]
    : [];
}

/** How many voters the observed configurations have, where that is not all nodes. */
function otherSizesOf(reached: readonly Local[], count: number): number[] {
  const sizes = reached.map((local) => membersOf(local)?.voters.length ?? 0);
  return [...new Set(sizes)].filter((size) => size > 0 && size !== count).sort((a, b) => a - b);
}

const inputsRemark = (most: number): string =>
  `only runs with at most ${most} of all timers, requests and failed sends together`;

/** Clients ask in the order of their ids. */
function requestsRemarks({ requests }: ClusterRules): string[] {
  const id = requests.findIndex((choices) => choices.length === 0) + 1;
  const blocksOthers = id > 0 && requests.slice(id).some((choices) => choices.length > 0);
  return blocksOthers
    ? [`only runs without the requests from ${id} on, since \`requests(${id})\` is empty`]
    : [];
}

export function accountOf(nodes: RunningNodes, world: ClusterRules, given: RunFacts): Account {
  const { ofHost, replaced, kept, off, read, hasClients } = given;
  const { calls } = nodes;
  const { asymmetry } = calls;
  const { unread, host, count } = calls.nodes;
  const reached = calls.localsAfter(calls.all());
  const names = [...(unread?.names ?? [])].sort().join(", ");
  const unseen = unread && world.requests.length > 0 ? whyRequestsAreUnseen(calls, reached) : undefined;
  const lost = [...calls.lost].sort().join(", ");
  const unobserved = unobservedFields(calls, reached, kept).join(", ");
  const ofSymmetry = kept.includes("recovers") ? [SYMMETRIC, RECOVERS_IN_ANY_ORDER] : [SYMMETRIC];
  const otherSizes = otherSizesOf(reached, count);
  const hasSmallQuorum = (voters: number): boolean => world.quorum(voters) < majorityOf(voters);
  const assumed = [
    ...ofHost.filter((one) => calls.hasDump || one !== DUMP_IS_WHOLE),
    ...assumptionsOf(calls.nodes, world, given),
    ...(lost === "" ? [] : [`what JSON leaves out of effects and observations does not matter: ${lost}`]),
    ...(unobserved === "" ? [] : [`${LACKS_NOTHING}: ${unobserved}`]),
    ...(unread && !hasClients && showsOnlyNoOps(reached) ? [ONLY_NO_OPS] : []),
    ...otherSizes.flatMap((voters) => quorumAssumptions(world, voters)),
    ...(otherSizes.length > 0 && [count, ...otherSizes].some(hasSmallQuorum) ? [CHANGES_NEED_MORE] : []),
    ...(kept.includes("linearizable") ? [OBJECT_IS_PURE] : []),
    ...blindSpots(calls, reached, world, {
      hasOwnProperties: read.size > 0,
      isNetworkRead: read.has("network") || read.has(ANY_FIELD),
      hasObject: kept.includes("linearizable"),
    }),
    ...(names === "" ? [] : [`log entries with the same term and value are equal, whatever their ${names}`]),
    ...(world.isSymmetric && asymmetry === undefined ? ofSymmetry : []),
  ];
  return {
    vacuous: [
      ...(world.script.length > 0 && !calls.isPrepared ? [NEVER_PREPARED] : []),
      ...(unseen === undefined ? [] : [unseen]),
      ...calls.timerNames.unmatched(),
    ],
    remarks: [
      ...(world.deviations === 0 ? [] : [deviationsRemark(world, world.isSymmetric && !asymmetry)]),
      ...(world.inputs === 0 ? [] : [inputsRemark(world.inputs)]),
      ...requestsRemarks(world),
      ...(world.script.length === 0 ? [] : [scriptRemark(world.script)]),
      ...nodes.failureRemarks(),
      ...misspeltFields(given.own, reached),
      ...replaced.map(
        (name) => `the built-in property ${name} is not checked: rename the model's own to have both`,
      ),
      ...(asymmetry === undefined ? [] : [`searched without \`symmetric\`, which seems false: ${asymmetry}`]),
      ...(off.length === 0 ? [] : [`off, unless --bound raises them: ${off.join(", ")}`]),
      ...(host.omissions?.length ? [`omitted from the dump: ${host.omissions.join(", ")}`] : []),
      ...assumed.map((assumption) => ASSUMED + assumption),
    ],
  };
}
