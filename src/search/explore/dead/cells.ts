/** The cells of a state: the small fields, and the bits of small sets, that can be the guards of a rule. */

import type { BitPosition } from "../../../modelling/schema/drafts/layout.ts";
import { Scalar } from "../../../modelling/schema/drafts/type.ts";
import type { Leaf } from "../../../modelling/schema/leaves.ts";
import { internedTypesIn } from "../../../modelling/schema/parts.ts";
import { SetPlace } from "../../../modelling/schema/types/set.ts";

/** A run of bits in one word that holds one of `size` codes. */
export interface CodeField extends BitPosition {
  readonly size: number;
  /** Its bits in the word. */
  readonly mask: number;
}

export interface Cell extends CodeField {
  readonly leaf: Leaf;
  /** In a set, the code of the element whose presence the cell tells. */
  readonly element: number | undefined;
}

const MAX_CODES = 4096;

/** The cells of a leaf. Interned values have none, since their numbers differ from run to run. */
export function cellsOf(leaf: Leaf): Cell[] {
  const { type, address } = leaf;
  if (internedTypesIn(type).length > 0) return [];
  if (type instanceof Scalar)
    return type.size > 1 && type.size <= MAX_CODES
      ? [{ ...codeFieldAt(address as BitPosition, type.size), leaf, element: undefined }]
      : [];
  if (!(type instanceof SetPlace) || type.sparse !== undefined) return [];
  return Array.from({ length: type.item.size }, (_, element) => ({
    ...codeFieldAt(type.bitOf(address, element)!, 2),
    leaf,
    element,
  }));
}

export function codeFieldAt({ word, shift }: BitPosition, size: number): CodeField {
  return { word, shift, size, mask: (-1 >>> Math.clz32(size - 1)) << shift };
}

export const codeIn = (state: Int32Array, { word, shift, mask }: CodeField): number =>
  (state[word]! & mask) >>> shift;

export function setCode(state: Int32Array, { word, shift, mask }: CodeField, code: number): void {
  state[word] = (state[word]! & ~mask) | (code << shift);
}

export function valuationIn(state: Int32Array, guards: readonly CodeField[]): number {
  let valuation = 0;
  for (const guard of guards) valuation = valuation * guard.size + codeIn(state, guard);
  return valuation;
}

export const countValuations = (guards: readonly CodeField[]): number =>
  guards.reduce((product, { size }) => product * size, 1);

/** The code of each guard in a valuation. */
export function codesOf(valuation: number, guards: readonly CodeField[]): number[] {
  const codes = new Array<number>(guards.length);
  for (let i = guards.length - 1, rest = valuation; i >= 0; rest = Math.floor(rest / guards[i--]!.size))
    codes[i] = rest % guards[i]!.size;
  return codes;
}

export const valuationOf = (codes: readonly number[], guards: readonly CodeField[]): number =>
  guards.reduce((valuation, { size }, i) => valuation * size + codes[i]!, 0);
