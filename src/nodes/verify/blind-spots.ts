/** Finds what the calls of a search do where the properties cannot follow. The verdict assumes that it does not matter. */

import { membersOf } from "../../refine/members.ts";
import { committedCount, lengthOf } from "../../refine/observation.ts";
import { NO_OP } from "../../refine/observed.ts";
import { isSameData } from "../../schema/plain/same.ts";
import type { Calls, RememberedCall } from "../calls/calls.ts";
import type { Local } from "../calls/values.ts";
import type { ClusterRules } from "../steps/cluster.ts";
import { unansweredMethods } from "./unanswered-methods.ts";

const APPLIES_ITS_LOG =
  "a node applies just the committed entries of its log, and its snapshot holds what the others commit, even if it commits and compacts in one call: only a list as `applied` would show that";
const COMPACTS_THE_SAME =
  "a node that compacts entries or installs a snapshot, even in the call that commits them, has had the entries that the others commit, terms included";
const SNAPSHOT_IS_WHOLE =
  "a snapshot holds all the values that it replaces, although a node lists fewer as `applied` than it has compacted entries";
const COMMITS_NO_VALUE =
  "no entry with a value is ever committed, as the observations say: `committed` must count entries, and is not an index from 0";
const NO_OP_IS_NO_VALUE = `an entry with the value "${NO_OP}" equals one without a value`;
const VOTERS_OF_FORMER_LEADERS =
  "a node that has led a term takes up no wrong voters once it has stopped leading, as after a restart: they count as those of that term's leader";
const CHANGE_IS_SAFE =
  "leaders keep Adore's rules and commit among the right voters, from the point where one acts on a change of members later than it appends it, or in a call that starts or deposes it, also commits or appends another entry, or that a crash interrupts: a breach may then show only as a loss of data";
const DEPOSED_IS_SAFE =
  "a deposed leader keeps Adore's R2 and R3 once a later one has committed as many entries as it holds: only a loss of data would show a breach there";
const ANSWERS_EARLY =
  "where a node commits or takes the lead, and tells of it before a later store or send, a crash in between undoes nothing that it has told: only `object` and a later request would show that";
const READS_BACK =
  "a node that reads back what it has stored needs neither the order of its keys nor to tell a stored null from a missing key";
const NO_SEND_FAILS =
  "no send or call is reported as failed, although a node has some that can fail: only the option `sendFailed` would try that";
const NEEDS_NO_ANSWER =
  "these methods would give right results, which `linearizable` cannot tell, since it sees no answer to them";
const READS_STAND_INS =
  "the model's own properties and its object expect these values as the plain objects that traces show, on which `size`, `length`, `<` and `===` do not work";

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
  const standIns = standInsOf(calls, reached, allEffects, readers).join(", ");
  const unanswered = readers.hasObject ? unansweredMethods(calls, world.requests).join(", ") : "";
  return [
    ...(doMembersDiffer ? [VOTERS_OF_FORMER_LEADERS] : []),
    ...(unanswered === "" ? [] : [`${NEEDS_NO_ANSWER}: ${unanswered}`]),
    ...(reached.some(hidesApplied) ? [APPLIES_ITS_LOG] : []),
    ...(!reached.some(hidesApplied) && reached.some(({ compacted }) => compacted) ? [COMPACTS_THE_SAME] : []),
    ...(reached.some(listsFewerThanCompacted) ? [SNAPSHOT_IS_WHOLE] : []),
    ...(commitsOnlyNoOps(reached) ? [COMMITS_NO_VALUE] : []),
    ...([NO_OP, null].every((value) => reached.some((one) => holds(one, value))) ? [NO_OP_IS_NO_VALUE] : []),
    ...(changes.some((one) => stepsDown(one) || escapesRules(one) || (canCrash && one.after.leads))
      ? [CHANGE_IS_SAFE]
      : []),
    ...(changesWhenOvertaken(changes, reached) ? [DEPOSED_IS_SAFE] : []),
    ...(canCrash && all.some((call) => tellsEarly(stepOf(call), world)) ? [ANSWERS_EARLY] : []),
    ...(!canCrash && hasStore ? [READS_BACK] : []),
    ...(!hasFailingSends && reached.some(awaitsFailure) ? [NO_SEND_FAILS] : []),
    ...(standIns === "" ? [] : [`${READS_STAND_INS}: ${standIns}`]),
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
