/** Words for the states and steps of an abstract program, in the program's own terms. */

import { printFieldValues } from "../compile/print-state.ts";
import {
  isAborted,
  isFail,
  isValueOfKind,
  type MapValue,
  printValue,
  unsetValue,
  type Value,
} from "../compile/values.ts";
import { callResultText } from "../steps/call-observer.ts";
import { callText } from "../steps/client.ts";
import type { AbstractProgram, WaitPoint } from "./abstract-program.ts";
import type { ConcreteStep } from "./allowed-steps.ts";
import type { ConcreteStepOutcome } from "./machine.ts";
import type { AbstractState } from "./state.ts";
import { type AbstractStep, leavesLateRequestCopies } from "./steps.ts";
import * as tables from "./tables.ts";

/** `lk.release()! in line 35` */
export function waitPointText(
  { application, isAtomic }: AbstractProgram,
  { operation, form }: WaitPoint,
): string {
  const { start, end, line } = operation.span;
  const code = application.source.source.slice(start, end).replaceAll(/\s+/g, " ");
  const part =
    isAtomic || form === "" ? "" : `the ${operation.kind === "invoke" ? "invocation" : operation.kind} of `;
  return `${part}${code} in line ${line}`;
}

const ENDINGS: { readonly [K in Exclude<AbstractStep["kind"], "begin" | "crash" | "commit">]: string } = {
  answer: "answers",
  push: "answers",
  unheard: "is committed, unheard",
  retry: "is tried again",
  withdraw: "fails in its pull",
  fail: "fails",
  abandon: "fails, and stays pending",
  succeed: "succeeds",
  delay: "fails, and its request stays on its way",
};

/** A step without its choices, as in `lk.release()! in line 35 answers`. */
export function abstractStepText(program: AbstractProgram, step: AbstractStep): string {
  if (step.kind === "crash") return "a client crashes";
  if (step.kind === "begin") return `${step.procedure.code.name} is called`;
  if (step.kind === "commit") {
    const isLate = program.isAtomic && program.hasLateRequests;
    return `${waitPointText(program, step.sent)} ${isLate ? "arrives late" : "is committed later"}`;
  }
  const what = step.kind === "push" ? ` commits ${waitPointText(program, step.sent)}, and` : "";
  return `${waitPointText(program, step.place)}${what} ${ENDINGS[step.kind]}`;
}

/** `c1: lk.tryAcquire()! in line 31 answers false, and the call gives up` */
export function concreteStepText(
  before: AbstractState,
  { step, me, invocation, arguments: given }: ConcreteStep,
  { answer, ended, state: after = before }: Partial<ConcreteStepOutcome>,
): string {
  if (step.kind === "crash") return `c${me} crashes`;
  if (step.kind === "commit") {
    const copy = leavesLateRequestCopies(before.program, step.sent) ? "a copy of " : "";
    return `${copy}${invocationText(before, invocation)} ${before.isLate(invocation) ? "arrives late" : "is committed"}`;
  }
  const end = ended === undefined ? "" : `, and the call ${endText(ended)}`;
  if (step.kind === "begin") return `c${me} calls ${callText(step.procedure.code.name, given)}${end}`;
  const what = step.kind === "push" ? ` commits ${invocationText(before, invocation)},` : "";
  const heard = answer !== undefined && step.kind !== "unheard" ? ` ${callResultText(answer)}` : "";
  const effect = step.kind === "unheard" ? effectText({ before, after }, me) : "";
  return `c${me}: ${waitPointText(before.program, step.place)}${what} ${ENDINGS[step.kind]}${heard}${end}${effect}`;
}

/** Says so if a client's call takes effect between two states, in both of which the client waits. */
function effectText({ before, after }: { before: AbstractState; after: AbstractState }, me: number): string {
  const earlier = before.waiting("client", me)?.answer ?? unsetValue;
  const later = after.waiting("client", me)?.answer ?? unsetValue;
  if (!isValueOfKind(earlier, "unset") || isValueOfKind(later, "unset")) return "";
  return `, and the call takes effect with the answer ${callResultText(later)}`;
}

