/** The conditions under which the steps of an abstract program are enabled. */

import type {
  CallableProcedure,
  WaitPoint,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import type { AbstractStep } from "../../../../systems/language/abstraction/steps.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import { and, equals, not, or } from "../../logic/formulas.ts";
import { FALSE, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { shapesOfParameters } from "./shape.ts";
import { isTrue, numberTermOf, type SymbolicValue, symbolicMapOf, valuesEqual } from "./symbolic.ts";
import type { SymbolicState } from "./symbolic-state.ts";

export function symbolicArgumentsOf(
  { setting: { program, vocabulary } }: SymbolicState,
  procedure: CallableProcedure,
): SymbolicValue[] {
  return shapesOfParameters(program, procedure).map((shape, i) =>
    vocabulary.read(
      { name: `argument ${i}`, indices: [], roles: [], find: ({ move }) => move!.arguments[i] },
      shape,
    ),
  );
}

export function stepEnablingCondition(
  state: SymbolicState,
  step: AbstractStep,
  given: readonly SymbolicValue[],
): Term {
  const { me, invocation } = state.setting;
  const isAlive = state.isAlive(me);
  if (step.kind === "crash") return isAlive;
  if (step.kind === "begin") {
    const fresh = given.filter((_, i) => step.procedure.parameters[i]!.isFresh);
    const isUsed = (value: SymbolicValue, i: number): Term =>
      or(
        symbolicMapOf(state.get(tables.FRESH_ARGUMENTS_TABLE, ZERO)).has(value),
        ...fresh.slice(0, i).map((other) => valuesEqual(other, value)),
      );
    return and(isAlive, state.isAt("client", me, undefined), not(or(...fresh.map(isUsed))));
  }
  const isSent = "sent" in step ? state.isAt("sent", invocation, step.sent) : TRUE;
  if (step.kind === "commit") return isSent;
  const isThere = and(isSent, state.isAt("client", me, step.place));
  if (isThere === FALSE) return FALSE;
  if (step.kind === "push")
    return and(isThere, isAlive, pushEnablingCondition(state, step.place, invocation));
  const isUnheard =
    step.kind === "fail" ? FALSE : isTrue(state.get(tables.lostAnswerTableName(step.place), me));
  return and(isThere, not(isUnheard), step.kind === "unheard" || step.kind === "retry" ? TRUE : isAlive);
}

/** Whether the client that waits at a place has made an invocation on the same object, since it pulled that. */
export function pushEnablingCondition(state: SymbolicState, place: WaitPoint, invocation: Term): Term {
  const { me } = state.setting;
  return and(
    isTrue(state.get(tables.INVOCATION_PUSHABLE_TABLE, invocation)),
    equals(numberTermOf(state.get(tables.INVOCATION_SENDER_TABLE, invocation)), me),
    equals(state.objectOf(invocation), state.requestOf(state.waiting("client", me, place)).object),
  );
}
