/** Finds behaviour in the calls of a search that the properties cannot judge. The verdict lists each such blind spot as an assumption. */

import { assumptionText, assumptionTextsAbout } from "../../../base/explanations/assumptions.ts";
import { isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import { observedMembershipOf } from "../../../specifications/refine/members.ts";
import { committedCount, logLength } from "../../../specifications/refine/observation.ts";
import { NO_OP } from "../../../specifications/refine/observed.ts";
import { isDiskEffect } from "../calls/disk.ts";
import type { CachedNodeCall, NodeCallCache } from "../calls/node-calls.ts";
import type { LocalState } from "../calls/values.ts";
import type { ClusterEnvironment } from "../steps/cluster-rules.ts";
import { unansweredMethods } from "./unanswered-methods.ts";

/** What looks at the values of a search, besides the observer. */
interface Readers {
  readonly hasOwnProperties: boolean;
  readonly isNetworkRead: boolean;
  readonly hasObject: boolean;
}

/** The assumptions for the blind spots of a search, each as a clause. */
export function searchBlindSpotAssumptions(
  calls: NodeCallCache,
  reached: readonly LocalState[],
  rules: ClusterEnvironment,
  readers: Readers,
): string[] {
  const { canCrash, hasFailingSends } = rules;
  const { locals } = calls.nodes;
  const all = [...calls.all()];
  const allEffects = [...new Set(all.flatMap(({ effects }) => effects))];
  const hasStore = allEffects.some((effect) => typeof effect !== "number" && effect.kind === "store");
  const stepOf = ({ local, next, effects }: CachedNodeCall): DecodedCall => ({
    before: locals.decode(local),
    after: locals.decode(next),
    effects,
  });
  const doMembersDiffer = haveDifferentMembers(reached);
  const changes = (doMembersDiffer ? all : []).map(stepOf).filter(changesMembers);
  return [
    ...(doMembersDiffer ? [assumptionText("former-leaders")] : []),
    ...assumptionTextsAbout(
      "unanswered-methods",
      readers.hasObject ? unansweredMethods(calls, rules.requests) : [],
    ),
    ...(reached.some(hidesApplied) ? [assumptionText("applied-log")] : []),
    ...(!reached.some(hidesApplied) && reached.some(({ compacted }) => compacted)
      ? [assumptionText("compaction")]
      : []),
    ...(reached.some(listsFewerThanCompacted) ? [assumptionText("whole-snapshot")] : []),
    ...(commitsOnlyNoOps(reached) ? [assumptionText("no-value-committed")] : []),
    ...([NO_OP, null].every((value) => reached.some((one) => hasInLog(one, value)))
      ? [assumptionText("no-op-value", { value: NO_OP })]
      : []),
    ...(changes.some((one) => stepsDown(one) || isUncheckedChange(one) || (canCrash && one.after.leads))
      ? [assumptionText("member-changes")]
      : []),
    ...(changesWhenOvertaken(changes, reached) ? [assumptionText("deposed-leaders")] : []),
    ...(canCrash && all.some((call) => tellsEarly(stepOf(call), rules))
      ? [assumptionText("early-answers")]
      : []),
    ...(!canCrash && hasStore ? [assumptionText("reading-back")] : []),
    ...(!hasFailingSends && reached.some(awaitsFailure) ? [assumptionText("failing-sends")] : []),
    ...assumptionTextsAbout("stand-ins", standInsOf(calls, reached, allEffects, readers)),
  ];
}

/** A number that grows when a node commits or applies. */
function progressOf(local: LocalState): number {
  const { applied = 0 } = local;
  return committedCount(local) + (typeof applied === "number" ? applied : applied.length);
}

const awaitsFailure = ({ _host: { open = [] } }: LocalState): boolean =>
  open.some(({ kind }) => kind === "sendFailed");

const hasInLog = ({ log = [] }: LocalState, sought: unknown): boolean =>
  log.some(({ value = null }) => value === sought);

const hidesApplied = (local: LocalState): boolean => !Array.isArray(local.applied) && progressOf(local) > 0;

const listsFewerThanCompacted = ({ applied, compacted = 0 }: LocalState): boolean =>
  Array.isArray(applied) && applied.length < compacted;

/** Whether nodes commit and hold values, but no commit reaches one. A snapshot might hide it. */
function commitsOnlyNoOps(reached: readonly LocalState[]): boolean {
  const firstValueOf = ({ log = [] }: LocalState): number =>
    log.findIndex(({ value = null }) => value !== null);
  const holders = reached.filter((one) => firstValueOf(one) >= 0);
  return (
    !reached.some(({ compacted }) => compacted) &&
    holders.some((one) => committedCount(one) > 0) &&
    holders.every((one) => committedCount(one) <= firstValueOf(one))
  );
}

/** A call, with its numbers decoded. */
interface DecodedCall extends Pick<CachedNodeCall, "effects"> {
  readonly before: LocalState;
  readonly after: LocalState;
}

function haveDifferentMembers(reached: readonly LocalState[]): boolean {
  const all = reached.flatMap((local) => observedMembershipOf(local) ?? []);
  return all.some((members) => !isSameJsonValue(members, all[0]));
}

/** Whether a call changes the members. A node that starts as a leader with uncommitted entries may have a change among them. */
const changesMembers = ({ before, after }: DecodedCall): boolean =>
  (observedMembershipOf(before) !== undefined ||
    (after.leads === true && logLength(after) > committedCount(after))) &&
  !isSameJsonValue(observedMembershipOf(before), observedMembershipOf(after));

/** Whether a leader steps down. The observer cannot tell that from a leader that is deposed and gets other members from its successor. */
const stepsDown = ({ before, after }: DecodedCall): boolean => before.leads === true && !after.leads;

/**
 * Whether the observer cannot check a leader's change of members. It knows the place of a change in the log only if that is the one new
 * entry, and it cannot tell whether a commit in the same call came before the change.
 */
const isUncheckedChange = ({ before, after }: DecodedCall): boolean =>
  after.leads === true &&
  (!observedMembershipOf(before) ||
    logLength(after) !== logLength(before) + 1 ||
    committedCount(after) > committedCount(before));

/**
 * Whether a leader changes members at an index that a later term has committed. The observer takes a change for committed once any node
 * has committed that many entries, even of another branch.
 */
function changesWhenOvertaken(changes: readonly DecodedCall[], reached: readonly LocalState[]): boolean {
  const maxByTerm = new Map<number, number>();
  for (const one of changes.length > 0 ? reached : [])
    maxByTerm.set(one.term ?? 1, Math.max(maxByTerm.get(one.term ?? 1) ?? 0, committedCount(one)));
  return changes.some(
    ({ after }) =>
      after.leads &&
      [...maxByTerm].some(([term, most]) => term > (after.term ?? 1) && most >= logLength(after)),
  );
}

/**
 * Whether a call reveals a commit or a new leader at a point after which a crash can still interrupt it. The observer does not see the
 * commit of an interrupted call, nor a leader that has only answered.
 */
function tellsEarly(
  { before, after, effects }: DecodedCall,
  { isEveryMessageDue }: ClusterEnvironment,
): boolean {
  const commits = progressOf(after) > progressOf(before);
  const takesLead = after.leads && (!before.leads || before.term !== after.term);
  if (!commits && !takesLead) return false;
  const kinds = effects.map((effect) => (typeof effect === "number" ? "send" : effect.kind));
  // A send can reveal a commit too, because its receiver may pass the news on to a client.
  const told = kinds.findIndex((kind) => kind === "answer" || (commits && kind === "send"));
  const later = told < 0 ? [] : kinds.slice(told + 1);
  // Where a message may stay undelivered, the whole call stands in for one that lacks its later sends.
  return later.some((kind) => isDiskEffect({ kind }) || (isEveryMessageDue && kind !== "answer"));
}

/**
 * The stand-ins that properties may meet, as in `$Set in votes`. Hosts write a value that JSON lacks, and wrap calls, as an object
 * whose key begins with `$`.
 */
function standInsOf(
  calls: NodeCallCache,
  reached: readonly LocalState[],
  effects: CachedNodeCall["effects"],
  readers: Readers,
): string[] {
  const { hasOwnProperties, isNetworkRead, hasObject } = readers;
  if (!hasOwnProperties && !hasObject) return [];
  const found = new Set<string>();
  const search = (value: unknown, within: string): void => {
    if (typeof value !== "object" || value === null) return;
    const key = Object.keys(value).find((one) => one.startsWith("$"));
    if (key !== undefined) found.add(`${key} in ${within}`);
    for (const part of Object.values(value)) search(part, within);
  };
  for (const { _host, ...fields } of hasOwnProperties ? reached : [])
    for (const [name, value] of Object.entries(fields)) search(value, name);
  for (const effect of effects) {
    if (typeof effect !== "number" && effect.kind === "answer") search(effect.result, "results");
    if (typeof effect === "number" && isNetworkRead) search(calls.nodes.inputs.decode(effect), "messages");
  }
  return [...found].sort();
}
