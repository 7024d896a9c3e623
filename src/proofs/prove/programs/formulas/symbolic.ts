/** The values of a program as terms of logic, and the operations on them that cannot fail. */

import { entry } from "../../../../base/entry.ts";
import { product } from "../../../../base/product.ts";
import { emptyMap, isKind, type Value } from "../../../../systems/language/compile/values.ts";
import { and, equals, implies, ite, or } from "../../logic/formulas.ts";
import { forall } from "../../logic/quantifiers.ts";
import { plus } from "../../logic/sums.ts";
import { FALSE, literal, ONE, type Term, TRUE, variable, ZERO } from "../../logic/term.ts";
import { formOf, NO_SHAPE, partsOf, type Shape, union } from "./shape.ts";

/** A case for each form that the value can have, by the form's name. Wherever the value is used, exactly one case applies. */
export type Symbolic = ReadonlyMap<string, Case>;

export interface Case {
  readonly when: Term;
  /** Any value of this form. */
  readonly example: Value;
  readonly parts: readonly Symbolic[];
  /** Set for a number or a string. */
  readonly scalar?: Term;
  readonly map?: SymbolicMap;
}

export interface SymbolicMap {
  readonly keys: Shape;
  readonly entries: Shape;
  readonly size: Term;
  has(key: Symbolic): Term;
  /** It means something only where the map has the key. */
  get(key: Symbolic): Symbolic;
}

/** Stands where no value is ever used. */
export const NO_VALUE: Symbolic = new Map();

const only = (one: Omit<Case, "when">): Symbolic => new Map([[formOf(one.example), { when: TRUE, ...one }]]);

export const compound = (example: Value, parts: readonly Symbolic[]): Symbolic => only({ example, parts });

export const tuple = (parts: readonly Symbolic[]): Symbolic =>
  compound(
    parts.map(() => null),
    parts,
  );

export const scalar = (term: Term): Symbolic =>
  only({ example: term.sort === "Int" ? 0 : "", parts: [], scalar: term });

export const truthValue = (formula: Term): Symbolic => choose(formula, constant(true), constant(false));

/** A map is built from earlier ones, which several branches share. So each remembers its answers. */
export function mapValue({ has, get, ...rest }: SymbolicMap): Symbolic {
  const [present, found] = [new WeakMap<Symbolic, Term>(), new WeakMap<Symbolic, Symbolic>()];
  const map: SymbolicMap = {
    ...rest,
    has: (key) => entry(present, key, () => has(key)),
    get: (key) => entry(found, key, () => get(key)),
  };
  return only({ example: emptyMap, parts: [], map });
}

export const EMPTY: SymbolicMap = {
  keys: NO_SHAPE,
  entries: NO_SHAPE,
  size: ZERO,
  has: () => FALSE,
  get: () => NO_VALUE,
};

export function constant(value: Value): Symbolic {
  if (typeof value === "number" || typeof value === "string") return scalar(literal(value));
  if (!isKind(value, "map")) return compound(value, partsOf(value).map(constant));
  return value.entries.reduce(
    (map, [key, one]) => withEntry(mapIn(map), constant(key), constant(one)),
    mapValue(EMPTY),
  );
}

/** The condition under which a value has one of some forms. */
export const hasForm = (value: Symbolic, ...forms: readonly string[]): Term =>
  or(...forms.map((form) => value.get(form)?.when ?? FALSE));

/** The condition under which it has another form. */
export const lacksForm = (value: Symbolic, ...forms: readonly string[]): Term =>
  hasForm(value, ...[...value.keys()].filter((form) => !forms.includes(form)));

export const isTrue = (value: Symbolic): Term => hasForm(value, "true");

/** These two mean something only where the value has that form. */
export const numberIn = (value: Symbolic): Term => value.get("number")?.scalar ?? ZERO;
export const mapIn = (value: Symbolic): SymbolicMap => value.get("map")?.map ?? EMPTY;

export function withEntry(map: SymbolicMap, key: Symbolic, value: Symbolic): Symbolic {
  return mapValue({
    keys: union([map.keys, shapeOf(key)]),
    entries: union([map.entries, shapeOf(value)]),
    size: plus(map.size, ite(map.has(key), ZERO, ONE)),
    has: (other) => or(same(key, other), map.has(other)),
    get: (other) => choose(same(key, other), value, map.get(other)),
  });
}

