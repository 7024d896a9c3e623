/** Interprets compiled code: procedures from one operation to the next, methods to their end. */

import type { Span } from "../syntax/ast.ts";
import type { AdoInstruction, ControlFlowGraph } from "./control-flow-graph.ts";
import {
  type EvaluationContext,
  EvaluationError,
  evaluateCondition,
  evaluateNonFailValue,
  evaluateTerm,
  replaceAtPath,
} from "./evaluate.ts";
import { unitValue, unsetValue, type Value } from "./values.ts";

/** A run-time error of the program, unrelated to the faults of a model. `errorAt` shows it with its place in the source. */
export interface RuntimeError {
  readonly kind: "fault";
  readonly message: string;
  readonly hint?: string;
  readonly span: Span;
}

/** Where the interpreter has stopped in a procedure: before an operation, after the return, or at an error. */
export type InterpreterStopPoint =
  /** `at` is the position of the operation to be done next; dead locals of the frame are unset. */
  | { readonly kind: "waiting"; readonly at: number; readonly frame: readonly Value[] }
  /** `owned` is what is left of the frame: the client's variables. */
  | { readonly kind: "returned"; readonly value: Value; readonly owned: readonly Value[] }
  | RuntimeError;

/** An operation with its operands evaluated. */
export type OperationRequest =
  | { readonly kind: "pull" | "push"; readonly object: number }
  | {
      readonly kind: "invoke";
      readonly object: number;
      readonly method: string;
      readonly arguments: readonly Value[];
      readonly request?: Value;
    };

/** How many instructions one step may take before it counts as endless. */
export const MAX_INSTRUCTIONS_PER_STEP = 10_000;

/** Begins a call of a procedure: from its first instruction to its first operation. `owned` are the client's variables. */
export function beginCall(
  code: ControlFlowGraph,
  owned: readonly Value[],
  parameters: readonly Value[],
  surroundings: EvaluationContext,
): InterpreterStopPoint {
  const locals = code.slots.length - owned.length - parameters.length;
  const frame = [...owned, ...parameters, ...new Array<Value>(locals).fill(unsetValue)];
  return catchFault(() => runFrom(code, 0, frame, surroundings));
}

/** Goes on from the operation at `rest`, which answered `answer`, to the next operation or the end. */
export function resumeCall(
  code: ControlFlowGraph,
  rest: InterpreterStopPoint & { kind: "waiting" },
  answer: Value,
  surroundings: EvaluationContext,
): InterpreterStopPoint {
  const operation = code.instructions[rest.at] as AdoInstruction;
  const frame = [...rest.frame];
  if (operation.result >= 0) frame[operation.result] = answer;
  return catchFault(() => runFrom(code, rest.at + 1, frame, surroundings));
}

/** The operation that a client waiting at `rest` does next, with its operands evaluated. */
export function nextOperationRequest(
  code: ControlFlowGraph,
  rest: InterpreterStopPoint & { kind: "waiting" },
  surroundings: EvaluationContext,
): OperationRequest | RuntimeError {
  const operation = code.instructions[rest.at] as AdoInstruction;
  return catchFault(() => {
    const object = evaluateTerm(operation.object, rest.frame, surroundings) as number;
    if (operation.kind !== "invoke") return { kind: operation.kind, object };
    return {
      kind: "invoke",
      object,
      method: operation.method,
      arguments: operation.arguments.map((argument) =>
        evaluateNonFailValue(argument, rest.frame, surroundings),
      ),
      ...(operation.request === undefined
        ? {}
        : { request: evaluateTerm(operation.request, rest.frame, surroundings) }),
    };
  });
}

/** Runs a method on the state of its object: the new state and the answer. Deterministic. */
export function runMethod(
  code: ControlFlowGraph,
  state: readonly Value[],
  parameters: readonly Value[],
  surroundings: EvaluationContext,
): { readonly kind: "done"; readonly state: readonly Value[]; readonly answer: Value } | RuntimeError {
  const rest = beginCall(code, state, parameters, surroundings);
  if (rest.kind === "returned") return { kind: "done", state: rest.owned, answer: rest.value };
  if (rest.kind === "fault") return rest;
  throw new Error(`${code.name} is no method: it calls an object`);
}

