/**
 * The atomic distributed object (ADO) specifies consensus without messages: a client *pulls* to become the owner of a time,
 * *invokes* methods, and *pushes* to commit them. This file is ADO-R, the ADO by rounds, against which protocols are checked step by
 * step. A round has one owner, adopts a position as its parent, appends methods and commits a prefix of them. `adoEventsBetween`
 * derives the events of a step, `refusal` holds the guards, and `apply` takes an event. The guards keep the invariant that no round
 * adopts a position below a commit of an earlier round, so the committed log only grows. They do not depend on the order in which
 * rounds are created, so ADO-R also allows late elections and late commits. With one method a round, the guards are those of LiDO
 * (Qiu et al., PLDI 2024, Fig. 6); positions within a round are this project's generalisation. All values are plain and immutable.
 * The protocol decides what a method is.
 *
 * `ado-21.ts` is the ADO as published, on which programs run, and `sorted.ts` replays rounds on it. A search of a program stores
 * that ADO in the form of `condensed.ts`, and changes it through `shared-objects.ts`. `smr.ts` specifies the committed log alone.
 * For reports, `tree.ts` draws the rounds and `guards.ts` puts the guards into words.
 */

import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";

/** Method `index` of `round`, counted from 1; index 0 is what the round adopted, round 0 the empty log. */
export interface Position {
  readonly round: number;
  readonly index: number;
}

const ROOT: Position = { round: 0, index: 0 };

/** Any JSON value. The ADO stores methods in this form and does not interpret them. */
export type Method =
  string | number | boolean | null | readonly Method[] | { readonly [field: string]: Method };

/**
 * One owner's round: the position it adopted, the methods it invoked, and how many of them it committed. Rounds count from 1,
 * owners from 0.
 */
export interface Round {
  readonly round: number;
  readonly owner: number;
  /** The position that the owner adopted. */
  readonly parent: Position;
  readonly methods: readonly Method[];
  /** How many of the methods are committed; −1 if the round has not even committed its parent. */
  readonly committed: number;
}

/** The rounds that exist, in ascending order. */
export type AdoR = readonly Round[];

/**
 * A step of the ADO: a pull wins a round, an invocation adds a method to it, and a push commits its methods up to `index`.
 * Index 0 commits only what the round adopted.
 */
export type AdoEvent =
  | { readonly kind: "pull"; readonly round: number; readonly owner: number; readonly parent: Position }
  | { readonly kind: "invoke"; readonly round: number; readonly method: Method }
  | { readonly kind: "push"; readonly round: number; readonly index: number };

/** Variants of the ADO. */
export interface AdoROptions {
  /**
   * The least index that a push may commit. With 1, a round must commit a method of its own. With 0, the default, it may
   * commit only what it adopted.
   */
  readonly leastPush?: 0 | 1;
}

export function comparePositions(a: Position, b: Position): number {
  return a.round - b.round || a.index - b.index;
}

export function adoPositionText({ round, index }: Position): string {
  return `(${round},${index})`;
}

export function findAdoRound(rounds: AdoR, round: number): Round | undefined {
  return rounds.find((candidate) => candidate.round === round);
}

/** Whether a position exists in the tree. */
export function isPositionInAdoTree(rounds: AdoR, { round, index }: Position): boolean {
  if (round === 0) return index === 0;
  const owner = findAdoRound(rounds, round);
  return owner !== undefined && index >= 0 && index <= owner.methods.length;
}

/** The positions of the methods from the root to `position`, in order.  @throws RangeError for one that is not there. */
export function positionsFromRoot(rounds: AdoR, position: Position): Position[] {
  const path: Position[] = [];
  for (let at = position, left = rounds.length; at.round > 0; left--) {
    // A broken view may have parents that form a cycle, so the loop visits no more rounds than there are.
    if (!isPositionInAdoTree(rounds, at) || left === 0)
      throw new RangeError(`${adoPositionText(at)} is not in the tree`);
    for (let index = at.index; index >= 1; index--) path.push({ round: at.round, index });
    at = findAdoRound(rounds, at.round)!.parent;
  }
  return path.reverse();
}

/** Why the parents do not lead from a position of the tree back to the root; `undefined` if they do. */
export function whyAdoBranchIsBroken(rounds: AdoR, position: Position): string | undefined {
  let own = findAdoRound(rounds, position.round);
  for (let left = rounds.length; own !== undefined; left--) {
    const { round, parent } = own;
    if (left === 0) return `round ${round} is its own ancestor`;
    if (!isPositionInAdoTree(rounds, parent))
      return `the parent ${adoPositionText(parent)} of round ${round} is not in the tree`;
    own = findAdoRound(rounds, parent.round);
  }
  return undefined;
}

/** The methods from the root to `position`, in order. */
export function branch(rounds: AdoR, position: Position): Method[] {
  return positionsFromRoot(rounds, position).map(
    ({ round, index }) => findAdoRound(rounds, round)!.methods[index - 1]!,
  );
}