/** `yes` where a condition holds, and `no` elsewhere. */
export function choose(condition: Term, yes: Symbolic, no: Symbolic): Symbolic {
  if (condition === FALSE || yes.size === 0) return no;
  if (condition === TRUE || no.size === 0 || yes === no) return yes;
  const cases = [...new Set([...yes.keys(), ...no.keys()])].map((form): [string, Case] => {
    const [one, other] = [yes.get(form), no.get(form)];
    const when = ite(condition, one?.when ?? FALSE, other?.when ?? FALSE);
    return [form, { ...(one && other ? chooseCase(condition, one, other) : (one ?? other)!), when }];
  });
  return new Map(cases.filter(([, { when }]) => when !== FALSE));
}

function chooseCase(condition: Term, yes: Case, no: Case): Case {
  if (yes.scalar) return { ...yes, scalar: ite(condition, yes.scalar, no.scalar!) };
  if (!yes.map) return { ...yes, parts: yes.parts.map((part, i) => choose(condition, part, no.parts[i]!)) };
  const [one, other] = [yes.map, no.map!];
  if (one === other) return yes;
  return mapValue({
    keys: union([one.keys, other.keys]),
    entries: union([one.entries, other.entries]),
    size: ite(condition, one.size, other.size),
    has: (key) => ite(condition, one.has(key), other.has(key)),
    get: (key) => choose(condition, one.get(key), other.get(key)),
  }).get("map")!;
}

/** The first of some values whose condition holds. One of them must. */
export const chooseAmong = (options: readonly (readonly [when: Term, value: Symbolic])[]): Symbolic =>
  options.reduceRight((rest, [when, value]) => (when === FALSE ? rest : choose(when, value, rest)), NO_VALUE);

/** The same value for where `premise` holds, without the cases that plainly contradict that. */
export function assuming(premise: Term, value: Symbolic): Symbolic {
  const possible = [...value].filter(([, { when }]) => and(premise, when) !== FALSE);
  const cases = possible.map(([form, one]): [string, Case] => {
    const parts = one.parts.map((part) => assuming(premise, part));
    const when = possible.length === 1 ? TRUE : one.when;
    const isSame = when === one.when && parts.every((part, i) => part === one.parts[i]);
    return [form, isSame ? one : { ...one, when, parts }];
  });
  return cases.length === value.size && cases.every(([form, one]) => one === value.get(form))
    ? value
    : new Map(cases);
}

/** Whether two values are equal. */
export function same(a: Symbolic, b: Symbolic): Term {
  if (a === b) return TRUE;
  const common = [...a].flatMap(([form, one]) => {
    const other = b.get(form);
    return other === undefined ? [] : and(one.when, other.when, sameContent(one, other));
  });
  return or(...common);
}

function sameContent(one: Case, other: Case): Term {
  if (one.scalar) return equals(one.scalar, other.scalar!);
  if (!one.map) return and(...one.parts.map((part, i) => same(part, other.parts[i]!)));
  const [a, b] = [one.map, other.map!];
  const agreesAt = (key: Symbolic): Term =>
    and(equals(a.has(key), b.has(key)), implies(a.has(key), same(a.get(key), b.get(key))));
  const keys = patternsOf(union([a.keys, b.keys]));
  return and(
    equals(a.size, b.size),
    ...keys.map(({ variables, value }) => forall(variables, agreesAt(value))),
  );
}

/** A value with a variable for each of its numbers and strings. */
export interface Pattern {
  readonly variables: readonly Term[];
  readonly value: Symbolic;
}

/** Each value of a shape that has no map matches one of these. */
export function patternsOf(shape: Shape): Pattern[] {
  return [...shape].flatMap(([form, { example, parts }]) => {
    if (form === "number" || form === "string") {
      const unknown = variable(form === "number" ? "Int" : "Name");
      return { variables: [unknown], value: scalar(unknown) };
    }
    return product(parts.map(patternsOf)).map((some) => ({
      variables: some.flatMap(({ variables }) => variables),
      value: compound(
        example,
        some.map(({ value }) => value),
      ),
    }));
  });
}

export const shapeOf = (value: Symbolic): Shape =>
  new Map(
    [...value].map(([form, { example, parts, map }]) => [
      form,
      { example, parts: map ? [map.keys, map.entries] : parts.map(shapeOf) },
    ]),
  );
