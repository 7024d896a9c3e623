/** Strings that are put together from parts. */

import { define } from "../logic/definitions.ts";
import { equals, not } from "../logic/formulas.ts";
import { declareInverses } from "../logic/names.ts";
import { forall } from "../logic/quantifiers.ts";
import { MAX_VALUES, valuesOf } from "../logic/sums.ts";
import { literal, type Meaning, Term, TRUE, variable } from "../logic/term.ts";
import { Callable } from "./callable.ts";
import { refuse } from "./execution.ts";
import { isListed } from "./list.ts";
import { byValue } from "./numbers.ts";
import { Fields } from "./record.ts";
import { casesOf, Opaque, Thing, type Value } from "./value.ts";

/** A string of which nothing is known, except perhaps that it is not empty. That suffices for a message. */
export class Message extends Thing {
  readonly noun = "a string that is made of objects or arrays";
  override readonly type = "string";
  readonly isFilled: boolean;

  constructor(isFilled: boolean) {
    super();
    this.isFilled = isFilled;
  }

  override truth(): Term {
    return this.isFilled ? TRUE : refuse(`a proof cannot tell whether ${this.noun} is empty`);
  }
}

export const FILLED = new Message(true);
export const SOME_TEXT = new Message(false);

/** @throws Unprovable if turning a value into a string may run code of its own, or throw */
export function requirePrintable(value: Value): void {
  for (const { value: one } of casesOf(value)) {
    const isOwn = one instanceof Fields && one.names.some((name) => /^(toString|toJSON|valueOf)$/.test(name));
    if (isOwn || one instanceof Callable || (one instanceof Opaque && one.type !== "number"))
      refuse(`a proof cannot turn ${isOwn ? "an object with toString or toJSON" : one.noun} into a string`);
    if (one instanceof Fields) for (const [, field] of one.entries()) requirePrintable(field);
    if (isListed(one) && !one.isDraft) for (const { item } of one.items().segments) requirePrintable(item);
  }
}

/** The parts as one string. */
export function concatenated(parts: readonly Value[]): Value {
  for (const part of parts) requirePrintable(part);
  const isFilled = parts.some(
    (part) =>
      (part instanceof Message && part.isFilled) || (part instanceof Term && (part.literal ?? "") !== ""),
  );
  if (!parts.every((part) => part instanceof Term)) return isFilled ? FILLED : SOME_TEXT;
  const open = parts.filter((part) => part.literal === undefined);
  if (open.length === 0) return literal(parts.map((part) => part.literal).join(""));
  if (open.reduce((count, part) => count * (valuesOf(part)?.length ?? Infinity), 1) <= MAX_VALUES)
    return byValue(open[0]!, (value) => concatenated(parts.map((part) => (part === open[0] ? value : part))));
  const pattern = literal(JSON.stringify(parts.map((part) => part.literal ?? [part.sort])));
  const [text] = define({ name: "text", terms: [pattern], own: [] }, (declare) => {
    const meaning: Meaning = (_, ...given) => parts.map((part) => part.literal ?? given.shift()).join("");
    const sorts = open.map(({ sort }) => sort);
    const own = declare("Name", meaning, sorts);
    const variables = sorts.map(variable);
    const made = own.of(...variables);
    if (isFilled) own.symbol.state(forall(variables, not(equals(made, literal(""))), [[made]]));
    const inverses = sorts.every((sort) => sort === "Int") ? declareInverses(own.symbol, textsIn(parts)) : [];
    for (const [i, inverse] of inverses.entries())
      own.symbol.state(forall(variables, equals(inverse.of(made), variables[i]!), [[made]]));
    return [own];
  });
  return text!.of(...open);
}

/** The texts before, between and after the parts that are not constant. */
function textsIn(parts: readonly Term[]): string[] {
  const texts = [""];
  for (const part of parts) texts.push(part.literal === undefined ? "" : `${texts.pop()}${part.literal}`);
  return texts;
}