/** The latest committed position. */
export function best(rounds: AdoR): Position {
  const committed = rounds.filter((round) => round.committed >= 0);
  const last = committed.at(-1);
  return last === undefined ? ROOT : { round: last.round, index: last.committed };
}

/** The committed methods, in order. */
export function persist(rounds: AdoR): Method[] {
  return branch(rounds, best(rounds));
}

/** Why an event is not allowed, with the values that break the guard; `undefined` if it is. */
export function refusal(rounds: AdoR, event: AdoEvent, { leastPush = 0 }: AdoROptions): string | undefined {
  switch (event.kind) {
    case "pull": {
      const { round, parent } = event;
      if (findAdoRound(rounds, round)) return `PullPre: round ${round} has an owner already`;
      if (parent.round >= round)
        return `PullPre: parent ${adoPositionText(parent)} is not of an earlier round than ${round}`;
      if (!isPositionInAdoTree(rounds, parent))
        return `PullPre: parent ${adoPositionText(parent)} is not in the tree`;
      const passed = rounds.find((earlier) => {
        const commit = { round: earlier.round, index: earlier.committed };
        return earlier.round < round && earlier.committed >= 0 && comparePositions(parent, commit) < 0;
      });
      if (passed === undefined) return undefined;
      return `PullPre: parent ${adoPositionText(parent)} < committed (${passed.round},${passed.committed})`;
    }
    case "invoke":
      return findAdoRound(rounds, event.round) ? undefined : `InvokePre: round ${event.round} has no owner`;
    case "push": {
      const { round, index } = event;
      const pushed = findAdoRound(rounds, round);
      if (pushed === undefined) return `PushPre: round ${round} has no owner`;
      if (index < leastPush || index <= pushed.committed || index > pushed.methods.length) {
        const range = `${Math.max(leastPush, pushed.committed + 1)}..${pushed.methods.length}`;
        return `PushPre: (${round},${index}) is outside ${range}, the methods of the round that are not committed`;
      }
      const skipped = rounds.find(
        (later) => later.round > round && comparePositions(later.parent, { round, index }) < 0,
      );
      if (skipped === undefined) return undefined;
      return `PushPre: later owner of round ${skipped.round} adopted ${adoPositionText(skipped.parent)} < (${round},${index})`;
    }
  }
}

/** Applies an event to the rounds and returns the new ones. It does not check the guards: `refusal` does. */
export function apply(rounds: AdoR, event: AdoEvent): AdoR {
  if (event.kind === "pull") {
    const { round, owner, parent } = event;
    const added: Round = { round, owner, parent, methods: [], committed: -1 };
    return [...rounds, added].sort((a, b) => a.round - b.round);
  }
  return rounds.map((round) => {
    if (round.round !== event.round) return round;
    return event.kind === "push"
      ? { ...round, committed: event.index }
      : { ...round, methods: [...round.methods, event.method] };
  });
}

/**
 * The events that lead from `before` to `after`, or the reason why none do. Round by round, they are its pull and its invocations;
 * the pushes come last. If the ADO allows the events in any order, it allows this one: a pull needs only methods of earlier rounds,
 * and a pull and a push that exclude each other do so in either order.
 */
export function adoEventsBetween(before: AdoR, after: AdoR): readonly AdoEvent[] | string {
  const events: AdoEvent[] = [];
  const pushes: AdoEvent[] = [];
  for (const was of before) {
    if (!findAdoRound(after, was.round)) return `round ${was.round} vanished`;
  }
  for (const { round, owner, parent, methods, committed } of after) {
    const was = findAdoRound(before, round);
    if (was === undefined) events.push({ kind: "pull", round, owner, parent });
    else if (was.owner !== owner) return `the owner of round ${round} changed`;
    else if (comparePositions(was.parent, parent) !== 0) return `the parent of round ${round} changed`;
    const known = was?.methods ?? [];
    if (!isSameJsonValue(methods.slice(0, known.length), known)) {
      return `a method of round ${round} was replaced or removed`;
    }
    for (const method of methods.slice(known.length)) events.push({ kind: "invoke", round, method });
    if (committed < (was?.committed ?? -1)) return `a commit of round ${round} was undone`;
    if (committed > (was?.committed ?? -1)) pushes.push({ kind: "push", round, index: committed });
  }
  return [...events, ...pushes];
}

/** `round 2 of n1 after (1,1): set x, set y | committed 1` */
export function adoRoundText({ round, owner, parent, methods, committed }: Round): string {
  const shown = methods.map(adoMethodText);
  const commit = committed < 0 ? "" : ` | committed ${committed}`;
  return `round ${round} of ${roundOwnerText(owner)} after ${adoPositionText(parent)}: [${shown.join(", ")}]${commit}`;
}

/** The committed methods as text, or an error message if a committed position is not in the tree. */
export function committedMethodsText(rounds: AdoR): string[] {
  try {
    return persist(rounds).map(adoMethodText);
  } catch (error) {
    if (error instanceof RangeError) return [error.message];
    throw error;
  }
}

export const adoMethodText = (method: Method): string =>
  typeof method === "string" ? method : JSON.stringify(method);

export const roundOwnerText = (owner: number): string => `n${owner + 1}`;
