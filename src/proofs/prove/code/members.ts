/** Reads and writes the fields of any value. */

import { equals } from "../logic/formulas.ts";
import { literal, Term, TRUE } from "../logic/term.ts";
import { type BuiltInTable, builtInMethods, lookUpBuiltIn } from "../values/built-in.ts";
import { noteHazard, refuseToProve, runUnderCondition } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { caseSplitOnTerm, numberValue } from "../values/numbers.ts";
import {
  describeValueKind,
  mapUnionCases,
  type NonUnionValue,
  narrowToExpectedCases,
  type SymbolicObject,
  UNREACHABLE_VALUE,
  type Value,
} from "../values/value.ts";
import { readArrayMember, writeArrayMember } from "./array-methods.ts";

function atMember(
  object: Value,
  key: Value,
  use: (object: Term | SymbolicObject, key: Term) => Value,
): Value {
  return mapUnionCases(object, (one) =>
    mapUnionCases(
      narrowToExpectedCases(key, "a number or a string", (part) => part instanceof Term),
      (name) => {
        if (one !== null && one !== undefined) return use(one, name as Term);
        noteHazard("throws", TRUE, `${one} has no field ${(name as Term).literal ?? "at all"}`);
        return UNREACHABLE_VALUE;
      },
    ),
  );
}

export function readMember(object: Value, key: Value): Value {
  return atMember(object, key, (one, name) => {
    if (one instanceof Term) return readPrimitive(one, name);
    return one instanceof SymbolicArray ? readArrayMember(one, name) : one.read(name);
  });
}

export const readNamedMember = (object: Value, name: string): Value => readMember(object, literal(name));

export function writeMember(object: Value, key: Value, value: Value): void {
  atMember(object, key, (one, name) => {
    if (one instanceof Term) refuseToProve(`a proof cannot assign to a field of ${describeValueKind(one)}`);
    return void (one instanceof SymbolicArray ? writeArrayMember(one, name, value) : one.write(name, value));
  });
}

/** Runs `code` on the real values of some terms, each of which must have few.  @throws Unprovable naming `what` */
export function applyToEnumeratedValues(
  what: string,
  values: readonly Value[],
  code: (...constants: unknown[]) => unknown,
): Value {
  const open = values.findIndex((value) => !(value instanceof Term) || value.literal === undefined);
  if (open < 0) return runNatively(what, () => code(...values.map((value) => (value as Term).literal)));
  return mapUnionCases(values[open], (one) => {
    const result =
      one instanceof Term
        ? caseSplitOnTerm(one, (constant) => {
            const own = (): Value => applyToEnumeratedValues(what, values.with(open, constant), code);
            return SymbolicArray.of([runUnderCondition(equals(one, constant), own, UNREACHABLE_VALUE)]);
          })
        : undefined;
    if (result === undefined)
      refuseToProve(
        `a proof can follow ${what} only on values that are few: keep numbers in fields of their own`,
      );
    return (result as SymbolicArray).at(literal(0));
  });
}

function runNatively(what: string, code: () => unknown): Value {
  let result: unknown;
  try {
    result = code();
  } catch (error) {
    noteHazard("throws", TRUE, `${what} throws ${error}`);
    return UNREACHABLE_VALUE;
  }
  return primitive(what, result);
}

function primitive(what: string, value: unknown): NonUnionValue {
  if (typeof value === "number") return numberValue(value);
  if (typeof value === "string" || typeof value === "boolean") return literal(value);
  if (Array.isArray(value)) return SymbolicArray.of(value.map((item) => primitive(what, item)));
  return value === undefined ? undefined : refuseToProve(`a proof cannot follow ${what}`);
}

/** The methods of a primitive are JavaScript's own, which run on each value that it can have. */
function realMethods(noun: string, sample: unknown, names: string): BuiltInTable {
  const receive = (self: NonUnionValue): Term | undefined =>
    self instanceof Term && describeValueKind(self) === noun ? self : undefined;
  const entries = names.split(/\s+/).map((name) => {
    const method: (...given: unknown[]) => unknown = Object(sample)[name];
    const run = (self: Term, given: SymbolicArray): Value =>
      applyToEnumeratedValues(`${name} of ${noun}`, [self, ...given.fixedItems()], (own, ...rest) =>
        method.apply(own, rest),
      );
    return [name, ["...constant", run]] as const;
  });
  return builtInMethods(noun, receive, Object.fromEntries(entries));
}

const OF_PRIMITIVES: { readonly [sort: string]: BuiltInTable } = {
  Bool: realMethods("a boolean", true, "toString valueOf"),
  Int: realMethods("a number", 0, "toFixed toString valueOf"),
  Name: realMethods(
    "a string",
    "",
    `at charAt charCodeAt codePointAt concat endsWith includes indexOf lastIndexOf localeCompare normalize padEnd padStart repeat
    replace replaceAll search slice split startsWith substr substring toLowerCase toString toUpperCase trim trimEnd trimStart valueOf`,
  ),
};

function readPrimitive(term: Term, key: Term): Value {
  const sample = Object({ Bool: true, Int: 0 }[term.sort] ?? "");
  if (key.sort === "Int" || (term.sort === "Name" && /^(length|\d+)$/.test(String(key.literal))))
    return applyToEnumeratedValues(
      `${key.literal ?? "an index"} of ${describeValueKind(term)}`,
      [term, key],
      (own, name) => Object(own)[name as string],
    );
  // Code that tells records from numbers or names may ask for a field of either.
  if (key.literal !== undefined && !(String(key.literal) in sample)) return undefined;
  return lookUpBuiltIn(OF_PRIMITIVES[term.sort]!, key.literal);
}
