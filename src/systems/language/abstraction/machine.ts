/**
 * Takes the steps of an abstract program in concrete states, with the interpreter that searches use. The prover has the same steps as
 * formulas, and compares the two.
 *
 * Under `implements`, the specification runs beside the program. A call takes effect there at its first `effect;`, or else when it
 * returns. Both count from the moment when the method before them is committed, whether or not the client hears its answer. But
 * a method that nobody hears and that assigns to no field leaves no trace, so no call takes effect with it.
 */

import type { ControlFlowGraph } from "../compile/control-flow-graph.ts";
import type { InterpreterStopPoint, OperationRequest, RuntimeError } from "../compile/run-procedure.ts";
import { beginCall, resumeCall, runMethod, runRequestedMethod } from "../compile/run-procedure.ts";
import { writesFields } from "../compile/specification.ts";
import type { MapValue, Value } from "../compile/values.ts";
import {
  failValue,
  isAborted,
  isFail,
  isValueOfKind,
  mapValueWithEntry,
  sameValue,
  unsetValue,
} from "../compile/values.ts";
import type { CallableProcedure } from "./abstract-program.ts";
import { type ConcreteStep, isStepAllowed, pushableInvocationsOf } from "./allowed-steps.ts";
import { type AbstractState, type WaitingCall, waitingCallRequest } from "./state.ts";
import { type AbstractStep, leavesLateRequestCopies, waitPointsAfterPull } from "./steps.ts";
import * as tables from "./tables.ts";
import { instrumentToDetectWrites } from "./write-probe.ts";

export interface ConcreteStepOutcome {
  readonly state: AbstractState;
  /** What the method has answered, if the step commits one. */
  readonly answer?: Value;
  /** What the client's call has returned, if the step ends it. */
  readonly ended?: Value;
  /** What the specification has answered to that call, if it is not the same. */
  readonly specified?: Value;
  /** A run-time error. The state is then without meaning. */
  readonly fault?: RuntimeError;
}

export interface ConcreteTransition {
  readonly before: AbstractState;
  readonly move: ConcreteStep;
  readonly outcome: ConcreteStepOutcome;
}

/** The outcome of a move; `undefined` if the state does not allow it. */
export function applyConcreteStep(state: AbstractState, move: ConcreteStep): ConcreteStepOutcome | undefined {
  if (!isStepAllowed(state, move)) return undefined;
  const stepping = new Stepping(state.copy());
  try {
    stepping.take(move);
    return stepping.outcome;
  } catch (error) {
    if (error instanceof Faulty) return { state, fault: error.fault };
    throw error;
  }
}

class Faulty extends Error {
  readonly fault: RuntimeError;

  constructor(fault: RuntimeError) {
    super(fault.message);
    this.fault = fault;
  }
}

function orThrow<T extends { readonly kind: string }>(result: T | RuntimeError): T {
  if (result.kind === "fault") throw new Faulty(result as RuntimeError);
  return result as T;
}

/** A call under way, at no place in particular. */
type Call = Omit<WaitingCall<number, Value>, "place">;

/** One step, which changes its own copy of the state. */
class Stepping {
  readonly outcome: { -readonly [K in keyof ConcreteStepOutcome]: ConcreteStepOutcome[K] };
  readonly #state: AbstractState;

  constructor(state: AbstractState) {
    this.#state = state;
    this.outcome = { state };
  }

  take({ step, me, invocation, arguments: given }: ConcreteStep): void {
    const state = this.#state;
    if (step.kind === "crash") state.set(tables.CLIENT_CRASHED_TABLE, me, true);
    else if (step.kind === "begin") this.#begin(step.procedure, me, given);
    else if (step.kind === "commit") this.#commitPending(invocation);
    else this.#takeWaiting(step, state.waiting("client", me)!, invocation);
  }

