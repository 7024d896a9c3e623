/** The answers that the ADO allows to a pull, an invocation or a push, each with the object that it leaves. */

import type { Method } from "../../../specifications/ado/ado-r.ts";
import {
  type CondensedAdo,
  invocationsSincePull,
  latestAdoOwner,
  UNLIMITED_PULL_TIMES,
} from "../../../specifications/ado/condensed.ts";
import type {
  CondenseAdoForClientRights,
  InternedAdoOperations,
} from "../../../specifications/ado/shared-objects.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { CompiledAdoObject } from "../compile/flow.ts";
import { printFieldValues } from "../compile/print-state.ts";
import { type OperationRequest, runRequestedMethod } from "../compile/run-procedure.ts";
import { failValue, printValue, sameValue, unitValue, type Value } from "../compile/values.ts";
import { answerEventName, boundExhaustedEventName, methodLimitEventName } from "./account.ts";
import { printValueBriefly } from "./brief-values.ts";
import { runtimeErrorText, type TheoremClient } from "./client.ts";

/** The kind of a step. Each kind belongs to an action or a fault of the model. */
export type StepOrFaultKind =
  "call" | "pull" | "pullFails" | "invoke" | "push" | "pushFails" | "lost" | "fails" | "late" | "arrive";

/** One possible answer of an operation, or the error that it runs into. */
export type OperationAnswer = {
  readonly kind: StepOrFaultKind;
  readonly how: () => string;
  /** What the line of its call says, if not `how`. */
  readonly brief?: () => readonly string[];
  readonly told?: string;
} & ({ readonly value: Value; readonly after: CondenseAdoForClientRights } | { readonly broken: string });

/** Returns a function that gives an operation's possible answers of one kind. */
export function possibleOperationAnswers(
  theorem: CompiledTheorem,
  objects: InternedAdoOperations,
  { me }: TheoremClient,
  request: OperationRequest,
  object: CondensedAdo,
): (kind: StepOrFaultKind) => readonly OperationAnswer[] {
  if (request.kind === "pull")
    return answersOfPull(theorem, objects, me, theorem.application.objects[request.object]!, object);
  const answers =
    request.kind === "invoke"
      ? [answerOfInvoke(theorem, objects, me, request, object)]
      : answersOfPush(theorem, objects, me, object);
  return (kind) => answers.filter((answer) => answer.kind === kind);
}

/**
 * A pull may fail even if it could succeed, and a failed pull may still preempt the owner. A successful pull may skip times.
 * That is as if another pull had failed at those times, so it counts as a failure.
 */
function answersOfPull(
  { bounds, skipsTimes, spendsTimes }: CompiledTheorem,
  objects: InternedAdoOperations,
  me: number,
  { type }: CompiledAdoObject,
  object: CondensedAdo,
): (kind: StepOrFaultKind) => OperationAnswer[] {
  const failing = bounds.fails === undefined ? "pullFails" : "fails";
  const owner = latestAdoOwner(object);
  const won = (kind: StepOrFaultKind, from: number, to: number): OperationAnswer[] =>
    objects.pulls(object, me, from, to).map(({ after, seen, at, skipped, owner: latest }) => {
      const how = () => {
        const notes = [
          printFieldValues(type.fields, seen as readonly Value[]),
          ...(at === "" ? [] : ["not all of it committed"]),
          ...(latest === me && owner > 0 && owner !== me ? [`pre-empts c${owner}`] : []),
          ...(latest === me ? [] : ["at a time that has passed"]),
          ...(skipped === 0 ? [] : [`skips ${skipped === 1 ? "a time" : `${skipped} times`}`]),
        ];
        return `OK (${notes.join("; ")})`;
      };
      return { kind, value: seen as readonly Value[], after, how };
    });
  const asItWas: CondenseAdoForClientRights = (use) => objects.condense(object, me, use);
  const skipping = (kind: StepOrFaultKind): OperationAnswer[] =>
    skipsTimes ? won(kind, 1, object.left) : [];
  const next = won("pull", 0, 1);
  if (next.length === 0) {
    const how = () => "FAIL, no time is left";
    return (kind) =>
      kind === "pull"
        ? [{ kind, value: failValue, after: asItWas, how, told: boundExhaustedEventName("times") }]
        : [];
  }
  return (kind) => {
    if (kind === "pull") return failing === "fails" ? next : [...next, ...skipping(kind)];
    if (kind !== failing) return [];
    const losses = spendsTimes ? objects.preempted(object, me, skipsTimes ? object.left : 1) : [];
    return [
      ...(kind === "fails" ? skipping(kind) : []),
      { kind, value: failValue, after: asItWas, how: () => "FAIL" },
      ...losses.map((after, i): OperationAnswer => {
        const how = () => {
          const spent = i === 0 ? "its time is spent" : `${i + 1} times are spent`;
          const loss = owner === 0 ? spent : `pre-empts c${owner}${i === 0 ? "" : `; ${spent}`}`;
          return `FAIL, but ${loss}`;
        };
        return { kind, value: failValue, after, how };
      }),
    ];
  };
}