/** Runs the method that a client's `request` asks for. */
export function runRequestedMethod(
  { methods }: { readonly methods: ReadonlyMap<string, ControlFlowGraph> },
  state: readonly Value[],
  me: number,
  request: OperationRequest & { readonly kind: "invoke" },
): ReturnType<typeof runMethod> {
  const surroundings = { me, ...(request.request !== undefined && { request: request.request }) };
  return runMethod(methods.get(request.method)!, state, request.arguments, surroundings);
}

/** A method that a client has invoked. */
export interface InvokedMethod {
  readonly me: number;
  readonly request: OperationRequest & { readonly kind: "invoke" };
}

/** Runs the methods of `log` in order from the state `first`. Returns the final state and the answer of the last method. */
export function runMethodLog(
  type: { readonly methods: ReadonlyMap<string, ControlFlowGraph> },
  first: readonly Value[],
  log: Iterable<InvokedMethod>,
): ReturnType<typeof runMethod> {
  let done: ReturnType<typeof runMethod> = { kind: "done", state: first, answer: unitValue };
  for (const { me, request } of log) {
    done = runRequestedMethod(type, done.state, me, request);
    if (done.kind === "fault") return done;
  }
  return done;
}

/** Turns an evaluation error into a fault. */
function catchFault<R>(run: () => R): R | RuntimeError {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const { message, hint, span } = error;
    return { kind: "fault", message, ...(hint === undefined ? {} : { hint }), span };
  }
}

/** Runs up to the next operation; `frame` is changed in place. */
function runFrom(
  code: ControlFlowGraph,
  from: number,
  frame: Value[],
  surroundings: EvaluationContext,
): InterpreterStopPoint {
  let at = from;
  for (let count = 0; count < MAX_INSTRUCTIONS_PER_STEP; count++) {
    const instruction = code.instructions[at]!;
    switch (instruction.kind) {
      case "set": {
        const { slot, path, span } = instruction;
        const keyOf = (term: Parameters<typeof evaluateTerm>[0]) =>
          evaluateNonFailValue(term, frame, surroundings);
        const value = (path.length > 0 ? evaluateNonFailValue : evaluateTerm)(
          instruction.value,
          frame,
          surroundings,
        );
        frame[slot] = path.length === 0 ? value : replaceAtPath(frame[slot]!, path, value, span, keyOf);
        at++;
        break;
      }
      case "branch":
        at = evaluateCondition(instruction.condition, frame, surroundings) ? at + 1 : instruction.otherwise;
        break;
      case "jump":
        at = instruction.to;
        break;
      case "return": {
        const value = evaluateTerm(instruction.value, frame, surroundings);
        return { kind: "returned", value, owned: frame.slice(0, code.owned) };
      }
      default: {
        const live = new Set(instruction.live);
        return {
          kind: "waiting",
          at,
          frame: frame.map((value, slot) => (slot < code.owned || live.has(slot) ? value : unsetValue)),
        };
      }
    }
  }
  throw new EvaluationError(
    spanNearInstruction(code, at),
    `this loop does not end within ${MAX_INSTRUCTIONS_PER_STEP.toLocaleString("en")} instructions`,
    "leave it earlier; in a procedure, an operation on an object may stand in it",
  );
}

/** The place in the source of the instruction at `at`, or of the next one that has one. */
export function spanNearInstruction(code: ControlFlowGraph, at: number): Span {
  const instruction = code.instructions.slice(at).find((candidate) => candidate.kind !== "jump");
  return instruction !== undefined && "span" in instruction
    ? instruction.span
    : { start: 0, end: 0, line: 1, column: 1 };
}
