/** Tests the invariants of a program under the workload of a theorem, by a breadth-first search of its abstract program. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { Value } from "../compile/values.ts";
import { abstractProgram, type CallableProcedure } from "./abstract-program.ts";
import { candidateStepsIn } from "./allowed-steps.ts";
import { applyConcreteStep, type ConcreteTransition } from "./machine.ts";
import { type ProgramViolation, violationInState } from "./mistakes.ts";
import { AbstractState } from "./state.ts";
import { abstractStepsOf } from "./steps.ts";
import * as tables from "./tables.ts";

/** The search stops after so many states. */
const MAX_STATES = 2_000;

export interface InvariantSearchResult {
  readonly states: number;
  readonly isComplete: boolean;
  /** A shortest run that breaks an invariant. */
  readonly broken?: {
    readonly mistake: ProgramViolation;
    readonly state: AbstractState;
    readonly steps: readonly ConcreteTransition[];
  };
}

interface Node {
  readonly state: AbstractState;
  readonly last?: { readonly taken: ConcreteTransition; readonly from: Node };
}

/** `undefined` if the program has no invariant. Run-time errors and the claim are left to the search on the ADO. */
export function exploreInvariants(
  theorem: CompiledTheorem,
  { hasLateRequests = false } = {},
): InvariantSearchResult | undefined {
  const program = abstractProgram(theorem.sources(), { hasLateRequests });
  if (program.invariants.length === 0) return undefined;
  const steps = abstractStepsOf(program).filter(({ kind }) => kind !== "crash" || theorem.bounds.crashes > 0);
  const starts = cartesianProduct(program.application.objects.map(({ type }) => type.initialStates));
  const queue: Node[] = starts.map((fields) => ({
    state: AbstractState.first(program, theorem.bounds.clients, (_, object) => fields[object]!),
  }));
  const seen = new Set(queue.map(({ state }) => state.key));
  for (const [done, node] of queue.entries()) {
    const { state: before } = node;
    const mistake = violationInState(before, program.invariants);
    if (mistake !== undefined)
      return {
        states: done + 1,
        isComplete: false,
        broken: { mistake, state: before, steps: stepsTo(node) },
      };
    const moves =
      seen.size >= MAX_STATES
        ? []
        : candidateStepsIn(before, steps, workloadArgumentProvider(theorem, before));
    for (const move of moves) {
      const outcome = applyConcreteStep(before, move);
      if (outcome === undefined || outcome.fault !== undefined || seen.has(outcome.state.key)) continue;
      seen.add(outcome.state.key);
      queue.push({ state: outcome.state, last: { taken: { before, move, outcome }, from: node } });
    }
  }
  return { states: seen.size, isComplete: seen.size < MAX_STATES };
}

/** The arguments with which the workload lets a client call a procedure next. */
export const workloadArgumentProvider =
  ({ workloads }: CompiledTheorem, state: AbstractState) =>
  ({ code }: CallableProcedure, me: number): (readonly Value[])[] => {
    const next = workloads[me - 1]![state.get(tables.callCountTableName("client"), me) as number] ?? [];
    return next.filter(({ procedure }) => procedure === code.name).map((call) => call.arguments);
  };

const stepsTo = ({ last }: Node): ConcreteTransition[] => (last ? [...stepsTo(last.from), last.taken] : []);
