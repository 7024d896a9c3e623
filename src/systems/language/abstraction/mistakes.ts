/** Tells whether a step or a state of an abstract program is wrong, and why. */
import type { Span } from "../syntax/ast.ts";
import type { AbstractProgram, Conjunct } from "./abstract-program.ts";
import { firstFalseConjunct, Viewpoint } from "./conjuncts.ts";
import { mismatchText } from "./describe.ts";
import type { TakenMove } from "./machine.ts";
import type { AbstractState } from "./state.ts";
import { spanOf } from "./steps.ts";

export interface Mistake {
  readonly span: Span;
  readonly message: string;
  /** Unless it is a run-time error or a wrong answer: what is false. */
  readonly conjunct?: Conjunct;
  readonly isWrongAnswer?: boolean;
}

/** What a proof must show of every state. */
export const requiredConjuncts = ({ claim, invariants }: AbstractProgram): Conjunct[] => [
  ...(claim ? [claim] : []),
  ...invariants,
];

export function mistakeInState(
  state: AbstractState,
  conjuncts: readonly Conjunct[] = requiredConjuncts(state.program),
): Mistake | undefined {
  const found = conjuncts.length === 0 ? undefined : firstFalseConjunct(conjuncts, Viewpoint.allOf(state));
  return found && falseConjunct(found.conjunct, found.me);
}

export function mistakeInStep({
  move,
  outcome: { state, fault, ended, specified },
}: TakenMove): Mistake | undefined {
  if (fault !== undefined) return fault;
  if (specified === undefined) return mistakeInState(state);
  return {
    span: spanOf(move.step)!,
    message: mismatchText(state.program, ended!, specified),
    isWrongAnswer: true,
  };
}

export const falseConjunct = (conjunct: Conjunct, client: number | undefined): Mistake => ({
  span: conjunct.term.span,
  message: `${conjunct.name} is false${client === undefined ? "" : ` for c${client}`}`,
  conjunct,
});
