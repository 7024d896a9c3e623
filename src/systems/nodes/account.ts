/** Words the *account* of a verdict on black-box nodes: the runs that the search leaves out, its assumptions, and why it may be vacuous. */

import { assume, assumeOf } from "../../base/explanations/assumptions.ts";
import { remarkOn } from "../../base/explanations/remarks.ts";
import { ASSUMED } from "../../modelling/model/foreign-code.ts";
import type { Account } from "../../modelling/model/model.ts";
import { isOfProgress } from "../../modelling/model/property.ts";
import { majorityOf, membersOf } from "../../specifications/refine/members.ts";
import type { Calls, RememberedCall } from "./calls/calls.ts";
import type { Local } from "./calls/values.ts";
import { ANY_FIELD } from "./fields-read.ts";
import { lostInPrinting, misprintedIntegers } from "./hosts/exact-json.ts";
import type { PointFault } from "./hosts/host.ts";
import { misspeltFields } from "./misspelt-fields.ts";
import type { Plan } from "./recovery/plan.ts";
import type { RunningNodes } from "./running-nodes.ts";
import type { ClusterRules } from "./steps/cluster.ts";
import { deviationsRemark } from "./steps/deviations.ts";
import { NEVER_PREPARED, scriptRemark } from "./steps/preparation.ts";
import { blindSpots } from "./verify/blind-spots.ts";
import type { Properties } from "./verify/own-properties.ts";
import { unobservedFields } from "./verify/unobserved-fields.ts";
import { showsOnlyNoOps, whyRequestsAreUnseen } from "./verify/unseen-requests.ts";

const OF_NETWORK = {
  bags: [assume("no-repeats")],
  channels: [assume("ordered-channels")],
  messages: [],
};

