/** Lists the leaves of a state: the values, sets and lists that its records and arrays hold. Reductions work on these. */

import { join } from "./drafts/errors.ts";
import type { Address } from "./drafts/layout.ts";
import { type AnyType, Scalar } from "./drafts/type.ts";
import { CellsPlace } from "./types/array.ts";
import { elementPath } from "./types/array-elements.ts";
import type { ListPlace } from "./types/list.ts";
import { fieldAddress, RecordPlace } from "./types/record.ts";
import { RowsPlace } from "./types/rows.ts";
import type { SetPlace } from "./types/set.ts";
import type { Elements } from "./types/set-drafts.ts";
import type { RangeType } from "./types/values.ts";

export interface Leaf {
  readonly type: Scalar<unknown> | SetPlace<unknown, Elements<unknown>> | ListPlace<unknown, unknown>;
  readonly address: Address;
  /** `nodes[n1].accepted.ballot` */
  readonly path: string;
  /** The path without its indices, which the same field has in every row: `nodes[*].accepted.ballot`. */
  readonly pattern: string;
  /** What the stars of the pattern stand for. */
  readonly indices: readonly LeafIndex[];
  /** The properties that lead from the draft of a state to the draft of the leaf. */
  readonly keys: readonly (string | number)[];
}

/** An index on the way to a leaf. */
export interface LeafIndex {
  readonly type: RangeType;
  readonly code: number;
}

type Way = Omit<Leaf, "type" | "address">;

/** The leaves of a type, in declaration order. */
export function leavesOf(root: AnyType, address: Address): Leaf[] {
  return leavesAt(root, address, { path: "", pattern: "", indices: [], keys: [] });
}

function leavesAt(type: AnyType, address: Address, way: Way): Leaf[] {
  const { path, pattern, indices, keys } = way;
  const element = (type: RangeType, code: number): Way => ({
    path: elementPath(path, type, code),
    pattern: `${pattern}[*]`,
    indices: [...indices, { type, code }],
    keys: [...keys, type.decode(code)],
  });
  if (type instanceof RecordPlace)
    return type.fields.flatMap(([name, field], i) =>
      leavesAt(field, fieldAddress(address, name), {
        ...(type.nodes ? element(type.nodes, i) : { pattern: join(pattern, name), indices }),
        path: join(path, name),
        keys: [...keys, name],
      }),
    );
  if (type instanceof RowsPlace)
    return (address as readonly Address[]).flatMap((row, i) =>
      leavesAt(type.row as AnyType, row, element(type.index, i)),
    );
  if (type instanceof CellsPlace)
    return type.index
      .values()
      .flatMap((_, i) => leavesAt(type.item, type.positionOf(address, i), element(type.index, i)));
  return [{ type: type as Leaf["type"], address, ...way }];
}

/** The type of a leaf's value, or of its elements. */
export const leafValueType = ({ type }: Leaf): Scalar<unknown> => (type instanceof Scalar ? type : type.item);
