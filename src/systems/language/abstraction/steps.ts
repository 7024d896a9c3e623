/**
 * The steps of an abstract program. Every run on the ADO is made of them; `test/abstraction` checks that exhaustively for small programs.
 *
 * **Pending invocations.** The log of an ADO is a subsequence of its invocations, in their order: a cache is younger than its parent,
 * and a push prunes all that does not descend from the cache that it commits. So at any moment one pending invocation may be committed,
 * and the older ones of its object are then gone. A push that answers does this with an invocation that its client has made since its
 * latest pull.
 *
 * **Atomic calls.** A calling form pulls, invokes once, and pushes. If that push answers, the client owns the latest time, so no cache
 * descends from its own, and nothing stays pending. Hence each invocation of `!`, `!!` or `+` is committed while its client still waits
 * in the call, or never. Only a `?` can leave one behind. Those are committed in any order, which covers the real one.
 *
 * **Late requests** are pending invocations that no push answers with, and that no other commit removes. In a program with bare
 * operations, the step `delay` makes one. An atomic program needs no further step:
 *
 * - What a `?` leaves behind may as well be late, and so may each attempt that a `+` gives up for a new request.
 * - The attempts of any other `+`, and those of a `!!`, are copies of one request. While the client waits, a late copy is like an attempt
 *   that is committed unheard. When the call answers, it leaves one invocation that stands for all copies that are still on their way.
 *   That invocation may be committed any number of times.
 */

import type { Span } from "../syntax/ast.ts";
import {
  type AbstractProgram,
  type CallableProcedure,
  maySendLateRequest,
  type WaitPoint,
} from "./abstract-program.ts";

export type AbstractStep =
  | { readonly kind: "begin"; readonly procedure: CallableProcedure }
  | { readonly kind: "crash" }
  /** The pending invocation, which was made at `sent`, is committed. Nobody hears its answer. */
  | { readonly kind: "commit"; readonly sent: WaitPoint }
  /** The client's push commits its pending invocation, and answers. */
  | { readonly kind: "push"; readonly place: WaitPoint; readonly sent: WaitPoint }
  | { readonly kind: WaitingStep; readonly place: WaitPoint };

/** What else can happen to a client that waits. */
type WaitingStep =
  /** In an atomic program, the method is committed and the client hears its answer. */
  | "answer"
  /** The method is committed, and the client goes on waiting. */
  | "unheard"
  /** A `+` tries again under a new request. */
  | "retry"
  /** The pull of a `?` fails, so the call uses no request. */
  | "withdraw"
  /** The operation or the `?` answers FAIL, and leaves nothing behind. */
  | "fail"
  /** The invocation or the `?` answers FAIL, and leaves a pending invocation. */
  | "abandon"
  /** A bare pull or invocation succeeds. */
  | "succeed"
  /** At the pull of a calling form: the whole attempt fails, and leaves a late request. */
  | "delay";

export function abstractStepsOf({
  procedures,
  places,
  isAtomic,
  hasLateRequests,
}: AbstractProgram): AbstractStep[] {
  const isDelayed = (place: WaitPoint): boolean => hasLateRequests && maySendLateRequest(place);
  const sending = places.filter((place) =>
    isAtomic ? place.form === "?" || isDelayed(place) : place.operation.kind === "invoke",
  );
  const pushes = (place: WaitPoint): AbstractStep[] =>
    sending.filter(({ ado }) => ado === place.ado).map((sent) => ({ kind: "push", place, sent }));
  return [
    ...procedures.map((procedure): AbstractStep => ({ kind: "begin", procedure })),
    ...places.flatMap((place): AbstractStep[] => [
      ...(place.operation.kind === "push" ? pushes(place) : []),
      ...(isAtomic ? stepsOfCall(place) : stepsOfOperation(place)).map((kind) => ({ kind, place })),
      ...(place.operation.kind === "pull" && isDelayed(place) ? [{ kind: "delay", place } as const] : []),
    ]),
    ...sending.map((sent): AbstractStep => ({ kind: "commit", sent })),
    { kind: "crash" },
  ];
}

function stepsOfCall({ form, operation }: WaitPoint): WaitingStep[] {
  const hasRequest = "request" in operation;
  const steps: WaitingStep[] = ["answer", "unheard"];
  if (form === "?") steps.push("fail", "abandon");
  if (hasRequest && (form === "?" || form === "+")) steps.push(form === "?" ? "withdraw" : "retry");
  return steps;
}

/** An invocation that fails counts as pending too, since nothing has to commit it. */
function stepsOfOperation({ operation: { kind, result } }: WaitPoint): WaitingStep[] {
  if (kind === "invoke") return result < 0 ? ["succeed"] : ["succeed", "abandon"];
  return kind === "pull" ? ["succeed", "fail"] : ["fail"];
}

/** Whether the call at a place leaves late copies of its request when it answers. */
export const leavesLateRequestCopies = (
  { isAtomic, hasLateRequests }: AbstractProgram,
  { form, operation }: WaitPoint,
): boolean => isAtomic && hasLateRequests && (form === "!!" || (form === "+" && !("request" in operation)));

/** The places that follow the pull of a calling form, in a program with bare operations. */
export const waitPointsAfterPull = (
  { places }: AbstractProgram,
  { id }: WaitPoint,
): { invoke: WaitPoint; push: WaitPoint } => ({
  invoke: places[id + 1]!,
  push: places[id + 2]!,
});

/** The code that a step is about. */
export function sourceSpanOfStep(step: AbstractStep): Span | undefined {
  if (step.kind === "crash") return undefined;
  if (step.kind === "begin") return step.procedure.span;
  return ("place" in step ? step.place : step.sent).operation.span;
}

/** Names a step. It is the same whatever the constants of the program are. */
export function stepKeyOf(step: AbstractStep): string {
  if (step.kind === "begin") return `begin ${step.procedure.code.name}`;
  return [step.kind, "place" in step && step.place.id, "sent" in step && step.sent.id].join(" ");
}

/** A step with the choices that it takes. */
export interface StepWithChoices<Number, Argument> {
  readonly step: AbstractStep;
  /** The client; a `commit` has none. */
  readonly me: Number;
  /** The number of the invocation that a `commit` or a `push` commits. */
  readonly invocation: Number;
  /** Of a `begin`. */
  readonly arguments: readonly Argument[];
}
