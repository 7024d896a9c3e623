/**
 * Requests that arrive late. A call with `?`, `+` or `!!` stands for a request to a service. Under the fault `late`, one attempt of such a
 * call fails while its request is still on its way. The request is kept in the state of its client, even after a crash, so it is
 * renamed with that client. It arrives in a step of its own, at most once, and nobody hears the answer.
 */

import type { Method } from "../../../specifications/ado/ado-r.ts";
import type { CondensedAdo } from "../../../specifications/ado/condensed.ts";
import type { InternedAdoOperations } from "../../../specifications/ado/shared-objects.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { type OperationRequest, type RuntimeError, runRequestedMethod } from "../compile/run-procedure.ts";
import type { Value } from "../compile/values.ts";

export type InvokeRequest = OperationRequest & { readonly kind: "invoke" };

/** A request on its way, as plain data that does not name its client. */
export interface LateRequest {
  readonly object: number;
  readonly method: string;
  readonly arguments: readonly Value[];
  /** The client's count of requests, if the method reads `request`. */
  readonly number?: number;
}

/** The part that any state of a client may have. */
export interface StateWithLateRequests {
  /** Its requests that are still on their way; absent if there are none. */
  readonly late?: readonly LateRequest[];
}

/** The state of a client with further requests on their way. They are sorted, since they may arrive in any order. */
export function addLateRequests<State extends StateWithLateRequests>(
  state: State,
  added: readonly LateRequest[] = [],
): State {
  if (added.length === 0) return state;
  const late = [...(state.late ?? []), ...added];
  return { ...state, late: late.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)) };
}

export function lateRequestOf(invocation: InvokeRequest): LateRequest {
  const { object, method, request } = invocation;
  const [, number] = (request ?? []) as readonly number[];
  return { object, method, arguments: invocation.arguments, ...(number !== undefined && { number }) };
}

/** The invocation that client `me` has sent as this request. */
export function invocationOfLateRequest({ number, ...request }: LateRequest, me: number): InvokeRequest {
  return { kind: "invoke", ...request, ...(number !== undefined && { request: [me, number] }) };
}

/** One way in which a request is carried out. */
export interface LateRequestOutcome {
  readonly kind: "delivered";
  readonly after: CondensedAdo;
  readonly answer: Value;
  readonly isCommitted: boolean;
  /** Whether it commits earlier invocations too, which the service's pull has adopted. */
  readonly commitsOthers: boolean;
}

/**
 * All ways in which an object carries out a late request of client `me`. The service acts as one more client of the ADO, which pulls,
 * invokes and pushes without a pause. Its pull takes none of the bounded times, so a request can always arrive.
 *
 * The service may also fail before its push. Only bare operations, counted failures and claims that calls return can tell that from
 * a request that arrives at another moment or never, so other theorems omit it.
 */
export function lateRequestOutcomes(
  { application, bounds, canSkipTimes, spendsTimes }: CompiledTheorem,
  objects: InternedAdoOperations,
  { me, invocation }: { readonly me: number; readonly invocation: InvokeRequest },
  object: CondensedAdo,
): (LateRequestOutcome | RuntimeError)[] {
  const service = bounds.clients + 1;
  const { type } = application.objects[invocation.object]!;
  return objects
    .extraPulls(object, service)
    .flatMap(({ after, seen }): (LateRequestOutcome | RuntimeError)[] => {
      const done = objects.effectOf(invocation, seen, () =>
        runRequestedMethod(type, seen as readonly Value[], me, invocation),
      );
      if (done.kind === "fault") return [done];
      const invoked = objects.invokes(
        after("invoke"),
        service,
        done.state as Method,
        done.answer as Method,
        false,
      );
      const [pushed] = objects.pushes(invoked("push"), service);
      const committed = {
        kind: "delivered",
        after: pushed!.after("gone"),
        answer: done.answer,
        isCommitted: true,
        commitsOthers: pushed!.count > 1,
      } as const;
      if (!canSkipTimes && !spendsTimes) return [committed];
      return [committed, { ...committed, after: invoked("gone"), isCommitted: false, commitsOthers: false }];
    });
}
