/** Lists the leaves of a state: the values, sets and lists that its records and arrays hold. Reductions work on these. */

import { joinFieldPath } from "./drafts/errors.ts";
import type { PackedAddress } from "./drafts/layout.ts";
import { type AnySchemaType, Scalar } from "./drafts/type.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { elementPath } from "./types/array-elements.ts";
import type { MutableListType } from "./types/list.ts";
import { fieldAddress, MutableRecordType } from "./types/record.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import type { MutableSetType } from "./types/set.ts";
import type { Elements } from "./types/set-drafts.ts";
import type { RangeType } from "./types/values.ts";

export interface SchemaLeaf {
  readonly type:
    | Scalar<unknown>
    | MutableSetType<unknown, Elements<unknown>>
    | MutableListType<unknown, unknown>;
  readonly address: PackedAddress;
  /** `nodes[n1].accepted.ballot` */
  readonly path: string;
  /** The path without its indices, which the same field has in every row: `nodes[*].accepted.ballot`. */
  readonly pattern: string;
  /** What the stars of the pattern stand for. */
  readonly indices: readonly LeafPathIndex[];
  /** The properties that lead from the draft of a state to the draft of the leaf. */
  readonly keys: readonly (string | number)[];
}

/** An index on the way to a leaf. */
export interface LeafPathIndex {
  readonly type: RangeType;
  readonly code: number;
}

type Way = Omit<SchemaLeaf, "type" | "address">;

/** The leaves of a type, in declaration order. */
export function schemaLeavesOf(root: AnySchemaType, address: PackedAddress): SchemaLeaf[] {
  return leavesAt(root, address, { path: "", pattern: "", indices: [], keys: [] });
}

function leavesAt(type: AnySchemaType, address: PackedAddress, way: Way): SchemaLeaf[] {
  const { path, pattern, indices, keys } = way;
  const element = (type: RangeType, code: number): Way => ({
    path: elementPath(path, type, code),
    pattern: `${pattern}[*]`,
    indices: [...indices, { type, code }],
    keys: [...keys, type.decode(code)],
  });
  if (type instanceof MutableRecordType)
    return type.fields.flatMap(([name, field], i) =>
      leavesAt(field, fieldAddress(address, name), {
        ...(type.nodes ? element(type.nodes, i) : { pattern: joinFieldPath(pattern, name), indices }),
        path: joinFieldPath(path, name),
        keys: [...keys, name],
      }),
    );
  if (type instanceof MutableNestedArrayType)
    return (address as readonly PackedAddress[]).flatMap((row, i) =>
      leavesAt(type.row as AnySchemaType, row, element(type.index, i)),
    );
  if (type instanceof MutableScalarArrayType)
    return type.index
      .values()
      .flatMap((_, i) => leavesAt(type.item, type.positionOf(address, i), element(type.index, i)));
  return [{ type: type as SchemaLeaf["type"], address, ...way }];
}

/** The type of a leaf's value, or of its elements. */
export const leafValueType = ({ type }: SchemaLeaf): Scalar<unknown> =>
  type instanceof Scalar ? type : type.item;
