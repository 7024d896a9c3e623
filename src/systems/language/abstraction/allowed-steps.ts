/** Decides which steps of an abstract program a concrete state allows. */

import type { OperationRequest } from "../compile/run-procedure.ts";
import type { MapValue, Value } from "../compile/values.ts";
import { lookUpMapEntry, sameValue } from "../compile/values.ts";
import type { CallableProcedure } from "./abstract-program.ts";
import { type AbstractState, type WaitingCall, waitingCallRequest } from "./state.ts";
import type { AbstractStep, StepWithChoices } from "./steps.ts";
import * as tables from "./tables.ts";

export type ConcreteStep = StepWithChoices<number, Value>;

export function isStepAllowed(
  state: AbstractState,
  { step, me, invocation, arguments: given }: ConcreteStep,
): boolean {
  const isAlive = state.get(tables.CLIENT_CRASHED_TABLE, me) === false;
  if (step.kind === "crash") return isAlive;
  if (step.kind === "begin") {
    const fresh = given.filter((_, i) => step.procedure.parameters[i]!.isFresh);
    const isUsed = (value: Value, i: number): boolean =>
      lookUpMapEntry(state.get(tables.FRESH_ARGUMENTS_TABLE, 0) as MapValue, value) !== undefined ||
      fresh.slice(0, i).some((other) => sameValue(other, value));
    return isAlive && state.waiting("client", me) === undefined && !fresh.some(isUsed);
  }
  if ("sent" in step && state.waiting("sent", invocation)?.place !== step.sent) return false;
  if (step.kind === "commit") return true;
  const call = state.waiting("client", me);
  if (call?.place !== step.place) return false;
  if (step.kind === "push") return isAlive && pushableInvocationsOf(state, call).includes(invocation);
  if (step.kind !== "fail" && state.get(tables.lostAnswerTableName(step.place), me) === true) return false;
  return isAlive || step.kind === "unheard" || step.kind === "retry";
}

/** The pending invocations that a client has made on the object of its operation since it pulled that. */
export function pushableInvocationsOf(state: AbstractState, call: WaitingCall<number, Value>): number[] {
  const { object } = waitingCallRequest(call) as OperationRequest;
  return state.pending.filter(
    (one) =>
      state.get(tables.INVOCATION_PUSHABLE_TABLE, one) === true &&
      state.get(tables.INVOCATION_SENDER_TABLE, one) === call.me &&
      state.requestOf(one).object === object,
  );
}

/** The moves that a state may allow; {@link isStepAllowed} decides.  @param argumentsFor lists the arguments with which a client may call */
export function candidateStepsIn(
  state: AbstractState,
  steps: readonly AbstractStep[],
  argumentsFor: (procedure: CallableProcedure, me: number) => readonly (readonly Value[])[],
): ConcreteStep[] {
  const places = new Map(state.clients.map((me) => [me, state.waiting("client", me)?.place]));
  const sent = new Map(state.pending.map((one) => [one, state.waiting("sent", one)!.place]));
  const at = (where: typeof places, place: unknown): number[] =>
    [...where.keys()].filter((index) => where.get(index) === place);
  return steps.flatMap((step) => {
    const waiting = "place" in step ? at(places, step.place) : at(places, undefined);
    const clients = step.kind === "commit" ? [0] : step.kind === "crash" ? state.clients : waiting;
    const invocations = "sent" in step ? at(sent, step.sent) : [0];
    return clients.flatMap((me) =>
      (step.kind === "begin" ? argumentsFor(step.procedure, me) : [[]]).flatMap((given) =>
        invocations.map((invocation) => ({ step, me, invocation, arguments: given })),
      ),
    );
  });
}
