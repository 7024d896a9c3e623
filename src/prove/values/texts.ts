/** Strings that are put together from parts. */

import { define } from "../logic/definitions.ts";
import { equals, not } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { MOST_VALUES, valuesOf } from "../logic/sums.ts";
import { literal, Term, TRUE, variable } from "../logic/term.ts";
import { refuse } from "./execution.ts";
import { byValue } from "./numbers.ts";
import { Thing, type Value } from "./value.ts";

/** A string of which nothing is known, except perhaps that it is not empty. That suffices for a message. */
class Message extends Thing {
  readonly noun = "a string that is made of objects or arrays";
  override readonly type = "string";

  override truth(): Term {
    return this === FILLED ? TRUE : refuse(`a proof cannot tell whether ${this.noun} is empty`);
  }
}

const FILLED = new Message();
export const SOME_TEXT = new Message();

/** The parts as one string. */
export function concatenated(parts: readonly Value[]): Value {
  const isFilled = parts.some(
    (part) => part === FILLED || (part instanceof Term && (part.literal ?? "") !== ""),
  );
  if (!parts.every((part) => part instanceof Term)) return isFilled ? FILLED : SOME_TEXT;
  const open = parts.filter((part) => part.literal === undefined);
  if (open.length === 0) return literal(parts.map((part) => part.literal).join(""));
  if (open.reduce((count, part) => count * (valuesOf(part)?.length ?? Infinity), 1) <= MOST_VALUES)
    return byValue(open[0]!, (value) => concatenated(parts.map((part) => (part === open[0] ? value : part))));
  const pattern = literal(JSON.stringify(parts.map((part) => part.literal ?? [part.sort])));
  const [text] = define({ name: "text", terms: [pattern], own: [] }, (declare) => {
    const own = declare("Name", ...open.map(({ sort }) => sort));
    const variables = open.map(({ sort }) => variable(sort));
    const made = own.of(...variables);
    if (isFilled) own.symbol.state(forall(variables, not(equals(made, literal(""))), [[made]]));
    return [own];
  });
  return text!.of(...open);
}
