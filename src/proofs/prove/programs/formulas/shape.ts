/**
 * A *shape* lists the forms that the values in some place can have: a number or None, say, or a map from numbers to strings. The
 * program's types would not do, since a local may hold FAIL, or the answers of different methods.
 */
import type { AbstractProgram, Callable } from "../../../../systems/language/abstraction/abstract-program.ts";
import { emptyMap, isKind, nothingValue, type Value } from "../../../../systems/language/compile/values.ts";
import type { TypedProgram } from "../../../../systems/language/types/typed.ts";
import { int, type Type } from "../../../../systems/language/types/types.ts";

/** By {@link formOf}. */
export type Shape = ReadonlyMap<string, Form>;

export interface Form {
  /** Any value of this form. */
  readonly example: Value;
  /** Those of {@link partsOf}; for a map, its keys and its entries. */
  readonly parts: readonly Shape[];
}

export const NO_SHAPE: Shape = new Map();

/** Names what is outermost in a value. All numbers have one form, and so have all strings, and all maps. */
export function formOf(value: Value): string {
  if (value === null) return "None";
  if (typeof value === "boolean") return String(value);
  if (typeof value !== "object") return typeof value;
  if (!("kind" in value)) return `tuple${value.length}`;
  if (value.kind === "fail") return value.isAborted ? "aborted" : "FAIL";
  return "name" in value ? `${value.kind} ${value.name}` : value.kind;
}

/** The components of a tuple, the fields of a record, or what `Some` holds. */
export function partsOf(value: Value): readonly Value[] {
  if (Array.isArray(value)) return value;
  if (isKind(value, "record")) return Object.values(value.fields);
  return isKind(value, "some") ? [value.value] : [];
}

/** A value of the form of `example` with other parts. */
export function withParts(example: Value, parts: readonly Value[]): Value {
  if (Array.isArray(example)) return parts;
  if (isKind(example, "some")) return { kind: "some", value: parts[0]! };
  if (!isKind(example, "record")) return example;
  const fields = Object.keys(example.fields).map((name, i) => [name, parts[i]!]);
  return { ...example, fields: Object.fromEntries(fields) };
}

export const shapeWith = (example: Value, ...parts: readonly Shape[]): Shape =>
  new Map([[formOf(example), { example, parts }]]);

/** The shape that has the forms of all. The forms of earlier ones come first. */
export function union(shapes: readonly Shape[]): Shape {
  const all = new Map<string, Form>();
  for (const [name, form] of shapes.flatMap((shape) => [...shape])) {
    const parts = all.get(name)?.parts.map((part, i) => union([part, form.parts[i]!])) ?? form.parts;
    all.set(name, { example: form.example, parts });
  }
  return all;
}

/** Equal for equal shapes whose forms are in the same order. */
export const shapeText = (shape: Shape): string =>
  [...shape].map(([name, { parts }]) => `${name}(${parts.map(shapeText).join()})`).join("|");

export const depthOf = (shape: Shape): number =>
  1 + Math.max(0, ...[...shape.values()].flatMap(({ parts }) => parts.map(depthOf)));

export const hasMap = (shape: Shape): boolean =>
  shape.has("map") || [...shape.values()].some(({ parts }) => parts.some(hasMap));

/** Whether some part of a shape has no value at all. */
export const hasGap = (shape: Shape): boolean =>
  shape.size === 0 || [...shape.values()].some(({ parts }) => parts.some(hasGap));

/** The shape of all values of a type. It has a gap where the type is open, or where a record lies within one of its own kind. */
function shapeOfType(typed: TypedProgram, type: Type, outer: readonly string[] = []): Shape {
  const compound = (example: Value, types: readonly Type[], records = outer): Shape =>
    shapeWith(example, ...types.map((part) => shapeOfType(typed, part, records)));
  const known = typed.unifier.look(type);
  switch (known.kind) {
    case "int":
    case "client":
      return shapeWith(0);
    case "string":
      return shapeWith("");
    case "bool":
      return union([shapeWith(false), shapeWith(true)]);
    case "nothing":
      return shapeWith(nothingValue);
    case "enumeration": {
      const { members } = typed.names.enumerations.get(known.name)!;
      return union(members.map(({ text }) => shapeWith({ kind: "member", name: text })));
    }
    case "option":
      return union([shapeWith(null), compound({ kind: "some", value: null }, [known.of])]);
    case "tuple":
      return compound(
        known.elements.map(() => null),
        known.elements,
      );
    case "map":
      return compound(emptyMap, [
        typed.unifier.look(known.key).kind === "variable" ? int : known.key,
        known.value,
      ]);
    case "record": {
      if (outer.includes(known.name)) return NO_SHAPE;
      const declared = typed.records.get(known.name)!;
      const fields = Object.fromEntries(declared.map(([name]) => [name, null]));
      return compound(
        { kind: "record", name: known.name, fields },
        declared.map(([, field]) => field),
        [...outer, known.name],
      );
    }
    default:
      return NO_SHAPE;
  }
}

/** A client may pass any value of a type that the workload passes. */
export const shapesOfParameters = ({ sources }: AbstractProgram, { parameters }: Callable): Shape[] =>
  parameters.map(({ types }) => union(types.map((type) => shapeOfType(sources.typed, type))));
