/** Strings that are put together from parts. */

import { defineSymbols } from "../logic/definitions.ts";
import { equals, not } from "../logic/formulas.ts";
import { declareStringTemplateInverses } from "../logic/names.ts";
import { forall } from "../logic/quantifiers.ts";
import { MAX_POSSIBLE_VALUES, possibleTermValues } from "../logic/sums.ts";
import { freshVariable, literal, type SymbolMeaning, Term, TRUE } from "../logic/term.ts";
import { SymbolicFunction } from "./callable.ts";
import { refuseToProve } from "./execution.ts";
import { isIterableObject } from "./list.ts";
import { caseSplitOnTerm } from "./numbers.ts";
import { SymbolicRecord } from "./record.ts";
import { OpaqueValue, SymbolicObject, unionCasesOf, type Value } from "./value.ts";

/** A string of which nothing is known, except perhaps that it is not empty. That suffices for a message. */
export class OpaqueText extends SymbolicObject {
  readonly noun = "a string that is made of objects or arrays";
  override readonly type = "string";
  readonly isFilled: boolean;

  constructor(isFilled: boolean) {
    super();
    this.isFilled = isFilled;
  }

  override truth(): Term {
    return this.isFilled ? TRUE : refuseToProve(`a proof cannot tell whether ${this.noun} is empty`);
  }
}

export const NON_EMPTY_OPAQUE_TEXT = new OpaqueText(true);
export const ANY_OPAQUE_TEXT = new OpaqueText(false);

/** @throws Unprovable if turning a value into a string may run code of its own, or throw */
export function requirePrintable(value: Value): void {
  for (const { value: one } of unionCasesOf(value)) {
    const isOwn =
      one instanceof SymbolicRecord && one.names.some((name) => /^(toString|toJSON|valueOf)$/.test(name));
    if (isOwn || one instanceof SymbolicFunction || (one instanceof OpaqueValue && one.type !== "number"))
      refuseToProve(
        `a proof cannot turn ${isOwn ? "an object with toString or toJSON" : one.noun} into a string`,
      );
    if (one instanceof SymbolicRecord) for (const [, field] of one.entries()) requirePrintable(field);
    if (isIterableObject(one) && !one.isDraft)
      for (const { item } of one.items().segments) requirePrintable(item);
  }
}

/** The parts as one string. */
export function concatenateAsString(parts: readonly Value[]): Value {
  for (const part of parts) requirePrintable(part);
  const isFilled = parts.some(
    (part) =>
      (part instanceof OpaqueText && part.isFilled) || (part instanceof Term && (part.literal ?? "") !== ""),
  );
  if (!parts.every((part) => part instanceof Term)) return isFilled ? NON_EMPTY_OPAQUE_TEXT : ANY_OPAQUE_TEXT;
  const open = parts.filter((part) => part.literal === undefined);
  if (open.length === 0) return literal(parts.map((part) => part.literal).join(""));
  if (
    open.reduce((count, part) => count * (possibleTermValues(part)?.length ?? Infinity), 1) <=
    MAX_POSSIBLE_VALUES
  )
    return caseSplitOnTerm(open[0]!, (value) =>
      concatenateAsString(parts.map((part) => (part === open[0] ? value : part))),
    );
  const pattern = literal(JSON.stringify(parts.map((part) => part.literal ?? [part.sort])));
  const [text] = defineSymbols({ name: "text", terms: [pattern], own: [] }, (declare) => {
    const meaning: SymbolMeaning = (_, ...given) =>
      parts.map((part) => part.literal ?? given.shift()).join("");
    const sorts = open.map(({ sort }) => sort);
    const own = declare("Name", meaning, sorts);
    const variables = sorts.map(freshVariable);
    const made = own.of(...variables);
    if (isFilled) own.symbol.state(forall(variables, not(equals(made, literal(""))), [[made]]));
    const inverses = sorts.every((sort) => sort === "Int")
      ? declareStringTemplateInverses(own.symbol, textsIn(parts))
      : [];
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
