/** Reads and writes the fields of any value. */

import { literal, Term, TRUE } from "../logic/term.ts";
import { native } from "../values/callable.ts";
import { hazard, refuse } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { byValue, numberValue } from "../values/numbers.ts";
import {
  distribute,
  expecting,
  NEVER,
  nounOf,
  type Single,
  type Thing,
  type Value,
} from "../values/value.ts";
import { readArray, writeArray } from "./array-methods.ts";

function atMember(object: Value, key: Value, use: (object: Term | Thing, key: Term) => Value): Value {
  return distribute(object, (one) =>
    distribute(
      expecting(key, "a number or a string", (part) => part instanceof Term),
      (name) => {
        if (one !== null && one !== undefined) return use(one, name as Term);
        hazard("throws", TRUE, `${one} has no field ${(name as Term).literal ?? "at all"}`);
        return NEVER;
      },
    ),
  );
}

export function readMember(object: Value, key: Value): Value {
  return atMember(object, key, (one, name) => {
    if (one instanceof Term) return readPrimitive(one, name);
    return one instanceof List ? readArray(one, name) : one.read(name);
  });
}

export const field = (object: Value, name: string): Value => readMember(object, literal(name));

export function writeMember(object: Value, key: Value, value: Value): void {
  atMember(object, key, (one, name) => {
    if (one instanceof Term) refuse(`a proof cannot assign to a field of ${nounOf(one)}`);
    return void (one instanceof List ? writeArray(one, name, value) : one.write(name, value));
  });
}

/** Runs `code` on the real values of some terms, each of which must have few.  @throws Unprovable naming `what` */
export function onConstants(
  what: string,
  values: readonly Value[],
  code: (...constants: unknown[]) => unknown,
): Value {
  const open = values.findIndex((value) => !(value instanceof Term) || value.literal === undefined);
  if (open < 0) return primitive(what, code(...values.map((value) => (value as Term).literal)));
  return distribute(values[open], (one) => {
    const result =
      one instanceof Term
        ? byValue(one, (constant) => List.of([onConstants(what, values.with(open, constant), code)]))
        : undefined;
    if (result === undefined)
      refuse(`a proof can follow ${what} only on values that are few: keep numbers in fields of their own`);
    return (result as List).at(literal(0));
  });
}

function primitive(what: string, value: unknown): Single {
  if (typeof value === "number") return numberValue(value);
  if (typeof value === "string" || typeof value === "boolean") return literal(value);
  if (Array.isArray(value)) return List.of(value.map((item) => primitive(what, item)));
  return value === undefined ? undefined : refuse(`a proof cannot follow ${what}`);
}

/** Strings, numbers and booleans have the fields that JavaScript gives them. */
function readPrimitive(term: Term, key: Term): Value {
  const sample = { Bool: true, Int: 0 }[term.sort] ?? "";
  const known: unknown = key.sort === "Name" ? Object(sample)[String(key.literal)] : 0;
  if (known === undefined && key.literal !== undefined) return undefined;
  const what = `${key.literal ?? "an index"} of ${nounOf(term)}`;
  if (typeof known !== "function")
    return onConstants(what, [term, key], (own, name) => Object(own)[name as string]);
  return native((...given) => onConstants(what, [term, ...given], (own, ...rest) => known.apply(own, rest)));
}