/** An invocation is local and sends no message. It fails only if the client has no valid position or has reached its limit. */
function answerOfInvoke(
  theorem: CompiledTheorem,
  objects: InternedAdoOperations,
  me: number,
  request: OperationRequest & { kind: "invoke" },
  object: CondensedAdo,
): OperationAnswer {
  const { methods } = theorem.bounds;
  const isOver = methods !== undefined && invocationsSincePull(object, me) >= methods;
  const state = isOver ? undefined : objects.stateForNext(object, me);
  if (state === undefined) {
    const after: CondenseAdoForClientRights = (use) => objects.condense(object, me, use);
    const told = isOver
      ? methodLimitEventName(request.method)
      : answerEventName("invocation", request.method, failValue);
    const how = () => (isOver || !objects.hasOwnersOnly ? "FAIL" : "too late to matter");
    return { kind: "invoke", value: failValue, after, how, told };
  }
  const { type } = theorem.application.objects[request.object]!;
  const done = objects.effectOf(request, state, () =>
    runRequestedMethod(type, state as readonly Value[], me, request),
  );
  if (done.kind === "fault")
    return { kind: "invoke", broken: runtimeErrorText(theorem, done), how: () => "?" };
  const value = objects.valueOf(done.answer as Method) as Value;
  const after = objects.invokes(object, me, done.state as Method, value as Method, methods !== undefined);
  const told = answerEventName("invocation", request.method, value);
  return { kind: "invoke", value, after, how: () => operationAnswerText(value), brief: () => [], told };
}

/** A push may fail even if it could succeed. It may also commit and lose its answer, so that the client sees a failure. */
function answersOfPush(
  { bounds }: CompiledTheorem,
  objects: InternedAdoOperations,
  me: number,
  object: CondensedAdo,
): OperationAnswer[] {
  const asItWas: CondenseAdoForClientRights = (use) => objects.condense(object, me, use);
  const won = objects.pushes(object, me).flatMap(({ after, seen, count }): OperationAnswer[] => {
    const value = seen as Value;
    // With unbounded times the tree is flattened, so the number of methods that led to an adopted state is unknown.
    const what =
      count === 1 ? "" : `, with ${object.left === UNLIMITED_PULL_TIMES ? "others" : count - 1} before it`;
    const more = count === 1 ? [] : [COMMITS_EARLIER_CALL_TEXT];
    return [
      {
        kind: "push",
        value,
        after,
        how: () => `${operationAnswerText(value)}${what}`,
        brief: () => [...briefAnswer(value), ...more],
      },
      { kind: "lost", value: failValue, after, how: () => `${LOST}${what}`, brief: () => [LOST, ...more] },
    ];
  });
  if (won.length === 0) {
    const how = () => "FAIL, there is nothing that it may commit";
    return [{ kind: "push", value: failValue, after: asItWas, how }];
  }
  const kind = bounds.fails === undefined ? "pushFails" : "fails";
  return [...won, { kind, value: failValue, after: asItWas, how: () => "FAIL" }];
}

export const COMMITS_EARLIER_CALL_TEXT = "also commits an earlier call";
const LOST = "FAIL, though it was committed";

const briefAnswer = (value: Value): string[] =>
  sameValue(value, unitValue) ? [] : [printValueBriefly(value)];

export function operationAnswerText(value: Value): string {
  return Array.isArray(value) && value.length === 0 ? "OK" : printValue(value);
}
