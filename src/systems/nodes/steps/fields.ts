/** Finds the numbers in a packed state. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import type { Scalar } from "../../../modelling/schema/drafts/type.ts";
import type { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { fieldAddress, type MutableRecordType } from "../../../modelling/schema/types/record.ts";
import type { Cluster } from "./cluster.ts";

/** Where a number lies. In generated code, `word` may be an expression. */
export interface BitLocation<Word = number> {
  readonly word: Word;
  readonly shift: number;
  readonly mask: number;
}

/** A field of the state; or, with `inner`, an element of that array or a field of that record. */
export function fieldBitLocation(
  { root, address }: Instance,
  name: string,
  inner?: number | string,
): BitLocation {
  const type = new Map(root.fields).get(name)!;
  const at = fieldAddress(address, name);
  const field = ({ word, shift }: BitPosition, { bits }: Scalar<unknown>): BitLocation => ({
    word,
    shift,
    mask: 2 ** bits - 1,
  });
  if (inner === undefined) return field(at as BitPosition, type as Scalar<unknown>);
  if (typeof inner === "number") {
    const cells = type as MutableScalarArrayType<unknown>;
    return field(cells.positionOf(at, inner), cells.item);
  }
  const fields = new Map((type as MutableRecordType<object, unknown>).fields);
  return field(fieldAddress(at, inner) as BitPosition, fields.get(inner) as Scalar<unknown>);
}

/** Where each slot of a cluster's state lies. */
export function slotLocationsOf(instance: Instance, { locals, rules }: Cluster): BitLocation[] {
  const cells = (name: string): BitLocation[] =>
    [...locals.keys()].map((at) => fieldBitLocation(instance, name, at));
  return [
    fieldBitLocation(instance, "ado"),
    fieldBitLocation(instance, "requests"),
    ...cells("nodes"),
    ...cells("network"),
    ...rules.budgets.map(([name]) => fieldBitLocation(instance, "used", name)),
    ...(rules.types.schedule ? [fieldBitLocation(instance, "schedule")] : []),
  ];
}

export const readPackedField = (words: Int32Array, { word, shift, mask }: BitLocation): number =>
  (words[word]! >>> shift) & mask;

export function writePackedField(
  words: Int32Array,
  { word, shift, mask }: BitLocation,
  number: number,
): void {
  words[word] = (words[word]! & ~(mask << shift)) | (number << shift);
}
