/** The steps of an abstract program as formulas. This mirrors `systems/language/abstraction/machine.ts`, which explains them. */
import type {
  CallableProcedure,
  WaitPoint,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import {
  type AbstractStep,
  leavesLateRequestCopies,
  waitPointsAfterPull,
} from "../../../../systems/language/abstraction/steps.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import { writesFields } from "../../../../systems/language/compile/specification.ts";
import { failValue, unsetValue } from "../../../../systems/language/compile/values.ts";
import { and, atMost, equals, ite, not } from "../../logic/formulas.ts";
import { plusConstant } from "../../logic/sums.ts";
import { FALSE, literal, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { pushEnablingCondition, stepEnablingCondition, symbolicArgumentsOf } from "./enabling.ts";
import { noHazardHappens, type ProgramHazard } from "./expression.ts";
import {
  allCodePathsOf,
  applyCallToSpecificationIfDue,
  applyMethodToCommittedState,
  isResultAllowedBySpecification,
  wouldMethodWrite,
} from "./method-effects.ts";
import { executeUntilWaitOrReturn, initialCallFrame, type WaitAndReturnPaths } from "./run-code.ts";
import {
  hasVariant,
  ifThenElse,
  numberTermOf,
  type SymbolicValue,
  scalarValue,
  selectByFirstCondition,
  simplifyAssuming,
  symbolicConstant,
  symbolicMapOf,
  UNUSED_SYMBOLIC_VALUE,
  withMapEntry,
} from "./symbolic.ts";
import type { SymbolicCall, SymbolicOperationOperands, SymbolicState } from "./symbolic-state.ts";

/** A step that `setting.me` takes, with `setting.invocation`. */
export interface SymbolicTransition {
  readonly step: AbstractStep;
  readonly isEnabled: Term;
  readonly after: SymbolicState;
  readonly hazards: readonly ProgramHazard[];
  /** The arguments of a call that begins. */
  readonly given: readonly SymbolicValue[];
  /** What the method answers, if the step commits one. */
  readonly answer: SymbolicValue | undefined;
  readonly ending: SymbolicCallReturn | undefined;
}

/** The end of the client's call. */
export interface SymbolicCallReturn {
  readonly when: Term;
  readonly value: SymbolicValue;
  readonly specified: SymbolicValue;
  /** That the call ends, and the specification does not explain its answer. */
  readonly isWrong: Term;
}

/** `undefined` if the step is plainly never enabled.  @throws Refusal */
export function symbolicTransitionOf(
  before: SymbolicState,
  step: AbstractStep,
): SymbolicTransition | undefined {
  const given = step.kind === "begin" ? symbolicArgumentsOf(before, step.procedure) : [];
  const isEnabled = stepEnablingCondition(before, step, given);
  if (isEnabled === FALSE) return undefined;
  const stepping = new Stepping(before);
  stepping.take(step, given);
  const { after, hazards, answer, ending } = stepping;
  return { step, isEnabled, after, hazards, given, answer, ending };
}

const [YES, NO, FAIL] = [true, false, failValue].map(symbolicConstant) as [
  SymbolicValue,
  SymbolicValue,
  SymbolicValue,
];

const counted = (count: SymbolicValue, change: number): SymbolicValue =>
  scalarValue(plusConstant(numberTermOf(count), change));

class Stepping {
  readonly after: SymbolicState;
  readonly hazards: ProgramHazard[] = [];
  answer: SymbolicValue | undefined;
  ending: SymbolicCallReturn | undefined;
  readonly #before: SymbolicState;

  constructor(before: SymbolicState) {
    this.#before = before;
    this.after = before.next();
  }

  take(step: AbstractStep, given: readonly SymbolicValue[]): void {
    const { me } = this.after.setting;
    if (step.kind === "crash") this.after.set(tables.CLIENT_CRASHED_TABLE, me, YES);
    else if (step.kind === "begin") this.#begin(step.procedure, given);
    else if (step.kind === "commit") this.#commitPending(step.sent);
    else this.#takeWaiting(step, this.#before.waiting("client", me, step.place));
  }

  #takeWaiting(step: AbstractStep & { place: unknown }, call: SymbolicCall): void {
    const before = this.#before;
    const { place, me } = call;
    const { program } = before.setting;
    const request = before.requestOf(call, this.hazards);
    switch (step.kind) {
      case "push":
        this.#goOn(call, this.#commitPending(step.sent));
        break;
      case "answer":
        this.#dropPending((one) =>
          and(not(before.isLate(one)), equals(before.objectOf(one), request.object)),
        );
        this.#goOn(call, this.#commit(call, request));
        if (leavesLateRequestCopies(program, place)) this.#leavePending(call, { isLate: true });
        break;
      case "unheard":
        this.after.set(
          tables.specifiedAnswerTableName("client", place),
          me,
          this.#commitUnheard(call, request),
        );
        if (place.form === "!" || place.form === "?")
          this.after.set(tables.lostAnswerTableName(place), me, YES);
        else if (place.form === "+" && "request" in place.operation) this.#countRequests(call, 1);
        break;
      case "retry":
        this.#countRequests(call, 1);
        if (program.hasLateRequests) this.#leavePending(call, { isLate: true });
        break;
      case "delay": {
        const { invoke, push } = waitPointsAfterPull(program, place);
        const { frame } = this.#resume(
          call,
          symbolicConstant(tables.OPAQUE_SUCCESS_ANSWER),
          this.hazards,
        ).waiting.get(invoke.at)!;
        before.requestOf({ ...call, place: invoke, frame }, this.hazards);
        this.#goOn({ ...call, place: push, frame }, FAIL);
        this.#leavePending({ ...call, place: invoke, frame }, { isLate: true });
        break;
      }
      case "withdraw":
        this.#countRequests(call, -1);
        this.#goOn(this.after.waiting("client", me, place), FAIL);
        break;
      case "fail":
        this.#goOn(call, FAIL);
        break;
      default:
        if (place.operation.kind === "invoke")
          this.#send(call, step.kind === "abandon" ? FAIL : symbolicConstant(tables.OPAQUE_SUCCESS_ANSWER));
        else {
          this.after.setWhere(
            tables.INVOCATION_PUSHABLE_TABLE,
            (one) => pushEnablingCondition(before, place, one),
            NO,
          );
          this.#goOn(call, symbolicConstant(tables.OPAQUE_SUCCESS_ANSWER));
        }
    }
  }

  #begin(procedure: CallableProcedure, given: readonly SymbolicValue[]): void {
    const { after, hazards } = this;
    const { setting } = after;
    const { me } = setting;
    for (const value of given.filter((_, i) => procedure.parameters[i]!.isFresh))
      after.set(
        tables.FRESH_ARGUMENTS_TABLE,
        ZERO,
        withMapEntry(symbolicMapOf(after.get(tables.FRESH_ARGUMENTS_TABLE, ZERO)), value, scalarValue(me)),
      );
    const frame = initialCallFrame(
      procedure.code,
      after.getAll(tables.clientVariableTableNames(setting.program), me),
      given,
    );
    const call = {
      me,
      frame,
      calls: after.get(tables.callCountTableName("client"), me),
      answer: symbolicConstant(unsetValue),
    };
    this.#settle(
      procedure,
      call,
      executeUntilWaitOrReturn(procedure.code, 0, { when: TRUE, frame }, { setting, me, hazards }),
    );
  }

  #countRequests({ me, frame }: SymbolicCall, change: number): void {
    const { program } = this.after.setting;
    this.after.set(
      tables.clientVariableTableNames(program)[program.requestSlot]!,
      me,
      counted(frame[program.requestSlot]!, change),
    );
  }

  #send(call: SymbolicCall, answer: SymbolicValue): void {
    const { isAtomic, hasLateRequests } = this.after.setting.program;
    this.#goOn(call, answer);
    const {
      when = FALSE,
      value = UNUSED_SYMBOLIC_VALUE,
      specified = UNUSED_SYMBOLIC_VALUE,
    } = this.ending ?? {};
    const isOpen = and(literal(isAtomic), when, hasVariant(value, "FAIL"), hasVariant(specified, "unset"));
    this.#leavePending(call, { isLate: isAtomic && hasLateRequests, isOpen });
  }

  #leavePending(
    { place, me, frame, calls }: SymbolicCall,
    { isLate, isOpen = FALSE }: { isLate: boolean; isOpen?: Term },
  ): void {
    const { after } = this;
    const { isAtomic, hasLateRequests } = after.setting.program;
    const number = plusConstant(after.count, 1);
    after.set(tables.INVOCATION_COUNT_TABLE, ZERO, scalarValue(number));
    after.setAll(tables.frameSlotTableNames("sent", place), number, frame);
    after.setAll(
      [
        tables.INVOCATION_PENDING_TABLE,
        tables.INVOCATION_PUSHABLE_TABLE,
        tables.INVOCATION_SENDER_TABLE,
        tables.waitPointTableName("sent"),
        tables.callCountTableName("sent"),
      ],
      number,
      [
        YES,
        symbolicConstant(!isAtomic && !isLate),
        scalarValue(me),
        symbolicConstant(tables.waitPointValue(place)),
        calls,
      ],
    );
    after.set(
      tables.specifiedAnswerTableName("sent", place),
      number,
      ifThenElse(isOpen, symbolicConstant(unsetValue), FAIL),
    );
    if (hasLateRequests) after.set(tables.INVOCATION_LATE_TABLE, number, symbolicConstant(isLate));
  }

  #commitPending(sent: WaitPoint): SymbolicValue {
    const before = this.#before;
    const { invocation, program } = before.setting;
    const call = before.waiting("sent", invocation, sent);
    const request = before.requestOf(call);
    if (program.isAtomic) {
      this.#commitUnheard(call, request);
      if (!leavesLateRequestCopies(program, sent)) this.#dropPending((one) => equals(one, invocation));
    } else {
      this.#commit(call, request);
      const isOvertaken = (one: Term): Term =>
        and(atMost(one, invocation), not(before.isLate(one)), equals(before.objectOf(one), request.object));
      this.#dropPending((one) => ite(before.isLate(invocation), equals(one, invocation), isOvertaken(one)));
    }
    return this.answer!;
  }

  #dropPending(isDropped: (invocation: Term) => Term): void {
    this.after.setWhere(tables.INVOCATION_PENDING_TABLE, isDropped, NO);
  }

  #commit(call: SymbolicCall, request: SymbolicOperationOperands): SymbolicValue {
    this.answer = applyMethodToCommittedState(this, call, request);
    return this.answer;
  }

  /** The client does not run the code that follows, so an error there only keeps the call from taking effect. */
  #commitUnheard(call: SymbolicCall, request: SymbolicOperationOperands): SymbolicValue {
    const answer = this.#commit(call, request);
    const { procedure } = call.place;
    if (procedure.method === undefined || !writesFields(procedure.method)) return call.answer;
    const hazards: ProgramHazard[] = [];
    const stops = this.#resume(call, answer, hazards);
    this.hazards.push(...hazards.filter(({ remedy }) => remedy !== undefined));
    return applyCallToSpecificationIfDue(
      this,
      procedure,
      call,
      stops,
      and(wouldMethodWrite(this.#before, call, request), noHazardHappens(hazards)),
    );
  }

  #goOn(call: SymbolicCall, answer: SymbolicValue): void {
    this.#settle(call.place.procedure, call, this.#resume(call, answer, this.hazards));
  }

  #resume(
    { place, me, frame }: SymbolicCall,
    answer: SymbolicValue,
    hazards: ProgramHazard[],
  ): WaitAndReturnPaths {
    const { setting } = this.after;
    const { code } = place.procedure;
    const at = setting.program.isAtomic ? place.at + 1 : place.at;
    const { result } = code.instructions[at] as WaitPoint["operation"];
    return executeUntilWaitOrReturn(
      code,
      at + 1,
      { when: TRUE, frame: result < 0 ? frame : frame.with(result, answer) },
      { setting, me, hazards },
    );
  }

  #settle(procedure: CallableProcedure, call: Omit<SymbolicCall, "place">, stops: WaitAndReturnPaths): void {
    const { after } = this;
    const { program } = after.setting;
    const { me, calls } = call;
    const answer = applyCallToSpecificationIfDue(this, procedure, call, stops, TRUE);
    const places = [...stops.waiting].map(([at, { when, frame }]) => {
      const place = program.places.find((one) => one.procedure === procedure && one.at === at)!;
      const { owned } = procedure.code;
      after.setAll(tables.frameSlotTableNames("client", place).slice(owned), me, frame.slice(owned));
      after.setAll(
        [tables.specifiedAnswerTableName("client", place), tables.lostAnswerTableName(place)],
        me,
        [simplifyAssuming(when, answer), NO],
      );
      return [when, symbolicConstant(tables.waitPointValue(place))] as const;
    });
    const variables = program.application.variables.map((_, slot) =>
      slot === program.effectSlot
        ? NO
        : selectByFirstCondition(allCodePathsOf(stops).map(({ when, frame }) => [when, frame[slot]!])),
    );
    const { when = FALSE, value = UNUSED_SYMBOLIC_VALUE } = stops.returned ?? {};
    after.setAll(tables.clientVariableTableNames(program), me, variables);
    after.set(
      tables.waitPointTableName("client"),
      me,
      selectByFirstCondition([...places, [when, symbolicConstant(tables.IDLE_CLIENT_VALUE)]]),
    );
    after.setAll([tables.callCountTableName("client")], me, [counted(calls, 1)], when);
    if (when === FALSE) return;
    const isWrong = procedure.method
      ? and(when, not(isResultAllowedBySpecification(value, answer, writesFields(procedure.method))))
      : FALSE;
    this.ending = { when, value, specified: answer, isWrong };
  }
}
