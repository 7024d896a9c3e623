/** The values of a program as terms of logic, and the operations on them that cannot fail. */

import { cartesianProduct } from "../../../../base/cartesian-product.ts";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { emptyMap, isValueOfKind, type Value } from "../../../../systems/language/compile/values.ts";
import { and, equals, implies, ite, or } from "../../logic/formulas.ts";
import { forall } from "../../logic/quantifiers.ts";
import { plus } from "../../logic/sums.ts";
import { FALSE, freshVariable, literal, ONE, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { componentsOfValue, EMPTY_SHAPE, shapeUnion, type ValueShape, variantNameOf } from "./shape.ts";

/** A case for each form that the value can have, by the form's name. Wherever the value is used, exactly one case applies. */
export type SymbolicValue = ReadonlyMap<string, GuardedVariant>;

export interface GuardedVariant {
  readonly when: Term;
  /** Any value of this form. */
  readonly example: Value;
  readonly parts: readonly SymbolicValue[];
  /** Set for a number or a string. */
  readonly scalar?: Term;
  readonly map?: SymbolicMap;
}

export interface SymbolicMap {
  readonly keys: ValueShape;
  readonly entries: ValueShape;
  readonly size: Term;
  has(key: SymbolicValue): Term;
  /** It means something only where the map has the key. */
  get(key: SymbolicValue): SymbolicValue;
}

/** Stands where no value is ever used. */
export const UNUSED_SYMBOLIC_VALUE: SymbolicValue = new Map();

const only = (one: Omit<GuardedVariant, "when">): SymbolicValue =>
  new Map([[variantNameOf(one.example), { when: TRUE, ...one }]]);

export const compoundValue = (example: Value, parts: readonly SymbolicValue[]): SymbolicValue =>
  only({ example, parts });

export const tupleValue = (parts: readonly SymbolicValue[]): SymbolicValue =>
  compoundValue(
    parts.map(() => null),
    parts,
  );

export const scalarValue = (term: Term): SymbolicValue =>
  only({ example: term.sort === "Int" ? 0 : "", parts: [], scalar: term });

export const symbolicBoolean = (formula: Term): SymbolicValue =>
  ifThenElse(formula, symbolicConstant(true), symbolicConstant(false));

/** A map is built from earlier ones, which several branches share. So each remembers its answers. */
export function symbolicMapValue({ has, get, ...rest }: SymbolicMap): SymbolicValue {
  const [present, found] = [new WeakMap<SymbolicValue, Term>(), new WeakMap<SymbolicValue, SymbolicValue>()];
  const map: SymbolicMap = {
    ...rest,
    has: (key) => getOrCreate(present, key, () => has(key)),
    get: (key) => getOrCreate(found, key, () => get(key)),
  };
  return only({ example: emptyMap, parts: [], map });
}

export const EMPTY_MAP: SymbolicMap = {
  keys: EMPTY_SHAPE,
  entries: EMPTY_SHAPE,
  size: ZERO,
  has: () => FALSE,
  get: () => UNUSED_SYMBOLIC_VALUE,
};

export function symbolicConstant(value: Value): SymbolicValue {
  if (typeof value === "number" || typeof value === "string") return scalarValue(literal(value));
  if (!isValueOfKind(value, "map"))
    return compoundValue(value, componentsOfValue(value).map(symbolicConstant));
  return value.entries.reduce(
    (map, [key, one]) => withMapEntry(symbolicMapOf(map), symbolicConstant(key), symbolicConstant(one)),
    symbolicMapValue(EMPTY_MAP),
  );
}

/** The condition under which a value has one of some forms. */
export const hasVariant = (value: SymbolicValue, ...forms: readonly string[]): Term =>
  or(...forms.map((form) => value.get(form)?.when ?? FALSE));

/** The condition under which it has another form. */
export const lacksVariant = (value: SymbolicValue, ...forms: readonly string[]): Term =>
  hasVariant(value, ...[...value.keys()].filter((form) => !forms.includes(form)));

export const isTrue = (value: SymbolicValue): Term => hasVariant(value, "true");

/** These two mean something only where the value has that form. */
export const numberTermOf = (value: SymbolicValue): Term => value.get("number")?.scalar ?? ZERO;
export const symbolicMapOf = (value: SymbolicValue): SymbolicMap => value.get("map")?.map ?? EMPTY_MAP;

export function withMapEntry(map: SymbolicMap, key: SymbolicValue, value: SymbolicValue): SymbolicValue {
  return symbolicMapValue({
    keys: shapeUnion([map.keys, shapeOfSymbolic(key)]),
    entries: shapeUnion([map.entries, shapeOfSymbolic(value)]),
    size: plus(map.size, ite(map.has(key), ZERO, ONE)),
    has: (other) => or(valuesEqual(key, other), map.has(other)),
    get: (other) => ifThenElse(valuesEqual(key, other), value, map.get(other)),
  });
}

/** `yes` where a condition holds, and `no` elsewhere. */
export function ifThenElse(condition: Term, yes: SymbolicValue, no: SymbolicValue): SymbolicValue {
  if (condition === FALSE || yes.size === 0) return no;
  if (condition === TRUE || no.size === 0 || yes === no) return yes;
  const cases = [...new Set([...yes.keys(), ...no.keys()])].map((form): [string, GuardedVariant] => {
    const [one, other] = [yes.get(form), no.get(form)];
    const when = ite(condition, one?.when ?? FALSE, other?.when ?? FALSE);
    return [form, { ...(one && other ? chooseCase(condition, one, other) : (one ?? other)!), when }];
  });
  return new Map(cases.filter(([, { when }]) => when !== FALSE));
}

function chooseCase(condition: Term, yes: GuardedVariant, no: GuardedVariant): GuardedVariant {
  if (yes.scalar) return { ...yes, scalar: ite(condition, yes.scalar, no.scalar!) };
  if (!yes.map)
    return { ...yes, parts: yes.parts.map((part, i) => ifThenElse(condition, part, no.parts[i]!)) };
  const [one, other] = [yes.map, no.map!];
  if (one === other) return yes;
  return symbolicMapValue({
    keys: shapeUnion([one.keys, other.keys]),
    entries: shapeUnion([one.entries, other.entries]),
    size: ite(condition, one.size, other.size),
    has: (key) => ite(condition, one.has(key), other.has(key)),
    get: (key) => ifThenElse(condition, one.get(key), other.get(key)),
  }).get("map")!;
}

/** The first of some values whose condition holds. One of them must. */
export const selectByFirstCondition = (
  options: readonly (readonly [when: Term, value: SymbolicValue])[],
): SymbolicValue =>
  options.reduceRight(
    (rest, [when, value]) => (when === FALSE ? rest : ifThenElse(when, value, rest)),
    UNUSED_SYMBOLIC_VALUE,
  );

/** The same value for where `premise` holds, without the cases that plainly contradict that. */
export function simplifyAssuming(premise: Term, value: SymbolicValue): SymbolicValue {
  const possible = [...value].filter(([, { when }]) => and(premise, when) !== FALSE);
  const cases = possible.map(([form, one]): [string, GuardedVariant] => {
    const parts = one.parts.map((part) => simplifyAssuming(premise, part));
    const when = possible.length === 1 ? TRUE : one.when;
    const isSame = when === one.when && parts.every((part, i) => part === one.parts[i]);
    return [form, isSame ? one : { ...one, when, parts }];
  });
  return cases.length === value.size && cases.every(([form, one]) => one === value.get(form))
    ? value
    : new Map(cases);
}

/** Whether two values are equal. */
export function valuesEqual(a: SymbolicValue, b: SymbolicValue): Term {
  if (a === b) return TRUE;
  const common = [...a].flatMap(([form, one]) => {
    const other = b.get(form);
    return other === undefined ? [] : and(one.when, other.when, sameContent(one, other));
  });
  return or(...common);
}

function sameContent(one: GuardedVariant, other: GuardedVariant): Term {
  if (one.scalar) return equals(one.scalar, other.scalar!);
  if (!one.map) return and(...one.parts.map((part, i) => valuesEqual(part, other.parts[i]!)));
  const [a, b] = [one.map, other.map!];
  const agreesAt = (key: SymbolicValue): Term =>
    and(equals(a.has(key), b.has(key)), implies(a.has(key), valuesEqual(a.get(key), b.get(key))));
  const keys = valueTemplatesOfShape(shapeUnion([a.keys, b.keys]));
  return and(
    equals(a.size, b.size),
    ...keys.map(({ variables, value }) => forall(variables, agreesAt(value))),
  );
}

/** A value with a variable for each of its numbers and strings. */
export interface SymbolicValueTemplate {
  readonly variables: readonly Term[];
  readonly value: SymbolicValue;
}

/** Each value of a shape that has no map matches one of these. */
export function valueTemplatesOfShape(shape: ValueShape): SymbolicValueTemplate[] {
  return [...shape].flatMap(([form, { example, parts }]) => {
    if (form === "number" || form === "string") {
      const unknown = freshVariable(form === "number" ? "Int" : "Name");
      return { variables: [unknown], value: scalarValue(unknown) };
    }
    return cartesianProduct(parts.map(valueTemplatesOfShape)).map((some) => ({
      variables: some.flatMap(({ variables }) => variables),
      value: compoundValue(
        example,
        some.map(({ value }) => value),
      ),
    }));
  });
}

export const shapeOfSymbolic = (value: SymbolicValue): ValueShape =>
  new Map(
    [...value].map(([form, { example, parts, map }]) => [
      form,
      { example, parts: map ? [map.keys, map.entries] : parts.map(shapeOfSymbolic) },
    ]),
  );
