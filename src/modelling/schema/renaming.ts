/** Finds the sorts of interchangeable ids in a type, and applies permutations of those ids to values. */

import type { AnySchemaType, Scalar } from "./drafts/type.ts";
import { childTypesOf } from "./parts.ts";
import { InternedType } from "./types/interned.ts";
import { RecordValueType, VariantType } from "./types/record-values.ts";
import { SubsetType } from "./types/subset.ts";
import { InterchangeableType, NodeType, OptionType, SequenceType } from "./types/values.ts";
import { InternedWideType } from "./types/wide.ts";

/** Ids that a schema says are interchangeable (a *scalarset*; Ip & Dill, "Better verification through symmetry", 1996). */
export interface SymmetrySort {
  /** Types with the same name belong to one sort, wherever they occur in the state. */
  readonly name: string;
  readonly size: number;
  /** How the id with a code prints. */
  print(code: number): string;
}

/** The sort of a type whose values are interchangeable ids; `undefined` for other types. */
export function symmetrySortOf(type: AnySchemaType): SymmetrySort | undefined {
  if (type instanceof NodeType) {
    const { prefix, size } = type;
    return { name: `${prefix}1..${prefix}${size}`, size, print: (code) => type.print(code) };
  }
  if (type instanceof InterchangeableType) {
    return { name: type.names.join(", "), size: type.size, print: (code) => type.names[code]! };
  }
  return undefined;
}

/** The sorts with at least two ids that occur in a type, each once, in declaration order. */
export function symmetrySortsIn(type: AnySchemaType): SymmetrySort[] {
  const sorts = [symmetrySortOf(type), ...childTypesOf(type).flatMap(symmetrySortsIn)].filter(
    (sort) => sort !== undefined,
  );
  return sorts.filter(
    ({ name, size }, i) => size > 1 && sorts.findIndex((other) => other.name === name) === i,
  );
}

export function containsSymmetrySort(type: AnySchemaType, sort: SymmetrySort): boolean {
  return (
    symmetrySortOf(type)?.name === sort.name ||
    childTypesOf(type).some((part) => containsSymmetrySort(part, sort))
  );
}

/** Replaces each id with code `c` in `value` by the id with code `image[c]`. */
export function renameIds(
  type: Scalar<unknown>,
  value: unknown,
  sort: SymmetrySort,
  image: readonly number[],
): unknown {
  const renamed = (part: Scalar<unknown>, of: unknown): unknown => renameIds(part, of, sort, image);
  if (symmetrySortOf(type)?.name === sort.name) return type.decode(image[type.encode(value, "")]!);
  if (type instanceof InternedWideType) return renamed(type.of, value);
  if (type instanceof InternedType && containsSymmetrySort(type, sort))
    return type.decode(type.renaming(image)(type.encode(value, "")));
  if (type instanceof OptionType) return value === null ? null : renamed(type.some, value);
  if (type instanceof SequenceType) return (value as unknown[]).map((item) => renamed(type.item, item));
  if (type instanceof SubsetType) return (value as unknown[]).map((element) => renamed(type.of, element));
  if (type instanceof VariantType)
    return renamed(type.variants.get((value as { type: string }).type)!.record, value);
  if (type instanceof RecordValueType) {
    const fields = type.fields.map(([name, field]) => [name, renamed(field, (value as never)[name])]);
    return { ...(type.tag !== undefined && { type: type.tag }), ...Object.fromEntries(fields) };
  }
  return value;
}

/** The renaming that exchanges two ids. */
export function transposition({ size }: SymmetrySort, a: number, b: number): number[] {
  return Array.from({ length: size }, (_, code) => (code === a ? b : code === b ? a : code));
}
