/**
 * The basis of symmetry reduction: computes how swapping two interchangeable ids changes a packed state, and a sort key
 * for each id.
 *
 * The key of an id consists of the bits that concern it: its row of an array, its membership in a set, the fields that
 * name it. Swapping two ids swaps their keys. If swapping ids with equal keys never changes the state, then sorting the
 * ids by key yields the canonical representative of all symmetric states.
 */

import type { Address, Position } from "./drafts/layout.ts";
import { type AnyType, Scalar } from "./drafts/type.ts";
import type { Unit } from "./drafts/unit.ts";
import { internedIn } from "./parts.ts";
import { exchanging, imageOf, mentions, rename, type Sort, sortOf } from "./renaming.ts";
import { CellsPlace, RowsPlace } from "./types/array.ts";
import { InternedType } from "./types/interned.ts";
import { ListPlace } from "./types/list.ts";
import { part, RecordPlace } from "./types/record.ts";
import { SetPlace } from "./types/set.ts";
import { WideType } from "./types/wide.ts";

/** Scalars with more values than this are rewritten by decoding them. */
const LARGEST_TABLE = 2 ** 16;

/** Copies bits from one position to another. With a table, it maps the code that they hold on the way. */
export interface Move {
  readonly from: Position;
  readonly to: Position;
  readonly bits: number;
  readonly table: Int32Array | undefined;
}

/** The changes that swap two ids. All other bits stay as they are. */
export interface Exchange {
  readonly moves: readonly Move[];
  /** Sources of statements that rewrite parts without fixed positions, such as list elements, from `words` to `w`. */
  readonly rewrites: readonly ((unit: Unit, words: string) => string)[];
}

/** A part of an id's key: some bits of the state, mapped through the table if there is one. */
export interface Piece {
  readonly at: Position;
  readonly bits: number;
  readonly table: Int32Array | undefined;
  /** Its width in the key, in bits. */
  readonly width: number;
}

/** A part of an id's key that hashes a larger part of the state into 31 bits. */
export interface Digest {
  readonly width: 31;
  /** Source of statements that add it to `sum`. */
  source(unit: Unit): string;
}

export interface Keys {
  /** The pieces of each id's key. All ids have the same number of pieces, with the same widths. */
  readonly pieces: readonly (readonly (Piece | Digest)[])[];
  /** Whether exchanging ids with equal keys changes nothing. */
  readonly areExact: boolean;
  /** Whether the keys consist only of signs of interned values, which may fail to distinguish many ids. */
  readonly areSigns: boolean;
}

