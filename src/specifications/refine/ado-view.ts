/** The result of a protocol's refinement mapping: a concrete state viewed as an ADO. */

import { showValue } from "../../modelling/schema/drafts/errors.ts";
import { type AdoR, type Method, type Position, type Round, showPosition } from "../ado/ado-r.ts";

/** The rounds of a cluster, and what its clients were told. */
export interface AdoView {
  readonly rounds: AdoR;
  /** The pushes that were acknowledged to clients, with their results if the protocol has any. */
  readonly answers: readonly Answered[];
}

/** A client was told that the methods up to `at` are committed, and perhaps what the last of them answered. */
export interface Answered {
  readonly at: Position;
  readonly result?: Method;
}

/**
 * Validates a view, because models are not always type-checked.
 * @throws TypeError naming the part that does not fit {@link AdoView}.
 */
export function requireAdoView(view: AdoView): void {
  requireList(view.rounds, "rounds");
  for (const [i, { round, owner, parent, methods, committed }] of view.rounds.entries()) {
    const path = `rounds[${i}]`;
    requireWhole(round, 1, `${path}.round`);
    requireWhole(owner, 0, `${path}.owner`);
    requirePosition(parent, `${path}.parent`);
    requireList(methods, `${path}.methods`);
    requireWhole(committed, -1, `${path}.committed`);
    if (i > 0 && round <= view.rounds[i - 1]!.round)
      throw new TypeError(
        `the view's ${path} is round ${round}, after a later one: rounds are in ascending order`,
      );
  }
  requireList(view.answers, "answers");
  for (const [i, { at }] of view.answers.entries()) requirePosition(at, `answers[${i}].at`);
}

/** Why a round's commit index is impossible; `undefined` if it is valid. */
export function wrongCommit({ round, methods, committed }: Round): string | undefined {
  if (committed <= methods.length) return undefined;
  return `${showPosition({ round, index: committed })} is committed, and round ${round} has ${methods.length} methods`;
}

function requireList(value: unknown, path: string): void {
  if (!Array.isArray(value)) throw new TypeError(`the view's ${path} is ${showValue(value)}, and not a list`);
}

function requireWhole(value: unknown, least: number, path: string): void {
  if (!Number.isInteger(value) || (value as number) < least)
    throw new TypeError(`the view's ${path} is ${showValue(value)}, and not a whole number from ${least}`);
}

function requirePosition(value: Partial<Position> | undefined, path: string): void {
  requireWhole(value?.round, 0, `${path}.round`);
  requireWhole(value?.index, 0, `${path}.index`);
}
