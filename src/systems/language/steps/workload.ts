/** Finds the kinds of steps that a theorem's workloads can take, and makes an action for each kind. */

import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { type AdoInstruction, isAdoInstruction, sendsRequest } from "../compile/control-flow-graph.ts";
import { mayEndBeforeFirstOperation } from "../compile/ownership.ts";

/** The kind of a step that is no fault. In a `call` step, a client begins a call without doing an operation. */
export type StepKind = "call" | "pull" | "pullFails" | "invoke" | "push" | "pushFails";

/** The kinds of steps that the workloads can take. */
export function stepKindsOf(theorem: CompiledTheorem): StepKind[] {
  const { application, workloads, claim, bounds } = theorem;
  const operations = new Set(operationsIn(theorem).map(({ kind }) => kind));
  const endsAtOnce = workloads.some((steps, i) =>
    steps
      .flat()
      .some((call) =>
        mayEndBeforeFirstOperation(application.procedures.get(call.procedure)!, call.arguments, i + 1),
      ),
  );
  // If failures are counted, they belong to the fault `fails` and get no action.
  const withFailure = (kind: "pull" | "push"): StepKind[] =>
    bounds.fails === undefined ? [kind, `${kind}Fails`] : [kind];
  return [
    ...(claim.kind !== "implements" || endsAtOnce ? (["call"] as const) : []),
    ...(operations.has("pull") ? withFailure("pull") : []),
    ...(operations.has("invoke") ? (["invoke"] as const) : []),
    ...(operations.has("push") ? withFailure("push") : []),
  ];
}

/**
 * An action for each kind of step.
 *
 * A run-time error of the program is a step of the kind `call`. If the workloads have no other such steps, the first action takes
 * these too: an action that only errors enable would make every correct run vacuous. Under an `implements` claim, a call takes a
 * step of its own only if it ends before its first operation. The code does not always show whether that can happen, so the action
 * `call` may then stay unused without making the run vacuous.
 */
export function actionsForStepKinds<Kind extends string, Action extends object>(
  { claim }: CompiledTheorem,
  kinds: readonly (Kind | "call")[],
  step: (...kinds: (Kind | "call")[]) => Action,
): { [kind: string]: Action } {
  const actionOf = (kind: Kind | "call", i: number): Action => {
    const action = step(...stepKindsOfAction(kinds, i));
    return kind === "call" ? { ...action, mayBeAbsent: claim.kind === "implements" } : action;
  };
  return Object.fromEntries(kinds.map((kind, i) => [kind, actionOf(kind, i)]));
}

/** The kinds of steps that the action for `kinds[i]` takes; see {@link actionsForStepKinds}. */
export function stepKindsOfAction<Kind extends string>(
  kinds: readonly (Kind | "call")[],
  i: number,
): (Kind | "call")[] {
  return i === 0 && !kinds.includes("call") ? ["call", kinds[i]!] : [kinds[i]!];
}

/** Whether the workload has a call with `?`, `+` or `!!`, whose request may be late. */
export const workloadSendsRequests = (theorem: CompiledTheorem): boolean =>
  operationsIn(theorem).some(sendsRequest);

/** Whether the workload may do something with the object of that number. */
export function isObjectUsedByWorkload(theorem: CompiledTheorem, object: number): boolean {
  return operationsIn(theorem).some(({ object: term }) => term.kind !== "literal" || term.value === object);
}

function operationsIn({ application, workloads }: CompiledTheorem): AdoInstruction[] {
  const procedures = new Set(workloads.flat(2).map(({ procedure }) => procedure));
  return [...procedures].flatMap((procedure) =>
    application.procedures.get(procedure)!.instructions.filter(isAdoInstruction),
  );
}