/** What exchanging the ids `a` and `b` does to a state of type `root`. */
export function exchangeOf(root: AnyType, address: Address, sort: Sort, a: number, b: number): Exchange {
  const image = exchanging(sort, a, b);
  const moves: Move[] = [];
  const rewrites: Exchange["rewrites"][number][] = [];
  visit(root, address, address);
  return { moves, rewrites };

  function visit(type: AnyType, from: Address, to: Address): void {
    const isMoved = from !== to;
    if (!isMoved && !mentions(type, sort)) return;
    if (type instanceof Scalar) {
      if (mentions(type, sort) && !isTabular(type)) rewrite(type, from, to);
      else scalar(type, from as Position, to as Position);
    } else if (type instanceof RecordPlace) {
      for (const [i, [name, field]] of type.fields.entries()) {
        const target = type.nodes ? targetOf(type.nodes, i) : i;
        visit(field, part(from, name), part(to, type.fields[target]![0]));
      }
    } else if (type instanceof CellsPlace) {
      for (let i = 0; i < type.index.size; i++) {
        const target = targetOf(type.index, i);
        const [source, place] = [type.positionOf(from, i), type.positionOf(to, target)];
        visit(type.item, source, isMoved || target !== i ? place : source);
      }
    } else if (type instanceof RowsPlace) {
      for (let i = 0; i < type.index.size; i++)
        visit(type.row, (from as Address[])[i]!, (to as Address[])[targetOf(type.index, i)]!);
    } else if (type instanceof SetPlace && type.bitOf(from, 0) !== undefined && isTabular(type.item)) {
      for (const [code, target] of imageOf(type.item, sort, image).entries()) {
        const [source, place] = [type.bitOf(from, code)!, type.bitOf(to, target)!];
        if (isMoved || code !== target) moves.push({ from: source, to: place, bits: 1, table: undefined });
      }
    } else if (type instanceof SetPlace || type instanceof ListPlace) {
      rewrite(type, from, to);
    }
  }

  function targetOf(index: AnyType, i: number): number {
    return sortOf(index)?.name === sort.name ? image[i]! : i;
  }

  function scalar(type: Scalar<unknown>, from: Position, to: Position): void {
    const table = mentions(type, sort) ? imageOf(type, sort, image) : undefined;
    if (type.bits > 0) moves.push({ from, to, bits: type.bits, table });
  }

  function rewrite(type: AnyType, from: Address, to: Address): void {
    if (type instanceof InternedType && !(type instanceof WideType)) {
      const [old, fresh] = [from as Position, to as Position];
      const mask = 2 ** type.bits - 1;
      rewrites.push((unit, words) => {
        const code = `((${words}[${old.word}] >>> ${old.shift}) & ${mask})`;
        const renamed = `${unit.bind(type.renaming(image), "renaming")}(${code})`;
        return `w[${fresh.word}] = (w[${fresh.word}] & ${~(mask << fresh.shift)}) | (${renamed} << ${fresh.shift});`;
      });
      return;
    }
    const item = type instanceof Scalar ? type : (type as ListPlace<unknown, unknown>).item;
    const codes = type instanceof SetPlace ? type.sparse : type instanceof ListPlace ? type : undefined;
    if (codes !== undefined && isTabular(item)) {
      const table = imageOf(item, sort, image);
      rewrites.push((unit, words) => codes.replaceSource(words, from, to, unit.bind(table, "image")));
      return;
    }
    const renamed = (value: unknown): unknown => rename(item, value, sort, image);
    const decoded = (source: Int32Array, target: Int32Array): void => {
      const value = type.load(source, from);
      const result = type instanceof Scalar ? renamed(value) : (value as unknown[]).map(renamed);
      type.store(target, to, result as never, "");
    };
    rewrites.push((unit, words) => `${unit.bind(decoded, "rewrite")}(${words}, w);`);
  }
}

/** Whether a table can map all codes: there are few enough, and each is the code of a value. */
function isTabular(type: Scalar<unknown>, ids = 1): boolean {
  return type.size * ids <= LARGEST_TABLE && internedIn(type).length === 0;
}

