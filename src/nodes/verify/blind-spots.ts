/** Finds what the calls of a search do where the properties cannot follow. The verdict assumes that it does not matter. */

import { assume, assumeOf } from "../../explain/assumptions.ts";
import { membersOf } from "../../refine/members.ts";
import { committedCount, lengthOf } from "../../refine/observation.ts";
import { NO_OP } from "../../refine/observed.ts";
import { isSameData } from "../../schema/plain/same.ts";
import type { Calls, RememberedCall } from "../calls/calls.ts";
import type { Local } from "../calls/values.ts";
import type { ClusterRules } from "../steps/cluster.ts";
import { unansweredMethods } from "./unanswered-methods.ts";

/** What looks at the values of a search, besides the observer. */
interface Readers {
  readonly hasOwnProperties: boolean;
  readonly isNetworkRead: boolean;
  readonly hasObject: boolean;
}

/** Their assumptions, each as a clause. */
export function blindSpots(
  calls: Calls,
  reached: readonly Local[],
  world: ClusterRules,
  readers: Readers,
): string[] {
  const { canCrash, hasFailingSends } = world;
  const { locals } = calls.nodes;
  const all = [...calls.all()];
  const allEffects = [...new Set(all.flatMap(({ effects }) => effects))];
  const hasStore = allEffects.some((effect) => typeof effect !== "number" && effect.kind === "store");
  const stepOf = ({ local, next, effects }: RememberedCall): Step => ({
    before: locals.decode(local),
    after: locals.decode(next),
    effects,
  });
  const doMembersDiffer = haveOtherMembers(reached);
  const changes = (doMembersDiffer ? all : []).map(stepOf).filter(changesMembers);
  return [
    ...(doMembersDiffer ? [assume("former-leaders")] : []),
    ...assumeOf("unanswered-methods", readers.hasObject ? unansweredMethods(calls, world.requests) : []),
    ...(reached.some(hidesApplied) ? [assume("applied-log")] : []),
    ...(!reached.some(hidesApplied) && reached.some(({ compacted }) => compacted)
      ? [assume("compaction")]
      : []),
    ...(reached.some(listsFewerThanCompacted) ? [assume("whole-snapshot")] : []),
    ...(commitsOnlyNoOps(reached) ? [assume("no-value-committed")] : []),
    ...([NO_OP, null].every((value) => reached.some((one) => holds(one, value)))
      ? [assume("no-op-value", { value: NO_OP })]
      : []),
    ...(changes.some((one) => stepsDown(one) || escapesRules(one) || (canCrash && one.after.leads))
      ? [assume("member-changes")]
      : []),
    ...(changesWhenOvertaken(changes, reached) ? [assume("deposed-leaders")] : []),
    ...(canCrash && all.some((call) => tellsEarly(stepOf(call), world)) ? [assume("early-answers")] : []),
    ...(!canCrash && hasStore ? [assume("reading-back")] : []),
    ...(!hasFailingSends && reached.some(awaitsFailure) ? [assume("failing-sends")] : []),
    ...assumeOf("stand-ins", standInsOf(calls, reached, allEffects, readers)),
  ];
}

/** A number that grows when a node commits or applies. */
function progressOf(local: Local): number {
  const { applied = 0 } = local;
  return committedCount(local) + (typeof applied === "number" ? applied : applied.length);
}

const awaitsFailure = ({ _host: { open = [] } }: Local): boolean =>
  open.some(({ kind }) => kind === "sendFailed");

const holds = ({ log = [] }: Local, sought: unknown): boolean =>
  log.some(({ value = null }) => value === sought);

const hidesApplied = (local: Local): boolean => !Array.isArray(local.applied) && progressOf(local) > 0;

const listsFewerThanCompacted = ({ applied, compacted = 0 }: Local): boolean =>
  Array.isArray(applied) && applied.length < compacted;

/** Whether nodes commit and hold values, but no commit reaches one. A snapshot might hide it. */
function commitsOnlyNoOps(reached: readonly Local[]): boolean {
  const firstValueOf = ({ log = [] }: Local): number => log.findIndex(({ value = null }) => value !== null);
  const holders = reached.filter((one) => firstValueOf(one) >= 0);
  return (
    !reached.some(({ compacted }) => compacted) &&
    holders.some((one) => committedCount(one) > 0) &&
    holders.every((one) => committedCount(one) <= firstValueOf(one))
  );
}

/** A call, with its numbers decoded. */
interface Step extends Pick<RememberedCall, "effects"> {
  readonly before: Local;
  readonly after: Local;
}

function haveOtherMembers(reached: readonly Local[]): boolean {
  const all = reached.flatMap((local) => membersOf(local) ?? []);
  return all.some((members) => !isSameData(members, all[0]));
}

/** A node that starts as a leader with uncommitted entries may have appended a change among them. */
const changesMembers = ({ before, after }: Step): boolean =>
  (membersOf(before) !== undefined || (after.leads === true && lengthOf(after) > committedCount(after))) &&
  !isSameData(membersOf(before), membersOf(after));

/** It cannot be told from a leader that a later one deposes, and that gets other members from it. */
const stepsDown = ({ before, after }: Step): boolean => before.leads === true && !after.leads;

/** The observer knows where a change stands in the log only if it is the one new entry, and cannot tell whether a commit came before it. */
const escapesRules = ({ before, after }: Step): boolean =>
  after.leads === true &&
  (!membersOf(before) ||
    lengthOf(after) !== lengthOf(before) + 1 ||
    committedCount(after) > committedCount(before));

/** The observer takes a change for committed once any node has committed that many entries, even of another branch. */
function changesWhenOvertaken(changes: readonly Step[], reached: readonly Local[]): boolean {
  const maxByTerm = new Map<number, number>();
  for (const one of changes.length > 0 ? reached : [])
    maxByTerm.set(one.term ?? 1, Math.max(maxByTerm.get(one.term ?? 1) ?? 0, committedCount(one)));
  return changes.some(
    ({ after }) =>
      after.leads &&
      [...maxByTerm].some(([term, most]) => term > (after.term ?? 1) && most >= lengthOf(after)),
  );
}

/** The observer does not see the commit of a call that a crash interrupts, nor a leader that has only answered. */
function tellsEarly({ before, after, effects }: Step, { isEveryMessageDue }: ClusterRules): boolean {
  const commits = progressOf(after) > progressOf(before);
  const takesLead = after.leads && (!before.leads || before.term !== after.term);
  if (!commits && !takesLead) return false;
  const kinds = effects.map((effect) => (typeof effect === "number" ? "send" : effect.kind));
  // Another node may pass a message on to a client.
  const told = kinds.findIndex((kind) => kind === "answer" || (commits && kind === "send"));
  const later = told < 0 ? [] : kinds.slice(told + 1);
  // Where a message may stay undelivered, the whole call stands in for one that lacks its later sends.
  return later.some((kind) => kind === "store" || (isEveryMessageDue && kind !== "answer"));
}

/** `$Set in votes`: hosts write what JSON lacks, and wrap calls, as an object with such a key. */
function standInsOf(
  calls: Calls,
  reached: readonly Local[],
  effects: RememberedCall["effects"],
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
