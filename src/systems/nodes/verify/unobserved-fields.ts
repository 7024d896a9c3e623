/** Finds the fields that observations lack where that may be a mistake. The built-in properties pass whatever they do not see. */

import { observedMembershipOf } from "../../../specifications/refine/members.ts";
import { committedCount } from "../../../specifications/refine/observation.ts";
import type { NodeCallCache } from "../calls/node-calls.ts";
import { type LocalState, observationOf } from "../calls/values.ts";

/** Their names, after a search.  @param properties the names of the model's built-in properties */
export function unobservedFields(
  calls: NodeCallCache,
  reached: readonly LocalState[],
  properties: readonly string[],
): string[] {
  const { locals, inputs } = calls.nodes;
  const made = [...calls.all()];
  const all = reached.filter(isRunning);
  const isNever = (name: keyof LocalState): boolean => all.every((one) => one[name] === undefined);
  // A field such as `role` or `decided` may be meant for a property.
  const own = [...new Set(all.flatMap(ownFieldsOf))];
  const isMereElection =
    own.length === 0 &&
    all.some(({ leads }) => leads) &&
    all.every((one) => isBlank(one.log) && isBlank(one.applied) && committedCount(one) === 0) &&
    made.every(({ input }) => inputs.decode(input).kind !== "request");
  // Go shows a field that the harness has not filled in as 0, false or an empty list.
  const mayBeMissing = (name: keyof LocalState): boolean =>
    !isMereElection && all.every((one) => isBlank(one[name]));
  const losesTerm = made.some(({ local, next }) => {
    const after = locals.decode(next);
    return isRunning(after) && after.term === undefined && (locals.decode(local).term ?? 0) > 0;
  });
  const lacksLog =
    (mayBeMissing("log") && !all.some(({ applied }) => Array.isArray(applied))) ||
    (!isNever("log") && all.some(commitsWithoutLog));
  const isNeverCommitted = mayBeMissing("committed") && isNever("applied");
  const lacksCommits = all.some(
    ({ log, committed, applied }) =>
      log?.length && (committed === undefined ? typeof applied !== "number" : isNeverCommitted),
  );
  const lacksMembers = all.some(observedMembershipOf)
    ? !all.every(observedMembershipOf)
    : own.some((name) => LIKE_MEMBERS.test(name));
  const lacksApplied = all.some(({ committed, applied }) => committed !== undefined && applied === undefined);
  const listsNothing =
    all.some(hasUnappliedValue) && !all.some(({ applied }) => Array.isArray(applied) && applied.length > 0);
  const ofCommits = ["agreement", "committed-on-quorum", "refines-ado"];
  const gaps = [
    { field: "term", neededBy: ["term-grows", "refines-ado"], isOpen: losesTerm || mayBeMissing("term") },
    { field: "leads", neededBy: ["one-leader", "refines-ado"], isOpen: mayBeMissing("leads") },
    { field: "log", neededBy: [...ofCommits, "log-match"], isOpen: lacksLog },
    {
      field: "log",
      neededBy: ["committed-on-quorum", "log-match", "refines-ado"],
      isOpen: mayBeMissing("log"),
    },
    { field: "log", neededBy: ["agreement"], isOpen: mayBeMissing("log") && !isNever("committed") },
    { field: "committed", neededBy: ofCommits, isOpen: lacksCommits },
    { field: "the applied values", neededBy: ["agreement"], isOpen: listsNothing },
    { field: "members.voters", neededBy: ["committed-on-quorum", "refines-ado"], isOpen: lacksMembers },
    { field: "applied", neededBy: ["recovers"], isOpen: lacksApplied },
  ];
  const open = gaps.filter(
    ({ neededBy, isOpen }) => isOpen && neededBy.some((name) => properties.includes(name)),
  );
  return [...new Set(open.map(({ field }) => field))];
}

const LIKE_MEMBERS = /member|voter|learner|peers|^conf(ig|_?state|$)/i;

const isRunning = ({ _host }: LocalState): boolean => _host.identity !== undefined;

const isBlank = (value: unknown): boolean => (Array.isArray(value) ? value.length === 0 : !value);

function ownFieldsOf(local: LocalState): string[] {
  const read = observationOf(local)!;
  return Object.keys(local).filter((name) => name !== "_host" && !(name in read));
}

/** Whether a node has committed a value, and its list of applied ones is empty. */
function hasUnappliedValue(local: LocalState): boolean {
  const { log = [], compacted = 0, applied } = local;
  if (!Array.isArray(applied) || applied.length > 0) return false;
  return log.slice(0, committedCount(local) - compacted).some(({ value }) => value !== null);
}

/** Many encoders write an empty list as `null`, or leave it out. */
function commitsWithoutLog(local: LocalState): boolean {
  const { log, applied = 0, compacted = 0 } = local;
  const appliedCount = typeof applied === "number" ? applied : applied.length;
  return log === undefined && Math.max(committedCount(local), appliedCount) > compacted;
}