/** The key of each id of a sort, in a state of `words` words. */
export function keysOf(root: AnyType, address: Address, sort: Sort, words: number): Keys {
  const pieces: (Piece | Digest)[][] = Array.from({ length: sort.size }, () => []);
  let areExact = true;
  let signCount = 0;
  const nodeFields: (() => void)[] = [];
  visit(root, address);
  // These come last, and only decide between ids whose signs are equal.
  if (signCount > 0) for (const add of nodeFields) add();
  return { pieces: merge(pieces), areExact, areSigns: pieces[0]!.length === signCount };

  function visit(type: AnyType, at: Address): void {
    if (!mentions(type, sort)) return;
    if (type instanceof InternedType && type.ids?.signOf) {
      signs(
        type,
        () => at,
        (id) => type.signsOf(id),
      );
      areExact = false;
    } else if (type instanceof Scalar) {
      areExact = scalar(type, () => at as Position) && areExact;
    } else if (type instanceof RecordPlace) {
      for (const [name, field] of type.fields) visit(field, part(at, name));
      if (type.nodes && mentions(type.nodes, sort)) {
        nodeFields.push(() => ownValues(type, at));
        areExact = false;
      }
    } else if (type instanceof CellsPlace || type instanceof RowsPlace) {
      const item: AnyType = type instanceof CellsPlace ? type.item : (type.row as AnyType);
      const element = (i: number): Address =>
        type instanceof CellsPlace ? type.positionOf(at, i) : (at as Address[])[i]!;
      if (sortOf(type.index)?.name === sort.name) own(item, element);
      else for (let i = 0; i < type.index.size; i++) visit(item, element(i));
    } else if (type instanceof SetPlace && type.bitOf(at, 0) !== undefined && isTabular(type.item)) {
      areExact = set(type.item, (code) => type.bitOf(at, code)!) && areExact;
    } else {
      digest(type, at);
      areExact = false;
    }
  }

  function signs(
    type: InternedType<unknown>,
    at: (id: number) => Address,
    signsOf: (id: number) => (code: number) => number,
  ): void {
    signCount++;
    for (const [id, key] of pieces.entries()) {
      const { word, shift } = at(id) as Position;
      const code = `((w[${word}] >>> ${shift}) & ${2 ** type.bits - 1})`;
      key.push({ width: 31, source: (unit) => `sum = ${unit.bind(signsOf(id), "signs")}(${code});` });
    }
  }

  /** Adds the hash of each id's own field, if that is an interned value without ids. */
  function ownValues({ fields }: RecordPlace<object, unknown>, at: Address): void {
    const type = fields[0]![1];
    if (!(type instanceof InternedType) || mentions(type, sort)) return;
    const hashOf = (code: number): number => type.dictionary.hashOf(code);
    signs(
      type,
      (id) => part(at, fields[id]![0]),
      () => hashOf,
    );
  }

  /** Adds a hash of the role that each id plays in the elements of a list or a sparse set. */
  function digest(type: AnyType, at: Address): void {
    const codes = type instanceof SetPlace ? type.sparse : type instanceof ListPlace ? type : undefined;
    const item = (type as ListPlace<unknown, unknown>).item;
    if (codes === undefined || !isTabular(item, sort.size)) return;
    for (const [id, orbits] of orbitsOf(item, sort).entries()) {
      const table = Int32Array.from(orbits, (orbit) => Math.imul(orbit + 1, 0x9e3779b1));
      const source = (unit: Unit): string => codes.sumSource("w", at as never, unit.bind(table, "orbits"));
      pieces[id]!.push({ width: 31, source });
    }
  }

  /** Adds each id's element of an array indexed by the sort. If elements mention the sort too, the keys are not exact. */
  function own(type: AnyType, element: (id: number) => Address): void {
    if (type instanceof Scalar) {
      if (!mentions(type, sort)) {
        add(type.bits, (id) => element(id) as Position);
      } else {
        scalar(type, (id) => element(id) as Position);
        areExact = false;
      }
    } else if (type instanceof RecordPlace) {
      for (const [name, field] of type.fields) own(field, (id) => part(element(id), name));
    } else if (type instanceof CellsPlace && !mentions(type.index, sort)) {
      for (let i = 0; i < type.index.size; i++) own(type.item, (id) => type.positionOf(element(id), i));
    } else if (type instanceof RowsPlace && !mentions(type.index, sort)) {
      for (let i = 0; i < type.index.size; i++)
        own(type.row as AnyType, (id) => (element(id) as Address[])[i]!);
    } else if (!mentions(type, sort)) {
      bits(type, element);
    } else {
      areExact = false;
    }
  }

  /** Adds all bits of a place that does not mention the sort. */
  function bits(type: AnyType, element: (id: number) => Address): void {
    const occupied = pieces.map((_, id) => bitsOf(type, element(id), words));
    for (const i of occupied[0]!.keys()) add(1, (id) => occupied[id]![i]!);
  }

  function add(bits: number, at: (id: number) => Position): void {
    for (const [id, key] of pieces.entries()) key.push({ at: at(id), bits, table: undefined, width: bits });
  }

  function scalar(type: Scalar<unknown>, at: (id: number) => Position): boolean {
    if (!isTabular(type, sort.size)) return false;
    const orbits = orbitsOf(type, sort);
    const width = 32 - Math.clz32(Math.max(...orbits.flat()));
    for (const [id, key] of pieces.entries())
      key.push({ at: at(id), bits: type.bits, table: Int32Array.from(orbits[id]!), width });
    return neighbours(sort).every(([a, b]) =>
      imageOf(type, sort, exchanging(sort, a, b)).every(
        (target, code) => target === code || orbits[a]![code] !== orbits[b]![code],
      ),
    );
  }

  /** Adds the bits of the elements that belong to one id, in that no other element has the same role for that id. */
  function set(item: Scalar<unknown>, bitOf: (code: number) => Position): boolean {
    const orbits = orbitsOf(item, sort);
    const isOwn = orbits.map((orbitOf) =>
      orbitOf.map((orbit) => orbitOf.filter((o) => o === orbit).length === 1),
    );
    const ownCodes = orbits.map((orbitOf, id) =>
      [...orbitOf.keys()].filter((code) => isOwn[id]![code]).sort((a, b) => orbitOf[a]! - orbitOf[b]!),
    );
    for (const i of ownCodes[0]!.keys()) add(1, (id) => bitOf(ownCodes[id]![i]!));
    return neighbours(sort).every(([a, b]) =>
      imageOf(item, sort, exchanging(sort, a, b)).every(
        (target, code) => target === code || isOwn[a]![code] || isOwn[b]![code],
      ),
    );
  }
}

