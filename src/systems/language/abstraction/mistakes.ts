/** Tells whether a step or a state of an abstract program is wrong, and why. */
import type { Span } from "../syntax/ast.ts";
import type { AbstractProgram, InvariantConjunct } from "./abstract-program.ts";
import { ConjunctEvaluationContext, firstFalseConjunct } from "./conjuncts.ts";
import { specificationMismatchText } from "./describe.ts";
import type { ConcreteTransition } from "./machine.ts";
import type { AbstractState } from "./state.ts";
import { sourceSpanOfStep } from "./steps.ts";

export interface ProgramViolation {
  readonly span: Span;
  readonly message: string;
  /** Unless it is a run-time error or a wrong answer: what is false. */
  readonly conjunct?: InvariantConjunct;
  readonly isWrongAnswer?: boolean;
}

/** What a proof must show of every state. */
export const requiredConjuncts = ({ claim, invariants }: AbstractProgram): InvariantConjunct[] => [
  ...(claim ? [claim] : []),
  ...invariants,
];

export function violationInState(
  state: AbstractState,
  conjuncts: readonly InvariantConjunct[] = requiredConjuncts(state.program),
): ProgramViolation | undefined {
  const found =
    conjuncts.length === 0
      ? undefined
      : firstFalseConjunct(conjuncts, ConjunctEvaluationContext.allOf(state));
  return found && conjunctViolation(found.conjunct, found.me);
}

export function violationInStep({
  move,
  outcome: { state, fault, ended, specified },
}: ConcreteTransition): ProgramViolation | undefined {
  if (fault !== undefined) return fault;
  if (specified === undefined) return violationInState(state);
  return {
    span: sourceSpanOfStep(move.step)!,
    message: specificationMismatchText(state.program, ended!, specified),
    isWrongAnswer: true,
  };
}

export const conjunctViolation = (
  conjunct: InvariantConjunct,
  client: number | undefined,
): ProgramViolation => ({
  span: conjunct.term.span,
  message: `${conjunct.name} is false${client === undefined ? "" : ` for c${client}`}`,
  conjunct,
});
