/**
 * The rules of the ADO as predicates on whole views, where `specifications/ado/ado-r.ts` has guards on single events. They are written in the
 * subset that can be proved, so the same code runs on plain and on symbolic values. Tests compare the two files.
 */

import { equal } from "../../../modelling/schema/equal.ts";
import { isSameJsonValue } from "../../../modelling/schema/plain/same.ts";
import {
  type AdoR,
  branch,
  findAdoRound,
  isPositionInAdoTree,
  type Position,
  type Round,
} from "../../../specifications/ado/ado-r.ts";
import type { AdoView } from "../../../specifications/refine/ado-view.ts";
import type { RefinesAdoOptions } from "../../../specifications/refine/refines-ado.ts";

export const isAdoPositionBefore = (a: Position, b: Position): boolean =>
  a.round < b.round || (a.round === b.round && a.index < b.index);

const commitOf = ({ round, committed }: Round): Position => ({ round, index: committed });

/** What a view must be like, apart from the order of its rounds. */
export const areRoundsWellFormed = (rounds: AdoR): boolean =>
  rounds.every(
    ({ round, owner, methods, committed }) =>
      round >= 1 && owner >= 0 && Array.isArray(methods) && committed >= -1 && committed <= methods.length,
  );

/** No round vanishes, changes its owner or its parent, loses a method, or undoes a commit. */
export const preservesRoundHistory = (before: AdoR, after: AdoR): boolean =>
  before.every((was) => {
    const now = findAdoRound(after, was.round);
    if (now === undefined || now.owner !== was.owner || now.committed < was.committed) return false;
    if (now.parent.round !== was.parent.round || now.parent.index !== was.parent.index) return false;
    return (
      now.methods.length >= was.methods.length &&
      was.methods.every((method, i) => equal(method, now.methods[i]))
    );
  });

/** A new round continues in the tree, and not before an earlier commit. It may adopt methods that the same step invokes. */
export const areAdoPullsAllowed = (before: AdoR, after: AdoR): boolean =>
  after.every(({ round, parent }) => {
    if (findAdoRound(before, round) !== undefined) return true;
    const skips = (earlier: Round): boolean =>
      earlier.round < round && earlier.committed >= 0 && isAdoPositionBefore(parent, commitOf(earlier));
    return parent.round < round && isPositionInAdoTree(after, parent) && !before.some(skips);
  });

/** No later round has adopted less than a new commit. */
export const areAdoPushesAllowed = (
  before: AdoR,
  after: AdoR,
  { leastPush = 0 }: RefinesAdoOptions,
): boolean =>
  after.every((now) => {
    if (now.committed <= (findAdoRound(before, now.round)?.committed ?? -1)) return true;
    return (
      now.committed >= leastPush &&
      !after.some((later) => later.round > now.round && isAdoPositionBefore(later.parent, commitOf(now)))
    );
  });

/** Whether a position is among those that its own round has committed. */
export const isAdoPositionCommitted = (rounds: AdoR, { round, index }: Position): boolean =>
  index >= 0 && index <= (findAdoRound(rounds, round)?.committed ?? -1);

/** Clients are told the truth. This asks more than a search, which accepts a position that only a later round has committed. */
export const areClientAnswersCorrect = ({ rounds, answers }: AdoView, options: RefinesAdoOptions): boolean =>
  answers.every(
    ({ at, result }) =>
      isAdoPositionCommitted(rounds, at) &&
      (result === undefined ||
        options.result === undefined ||
        isSameJsonValue(options.result(branch(rounds, at)), result)),
  );

export const areParentRoundsEarlier = (rounds: AdoR): boolean =>
  rounds.every(({ round, parent }) => parent.round < round);

/** Each round continues an earlier one. The rules keep this true; see `theorems.ts`. */
export const isRoundTree = (rounds: AdoR): boolean =>
  areParentRoundsEarlier(rounds) && rounds.every(({ parent }) => isPositionInAdoTree(rounds, parent));

/** No round has adopted less than an earlier one has committed. The rules keep this true as well. */
export const areCommitsAdopted = (rounds: AdoR): boolean =>
  rounds.every(
    (earlier) =>
      earlier.committed < 0 ||
      rounds.every(
        (later) => later.round <= earlier.round || !isAdoPositionBefore(later.parent, commitOf(earlier)),
      ),
  );

/** The position of the method before that at `at`; for index 0, the parent. `undefined` at the root, and outside the tree. */
export function previousAdoPosition(rounds: AdoR, at: Position): Position | undefined {
  const own = findAdoRound(rounds, at.round);
  if (own === undefined || at.round < 1 || !isPositionInAdoTree(rounds, at) || own.parent.round >= at.round)
    return undefined;
  return at.index > 1 ? { round: at.round, index: at.index - 1 } : own.parent;
}

export const methodAtAdoPosition = (rounds: AdoR, { round, index }: Position) =>
  findAdoRound(rounds, round)?.methods[index - 1];
