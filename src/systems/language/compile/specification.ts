/** Adapts a compiled ADO to the sequential object that the linearizability checker takes. */

import type { SequentialObject } from "../../../specifications/history/operations/sequential-object.ts";
import {
  canonicalText,
  type Value as HistoryValue,
} from "../../../specifications/history/operations/value.ts";
import { errorAt, formatError, ProgramError } from "../syntax/errors.ts";
import {
  type ControlFlowGraph,
  directSubterms,
  type Term,
  termsOfInstruction,
} from "./control-flow-graph.ts";
import type { CompiledAdo } from "./flow.ts";
import { printFieldValues } from "./print-state.ts";
import { runMethod } from "./run-procedure.ts";
import type { Value } from "./values.ts";

/** The client that calls a method of a specification, and the number of its call. */
export interface ClientCallId {
  readonly me: number;
  readonly call: number;
}

/** The ADO as a sequential object, which runs one method at a time. Its calls must be encoded by {@link encodeSpecificationCall}. */
export function adoAsSequentialObject(ado: CompiledAdo): SequentialObject<readonly Value[]> {
  return {
    initial: ado.initialStates[0]!,
    apply(state, method, args) {
      const code = ado.methods.get(method);
      if (code === undefined) throw new RangeError(`${ado.name} has no method ${method}`);
      const [me, request, ...given] = args as unknown as readonly Value[];
      const surroundings = {
        ...(me !== null && { me: me as number }),
        ...(request !== null && { request: request! }),
      };
      const outcome = runMethod(code, state, given, surroundings);
      if (outcome.kind === "fault") {
        const { span, message, hint } = outcome;
        throw new ProgramError(formatError(errorAt(ado.source, span, message, hint)));
      }
      return [outcome.state, outcome.answer as unknown as HistoryValue];
    },
    key: (state) => canonicalText(state as unknown as HistoryValue),
    describe: (state) => printFieldValues(ado.fields, state),
    isReadOnly: ({ method }) => {
      const code = ado.methods.get(method);
      return code !== undefined && !writesFields(code);
    },
  };
}

/**
 * Encodes a call for {@link adoAsSequentialObject}. The first two arguments are `me` and `request`. Each is `null` unless the method
 * reads it, so that calls of different clients can be equal.
 */
export function encodeSpecificationCall(
  ado: CompiledAdo,
  method: string,
  given: readonly Value[],
  { me, call }: ClientCallId,
) {
  const code = ado.methods.get(method)!;
  const args: readonly Value[] = [
    readsTerm(code, "me") ? me : null,
    readsTerm(code, "request") ? [me, call] : null,
    ...given,
  ];
  return { method, args: args as unknown as readonly HistoryValue[] };
}

/** The arguments that {@link encodeSpecificationCall} was given. */
export const decodeCallArguments = (args: readonly HistoryValue[]): readonly Value[] =>
  args.slice(2) as unknown as readonly Value[];

/** Whether some instruction may assign to a field of the object. */
export function writesFields({ instructions, owned }: ControlFlowGraph): boolean {
  return instructions.some((instruction) => instruction.kind === "set" && instruction.slot < owned);
}

/** Whether a method uses the number of its client, or the identity of its call. */
export function readsTerm({ instructions }: ControlFlowGraph, kind: "me" | "request"): boolean {
  const isIn = (term: Term): boolean => term.kind === kind || directSubterms(term).some(isIn);
  return instructions.some((instruction) => termsOfInstruction(instruction).some(isIn));
}
