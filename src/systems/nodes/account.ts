/** Words the *account* of a verdict on black-box nodes: the runs that the search leaves out, its assumptions, and why it may be vacuous. */

import { assumptionText, assumptionTextsAbout } from "../../base/explanations/assumptions.ts";
import { verdictRemarkText } from "../../base/explanations/remarks.ts";
import { ASSUMPTION_PREFIX } from "../../modelling/model/foreign-code.ts";
import type { ModelRunRemarks } from "../../modelling/model/model.ts";
import { dependsOnEnabledness } from "../../modelling/model/property.ts";
import { majorityOf, observedMembershipOf } from "../../specifications/refine/members.ts";
import type { CachedNodeCall, NodeCallCache } from "./calls/node-calls.ts";
import type { LocalState } from "./calls/values.ts";
import { ANY_FIELD } from "./fields-read.ts";
import { integersMisprintedInJson, jsonPrintingLosses } from "./hosts/exact-json.ts";
import type { PointFault } from "./hosts/host.ts";
import { misspeltFieldWarnings } from "./misspelt-fields.ts";
import type { RecoveryCheckSettings } from "./recovery/plan.ts";
import type { BlackBoxClusterRuntime } from "./running-nodes.ts";
import type { ClusterEnvironment } from "./steps/cluster-rules.ts";
import { scheduleDeviationsRemark } from "./steps/deviations.ts";
import { SCRIPT_NEVER_ENDS_MESSAGE, startupScriptRemark } from "./steps/preparation.ts";
import { searchBlindSpotAssumptions } from "./verify/blind-spots.ts";
import type { ClusterProperties } from "./verify/own-properties.ts";
import { unobservedFields } from "./verify/unobserved-fields.ts";
import { logsHaveOnlyNoOps, unobservedRequestsReason } from "./verify/unseen-requests.ts";

const OF_NETWORK = {
  bags: [assumptionText("no-repeats")],
  channels: [assumptionText("ordered-channels")],
  messages: [],
};

