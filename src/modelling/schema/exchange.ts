/** The basis of symmetry reduction: computes how swapping two interchangeable ids changes a packed state. */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { GeneratedCodeUnit } from "./drafts/code-unit.ts";
import type { BitPosition } from "./drafts/layout.ts";
import { Scalar } from "./drafts/type.ts";
import type { SchemaLeaf } from "./leaves.ts";
import {
  type IdPermutationEffect,
  type Permutation,
  permutedValueCode,
  type ValueIdRenamer,
} from "./moved-ids.ts";
import { internedTypesIn } from "./parts.ts";
import { transposition } from "./renaming.ts";
import { InternedType } from "./types/interned.ts";
import { MutableSetType } from "./types/set.ts";
import { InternedWideType } from "./types/wide.ts";

/** Up to this many entries, a function of codes is computed beforehand as a table. */
const LARGEST_TABLE = 2 ** 12;
/** Otherwise it is memoized, and forgets its results when it has this many. */
const MAX_MEMOIZED = 2 ** 18;

/** Copies bits from one position to another. With a table, it maps the code that they hold on the way. */
export interface BitMove {
  readonly from: BitPosition;
  readonly to: BitPosition;
  readonly bits: number;
  readonly table: Int32Array | undefined;
}

/** The changes that swap two ids. All other bits stay as they are. */
export interface IdSwapPlan {
  readonly moves: readonly BitMove[];
  /** Sources of statements that rewrite parts without fixed positions, such as list elements, from `words` to `w`. */
  readonly rewrites: readonly ((unit: GeneratedCodeUnit, words: string) => string)[];
}

/** A function from the codes of a type to whole numbers. */
export type ValueCodeMap = Int32Array | ((code: number) => number);

/** What exchanging the ids `a` and `b` does to a state. */
export function planIdSwap(ids: IdPermutationEffect, a: number, b: number): IdSwapPlan {
  const image = transposition(ids.sort, a, b);
  const maps = new Map<ValueIdRenamer, ValueCodeMap>();
  const moves: BitMove[] = [];
  const rewrites: IdSwapPlan["rewrites"][number][] = [];
  for (const leaf of ids.leaves) {
    const target = ids.targetOf(leaf, image);
    const values = ids.valuesOf(leaf);
    if (target !== leaf || values)
      move(leaf, target, values && getOrCreate(maps, values, () => mapOf(values, image)));
  }
  return { moves, rewrites };

  function move(leaf: SchemaLeaf, { address: to }: SchemaLeaf, map: ValueCodeMap | undefined): void {
    const { type, address: from } = leaf;
    if (type instanceof Scalar) {
      const [old, fresh] = [from as BitPosition, to as BitPosition];
      if (typeof map === "function") rewrites.push(rewriteOf(type, old, fresh, map));
      else if (type.bits > 0) moves.push({ from: old, to: fresh, bits: type.bits, table: map });
    } else if (!(type instanceof MutableSetType) || type.sparse !== undefined) {
      const codes = type instanceof MutableSetType ? type.sparse! : type;
      rewrites.push((unit, words) =>
        codes.replaceSource(words, from, to, (code) => (map ? valueMapLookupSource(unit, map, code) : code)),
      );
    } else if (typeof map === "function") {
      const renamed = (value: unknown): unknown => ids.valuesOf(leaf)!.rename(value, image);
      const rewrite = (old: Int32Array, fresh: Int32Array): void =>
        type.store(fresh, to, type.load(old, from).map(renamed), "");
      rewrites.push((unit, words) => `${unit.bind(rewrite, "rewrite")}(${words}, w);`);
    } else {
      for (let code = 0; code < type.item.size; code++) {
        const other = map?.[code] ?? code;
        if (from !== to || code !== other)
          moves.push({
            from: type.bitOf(from, code)!,
            to: type.bitOf(to, other)!,
            bits: 1,
            table: undefined,
          });
      }
    }
  }
}

function mapOf(values: ValueIdRenamer, image: Permutation): ValueCodeMap {
  const { type } = values;
  if (type instanceof InternedType && !(type instanceof InternedWideType)) return type.renaming(image);
  return canTabulateCodes(type)
    ? permutedCodeTable(values, image)
    : tabulateCodeMap(type, (code) => permutedValueCode(values, code, image));
}

const tables = new WeakMap<ValueIdRenamer, Map<string, Int32Array>>();

/** The code of each value of a tabular type after a permutation. */
export function permutedCodeTable(values: ValueIdRenamer, image: Permutation): Int32Array {
  const compute = (): Int32Array =>
    Int32Array.from({ length: values.type.size }, (_, code) => permutedValueCode(values, code, image));
  return getOrCreate(
    getOrCreate(tables, values, () => new Map()),
    image.join(),
    compute,
  );
}

function rewriteOf(
  type: Scalar<unknown>,
  from: BitPosition,
  to: BitPosition,
  map: ValueCodeMap,
): IdSwapPlan["rewrites"][number] {
  const mask = 2 ** type.bits - 1;
  return (unit, words) => {
    const renamed = valueMapLookupSource(unit, map, `((${words}[${from.word}] >>> ${from.shift}) & ${mask})`);
    return `w[${to.word}] = (w[${to.word}] & ${~(mask << to.shift)}) | (${renamed} << ${to.shift});`;
  };
}

/** Whether a table can map all codes: there are few enough, and each is the code of a value. */
export function canTabulateCodes(type: Scalar<unknown>): boolean {
  return type.size <= LARGEST_TABLE && internedTypesIn(type).length === 0;
}

/** Makes `compute` fast, by a table or a memo. */
export function tabulateCodeMap(type: Scalar<unknown>, compute: (code: number) => number): ValueCodeMap {
  if (canTabulateCodes(type)) return Int32Array.from({ length: type.size }, (_, code) => compute(code));
  const known = new Map<number, number>();
  return (code) => {
    let result = known.get(code);
    if (result === undefined) {
      if (known.size === MAX_MEMOIZED) known.clear();
      result = compute(code);
      known.set(code, result);
    }
    return result;
  };
}

/** Source of an expression that applies a map to `code`, itself a source. */
export function valueMapLookupSource(unit: GeneratedCodeUnit, map: ValueCodeMap, code: string): string {
  const name = unit.bind(map, "map");
  return typeof map === "function" ? `${name}(${code})` : `${name}[${code}]`;
}
