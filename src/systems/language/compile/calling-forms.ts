/** Emits the pulls, invocations, pushes and retry loops that a calling form such as `o.m()!` stands for. */

import type { CallRetrySuffix, Span } from "../syntax/ast.ts";
import type { Term } from "./control-flow-graph.ts";
import type { LoweringContext } from "./lowering.ts";
import { failValue } from "./values.ts";

export interface MethodCall {
  readonly object: Term;
  readonly method: string;
  readonly arguments: readonly Term[];
  readonly asksRequest: boolean;
  /** Where the answer goes; -1 for nowhere. */
  readonly result: number;
  readonly span: Span;
}

/** The loops that the form stands for. Published: at most once, at least once and exactly once in Much ADO about
 *  Failures (2021), section 3.2; the form `!` in its talk. */
export function emitCall(lowering: LoweringContext, call: MethodCall, form: CallRetrySuffix): void {
  switch (form) {
    case "":
      emitInvoke(lowering, call, call.result);
      return;
    case "?":
      emitOnce(lowering, call);
      return;
    case "+":
    case "!!": {
      if (form === "!!") emitRequest(lowering, call);
      const start = lowering.here;
      emitOnce(lowering, call, form === "+");
      emitUntil(lowering, call, start);
      return;
    }
    case "!": {
      const pulling = lowering.here;
      lowering.operation({ kind: "pull", object: call.object, result: call.result, span: call.span });
      emitUntil(lowering, call, pulling);
      emitRequest(lowering, call);
      emitInvoke(lowering, call, -1, false);
      const pushing = lowering.here;
      lowering.operation({ kind: "push", object: call.object, result: call.result, span: call.span });
      emitUntil(lowering, call, pushing);
      return;
    }
  }
}

/** Pull; unless it failed, invoke and push. `result` is FAIL if either failed. */
function emitOnce(lowering: LoweringContext, call: MethodCall, isFreshRequest = true): void {
  const { object, result, span } = call;
  lowering.operation({ kind: "pull", object, result, span, sendsRequest: true });
  const skip = lowering.branch(hasSucceeded(lowering, call), span);
  emitInvoke(lowering, call, -1, isFreshRequest);
  lowering.operation({ kind: "push", object, result, span });
  lowering.patchJumps([skip], lowering.here);
}

/** Goes back to `start` while the answer is FAIL. */
function emitUntil(lowering: LoweringContext, call: MethodCall, start: number): void {
  const again = lowering.branch(hasSucceeded(lowering, call), call.span);
  lowering.patchJumps([again], start);
}

function hasSucceeded(lowering: LoweringContext, call: MethodCall): Term {
  const { span } = call;
  const left = lowering.term(call.result, span);
  return { kind: "binary", operator: "!=", left, right: { kind: "literal", value: failValue, span }, span };
}

function emitInvoke(
  lowering: LoweringContext,
  call: MethodCall,
  result: number,
  isFreshRequest = true,
): void {
  if (isFreshRequest) emitRequest(lowering, call);
  const { object, method, span } = call;
  const { requestSlot } = lowering.owner;
  const isIdentified = call.asksRequest && requestSlot !== undefined;
  const request: Term | undefined = isIdentified
    ? { kind: "tuple", elements: [{ kind: "me", span }, lowering.term(requestSlot, span)], span }
    : undefined;
  lowering.operation({
    kind: "invoke",
    object,
    method,
    arguments: call.arguments,
    ...(request === undefined ? {} : { request }),
    result,
    span,
  });
}

/** Numbers a new request, where the method asks for it. Only as late as the form allows, so that failed pulls leave no trace. */
function emitRequest(lowering: LoweringContext, call: MethodCall): void {
  const { requestSlot } = lowering.owner;
  if (!call.asksRequest || requestSlot === undefined) return;
  const { span } = call;
  const count = lowering.term(requestSlot, span);
  const one: Term = { kind: "literal", value: 1, span };
  lowering.set(requestSlot, { kind: "binary", operator: "+", left: count, right: one, span }, span);
}
