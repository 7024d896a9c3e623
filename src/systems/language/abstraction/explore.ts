/** Tests the invariants of a program under the workload of a theorem, by a breadth-first search of its abstract program. */

import { product } from "../../../base/product.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { Value } from "../compile/values.ts";
import { abstractProgram, type Callable } from "./abstract-program.ts";
import { movesIn, type Taken, take } from "./machine.ts";
import { type Mistake, mistakeInState } from "./mistakes.ts";
import { State } from "./state.ts";
import { stepsOf } from "./steps.ts";
import * as tables from "./tables.ts";

/** The search stops after so many states. */
const MAX_STATES = 2_000;

export interface Exploration {
  readonly states: number;
  readonly isComplete: boolean;
  /** A shortest run that breaks an invariant. */
  readonly broken?: { readonly mistake: Mistake; readonly state: State; readonly steps: readonly Taken[] };
}

interface Node {
  readonly state: State;
  readonly last?: { readonly taken: Taken; readonly from: Node };
}

/** `undefined` if the program has no invariant. Run-time errors and the claim are left to the search on the ADO. */
export function exploreInvariants(
  theorem: CompiledTheorem,
  { hasLateRequests = false } = {},
): Exploration | undefined {
  const program = abstractProgram(theorem.sources(), { hasLateRequests });
  if (program.invariants.length === 0) return undefined;
  const steps = stepsOf(program).filter(({ kind }) => kind !== "crash" || theorem.bounds.crashes > 0);
  const starts = product(program.application.objects.map(({ type }) => type.initialStates));
  const queue: Node[] = starts.map((fields) => ({
    state: State.first(program, theorem.bounds.clients, (_, object) => fields[object]!),
  }));
  const seen = new Set(queue.map(({ state }) => state.key));
  for (const [done, node] of queue.entries()) {
    const { state: before } = node;
    const mistake = mistakeInState(before, program.invariants);
    if (mistake !== undefined)
      return {
        states: done + 1,
        isComplete: false,
        broken: { mistake, state: before, steps: stepsTo(node) },
      };
    const moves = seen.size >= MAX_STATES ? [] : movesIn(before, steps, callsOfWorkload(theorem, before));
    for (const move of moves) {
      const outcome = take(before, move);
      if (outcome === undefined || outcome.fault !== undefined || seen.has(outcome.state.key)) continue;
      seen.add(outcome.state.key);
      queue.push({ state: outcome.state, last: { taken: { before, move, outcome }, from: node } });
    }
  }
  return { states: seen.size, isComplete: seen.size < MAX_STATES };
}

/** The arguments with which the workload lets a client call a procedure next. */
export const callsOfWorkload =
  ({ workloads }: CompiledTheorem, state: State) =>
  ({ code }: Callable, me: number): (readonly Value[])[] => {
    const next = workloads[me - 1]![state.get(tables.callsTable("client"), me) as number] ?? [];
    return next.filter(({ procedure }) => procedure === code.name).map((call) => call.arguments);
  };

const stepsTo = ({ last }: Node): Taken[] => (last ? [...stepsTo(last.from), last.taken] : []);
