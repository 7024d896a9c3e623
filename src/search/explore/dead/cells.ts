/** The cells of a state: the small fields, and the bits of small sets, that can be the guards of a rule. */

import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import { Scalar } from "../../../modelling/schema/drafts/type.ts";
import type { SchemaLeaf } from "../../../modelling/schema/leaves.ts";
import { internedTypesIn } from "../../../modelling/schema/parts.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";

/** A run of bits in one word that holds one of `size` codes. */
export interface PackedBitField extends BitPosition {
  readonly size: number;
  /** Its bits in the word. */
  readonly mask: number;
}

export interface GuardBitField extends PackedBitField {
  readonly leaf: SchemaLeaf;
  /** In a set, the code of the element whose presence the cell tells. */
  readonly element: number | undefined;
}

const MAX_CODES = 4096;

/** The cells of a leaf. Interned values have none, since their numbers differ from run to run. */
export function guardBitFieldsOf(leaf: SchemaLeaf): GuardBitField[] {
  const { type, address } = leaf;
  if (internedTypesIn(type).length > 0) return [];
  if (type instanceof Scalar)
    return type.size > 1 && type.size <= MAX_CODES
      ? [{ ...packedBitFieldAt(address as BitPosition, type.size), leaf, element: undefined }]
      : [];
  if (!(type instanceof MutableSetType) || type.sparse !== undefined) return [];
  return Array.from({ length: type.item.size }, (_, element) => ({
    ...packedBitFieldAt(type.bitOf(address, element)!, 2),
    leaf,
    element,
  }));
}

export function packedBitFieldAt({ word, shift }: BitPosition, size: number): PackedBitField {
  return { word, shift, size, mask: (-1 >>> Math.clz32(size - 1)) << shift };
}

export const readPackedBitField = (state: Int32Array, { word, shift, mask }: PackedBitField): number =>
  (state[word]! & mask) >>> shift;

export function writePackedBitField(
  state: Int32Array,
  { word, shift, mask }: PackedBitField,
  code: number,
): void {
  state[word] = (state[word]! & ~mask) | (code << shift);
}

export function readGuardValuation(state: Int32Array, guards: readonly PackedBitField[]): number {
  let valuation = 0;
  for (const guard of guards) valuation = valuation * guard.size + readPackedBitField(state, guard);
  return valuation;
}

export const countGuardValuations = (guards: readonly PackedBitField[]): number =>
  guards.reduce((product, { size }) => product * size, 1);

/** The code of each guard in a valuation. */
export function decodeGuardValuation(valuation: number, guards: readonly PackedBitField[]): number[] {
  const codes = new Array<number>(guards.length);
  for (let i = guards.length - 1, rest = valuation; i >= 0; rest = Math.floor(rest / guards[i--]!.size))
    codes[i] = rest % guards[i]!.size;
  return codes;
}

export const encodeGuardValuation = (codes: readonly number[], guards: readonly PackedBitField[]): number =>
  guards.reduce((valuation, { size }, i) => valuation * size + codes[i]!, 0);