/** What is known of a run before its search. */
export interface PreSearchFacts {
  /** The assumptions that the host declares. */
  readonly ofHost: readonly string[];
  readonly canSendsFail: boolean;
  readonly recovery: RecoveryCheckSettings | undefined;
  /** Whether the model has further bounds, and no `settings` to pass them on. */
  readonly hasUntoldBounds: boolean;
  /** Whether the model has requests, at any bounds. */
  readonly hasClients: boolean;
  /** The model's own properties, and the fields that they read. */
  readonly own: ClusterProperties;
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
function assumptionsOf(calls: NodeCallCache, rules: ClusterEnvironment, given: PreSearchFacts): string[] {
  const { host, count, settings } = calls.nodes;
  const hasUnsynced = rules.canCrash && [...calls.all()].some(({ effects }) => effects.some(isUnsyncedWrite));
  const { canSendsFail, recovery, read, own, hasUntoldBounds } = given;
  const seesSteps = Object.values(own).some(({ kind }) => kind === "step" || kind === "refines");
  const seesProgress = Object.values(own).some(dependsOnEnabledness);
  const seesRequests = [...read].some((name) => name !== "nodes");
  return [
    ...assumptionsIf(!host.isDeterministic, assumptionText("same-inputs")),
    assumptionText("observing"),
    ...OF_NETWORK[rules.network],
    ...assumptionsIf(rules.canCrash, assumptionText(hasUnsynced ? "ordered-writes" : "atomic-stores")),
    ...assumptionsIf(rules.pointFaults.includes("pause"), assumptionText("pause-points")),
    ...assumptionsIf(rules.pointFaults.includes("fail"), assumptionText("fail-points")),
    ...assumptionsIf(
      rules.script.length > 0 && rules.network === "messages",
      assumptionText("script-repeats"),
    ),
    ...assumptionsIf(seesSteps, assumptionText("own-steps")),
    ...assumptionsIf(rules.queues.length > 0, assumptionText("jobs-in-order")),
    ...assumptionsIf(canSendsFail, assumptionText("latest-send-fails")),
    ...assumptionsIf(canSendsFail && rules.network === "channels", assumptionText("failed-send-arrives")),
    ...(recovery
      ? [
          assumptionText("recovery-test", { keepsMessages: recovery.keepsMessages }),
          assumptionText("leader-test"),
        ]
      : []),
    ...assumptionsIf(rules.requests.length > 0, assumptionText("requests-in-order")),
    ...assumptionsIf(seesProgress, assumptionText("fair-progress")),
    ...assumptionsIf(seesProgress && rules.canCrash, assumptionText("progress-and-crashes")),
    ...assumptionsIf(seesProgress && rules.network === "messages", assumptionText("progress-by-repeats")),
    ...settingsAssumptions(Object.keys(Object(settings)), hasUntoldBounds),
    ...integersMisprintedInJson([settings, rules.requests]).map((digits) =>
      assumptionText("rounded-settings", { digits }),
    ),
    ...jsonPrintingLosses([settings, rules.requests]).map((lost) =>
      assumptionText("lost-settings", { lost }),
    ),
    ...quorumAssumptions(rules, count),
    ...assumptionsIf(rules.reaccepts, assumptionText("reaccepts")),
    ...assumptionsIf(read.has(ANY_FIELD) || read.has("nodes"), assumptionText("own-observations")),
    ...assumptionsIf(read.size > 0, assumptionText("own-starts"), assumptionText("own-spelling")),
    ...assumptionsIf(seesRequests && rules.requests.length > 0, assumptionText("own-results")),
    ...assumptionsIf(read.has(ANY_FIELD) && !rules.isEveryMessageDue, assumptionText("own-network")),
    ...assumptionsIf(read.has(ANY_FIELD) && !rules.isEveryStepCounted, assumptionText("own-counts")),
  ];
}

const isUnsyncedWrite = (effect: CachedNodeCall["effects"][number]): boolean =>
  typeof effect !== "number" && effect.kind === "store" && effect.unsynced === true;

const NO_POINTS = {
  pause: "no call has a point for the fault pause: call host.Point() where a goroutine may be held",
  fail: "no call has a point for the fault fail: let the harness ask `fails` before a write",
};

/** Why faults with a budget cannot happen. */
function missingPoints(calls: NodeCallCache): string[] {
  const isMissing = (fault: PointFault): boolean => ![...calls.all()].some(({ points }) => points?.[fault]);
  return calls.nodes.pointFaults.filter(isMissing).map((fault) => NO_POINTS[fault]);
}

/** Whether `recovers` has demanded that changes of members end, if the search has met a joint configuration. */
function changeAssumptions({ leavesJoint }: RecoveryCheckSettings, reached: readonly LocalState[]): string[] {
  const hasJoint = reached.some((local) => observedMembershipOf(local)?.outgoing !== undefined);
  return assumptionsIf(hasJoint, assumptionText(leavesJoint === undefined ? "lasting-joint" : "change-test"));
}

/** The assumptions about settings. They matter because a feature stays off unnoticed if its setting is missing or misspelt. */
function settingsAssumptions(names: readonly string[], hasUntoldBounds: boolean): string[] {
  if (names.length > 0) return assumptionTextsAbout("settings", names);
  return assumptionsIf(hasUntoldBounds, assumptionText("no-settings"));
}

/** The size of a quorum among so many nodes.  @throws TypeError unless the model's `quorum` gives a finite number */
export function requireQuorumSize({ quorum }: ClusterEnvironment, nodes: number): number {
  const size = quorum(nodes);
  if (!Number.isFinite(size))
    throw new TypeError(`quorum(${nodes}) is ${size}, and must say how many of these nodes are a quorum`);
  return size;
}

function quorumAssumptions(rules: ClusterEnvironment, nodes: number): string[] {
  const size = requireQuorumSize(rules, nodes);
  return assumptionsIf(size < majorityOf(nodes), assumptionText("small-quorum", { size, nodes }));
}

/** How many voters the observed configurations have, where that is not all nodes. */
function otherSizesOf(reached: readonly LocalState[], count: number): number[] {
  const sizes = reached.map((local) => observedMembershipOf(local)?.voters.length ?? 0);
  return [...new Set(sizes)].filter((size) => size > 0 && size !== count).sort((a, b) => a - b);
}

/** Warns of a request without choices. Requests are made in the order of their ids, so it blocks all later ones. */
function requestsRemarks({ requests }: ClusterEnvironment): string[] {
  const id = requests.findIndex((choices) => choices.length === 0) + 1;
  const blocksOthers = id > 0 && requests.slice(id).some((choices) => choices.length > 0);
  return blocksOthers ? [verdictRemarkText("empty-requests", { id })] : [];
}

export function clusterRunRemarksOf(
  nodes: BlackBoxClusterRuntime,
  rules: ClusterEnvironment,
  given: PreSearchFacts,
): ModelRunRemarks {
  const { ofHost, replaced, kept, off, read, hasClients } = given;
  const { calls } = nodes;
  const { asymmetry } = calls;
  const { unread, host, count } = calls.nodes;
  const reached = calls.localsAfter(calls.all());
  const unseen = unread && rules.requests.length > 0 ? unobservedRequestsReason(calls, reached) : undefined;
  const ofSymmetry = kept.includes("recovers")
    ? [assumptionText("symmetric-nodes"), assumptionText("symmetric-recovery")]
    : [assumptionText("symmetric-nodes")];
  const otherSizes = otherSizesOf(reached, count);
  const hasSmallQuorum = (voters: number): boolean => rules.quorum(voters) < majorityOf(voters);
  const assumed = [
    ...ofHost.filter((one) => calls.hasDump || one !== assumptionText("whole-dump")),
    ...assumptionsOf(calls, rules, given),
    ...(given.recovery ? changeAssumptions(given.recovery, reached) : []),
    ...assumptionTextsAbout("lost-in-json", [...calls.lost].sort()),
    ...assumptionTextsAbout("unobserved-fields", unobservedFields(calls, reached, kept)),
    ...(unread && !hasClients && logsHaveOnlyNoOps(reached) ? [assumptionText("only-no-ops")] : []),
    ...otherSizes.flatMap((voters) => quorumAssumptions(rules, voters)),
    ...(otherSizes.length > 0 && [count, ...otherSizes].some(hasSmallQuorum)
      ? [assumptionText("small-quorum-changes")]
      : []),
    ...(kept.includes("linearizable") ? [assumptionText("pure-object")] : []),
    ...searchBlindSpotAssumptions(calls, reached, rules, {
      hasOwnProperties: read.size > 0,
      isNetworkRead: read.has("network") || read.has(ANY_FIELD),
      hasObject: kept.includes("linearizable"),
    }),
    ...assumptionTextsAbout("entry-fields", [...(unread?.names ?? [])].sort()),
    ...(rules.isSymmetric && asymmetry === undefined ? ofSymmetry : []),
  ];
  return {
    vacuous: [
      ...(rules.script.length > 0 && !calls.isPrepared ? [SCRIPT_NEVER_ENDS_MESSAGE] : []),
      ...(unseen === undefined ? [] : [unseen]),
      ...missingPoints(calls),
      ...calls.timerNames.unmatched(),
    ],
    remarks: [
      ...(rules.deviations === 0 ? [] : [scheduleDeviationsRemark(rules, rules.isSymmetric && !asymmetry)]),
      ...(rules.inputs === 0 ? [] : [verdictRemarkText("inputs", { most: rules.inputs })]),
      ...requestsRemarks(rules),
      ...(rules.script.length === 0 ? [] : [startupScriptRemark(rules.script)]),
      ...nodes.failureRemarks(),
      ...misspeltFieldWarnings(given.own, reached),
      ...replaced.map(
        (name) => `the built-in property ${name} is not checked: rename the model's own to have both`,
      ),
      ...(asymmetry === undefined ? [] : [`searched without \`symmetric\`, which seems false: ${asymmetry}`]),
      ...(off.length === 0 ? [] : [verdictRemarkText("bounds-off", { names: off.join(", ") })]),
      ...(host.omissions?.length
        ? [verdictRemarkText("omissions", { names: host.omissions.join(", ") })]
        : []),
      ...assumed.map((assumption) => ASSUMPTION_PREFIX + assumption),
    ],
  };
}