/** The pairs of adjacent ids. Their swaps generate all permutations. */
export function neighbours({ size }: { readonly size: number }): [number, number][] {
  return Array.from({ length: size - 1 }, (_, a) => [a, a + 1]);
}

/**
 * Numbers the orbits of (id, code) pairs: two pairs get the same number if a permutation maps one to the other. The
 * number describes the role of an id in a value, regardless of which the other ids are.
 */
function orbitsOf(type: Scalar<unknown>, sort: Sort): number[][] {
  const root = Array.from({ length: sort.size * type.size }, (_, pair) => pair);
  const find = (pair: number): number => {
    while (root[pair] !== pair) pair = root[pair] = root[root[pair]!]!;
    return pair;
  };
  for (const [a, b] of neighbours(sort)) {
    const image = exchanging(sort, a, b);
    const codes = imageOf(type, sort, image);
    for (let pair = 0; pair < root.length; pair++) {
      const [id, code] = [Math.floor(pair / type.size), pair % type.size];
      const [one, other] = [find(pair), find(image[id]! * type.size + codes[code]!)];
      root[Math.max(one, other)] = Math.min(one, other);
    }
  }
  const numbers = new Map<number, number>();
  const numberOf = (pair: number): number => {
    const least = find(pair);
    if (!numbers.has(least)) numbers.set(least, numbers.size);
    return numbers.get(least)!;
  };
  return Array.from({ length: sort.size }, (_, id) =>
    Array.from({ length: type.size }, (_, code) => numberOf(id * type.size + code)),
  );
}

function bitsOf(type: AnyType, address: Address, words: number): Position[] {
  const mask = new Int32Array(words);
  type.mark(mask, address);
  return [...mask].flatMap((bits, word) =>
    Array.from({ length: 32 }, (_, shift) => ({ word, shift })).filter(({ shift }) => (bits >>> shift) & 1),
  );
}

/** Merges consecutive pieces whose bits are adjacent in the state for every id. */
function merge(pieces: Keys["pieces"]): Keys["pieces"] {
  const merged: (Piece | Digest)[][] = pieces.map(() => []);
  for (const i of pieces[0]!.keys()) {
    const follows = pieces.every((key, id) => {
      const [last, next] = [merged[id]!.at(-1), key[i]!];
      return last !== undefined && isPlain(last) && isPlain(next) && areAdjacent(last, next);
    });
    for (const [id, key] of merged.entries()) {
      const next = pieces[id]![i]!;
      if (!follows) {
        key.push(next);
        continue;
      }
      const { at, bits } = key.pop() as Piece;
      const width = bits + next.width;
      key.push({ at, bits: width, table: undefined, width });
    }
  }
  return merged;
}

function isPlain(piece: Piece | Digest): piece is Piece {
  return "at" in piece && piece.table === undefined;
}

/** Whether two pieces are adjacent in one word, and small enough to merge. */
function areAdjacent(a: Piece, b: Piece): boolean {
  return a.at.word === b.at.word && a.at.shift + a.bits === b.at.shift && a.bits + b.bits < 32;
}
