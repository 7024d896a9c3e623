/** Sorts the interchangeable ids of a state by their keys, with generated code that reads keys and exchanges neighbours. */

import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import { type BitMove, type IdSwapPlan, planIdSwap } from "../../../modelling/schema/exchange.ts";
import {
  type IdRelation,
  type IdSortKeyBits,
  type IdSortKeyDigest,
  idSortKeysOf,
} from "../../../modelling/schema/id-keys.ts";
import type { IdPermutationEffect } from "../../../modelling/schema/moved-ids.ts";

/** Sorts the ids of one group in a state by their keys. */
export class IdSorter {
  readonly size: number;
  readonly isExact: boolean;
  readonly exchanges: readonly (() => void)[];
  readonly #readKeys: () => void;
  readonly #keys: Int32Array;
  readonly #width: number;
  /** The index of its first exchange in the `Canonicalizer`. */
  readonly #number: number;

  /** Sorts `size` ids from `first` on, in `words`. */
  constructor(
    ids: IdPermutationEffect,
    words: Int32Array,
    { first, size }: { readonly first: number; readonly size: number },
    number: number,
  ) {
    const { pieces, relations, areExact } = idSortKeysOf(ids, words.length);
    const unit = new GeneratedCodeUnit(words);
    const layout = layOut(pieces[first]!);
    const width = Math.max(1, ...layout.map(({ word }) => word + 1)) + (relations.length > 0 ? 1 : 0);
    const keys = new Int32Array(new ArrayBuffer(4 * size * width));
    const keyName = unit.bind(keys, "keys");
    const own = pieces.slice(first, first + size);
    const read = own.map((key, id) =>
      keySource(unit, key, layout, (word) => `${keyName}[${id * width + word}]`),
    );
    const among = relations.map((rows) =>
      rows.slice(first, first + size).map((row) => row.slice(first, first + size)),
    );
    if (among.length > 0) read.push(relationsSource(unit, among, keyName, width));
    const exchanges = Array.from({ length: size - 1 }, (_, i) =>
      exchangeSource(unit, planIdSwap(ids, first + i, first + i + 1), words.length),
    );
    const functions = unit.evaluate<(() => void)[]>(
      `[() => { ${read.join("\n")} }, ${exchanges.map((source) => `() => { ${source} }`).join(",\n")}]`,
    );
    this.size = size;
    this.isExact = areExact;
    [this.#readKeys, ...this.exchanges] = functions as [() => void, ...(() => void)[]];
    this.#keys = keys;
    this.#width = width;
    this.#number = number;
  }

  /** Sorts the ids by their keys. */
  sort(trail: number[] | undefined): void {
    this.#readKeys();
    for (let i = 1; i < this.size; i++) {
      for (let j = i; j > 0 && this.#compare(j - 1, j) > 0; j--) {
        this.exchange(j - 1, trail);
        this.#exchangeKeys(j - 1);
      }
    }
  }

  exchange(i: number, trail: number[] | undefined): void {
    this.exchanges[i]!();
    if (trail !== undefined) trail.push(this.#number + i);
  }

  /** After sorting, the end of the run of ids whose keys equal the key at `start`. */
  endOfTie(start: number): number {
    let end = start + 1;
    while (end < this.size && this.#compare(start, end) === 0) end++;
    return end;
  }

  #compare(a: number, b: number): number {
    const width = this.#width;
    for (let i = 0; i < width; i++) {
      const difference = this.#keys[a * width + i]! - this.#keys[b * width + i]!;
      if (difference !== 0) return difference;
    }
    return 0;
  }

  #exchangeKeys(a: number): void {
    const width = this.#width;
    for (let i = a * width; i < (a + 1) * width; i++) {
      const kept = this.#keys[i]!;
      this.#keys[i] = this.#keys[i + width]!;
      this.#keys[i + width] = kept;
    }
  }
}

/** Assigns each piece of a key a position in words of 31 bits, so that keys compare as numbers. */
function layOut(pieces: readonly (IdSortKeyBits | IdSortKeyDigest)[]): { word: number; shift: number }[] {
  let word = 0;
  let shift = 0;
  return pieces.map(({ width }) => {
    if (shift > 0 && shift + width > 31) [word, shift] = [word + 1, 0];
    const place = { word, shift };
    shift += width;
    return place;
  });
}

function keySource(
  unit: GeneratedCodeUnit,
  key: readonly (IdSortKeyBits | IdSortKeyDigest)[],
  layout: readonly { word: number; shift: number }[],
  target: (word: number) => string,
): string {
  const terms = new Map<number, string[]>([[0, []]]);
  for (const [i, piece] of key.entries()) {
    const { word, shift } = layout[i]!;
    const value = "source" in piece ? digestSource(unit, piece) : pieceSource(unit, piece);
    terms.set(word, [...(terms.get(word) ?? []), `(${value} << ${shift})`]);
  }
  return [...terms].map(([word, parts]) => `${target(word)} = ${parts.join(" | ") || "0"};`).join(" ");
}

/**
 * Generates the last word of each key: a hash of how the id refers to others and they to it, each known by the rest of
 * its key. This is one round of colour refinement, and leaves few ties.
 */
function relationsSource(
  unit: GeneratedCodeUnit,
  relations: readonly IdRelation[],
  keys: string,
  width: number,
): string {
  const ids = [...relations[0]!.keys()];
  const mix = (terms: readonly string[]): string =>
    terms.reduce((hash, term) => `(Math.imul(${hash}, 0x9e3779b1) + ${term} | 0)`, "1");
  const colours = ids.map((id) => {
    const own = Array.from({ length: width - 1 }, (_, word) => `${keys}[${id * width + word}]`);
    return `const colour${id} = ${mix([...own, "0"])} | 1; let sum${id} = 0;`;
  });
  const pairs = ids.flatMap((i) =>
    ids.map((j) => {
      const link = mix(relations.map((relation) => pieceSource(unit, relation[i]![j]!)));
      if (i === j) return `sum${i} = sum${i} + ${link} | 0;`;
      return `{ const link = ${link};
        sum${i} = sum${i} + Math.imul(link, colour${j}) | 0;
        sum${j} = sum${j} + Math.imul(link ^ (link >>> 13), colour${i} + 2) | 0; }`;
    }),
  );
  const results = ids.map((id) => `${keys}[${id * width + width - 1}] = sum${id} >>> 1;`);
  return [...colours, ...pairs, ...results].join("\n");
}

function digestSource(unit: GeneratedCodeUnit, digest: IdSortKeyDigest): string {
  const name = unit.define(digest, "digest", (name) => {
    return `function ${name}() { let sum = 0; ${digest.source(unit)} return sum >>> 1; }`;
  });
  return `${name}()`;
}

function pieceSource(unit: GeneratedCodeUnit, { at, bits, table }: IdSortKeyBits): string {
  const code = codeSource(`w[${at.word}]`, at.shift, bits);
  return table === undefined ? code : `${unit.bind(table, "orbit")}[${code}]`;
}

function codeSource(word: string, shift: number, bits: number): string {
  return bits === 32 ? word : `((${word} >>> ${shift}) & ${2 ** bits - 1})`;
}

function exchangeSource(unit: GeneratedCodeUnit, { moves, rewrites }: IdSwapPlan, words: number): string {
  const kept = new Int32Array(words).fill(-1);
  const masks = new Map<string, { move: BitMove; mask: number }>();
  const terms: string[][] = Array.from({ length: words }, () => []);
  for (const move of moves) {
    const { from, to, bits, table } = move;
    const mask = bits === 32 ? -1 : (2 ** bits - 1) << to.shift;
    kept[to.word]! &= ~mask;
    if (table !== undefined) {
      const code = codeSource(`a${from.word}`, from.shift, bits);
      terms[to.word]!.push(`(${unit.bind(table, "image")}[${code}] << ${to.shift})`);
    } else {
      const key = `${from.word} ${to.word} ${to.shift - from.shift}`;
      masks.set(key, { move, mask: mask | (masks.get(key)?.mask ?? 0) });
    }
  }
  for (const { move, mask } of masks.values()) {
    const distance = move.to.shift - move.from.shift;
    const word = `a${move.from.word}`;
    const shifted = distance >= 0 ? `(${word} << ${distance})` : `(${word} >>> ${-distance})`;
    terms[move.to.word]!.push(`(${shifted} & ${mask})`);
  }
  const read = Array.from({ length: words }, (_, i) => `const a${i} = w[${i}];`);
  const write = terms.flatMap((parts, i) =>
    parts.length === 0 ? [] : [`w[${i}] = (a${i} & ${kept[i]}) | ${parts.join(" | ")};`],
  );
  if (rewrites.length === 0) return [...read, ...write].join(" ");
  const from = unit.bind(new Int32Array(words), "from");
  const save = Array.from({ length: words }, (_, i) => `${from}[${i}] = a${i};`);
  const calls = rewrites.map((rewrite) => rewrite(unit, from));
  return [...read, ...save, ...write, ...calls].join(" ");
}
