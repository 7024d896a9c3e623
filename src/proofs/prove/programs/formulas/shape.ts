/**
 * A *shape* lists the forms that the values in some place can have: a number or None, say, or a map from numbers to strings. The
 * program's types would not do, since a local may hold FAIL, or the answers of different methods.
 */
import type {
  AbstractProgram,
  CallableProcedure,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import {
  emptyMap,
  isValueOfKind,
  unitValue,
  type Value,
} from "../../../../systems/language/compile/values.ts";
import type { TypedProgram } from "../../../../systems/language/types/typed.ts";
import { intType, type Type } from "../../../../systems/language/types/types.ts";

/** By {@link variantNameOf}. */
export type ValueShape = ReadonlyMap<string, ShapeVariant>;

export interface ShapeVariant {
  /** Any value of this form. */
  readonly example: Value;
  /** Those of {@link componentsOfValue}; for a map, its keys and its entries. */
  readonly parts: readonly ValueShape[];
}

export const EMPTY_SHAPE: ValueShape = new Map();

/** Names what is outermost in a value. All numbers have one form, and so have all strings, and all maps. */
export function variantNameOf(value: Value): string {
  if (value === null) return "None";
  if (typeof value === "boolean") return String(value);
  if (typeof value !== "object") return typeof value;
  if (!("kind" in value)) return `tuple${value.length}`;
  if (value.kind === "fail") return value.isAborted ? "aborted" : "FAIL";
  return "name" in value ? `${value.kind} ${value.name}` : value.kind;
}

/** The components of a tuple, the fields of a record, or what `Some` holds. */
export function componentsOfValue(value: Value): readonly Value[] {
  if (Array.isArray(value)) return value;
  if (isValueOfKind(value, "record")) return Object.values(value.fields);
  return isValueOfKind(value, "some") ? [value.value] : [];
}

/** A value of the form of `example` with other parts. */
export function rebuildWithComponents(example: Value, parts: readonly Value[]): Value {
  if (Array.isArray(example)) return parts;
  if (isValueOfKind(example, "some")) return { kind: "some", value: parts[0]! };
  if (!isValueOfKind(example, "record")) return example;
  const fields = Object.keys(example.fields).map((name, i) => [name, parts[i]!]);
  return { ...example, fields: Object.fromEntries(fields) };
}

export const singleVariantShape = (example: Value, ...parts: readonly ValueShape[]): ValueShape =>
  new Map([[variantNameOf(example), { example, parts }]]);

/** The shape that has the forms of all. The forms of earlier ones come first. */
export function shapeUnion(shapes: readonly ValueShape[]): ValueShape {
  const all = new Map<string, ShapeVariant>();
  for (const [name, form] of shapes.flatMap((shape) => [...shape])) {
    const parts = all.get(name)?.parts.map((part, i) => shapeUnion([part, form.parts[i]!])) ?? form.parts;
    all.set(name, { example: form.example, parts });
  }
  return all;
}

/** Equal for equal shapes whose forms are in the same order. */
export const shapeKey = (shape: ValueShape): string =>
  [...shape].map(([name, { parts }]) => `${name}(${parts.map(shapeKey).join()})`).join("|");

export const shapeDepth = (shape: ValueShape): number =>
  1 + Math.max(0, ...[...shape.values()].flatMap(({ parts }) => parts.map(shapeDepth)));

export const shapeContainsMap = (shape: ValueShape): boolean =>
  shape.has("map") || [...shape.values()].some(({ parts }) => parts.some(shapeContainsMap));

/** Whether some part of a shape has no value at all. */
export const hasUninhabitedPart = (shape: ValueShape): boolean =>
  shape.size === 0 || [...shape.values()].some(({ parts }) => parts.some(hasUninhabitedPart));

/** The shape of all values of a type. It has a gap where the type is open, or where a record lies within one of its own kind. */
function shapeOfType(typed: TypedProgram, type: Type, outer: readonly string[] = []): ValueShape {
  const compound = (example: Value, types: readonly Type[], records = outer): ValueShape =>
    singleVariantShape(example, ...types.map((part) => shapeOfType(typed, part, records)));
  const known = typed.unifier.look(type);
  switch (known.kind) {
    case "int":
    case "client":
      return singleVariantShape(0);
    case "string":
      return singleVariantShape("");
    case "bool":
      return shapeUnion([singleVariantShape(false), singleVariantShape(true)]);
    case "nothing":
      return singleVariantShape(unitValue);
    case "enumeration": {
      const { members } = typed.names.enumerations.get(known.name)!;
      return shapeUnion(members.map(({ text }) => singleVariantShape({ kind: "member", name: text })));
    }
    case "option":
      return shapeUnion([singleVariantShape(null), compound({ kind: "some", value: null }, [known.of])]);
    case "tuple":
      return compound(
        known.elements.map(() => null),
        known.elements,
      );
    case "map":
      return compound(emptyMap, [
        typed.unifier.look(known.key).kind === "variable" ? intType : known.key,
        known.value,
      ]);
    case "record": {
      if (outer.includes(known.name)) return EMPTY_SHAPE;
      const declared = typed.records.get(known.name)!;
      const fields = Object.fromEntries(declared.map(([name]) => [name, null]));
      return compound(
        { kind: "record", name: known.name, fields },
        declared.map(([, field]) => field),
        [...outer, known.name],
      );
    }
    default:
      return EMPTY_SHAPE;
  }
}

/** A client may pass any value of a type that the workload passes. */
export const shapesOfParameters = (
  { sources }: AbstractProgram,
  { parameters }: CallableProcedure,
): ValueShape[] =>
  parameters.map(({ types }) => shapeUnion(types.map((type) => shapeOfType(sources.typed, type))));