/** What is known of a run before its search. */
export interface RunFacts {
  /** The assumptions that the host declares. */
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

const assumptionsIf = (applies: boolean | undefined, ...assumptions: string[]): string[] =>
  applies ? assumptions : [];

/** What the search assumes whatever its host. */
function assumptionsOf(calls: Calls, rules: ClusterRules, given: RunFacts): string[] {
  const { host, count, settings } = calls.nodes;
  const hasUnsynced = rules.canCrash && [...calls.all()].some(({ effects }) => effects.some(isUnsyncedWrite));
  const { canSendsFail, recovery, read, own, hasUntoldBounds } = given;
  const seesSteps = Object.values(own).some(({ kind }) => kind === "step" || kind === "refines");
  const seesProgress = Object.values(own).some(isOfProgress);
  const seesRequests = [...read].some((name) => name !== "nodes");
  return [
    ...assumptionsIf(!host.isDeterministic, assume("same-inputs")),
    assume("observing"),
    ...OF_NETWORK[rules.network],
    ...assumptionsIf(rules.canCrash, assume(hasUnsynced ? "ordered-writes" : "atomic-stores")),
    ...assumptionsIf(rules.pointFaults.includes("pause"), assume("pause-points")),
    ...assumptionsIf(rules.pointFaults.includes("fail"), assume("fail-points")),
    ...assumptionsIf(rules.script.length > 0 && rules.network === "messages", assume("script-repeats")),
    ...assumptionsIf(seesSteps, assume("own-steps")),
    ...assumptionsIf(rules.queues.length > 0, assume("jobs-in-order")),
    ...assumptionsIf(canSendsFail, assume("latest-send-fails")),
    ...assumptionsIf(canSendsFail && rules.network === "channels", assume("failed-send-arrives")),
    ...(recovery
      ? [assume("recovery-test", { keepsMessages: recovery.keepsMessages }), assume("leader-test")]
      : []),
    ...assumptionsIf(rules.requests.length > 0, assume("requests-in-order")),
    ...assumptionsIf(seesProgress, assume("fair-progress")),
    ...assumptionsIf(seesProgress && rules.canCrash, assume("progress-and-crashes")),
    ...assumptionsIf(seesProgress && rules.network === "messages", assume("progress-by-repeats")),
    ...settingsAssumptions(Object.keys(Object(settings)), hasUntoldBounds),
    ...misprintedIntegers([settings, rules.requests]).map((digits) => assume("rounded-settings", { digits })),
    ...lostInPrinting([settings, rules.requests]).map((lost) => assume("lost-settings", { lost })),
    ...quorumAssumptions(rules, count),
    ...assumptionsIf(rules.reaccepts, assume("reaccepts")),
    ...assumptionsIf(read.has(ANY_FIELD) || read.has("nodes"), assume("own-observations")),
    ...assumptionsIf(read.size > 0, assume("own-starts"), assume("own-spelling")),
    ...assumptionsIf(seesRequests && rules.requests.length > 0, assume("own-results")),
    ...assumptionsIf(read.has(ANY_FIELD) && !rules.isEveryMessageDue, assume("own-network")),
    ...assumptionsIf(read.has(ANY_FIELD) && !rules.isEveryStepCounted, assume("own-counts")),
  ];
}

const isUnsyncedWrite = (effect: RememberedCall["effects"][number]): boolean =>
  typeof effect !== "number" && effect.kind === "store" && effect.unsynced === true;

const NO_POINTS = {
  pause: "no call has a point for the fault pause: call host.Point() where a goroutine may be held",
  fail: "no call has a point for the fault fail: let the harness ask `fails` before a write",
};

/** Why faults with a budget cannot happen. */
function missingPoints(calls: Calls): string[] {
  const isMissing = (fault: PointFault): boolean => ![...calls.all()].some(({ points }) => points?.[fault]);
  return calls.nodes.pointFaults.filter(isMissing).map((fault) => NO_POINTS[fault]);
}

/** Whether `recovers` has demanded that changes of members end, if the search has met a joint configuration. */
function changeAssumptions({ leavesJoint }: Plan, reached: readonly Local[]): string[] {
  const hasJoint = reached.some((local) => membersOf(local)?.outgoing !== undefined);
  return assumptionsIf(hasJoint, assume(leavesJoint === undefined ? "lasting-joint" : "change-test"));
}

/** The assumptions about settings. They matter because a feature stays off unnoticed if its setting is missing or misspelt. */
function settingsAssumptions(names: readonly string[], hasUntoldBounds: boolean): string[] {
  if (names.length > 0) return assumeOf("settings", names);
  return assumptionsIf(hasUntoldBounds, assume("no-settings"));
}

/** The size of a quorum among so many nodes.  @throws TypeError unless the model's `quorum` gives a finite number */
export function requireQuorum({ quorum }: ClusterRules, nodes: number): number {
  const size = quorum(nodes);
  if (!Number.isFinite(size))
    throw new TypeError(`quorum(${nodes}) is ${size}, and must say how many of these nodes are a quorum`);
  return size;
}

function quorumAssumptions(rules: ClusterRules, nodes: number): string[] {
  const size = requireQuorum(rules, nodes);
  return assumptionsIf(size < majorityOf(nodes), assume("small-quorum", { size, nodes }));
}

/** How many voters the observed configurations have, where that is not all nodes. */
function otherSizesOf(reached: readonly Local[], count: number): number[] {
  const sizes = reached.map((local) => membersOf(local)?.voters.length ?? 0);
  return [...new Set(sizes)].filter((size) => size > 0 && size !== count).sort((a, b) => a - b);
}

/** Warns of a request without choices. Requests are made in the order of their ids, so it blocks all later ones. */
function requestsRemarks({ requests }: ClusterRules): string[] {
  const id = requests.findIndex((choices) => choices.length === 0) + 1;
  const blocksOthers = id > 0 && requests.slice(id).some((choices) => choices.length > 0);
  return blocksOthers ? [remarkOn("empty-requests", { id })] : [];
}

export function accountOf(nodes: RunningNodes, rules: ClusterRules, given: RunFacts): Account {
  const { ofHost, replaced, kept, off, read, hasClients } = given;
  const { calls } = nodes;
  const { asymmetry } = calls;
  const { unread, host, count } = calls.nodes;
  const reached = calls.localsAfter(calls.all());
  const unseen = unread && rules.requests.length > 0 ? whyRequestsAreUnseen(calls, reached) : undefined;
  const ofSymmetry = kept.includes("recovers")
    ? [assume("symmetric-nodes"), assume("symmetric-recovery")]
    : [assume("symmetric-nodes")];
  const otherSizes = otherSizesOf(reached, count);
  const hasSmallQuorum = (voters: number): boolean => rules.quorum(voters) < majorityOf(voters);
  const assumed = [
    ...ofHost.filter((one) => calls.hasDump || one !== assume("whole-dump")),
    ...assumptionsOf(calls, rules, given),
    ...(given.recovery ? changeAssumptions(given.recovery, reached) : []),
    ...assumeOf("lost-in-json", [...calls.lost].sort()),
    ...assumeOf("unobserved-fields", unobservedFields(calls, reached, kept)),
    ...(unread && !hasClients && showsOnlyNoOps(reached) ? [assume("only-no-ops")] : []),
    ...otherSizes.flatMap((voters) => quorumAssumptions(rules, voters)),
    ...(otherSizes.length > 0 && [count, ...otherSizes].some(hasSmallQuorum)
      ? [assume("small-quorum-changes")]
      : []),
    ...(kept.includes("linearizable") ? [assume("pure-object")] : []),
    ...blindSpots(calls, reached, rules, {
      hasOwnProperties: read.size > 0,
      isNetworkRead: read.has("network") || read.has(ANY_FIELD),
      hasObject: kept.includes("linearizable"),
    }),
    ...assumeOf("entry-fields", [...(unread?.names ?? [])].sort()),
    ...(rules.isSymmetric && asymmetry === undefined ? ofSymmetry : []),
  ];
  return {
    vacuous: [
      ...(rules.script.length > 0 && !calls.isPrepared ? [NEVER_PREPARED] : []),
      ...(unseen === undefined ? [] : [unseen]),
      ...missingPoints(calls),
      ...calls.timerNames.unmatched(),
    ],
    remarks: [
      ...(rules.deviations === 0 ? [] : [deviationsRemark(rules, rules.isSymmetric && !asymmetry)]),
      ...(rules.inputs === 0 ? [] : [remarkOn("inputs", { most: rules.inputs })]),
      ...requestsRemarks(rules),
      ...(rules.script.length === 0 ? [] : [scriptRemark(rules.script)]),
      ...nodes.failureRemarks(),
      ...misspeltFields(given.own, reached),
      ...replaced.map(
        (name) => `the built-in property ${name} is not checked: rename the model's own to have both`,
      ),
      ...(asymmetry === undefined ? [] : [`searched without \`symmetric\`, which seems false: ${asymmetry}`]),
      ...(off.length === 0 ? [] : [remarkOn("bounds-off", { names: off.join(", ") })]),
      ...(host.omissions?.length ? [remarkOn("omissions", { names: host.omissions.join(", ") })] : []),
      ...assumed.map((assumption) => ASSUMED + assumption),
    ],
  };
}
