/**
 * What follows from the rules of the ADO, for any rounds and positions. A proof of refinement has the solver prove each of
 * these, so it assumes nothing about the ADO. Two are proved by induction on positions: such a theorem assumes its claim of the
 * previous position. The others use those claims.
 */

import { equal } from "../../../modelling/schema/equal.ts";
import {
  type AdoR,
  best,
  branch,
  isPositionInAdoTree,
  type Method,
  type Position,
} from "../../../specifications/ado/ado-r.ts";
import {
  areAdoPullsAllowed,
  areAdoPushesAllowed,
  areCommitsAdopted,
  areRoundsWellFormed,
  isAdoPositionBefore,
  isAdoPositionCommitted,
  isRoundTree,
  methodAtAdoPosition,
  preservesRoundHistory,
  previousAdoPosition,
} from "./rules.ts";

/** Any two views, and any two positions. */
export interface AdoTheoremVariables {
  readonly before: AdoR;
  readonly after: AdoR;
  readonly at: Position;
  readonly commit: Position;
}

const isSound = (rounds: AdoR): boolean =>
  areRoundsWellFormed(rounds) && isRoundTree(rounds) && areCommitsAdopted(rounds);

const isStep = (before: AdoR, after: AdoR): boolean =>
  areRoundsWellFormed(after) &&
  preservesRoundHistory(before, after) &&
  areAdoPullsAllowed(before, after) &&
  areAdoPushesAllowed(before, after, {});

const isPrefix = (start: readonly Method[], whole: readonly Method[]): boolean =>
  start.length <= whole.length && start.every((method, i) => equal(method, whole[i]));

/** One step of an induction over the positions of a tree. */
function byInduction(rounds: AdoR, at: Position, claim: (at: Position) => boolean): boolean {
  const earlier = previousAdoPosition(rounds, at);
  return earlier === undefined
    ? claim(at)
    : isAdoPositionBefore(earlier, at) && (!claim(earlier) || claim(at));
}

const staysAt = (before: AdoR, after: AdoR, at: Position): boolean =>
  !isPositionInAdoTree(before, at) || equal(branch(before, at), branch(after, at));

const continuesAt = (rounds: AdoR, commit: Position, at: Position): boolean =>
  !isAdoPositionCommitted(rounds, commit) ||
  !isPositionInAdoTree(rounds, at) ||
  isAdoPositionBefore(at, commit) ||
  isPrefix(branch(rounds, commit), branch(rounds, at));

export const ADO_THEOREMS: { readonly [name: string]: (any: AdoTheoremVariables) => boolean } = {
  "the rounds stay a safe tree": ({ before, after }) =>
    !isSound(before) || !isStep(before, after) || (isRoundTree(after) && areCommitsAdopted(after)),

  "a branch never changes": ({ before, after, at }) =>
    !isSound(before) ||
    !isSound(after) ||
    !preservesRoundHistory(before, after) ||
    byInduction(before, at, (own) => staysAt(before, after, own)),

  "every later branch continues a commit": ({ after, commit, at }) =>
    !isSound(after) || byInduction(after, at, (own) => continuesAt(after, commit, own)),

  "the committed log only grows"({ before, after }) {
    if (!isSound(before) || !isSound(after) || !preservesRoundHistory(before, after)) return true;
    const [was, now] = [best(before), best(after)];
    return (
      !staysAt(before, after, was) ||
      !continuesAt(after, was, now) ||
      isPrefix(branch(before, was), branch(after, now))
    );
  },

  // It holds for any methods, and so also if each is its own position.
  "a committed method is in the committed log"({ after, commit }) {
    if (
      !isSound(after) ||
      !isAdoPositionCommitted(after, commit) ||
      commit.index === 0 ||
      !continuesAt(after, commit, best(after))
    )
      return true;
    return equal(
      branch(after, best(after))[branch(after, commit).length - 1],
      methodAtAdoPosition(after, commit),
    );
  },
};
