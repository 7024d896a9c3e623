/** The result of a protocol's refinement mapping: a concrete state viewed as an ADO. */

import { firstDefined } from "../../base/first-defined.ts";
import { showValue } from "../../modelling/schema/drafts/errors.ts";
import { type AdoR, adoPositionText, type Method, type Position, type Round } from "../ado/ado-r.ts";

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

/** Names the part of a view that does not fit {@link AdoView}; `undefined` if all do. Models are not always type-checked. */
export function adoViewShapeProblem(view: unknown): string | undefined {
  const { rounds, answers } = (view ?? {}) as AdoView;
  return (
    roundsShapeProblem(rounds) ??
    wrongList(answers, "answers") ??
    firstDefined(answers, (answer, i) => positionShapeProblem(answer?.at, `answers[${i}].at`))
  );
}

export const isAdoView = (view: unknown): view is AdoView => adoViewShapeProblem(view) === undefined;

/** Like {@link adoViewShapeProblem}, for the rounds of a view. */
export function roundsShapeProblem(rounds: AdoR): string | undefined {
  return wrongList(rounds, "rounds") ?? firstDefined(rounds, (_, i) => wrongRound(rounds, i));
}

function wrongRound(rounds: AdoR, i: number): string | undefined {
  const { round, owner, parent, methods, committed } = (rounds[i] ?? {}) as Round;
  const path = `rounds[${i}]`;
  return (
    wrongWhole(round, 1, `${path}.round`) ??
    wrongWhole(owner, 0, `${path}.owner`) ??
    positionShapeProblem(parent, `${path}.parent`) ??
    wrongList(methods, `${path}.methods`) ??
    wrongWhole(committed, -1, `${path}.committed`) ??
    (i > 0 && round <= rounds[i - 1]!.round
      ? `the view's ${path} is round ${round}, after a later one: rounds are in ascending order`
      : undefined)
  );
}

/** Why a round's commit index is impossible; `undefined` if it is valid. */
export function commitIndexProblem({ round, methods, committed }: Round): string | undefined {
  if (committed <= methods.length) return undefined;
  return `${adoPositionText({ round, index: committed })} is committed, and round ${round} has ${methods.length} methods`;
}

function wrongList(value: unknown, path: string): string | undefined {
  return Array.isArray(value) ? undefined : `the view's ${path} is ${showValue(value)}, and not a list`;
}

function wrongWhole(value: unknown, least: number, path: string): string | undefined {
  if (Number.isInteger(value) && (value as number) >= least) return undefined;
  return `the view's ${path} is ${showValue(value)}, and not a whole number from ${least}`;
}

export function positionShapeProblem(value: Partial<Position> | undefined, path: string): string | undefined {
  return wrongWhole(value?.round, 0, `${path}.round`) ?? wrongWhole(value?.index, 0, `${path}.index`);
}
