/** A dataflow analysis of how a client may use each object before its next pull. */

import {
  type AdoInstruction,
  type ControlFlowGraph,
  failComparisonOperator,
  type Instruction,
  isAdoInstruction,
  successorInstructions,
} from "./control-flow-graph.ts";
import { beginCall } from "./run-procedure.ts";
import { unsetValue, type Value } from "./values.ts";

/** How a client at some point of a procedure may still use an object before its next pull. */
export interface ObjectUseBeforeNextPull {
  readonly mayInvoke: boolean;
  readonly mayPush: boolean;
  /** Whether it may end the call without having pulled the object. */
  readonly mayEnd: boolean;
}

const unused: ObjectUseBeforeNextPull = { mayInvoke: false, mayPush: false, mayEnd: false };

/** By instruction, then by object: the use of the object from there on. Follows both answers of a pull, where the
 *  program looks at them at once; elsewhere it errs on the side of more use. */
export function analyzeObjectUses(
  code: ControlFlowGraph,
  objects: number,
): readonly (readonly ObjectUseBeforeNextPull[])[] {
  const none = new Array<ObjectUseBeforeNextPull>(objects).fill(unused);
  const uses: (readonly ObjectUseBeforeNextPull[])[] = code.instructions.map(() => none);
  let isGrowing = true;
  while (isGrowing) {
    isGrowing = false;
    for (let at = code.instructions.length - 1; at >= 0; at--) {
      const use = useBefore(code.instructions, at, uses, none);
      if (JSON.stringify(use) !== JSON.stringify(uses[at])) {
        uses[at] = use;
        isGrowing = true;
      }
    }
  }
  return uses;
}

/** The use of an object before `first`, where what follows the end of the call uses it as `later`. */
export function concatenateObjectUses(
  first: ObjectUseBeforeNextPull,
  later: ObjectUseBeforeNextPull,
): ObjectUseBeforeNextPull {
  return first.mayEnd ? unionOfObjectUses({ ...first, mayEnd: false }, later) : first;
}

export const unionOfObjectUses = (
  a: ObjectUseBeforeNextPull,
  b: ObjectUseBeforeNextPull,
): ObjectUseBeforeNextPull => ({
  mayInvoke: a.mayInvoke || b.mayInvoke,
  mayPush: a.mayPush || b.mayPush,
  mayEnd: a.mayEnd || b.mayEnd,
});

function useBefore(
  instructions: readonly Instruction[],
  at: number,
  uses: readonly (readonly ObjectUseBeforeNextPull[])[],
  none: readonly ObjectUseBeforeNextPull[],
): readonly ObjectUseBeforeNextPull[] {
  const instruction = instructions[at]!;
  const after = (position: number): readonly ObjectUseBeforeNextPull[] => uses[position] ?? none;
  const either = (a: readonly ObjectUseBeforeNextPull[], b: readonly ObjectUseBeforeNextPull[]) =>
    a.map((use, object) => unionOfObjectUses(use, b[object]!));
  switch (instruction.kind) {
    case "set":
    case "jump":
    case "branch":
      return successorInstructions(instruction, at).map(after).reduce(either);
    case "return":
      return none.map((use) => ({ ...use, mayEnd: true }));
    case "pull": {
      const { succeeded, failed } = answersOf(instructions, at, instruction);
      const pulled = after(succeeded).map((use, object) =>
        means(instruction, object) === "only" ? unused : use,
      );
      return either(pulled, after(failed));
    }
    case "invoke":
      return after(at + 1).map((use, object) =>
        means(instruction, object) === "not" ? use : { ...use, mayInvoke: true },
      );
    case "push":
      return after(at + 1).map((use, object) =>
        means(instruction, object) === "not" ? use : { ...use, mayPush: true },
      );
  }
}

/** Whether an operation is on the object. */
function means({ object }: AdoInstruction, number: number): "only" | "perhaps" | "not" {
  if (object.kind !== "literal") return "perhaps";
  return object.value === number ? "only" : "not";
}

/** Where a client goes on after a pull that succeeded, and after one that failed. */
function answersOf(
  instructions: readonly Instruction[],
  at: number,
  { result }: AdoInstruction,
): { succeeded: number; failed: number } {
  const next = instructions[at + 1];
  const test = next?.kind === "branch" ? failComparisonOperator(next.condition, result) : undefined;
  if (next?.kind !== "branch" || test === undefined) return { succeeded: at + 1, failed: at + 1 };
  const holds = at + 2;
  const otherwise = next.otherwise;
  return test === "==" ? { succeeded: otherwise, failed: holds } : { succeeded: holds, failed: otherwise };
}

/** Whether a call with these arguments may end before its first operation. */
export function mayEndBeforeFirstOperation(
  code: ControlFlowGraph,
  given: readonly Value[],
  me: number,
): boolean {
  const variables = new Array<Value>(code.owned).fill(unsetValue);
  const rest = beginCall(code, variables, given, { me });
  // Code that fails here reads a variable, so it may do something else each time.
  return rest.kind === "returned" || (rest.kind === "fault" && canReachReturn(code, 0, new Set()));
}

function canReachReturn(code: ControlFlowGraph, at: number, seen: Set<number>): boolean {
  const instruction = code.instructions[at]!;
  if (seen.has(at)) return false;
  seen.add(at);
  if (instruction.kind === "return") return true;
  if (isAdoInstruction(instruction)) return false;
  return successorInstructions(instruction, at).some((next) => canReachReturn(code, next, seen));
}