function endText(ended: Value): string {
  if (isFail(ended)) return isAborted(ended) ? "aborts" : "gives up";
  return `returns ${callResultText(ended)}`;
}

/** Why the end of a call does not agree with the specification. */
export function specificationMismatchText(
  { specification }: AbstractProgram,
  ended: Value,
  specified: Value,
): string {
  if (isAborted(ended)) return "the call aborts, although it has taken effect";
  return `the call returns ${callResultText(ended)}, but ${specification!.name} answers ${callResultText(specified)}`;
}

function invocationText(state: AbstractState, invocation: number): string {
  const request = state.requestOf(invocation);
  const sender = `c${state.get(tables.INVOCATION_SENDER_TABLE, invocation)}'s`;
  // A state that the solver has made up may lack parts that its step does not read.
  if (request.kind !== "invoke")
    return `${sender} ${waitPointText(state.program, state.waiting("sent", invocation)!.place)}`;
  const object = state.program.application.objects[request.object]?.name ?? "(no object)";
  return `${sender} ${object}.${callText(request.method, request.arguments)}`;
}

/** A line for each object, client and pending invocation that the state has. */
export function abstractStateLines(state: AbstractState): string[] {
  const { program } = state;
  const { application, specification } = program;
  const objects = application.objects.flatMap(({ name, type }, i) => {
    const fields = state.getAll(tables.objectFieldTableNames(state.groupOf(i)), i);
    return fields.every((field) => isValueOfKind(field, "unset"))
      ? []
      : `${name}: ${printFieldValues(type.fields, fields)}`;
  });
  const specified = state.getAll(tables.specificationTableNames(program), 0);
  const issued = (state.get(tables.FRESH_ARGUMENTS_TABLE, 0) as MapValue).entries.map(([value]) =>
    printValue(value),
  );
  return [
    ...objects,
    ...(specification ? [`${specification.name}: ${printFieldValues(specification.fields, specified)}`] : []),
    ...state.clients.map((me) => `c${me}: ${clientText(state, me)}`),
    ...state.pending.map((one) => {
      if (state.isLate(one)) return `may arrive late: ${invocationText(state, one)}`;
      const isPushable = state.get(tables.INVOCATION_PUSHABLE_TABLE, one) === true;
      return `pending ${one}: ${invocationText(state, one)}${isPushable ? ", pushable" : ""}`;
    }),
    ...(issued.length > 0 ? [`issued: ${issued.join(", ")}`] : []),
  ];
}

function clientText(state: AbstractState, me: number): string {
  const { program } = state;
  const call = state.waiting("client", me);
  const names = call?.place.procedure.code.slots ?? program.application.variables.map(({ name }) => name);
  const values = call?.frame ?? state.getAll(tables.clientVariableTableNames(program), me);
  const objects = program.application.objects;
  const shown = names.flatMap((name, slot) => {
    const value = values[slot]!;
    if (slot === program.requestSlot) return `request = ${printValue([me, value])}`;
    if (name.startsWith("#") || isValueOfKind(value, "unset")) return [];
    const isObject = call?.place.procedure.code.instructions.some(
      (one) => "object" in one && one.object.kind === "slot" && one.object.slot === slot,
    );
    return `${name} = ${(isObject && objects[value as number]?.name) || printValue(value)}`;
  });
  return [
    ...(state.get(tables.CLIENT_CRASHED_TABLE, me) === true ? ["crashed"] : []),
    call
      ? `in ${call.place.procedure.code.name}, waits at ${waitPointText(program, call.place)}`
      : "in no call",
    ...(call && state.get(tables.lostAnswerTableName(call.place), me) === true
      ? [
          `the method is committed, but its answer is lost${call.place.form === "!" ? ", so it waits for ever" : ""}`,
        ]
      : []),
    ...(shown.length > 0 ? [shown.join(", ")] : []),
    ...(call && !isValueOfKind(call.answer, "unset")
      ? [`done, with the answer ${callResultText(call.answer)}`]
      : []),
  ].join("; ");
}
