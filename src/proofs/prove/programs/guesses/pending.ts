/** Lists what may be true of all pending invocations, as a client or another invocation sees them. */
import type { AbstractProgram } from "../../../../systems/language/abstraction/abstract-program.ts";
import { abstractStepsOf } from "../../../../systems/language/abstraction/steps.ts";
import type { Term as Expression } from "../../../../systems/language/compile/control-flow-graph.ts";
import { writesFields } from "../../../../systems/language/compile/specification.ts";
import {
  binaryExpression,
  componentExpression,
  distinctExpressions,
  forallPendingExpression,
  SELF_CLIENT_EXPRESSION,
  slotExpression,
} from "./expressions.ts";
import { freshParametersAt, type InvariantGuessScope } from "./material.ts";

/** A method whose invocations can stay pending. */
interface SentMethod {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly readsRequest: boolean;
  readonly isWriting: boolean;
}

export function pendingInvocationGuesses(program: AbstractProgram, scene: InvariantGuessScope): Expression[] {
  const methods = sentMethods(program);
  const isOfClient = scene.holder === "client";
  const nonePending = methods.map(({ name }) =>
    forallPendingExpression(name, (part) => binaryExpression(part("by"), "!=", SELF_CLIENT_EXPRESSION)),
  );
  // With bare operations, places and invocations are too many for these.
  const writing = methods.filter(({ isWriting }) => isWriting && program.isAtomic);
  return distinctExpressions([
    ...(isOfClient ? nonePending : []),
    ...writing.flatMap((method) => withOtherArguments(method, scene)),
    ...(isOfClient ? writing.flatMap((method) => withOlderNumbers(method, program)) : []),
  ]);
}

/** That no pending invocation has one of the call's fresh arguments. */
const withOtherArguments = ({ name, parameters }: SentMethod, { place }: InvariantGuessScope): Expression[] =>
  freshParametersAt(place).flatMap((fresh) =>
    parameters.map((parameter) =>
      forallPendingExpression(name, (part) => binaryExpression(part(parameter), "!=", fresh)),
    ),
  );

/** That the client's pending invocations carry no number beyond one of its counters, such as that of a session or of its requests. */
function withOlderNumbers(
  { name, parameters, readsRequest }: SentMethod,
  { application, requestSlot }: AbstractProgram,
): Expression[] {
  return application.variables.flatMap((variable, slot) => {
    if (typeof variable.initial !== "number") return [];
    const isOfRequests = slot === requestSlot;
    const labels = isOfRequests ? (readsRequest ? ["request"] : []) : parameters;
    return labels.flatMap((label) =>
      (["<", "<="] as const).map((operator) =>
        forallPendingExpression(name, (part) => {
          const number = isOfRequests ? componentExpression(part(label), 1) : part(label);
          return binaryExpression(
            binaryExpression(part("by"), "==", SELF_CLIENT_EXPRESSION),
            "==>",
            binaryExpression(number, operator, slotExpression(slot, variable.name)),
          );
        }),
      ),
    );
  });
}

function sentMethods(program: AbstractProgram): SentMethod[] {
  return abstractStepsOf(program).flatMap((step) => {
    if (step.kind !== "commit" || step.sent.operation.kind !== "invoke") return [];
    const { ado, operation } = step.sent;
    const code = program.groups.find(({ type }) => type.name === ado)!.type.methods.get(operation.method)!;
    return {
      name: operation.method,
      parameters: code.slots.slice(code.owned, code.owned + code.parameters),
      readsRequest: "request" in operation,
      isWriting: writesFields(code),
    };
  });
}
