/**
 * Remembers the cases in which actions and properties were tested for symmetry. A *case* is the values of the fields that
 * a test has accessed: in any other state with those values, the code would do the same.
 *
 * Which fields code accesses depends on their values, so the cases form a tree. A node maps the values of some fields to
 * "tested", or to a node with more fields. Fields count in all rows, since a permutation moves bits from row to row.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { bitsIntersect, sparseWordMasks } from "../../../modelling/schema/drafts/bits.ts";
import type { WordMasks } from "../../../modelling/schema/drafts/layout.ts";
import { mixHash, type PermutedStates } from "./permuted-states.ts";
import { instanceStateLeaves } from "./symmetry.ts";

/** Some fields of the state. */
interface Fields {
  readonly id: number;
  /** One bit for each field. */
  readonly set: bigint;
  readonly size: number;
  readonly bits: WordMasks;
  readonly unions: Map<Fields, Fields>;
}

const TABLE_BITS = 19;
/** No node leads back to the one without fields, so its id is free to mean this. */
const TESTED = 0;

export class SymmetryTestCache {
  readonly #words: number;
  /** The bits of each field. */
  readonly #fields: readonly WordMasks[];
  readonly #singles: readonly Fields[];
  readonly #byId: Fields[] = [];
  readonly #bySet = new Map<bigint, Fields>();
  /** Pairs of a hash and where it leads. A case that another pushes out is only tested again. */
  readonly #table = new Int32Array(2 << TABLE_BITS);

  constructor(instance: Instance) {
    const masks = new Map<string, Int32Array>();
    for (const { type, address, pattern } of instanceStateLeaves(instance))
      type.mark(
        getOrCreate(masks, pattern, () => new Int32Array(instance.words)),
        address,
      );
    this.#words = instance.words;
    this.#fields = [...masks.values()].map(sparseWordMasks);
    this.#named(0n);
    this.#singles = this.#fields.map((_, i) => this.#named(1n << BigInt(i)));
  }

  /** Whether a state, or a step, is a new case.  @param tree any number that tells the cases of one subject from others */
  isNew(tree: number, before: Int32Array, after?: Int32Array): boolean {
    for (let fields = this.#byId[0]!; ;) {
      const first = hashOf(seedOf(tree, fields), fields, before, 0);
      const hash = after === undefined ? first : hashOf(first, fields, after, 0);
      const at = placeOf(hash);
      if (this.#table[at] !== hash) return true;
      if (this.#table[at + 1] === TESTED) return false;
      fields = this.#wider(fields, at);
      if (fields.id === TESTED) return true;
    }
  }

  /** Notes the first `count` images of a test that has passed, and has `accessed` these bits. */
  add(tree: number, { all, length }: PermutedStates, count: number, accessed: Int32Array): void {
    const table = this.#table;
    const needed = this.#having(accessed);
    for (let from = 0; from < count * length; from += length) {
      for (let fields: Fields | undefined = this.#byId[0]!; fields !== undefined;) {
        let hash = seedOf(tree, fields);
        for (let state = from; state < from + length; state += this.#words)
          hash = hashOf(hash, fields, all, state);
        const [at, union]: [number, Fields] = [placeOf(hash), this.#union(fields, needed)];
        if (union === fields || table[at] !== hash || this.#wider(fields, at).id === TESTED) {
          table[at] = hash;
          table[at + 1] = union === fields ? TESTED : union.id;
        }
        fields = union === fields ? undefined : this.#byId[table[at + 1]!];
      }
    }
  }

  /** The fields to which an entry leads. If two hashes have collided, it could lead in a circle; then there are none. */
  #wider(fields: Fields, at: number): Fields {
    const next = this.#byId[this.#table[at + 1]!]!;
    return next.size > fields.size ? next : this.#byId[0]!;
  }

  #having(accessed: Int32Array): Fields {
    let fields = this.#byId[0]!;
    for (const one of this.#singles) if (bitsIntersect(one.bits, accessed)) fields = this.#union(fields, one);
    return fields;
  }

  #union(one: Fields, other: Fields): Fields {
    return one.unions.get(other) ?? getOrCreate(one.unions, other, () => this.#named(one.set | other.set));
  }

  #named(set: bigint): Fields {
    return getOrCreate(this.#bySet, set, () => {
      const chosen = this.#fields.filter((_, i) => (set >> BigInt(i)) & 1n);
      const masks = new Int32Array(this.#words);
      for (const { word, mask } of chosen.flat()) masks[word]! |= mask;
      const fields = {
        id: this.#byId.length,
        set,
        size: chosen.length,
        bits: sparseWordMasks(masks),
        unions: new Map(),
      };
      this.#byId.push(fields);
      return fields;
    });
  }
}

const seedOf = (tree: number, { id }: Fields): number => mixHash(mixHash(1, tree + 2), id);
const placeOf = (hash: number): number => 2 * (hash >>> (32 - TABLE_BITS));

function hashOf(seed: number, { bits }: Fields, states: Int32Array, from: number): number {
  let hash = seed;
  for (let i = 0; i < bits.length; i++) hash = mixHash(hash, states[from + bits[i]!.word]! & bits[i]!.mask);
  return hash;
}
