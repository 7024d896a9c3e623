/** Turns a choice of an action's parameters into a call of a handler. */

import type { ParameterValues } from "../../modelling/model/choice.ts";
import type { Action, Parameters } from "../../modelling/model/model.ts";
import { showValue } from "../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { asDomain } from "../../modelling/schema/received.ts";
import type { CType } from "./debug/c-type.ts";
import type { DebugInfo } from "./debug/debug-info.ts";
import type { HandlerCall } from "./node-runner.ts";
import { StructMarshaller } from "./structs/marshal.ts";
import { functionSignaturesOf } from "./structs/struct-choice.ts";
import { isEncodedAsNumber } from "./structs/type-matching.ts";

export type ChoiceToHandlerCall = (choice: ParameterValues) => HandlerCall | undefined;

/** An action that calls a function. Its body is built later, once its name is known. */
export interface HandlerCallAction extends Action<never> {
  callsOf(name: string): ChoiceToHandlerCall;
  /** The names of the function's arguments after the state. */
  readonly given: readonly string[];
  /** The type of the message that it receives, if any. */
  readonly receives: string | undefined;
}

const NO_VALUES: readonly number[] = [];
/** The type that a parameter is assumed to have if the module does not describe it. */
const INT: CType = { kind: "integer", size: 4, isSigned: true };

/** Maps a choice to a call with its message. A node does not receive its own broadcast. */
export function messageChoiceToHandlerCall(handler: string): ChoiceToHandlerCall {
  return (choice) => {
    const message = choice.message as { readonly type: string };
    if (!("to" in message) && "from" in message && message.from === choice.at) return undefined;
    const at = ("to" in message ? message.to : choice.at) as number;
    return { handler, at, message, values: NO_VALUES };
  };
}

/** Maps a choice to a call with arguments.  @throws TypeError if a parameter cannot be passed to the function */
export function argumentChoiceToHandlerCall(
  handler: string,
  parameters: Parameters,
  debug: DebugInfo | undefined,
): ChoiceToHandlerCall {
  const taken = debug && functionSignaturesOf(debug, handler)[0]?.parameters;
  const numbers = Object.keys(parameters)
    .filter((name) => name !== "at")
    .map((name, i) => {
      const path = `the parameter ${name} of ${handler}`;
      const encode = encoderOf(path, asDomain(parameters[name]!, path).type, taken?.[i + 1]?.type ?? INT);
      return (choice: ParameterValues) => encode(choice[name]);
    });
  return (choice) => ({ handler, at: choice.at as number, values: numbers.map((of) => of(choice)) });
}

/** Encodes a parameter as a C integer. A `chosen` parameter has no type, so only its values can be checked. */
function encoderOf(path: string, type: AnySchemaType | undefined, c: CType): (value: unknown) => number {
  if (type && !isEncodedAsNumber(type))
    throw new TypeError(
      `${path} has a type that no argument can have: use range, node, flag, oneOf or subset`,
    );
  if ((c.kind !== "integer" && c.kind !== "enum") || c.size > 4)
    throw new TypeError(`${path} has to be an enum or a whole number of up to 32 bits in the code`);
  const encode = type
    ? new StructMarshaller().number(path, type, c)
    : (value: unknown) => (typeof value === "boolean" ? Number(value) : (value as number));
  const count = 2 ** (8 * c.size);
  const low = c.isSigned ? -count / 2 : 0;
  return (value) => {
    const number = encode(value);
    if (Number.isInteger(number) && number >= low && number < low + count) return number;
    throw new TypeError(
      `${path} is ${showValue(value)}, and the code takes a number in ${low}..${low + count - 1}`,
    );
  };
}
