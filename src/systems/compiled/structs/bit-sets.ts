/** A `subset` as the bits of a C integer. */

import type { SubsetType } from "../../../modelling/schema/types/subset.ts";
import { EnumerationType, RangeType } from "../../../modelling/schema/types/values.ts";

export interface BitmaskCodec {
  /** @throws TypeError for an element that has no bit */
  maskOf(elements: readonly unknown[]): bigint;
  /** A bit without a name stays a number, which the model then refuses as out of range. */
  elementsOf(mask: number | bigint): unknown[];
}

/** A number has the bit of its value, and a name that of its index.  @throws TypeError for other elements */
export function bitmaskCodecOf(
  path: string,
  { of, domain }: SubsetType<unknown>,
  width: number,
): BitmaskCodec {
  if (!(of instanceof RangeType || of instanceof EnumerationType))
    throw new TypeError(`${path} is ${domain} in the model, and only numbers and names can be bits`);
  const names: readonly unknown[] | undefined = of instanceof EnumerationType ? of.names : undefined;
  const bitOf = (element: unknown): bigint => {
    const bit = names?.indexOf(element) ?? (element as number);
    if (bit >= 0 && bit < width) return 1n << BigInt(bit);
    throw new TypeError(`${path} has ${width} bits in the code, and none for ${element}`);
  };
  return {
    maskOf: (elements) => elements.reduce<bigint>((mask, element) => mask | bitOf(element), 0n),
    elementsOf(mask) {
      const elements: unknown[] = [];
      for (let rest = BigInt(mask), bit = 0; rest > 0n; rest >>= 1n, bit++)
        if (rest & 1n) elements.push(names?.[bit] ?? bit);
      return elements;
    },
  };
}