  #takeWaiting(
    step: AbstractStep & { place: unknown },
    call: WaitingCall<number, Value>,
    invocation: number,
  ): void {
    const state = this.#state;
    const { place, me } = call;
    const { object } = orThrow(waitingCallRequest(call));
    switch (step.kind) {
      case "push":
        this.#goOn(call, this.#commitPending(invocation));
        break;
      case "answer": {
        const answer = this.#commit(call);
        this.#dropPending((one) => !state.isLate(one) && state.requestOf(one).object === object);
        this.#goOn(call, answer);
        if (leavesLateRequestCopies(state.program, place)) this.#leavePending(call, { isLate: true });
        break;
      }
      case "unheard":
        state.set(tables.specifiedAnswerTableName("client", place), me, this.#commitUnheard(call));
        if (place.form === "!" || place.form === "?") state.set(tables.lostAnswerTableName(place), me, true);
        else if (place.form === "+" && "request" in place.operation) this.#countRequests(call, 1);
        break;
      case "retry":
        this.#countRequests(call, 1);
        if (state.program.hasLateRequests) this.#leavePending(call, { isLate: true });
        break;
      case "delay": {
        const { invoke, push } = waitPointsAfterPull(state.program, place);
        const frame = frameOf(orThrow(this.#resume(call, tables.OPAQUE_SUCCESS_ANSWER)));
        orThrow(waitingCallRequest({ ...call, place: invoke, frame }));
        this.#goOn({ ...call, place: push, frame }, failValue);
        this.#leavePending({ ...call, place: invoke, frame }, { isLate: true });
        break;
      }
      case "withdraw":
        this.#countRequests(call, -1);
        this.#goOn(state.waiting("client", me)!, failValue);
        break;
      case "fail":
        this.#goOn(call, failValue);
        break;
      default:
        if (place.operation.kind === "invoke")
          this.#send(call, step.kind === "abandon" ? failValue : tables.OPAQUE_SUCCESS_ANSWER);
        else {
          for (const one of pushableInvocationsOf(state, call))
            state.set(tables.INVOCATION_PUSHABLE_TABLE, one, false);
          this.#goOn(call, tables.OPAQUE_SUCCESS_ANSWER);
        }
    }
  }

  #begin(procedure: CallableProcedure, me: number, given: readonly Value[]): void {
    const state = this.#state;
    for (const value of given.filter((_, i) => procedure.parameters[i]!.isFresh))
      state.set(
        tables.FRESH_ARGUMENTS_TABLE,
        0,
        mapValueWithEntry(state.get(tables.FRESH_ARGUMENTS_TABLE, 0) as MapValue, value, me),
      );
    const owned = state.getAll(tables.clientVariableTableNames(state.program), me);
    const call = {
      me,
      frame: [...owned, ...given],
      calls: state.get(tables.callCountTableName("client"), me),
      answer: unsetValue,
    };
    this.#settle(
      procedure,
      call,
      this.#pastPulls(procedure.code, me, beginCall(procedure.code, owned, given, { me })),
    );
  }

  #countRequests({ me, frame }: Call, change: number): void {
    const { program } = this.#state;
    const count = frame[program.requestSlot] as number;
    this.#state.set(tables.clientVariableTableNames(program)[program.requestSlot]!, me, count + change);
  }

  /** Leaves a pending invocation. If the client gives up its call in this step, that invocation may still make the call take effect. */
  #send(call: WaitingCall<number, Value>, answer: Value): void {
    const { isAtomic, hasLateRequests } = this.#state.program;
    const specified = this.#goOn(call, answer);
    const { ended = null } = this.outcome;
    const isOpen = isAtomic && isFail(ended) && !isAborted(ended) && isValueOfKind(specified, "unset");
    this.#leavePending(call, { isLate: isAtomic && hasLateRequests, isOpen });
  }

  /** Only an invocation that `isOpen` can make its call take effect. */
  #leavePending(
    { place, me, frame, calls }: WaitingCall<number, Value>,
    { isLate, isOpen = false }: { isLate: boolean; isOpen?: boolean },
  ): void {
    const state = this.#state;
    const number = (state.get(tables.INVOCATION_COUNT_TABLE, 0) as number) + 1;
    state.set(tables.INVOCATION_COUNT_TABLE, 0, number);
    state.setAll(tables.frameSlotTableNames("sent", place), number, frame);
    state.setAll(
      [
        tables.INVOCATION_PENDING_TABLE,
        tables.INVOCATION_PUSHABLE_TABLE,
        tables.INVOCATION_SENDER_TABLE,
        tables.waitPointTableName("sent"),
        tables.callCountTableName("sent"),
      ],
      number,
      [true, !state.program.isAtomic && !isLate, me, tables.waitPointValue(place), calls],
    );
    state.set(tables.specifiedAnswerTableName("sent", place), number, isOpen ? unsetValue : failValue);
    if (state.program.hasLateRequests) state.set(tables.INVOCATION_LATE_TABLE, number, isLate);
  }

  #commitPending(invocation: number): Value {
    const state = this.#state;
    const call = state.waiting("sent", invocation)!;
    const { object } = state.requestOf(invocation);
    if (state.program.isAtomic) {
      this.#commitUnheard(call);
      if (!leavesLateRequestCopies(state.program, call.place)) this.#dropPending((one) => one === invocation);
    } else {
      this.#commit(call);
      const isOvertaken = (one: number): boolean =>
        one <= invocation && !state.isLate(one) && state.requestOf(one).object === object;
      this.#dropPending(state.isLate(invocation) ? (one) => one === invocation : isOvertaken);
    }
    return this.outcome.answer!;
  }

  #dropPending(isDropped: (invocation: number) => boolean): void {
    for (const one of this.#state.pending.filter(isDropped))
      this.#state.forget((table) => tables.tableIndexDomain(table) === "sent", one);
  }

  /** Runs the method of an invocation on the committed state.  @returns its answer */
  #commit(call: WaitingCall<number, Value>): Value {
    const request = orThrow(waitingCallRequest(call)) as OperationRequest & { kind: "invoke" };
    const group = this.#state.groupOf(request.object);
    const fields = tables.objectFieldTableNames(group);
    const done = orThrow(
      runRequestedMethod(group.type, this.#state.getAll(fields, request.object), call.me, request),
    );
    this.#state.setAll(fields, request.object, done.state);
    this.outcome.answer = done.answer;
    return done.answer;
  }

  /** Commits an invocation, and lets the call take effect if it would on hearing the answer.  @returns the specification's answer */
  #commitUnheard(call: WaitingCall<number, Value>): Value {
    const { procedure } = call.place;
    const changes =
      procedure.method !== undefined && writesFields(procedure.method) && this.#wouldWrite(call);
    const rest = this.#resume(call, this.#commit(call));
    return changes && rest.kind !== "fault" ? this.#takeEffectIfDue(procedure, call, rest) : call.answer;
  }

  /** Whether the method of an invocation would assign to a field, if it were committed now. */
  #wouldWrite(call: WaitingCall<number, Value>): boolean {
    const request = orThrow(waitingCallRequest(call)) as OperationRequest & { kind: "invoke" };
    const group = this.#state.groupOf(request.object);
    const methods = new Map([
      [request.method, instrumentToDetectWrites(group.type.methods.get(request.method)!)],
    ]);
    const fields = this.#state.getAll(tables.objectFieldTableNames(group), request.object);
    return orThrow(runRequestedMethod({ methods }, fields, call.me, request)).answer === true;
  }

  #goOn(call: WaitingCall<number, Value>, answer: Value): Value {
    return this.#settle(call.place.procedure, call, this.#resume(call, answer));
  }

  /** In an atomic program the answer is that of the push, which follows the invocation. */
  #resume(
    { place: { procedure, at }, me, frame }: WaitingCall<number, Value>,
    answer: Value,
  ): InterpreterStopPoint {
    const from = { kind: "waiting", at: this.#state.program.isAtomic ? at + 1 : at, frame } as const;
    return this.#pastPulls(procedure.code, me, resumeCall(procedure.code, from, answer, { me }));
  }

  /** In an atomic program a client does not wait for a pull. */
  #pastPulls(code: ControlFlowGraph, me: number, rest: InterpreterStopPoint): InterpreterStopPoint {
    const isAtPull = rest.kind === "waiting" && code.instructions[rest.at]!.kind === "pull";
    return isAtPull && this.#state.program.isAtomic
      ? resumeCall(code, rest, tables.OPAQUE_SUCCESS_ANSWER, { me })
      : rest;
  }

  /** Puts the client where its code has stopped.  @returns the specification's answer */
  #settle(procedure: CallableProcedure, call: Call, stopped: InterpreterStopPoint): Value {
    const state = this.#state;
    const { program } = state;
    const rest = orThrow(stopped);
    const answer = this.#takeEffectIfDue(procedure, call, rest);
    const { me } = call;
    const frame = frameOf(rest).map((value, slot) => (slot === program.effectSlot ? false : value));
    state.forget(
      (table) => tables.tableIndexDomain(table) === "client" && tables.stripWaitPointSuffix(table) !== table,
      me,
    );
    if (rest.kind === "waiting") {
      const place = program.places.find((one) => one.procedure === procedure && one.at === rest.at)!;
      state.setAll(tables.frameSlotTableNames("client", place), me, frame);
      const own = [
        tables.waitPointTableName("client"),
        tables.specifiedAnswerTableName("client", place),
        tables.lostAnswerTableName(place),
      ];
      state.setAll(own, me, [tables.waitPointValue(place), answer, false]);
      return answer;
    }
    state.setAll(tables.clientVariableTableNames(program), me, frame);
    state.setAll([tables.waitPointTableName("client"), tables.callCountTableName("client")], me, [
      tables.IDLE_CLIENT_VALUE,
      (call.calls as number) + 1,
    ]);
    this.outcome.ended = rest.value;
    if (procedure.method !== undefined && !isExplained(rest.value, answer, procedure.method))
      this.outcome.specified = answer;
    return answer;
  }

  /** A call that only reads may take effect again, since its earlier effect has left no trace.  @returns the specification's answer */
  #takeEffectIfDue(
    { code, method }: CallableProcedure,
    { me, frame, calls, answer }: Call,
    rest: Exclude<InterpreterStopPoint, RuntimeError>,
  ): Value {
    const state = this.#state;
    if (method === undefined) return answer;
    const isMarked = frameOf(rest)[state.program.effectSlot] === true;
    const succeeds = rest.kind === "returned" && !isFail(rest.value);
    const isDue = isValueOfKind(answer, "unset") ? isMarked || succeeds : isMarked && !writesFields(method);
    if (!isDue) return answer;
    const fields = tables.specificationTableNames(state.program);
    const given = frame.slice(code.owned, code.owned + code.parameters);
    const done = orThrow(runMethod(method, state.getAll(fields, 0), given, { me, request: [me, calls] }));
    state.setAll(fields, 0, done.state);
    return done.answer;
  }
}

const frameOf = (rest: Exclude<InterpreterStopPoint, RuntimeError>): readonly Value[] =>
  rest.kind === "waiting" ? rest.frame : rest.owned;

/** Whether a call may end with `value`, after the specification has given `answer`. A call that gives up claims nothing. */
function isExplained(value: Value, answer: Value, method: ControlFlowGraph): boolean {
  if (isAborted(value)) return isValueOfKind(answer, "unset") || !writesFields(method);
  return isFail(value) || sameValue(value, answer);
}
