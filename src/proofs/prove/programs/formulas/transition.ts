/** The steps of an abstract program as formulas. This mirrors `systems/language/abstraction/machine.ts`, which explains them. */
import type {
  CallableProcedure,
  WaitPoint,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import {
  type AbstractStep,
  leavesCopies,
  restOfAttempt,
} from "../../../../systems/language/abstraction/steps.ts";
import * as tables from "../../../../systems/language/abstraction/tables.ts";
import { writeProbe } from "../../../../systems/language/abstraction/write-probe.ts";
import { writesFields } from "../../../../systems/language/compile/specification.ts";
import { failValue, unsetValue } from "../../../../systems/language/compile/values.ts";
import { and, atMost, equals, ite, not, or } from "../../logic/formulas.ts";
import { plusConstant } from "../../logic/sums.ts";
import { FALSE, literal, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { argumentsOf, isAllowed, isPushable } from "./enabling.ts";
import { noHazardHappens, type ProgramHazard } from "./expression.ts";
import { type CodePath, type CodeStops, firstFrame, runCode } from "./run-code.ts";
import {
  chooseAmong,
  hasForm,
  ifThenElse,
  isTrue,
  mapIn,
  NO_VALUE,
  numberTermOf,
  type SymbolicValue,
  scalarValue,
  simplifyAssuming,
  symbolicConstant,
  tupleValue,
  valuesEqual,
  withMapEntry,
} from "./symbolic.ts";
import type { SymbolicCall, SymbolicRequest, SymbolicState } from "./symbolic-state.ts";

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
  readonly ending: CallEnding | undefined;
}

/** The end of the client's call. */
export interface CallEnding {
  readonly when: Term;
  readonly value: SymbolicValue;
  readonly specified: SymbolicValue;
  /** That the call ends, and the specification does not explain its answer. */
  readonly isWrong: Term;
}

/** `undefined` if the step is plainly never enabled.  @throws Refusal */
export function transitionOf(before: SymbolicState, step: AbstractStep): SymbolicTransition | undefined {
  const given = step.kind === "begin" ? argumentsOf(before, step.procedure) : [];
  const isEnabled = isAllowed(before, step, given);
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

const pathsOf = ({ waiting, returned }: CodeStops): CodePath[] => [
  ...waiting.values(),
  ...(returned ? [returned] : []),
];

class Stepping {
  readonly after: SymbolicState;
  readonly hazards: ProgramHazard[] = [];
  answer: SymbolicValue | undefined;
  ending: CallEnding | undefined;
  readonly #before: SymbolicState;

  constructor(before: SymbolicState) {
    this.#before = before;
    this.after = before.next();
  }

  take(step: AbstractStep, given: readonly SymbolicValue[]): void {
    const { me } = this.after.setting;
    if (step.kind === "crash") this.after.set(tables.CRASHED, me, YES);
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
        if (leavesCopies(program, place)) this.#leavePending(call, { isLate: true });
        break;
      case "unheard":
        this.after.set(tables.answerTable("client", place), me, this.#commitUnheard(call, request));
        if (place.form === "!" || place.form === "?") this.after.set(tables.unheardTable(place), me, YES);
        else if (place.form === "+" && "request" in place.operation) this.#countRequests(call, 1);
        break;
      case "retry":
        this.#countRequests(call, 1);
        if (program.hasLateRequests) this.#leavePending(call, { isLate: true });
        break;
      case "delay": {
        const { invoke, push } = restOfAttempt(program, place);
        const { frame } = this.#resume(call, symbolicConstant(tables.TENTATIVE), this.hazards).waiting.get(
          invoke.at,
        )!;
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
          this.#send(call, step.kind === "abandon" ? FAIL : symbolicConstant(tables.TENTATIVE));
        else {
          this.after.setWhere(tables.IS_PUSHABLE, (one) => isPushable(before, place, one), NO);
          this.#goOn(call, symbolicConstant(tables.TENTATIVE));
        }
    }
  }

  #begin(procedure: CallableProcedure, given: readonly SymbolicValue[]): void {
    const { after, hazards } = this;
    const { setting } = after;
    const { me } = setting;
    for (const value of given.filter((_, i) => procedure.parameters[i]!.isFresh))
      after.set(
        tables.ISSUED,
        ZERO,
        withMapEntry(mapIn(after.get(tables.ISSUED, ZERO)), value, scalarValue(me)),
      );
    const frame = firstFrame(procedure.code, after.getAll(tables.variableTables(setting.program), me), given);
    const call = {
      me,
      frame,
      calls: after.get(tables.callsTable("client"), me),
      answer: symbolicConstant(unsetValue),
    };
    this.#settle(
      procedure,
      call,
      runCode(procedure.code, 0, { when: TRUE, frame }, { setting, me, hazards }),
    );
  }

  #countRequests({ me, frame }: SymbolicCall, change: number): void {
    const { program } = this.after.setting;
    this.after.set(
      tables.variableTables(program)[program.requestSlot]!,
      me,
      counted(frame[program.requestSlot]!, change),
    );
  }

  #send(call: SymbolicCall, answer: SymbolicValue): void {
    const { isAtomic, hasLateRequests } = this.after.setting.program;
    this.#goOn(call, answer);
    const { when = FALSE, value = NO_VALUE, specified = NO_VALUE } = this.ending ?? {};
    const isOpen = and(literal(isAtomic), when, hasForm(value, "FAIL"), hasForm(specified, "unset"));
    this.#leavePending(call, { isLate: isAtomic && hasLateRequests, isOpen });
  }

  #leavePending(
    { place, me, frame, calls }: SymbolicCall,
    { isLate, isOpen = FALSE }: { isLate: boolean; isOpen?: Term },
  ): void {
    const { after } = this;
    const { isAtomic, hasLateRequests } = after.setting.program;
    const number = plusConstant(after.count, 1);
    after.set(tables.SENT, ZERO, scalarValue(number));
    after.setAll(tables.frameTables("sent", place), number, frame);
    after.setAll(
      [
        tables.IS_PENDING,
        tables.IS_PUSHABLE,
        tables.SENDER,
        tables.placeTable("sent"),
        tables.callsTable("sent"),
      ],
      number,
      [
        YES,
        symbolicConstant(!isAtomic && !isLate),
        scalarValue(me),
        symbolicConstant(tables.placeValue(place)),
        calls,
      ],
    );
    after.set(
      tables.answerTable("sent", place),
      number,
      ifThenElse(isOpen, symbolicConstant(unsetValue), FAIL),
    );
    if (hasLateRequests) after.set(tables.IS_LATE, number, symbolicConstant(isLate));
  }

  #commitPending(sent: WaitPoint): SymbolicValue {
    const before = this.#before;
    const { invocation, program } = before.setting;
    const call = before.waiting("sent", invocation, sent);
    const request = before.requestOf(call);
    if (program.isAtomic) {
      this.#commitUnheard(call, request);
      if (!leavesCopies(program, sent)) this.#dropPending((one) => equals(one, invocation));
    } else {
      this.#commit(call, request);
      const isOvertaken = (one: Term): Term =>
        and(atMost(one, invocation), not(before.isLate(one)), equals(before.objectOf(one), request.object));
      this.#dropPending((one) => ite(before.isLate(invocation), equals(one, invocation), isOvertaken(one)));
    }
    return this.answer!;
  }

  #dropPending(isDropped: (invocation: Term) => Term): void {
    this.after.setWhere(tables.IS_PENDING, isDropped, NO);
  }

  #commit(
    { place: { ado, operation }, me }: SymbolicCall,
    { object, given, request }: SymbolicRequest,
  ): SymbolicValue {
    const { after, hazards } = this;
    const { setting } = after;
    const answers = setting.groupsOf(ado, object).map(({ group, when, index }) => {
      const code = group.type.methods.get((operation as { method: string }).method)!;
      const fields = tables.fieldTables(group);
      const frame = firstFrame(code, after.getAll(fields, index), given);
      const { returned } = runCode(code, 0, { when, frame }, { setting, me, request, hazards });
      if (returned) after.setAll(fields, index, returned.frame, when);
      return [when, returned?.value ?? NO_VALUE] as const;
    });
    this.answer = chooseAmong(answers);
    return this.answer;
  }

  /** The client does not run the code that follows, so an error there only keeps the call from taking effect. */
  #commitUnheard(call: SymbolicCall, request: SymbolicRequest): SymbolicValue {
    const answer = this.#commit(call, request);
    const { procedure } = call.place;
    if (procedure.method === undefined || !writesFields(procedure.method)) return call.answer;
    const hazards: ProgramHazard[] = [];
    const stops = this.#resume(call, answer, hazards);
    this.hazards.push(...hazards.filter(({ remedy }) => remedy !== undefined));
    return this.#takeEffectIfDue(
      procedure,
      call,
      stops,
      and(this.#wouldWrite(call, request), noHazardHappens(hazards)),
    );
  }

  /** It is about the state before the step. The method itself has each hazard that its probe has. */
  #wouldWrite(
    { place: { ado, operation }, me }: SymbolicCall,
    { object, given, request }: SymbolicRequest,
  ): Term {
    const { setting } = this.#before;
    const writes = setting.groupsOf(ado, object).map(({ group, when, index }) => {
      const probe = writeProbe(group.type.methods.get((operation as { method: string }).method)!);
      const frame = firstFrame(probe, this.#before.getAll(tables.fieldTables(group), index), given);
      const { returned } = runCode(probe, 0, { when, frame }, { setting, me, request, hazards: [] });
      return and(when, isTrue(returned?.value ?? NO));
    });
    return or(...writes);
  }

  #goOn(call: SymbolicCall, answer: SymbolicValue): void {
    this.#settle(call.place.procedure, call, this.#resume(call, answer, this.hazards));
  }

  #resume({ place, me, frame }: SymbolicCall, answer: SymbolicValue, hazards: ProgramHazard[]): CodeStops {
    const { setting } = this.after;
    const { code } = place.procedure;
    const at = setting.program.isAtomic ? place.at + 1 : place.at;
    const { result } = code.instructions[at] as WaitPoint["operation"];
    return runCode(
      code,
      at + 1,
      { when: TRUE, frame: result < 0 ? frame : frame.with(result, answer) },
      { setting, me, hazards },
    );
  }

  #settle(procedure: CallableProcedure, call: Omit<SymbolicCall, "place">, stops: CodeStops): void {
    const { after } = this;
    const { program } = after.setting;
    const { me, calls } = call;
    const answer = this.#takeEffectIfDue(procedure, call, stops, TRUE);
    const places = [...stops.waiting].map(([at, { when, frame }]) => {
      const place = program.places.find((one) => one.procedure === procedure && one.at === at)!;
      const { owned } = procedure.code;
      after.setAll(tables.frameTables("client", place).slice(owned), me, frame.slice(owned));
      after.setAll([tables.answerTable("client", place), tables.unheardTable(place)], me, [
        simplifyAssuming(when, answer),
        NO,
      ]);
      return [when, symbolicConstant(tables.placeValue(place))] as const;
    });
    const variables = program.application.variables.map((_, slot) =>
      slot === program.effectSlot
        ? NO
        : chooseAmong(pathsOf(stops).map(({ when, frame }) => [when, frame[slot]!])),
    );
    const { when = FALSE, value = NO_VALUE } = stops.returned ?? {};
    after.setAll(tables.variableTables(program), me, variables);
    after.set(
      tables.placeTable("client"),
      me,
      chooseAmong([...places, [when, symbolicConstant(tables.IDLE)]]),
    );
    after.setAll([tables.callsTable("client")], me, [counted(calls, 1)], when);
    if (when === FALSE) return;
    const isWrong = procedure.method
      ? and(when, not(isExplained(value, answer, writesFields(procedure.method))))
      : FALSE;
    this.ending = { when, value, specified: answer, isWrong };
  }

  #takeEffectIfDue(
    { code, method }: CallableProcedure,
    call: Omit<SymbolicCall, "place">,
    stops: CodeStops,
    mayBe: Term,
  ): SymbolicValue {
    if (method === undefined) return call.answer;
    const { after, hazards } = this;
    const { setting } = after;
    const { returned } = stops;
    const marks = pathsOf(stops).map(({ when, frame }) =>
      and(when, isTrue(frame[setting.program.effectSlot] ?? NO)),
    );
    const succeeds = returned ? and(returned.when, not(hasForm(returned.value, "FAIL", "aborted"))) : FALSE;
    const isDueAgain = writesFields(method) ? FALSE : or(...marks);
    const when = and(mayBe, ite(hasForm(call.answer, "unset"), or(...marks, succeeds), isDueAgain));
    const fields = tables.specificationTables(setting.program);
    const frame = firstFrame(
      method,
      after.getAll(fields, ZERO),
      call.frame.slice(code.owned, code.owned + code.parameters),
    );
    const request = tupleValue([scalarValue(call.me), call.calls]);
    const done = runCode(method, 0, { when, frame }, { setting, me: call.me, request, hazards }).returned;
    if (done === undefined) return call.answer;
    after.setAll(fields, ZERO, done.frame, when);
    return ifThenElse(when, done.value, call.answer);
  }
}

function isExplained(value: SymbolicValue, answer: SymbolicValue, changesState: boolean): Term {
  const hasLeftNoTrace = changesState ? hasForm(answer, "unset") : TRUE;
  return ite(
    hasForm(value, "aborted"),
    hasLeftNoTrace,
    or(hasForm(value, "FAIL"), valuesEqual(value, answer)),
  );
}
