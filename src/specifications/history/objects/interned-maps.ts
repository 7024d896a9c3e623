/** Hash-consed persistent maps, which make large object states cheap to update and compare. */

import { growWords } from "../../../search/explore/steps/words.ts";
import { canonicalText, type Value } from "../operations/value.ts";

/** Numbers from 1 for values, in the order in which they are met. */
export class ValueNumbering {
  readonly #values: Value[] = [];
  readonly #numberOf = new Map<string, number>();

  numberOf(value: Value): number {
    const text = canonicalText(value);
    const known = this.#numberOf.get(text);
    if (known !== undefined) return known;
    this.#values.push(value);
    this.#numberOf.set(text, this.#values.length);
    return this.#values.length;
  }

  valueOf(number: number): Value {
    return this.#values[number - 1]!;
  }
}

/** A map of `InternedMaps`: equal maps are equal numbers. */
export type InternedMap = number;

const LARGEST_HEIGHT = 26;
const FIRST_NODES = 256;
const NODES = 2 ** LARGEST_HEIGHT;

/** Maps from numbers to numbers other than 0, each made from another in time and memory that grow with the logarithm of the
 *  largest key, and compared at once: binary tries over the bits of the keys, of which equal parts are one. */
export class InternedMaps {
  static readonly empty: InternedMap = 0;

  #left: Int32Array = new Int32Array(FIRST_NODES);
  #right: Int32Array = new Int32Array(FIRST_NODES);
  #nodes = 1;
  /** Nodes by the hash of their halves, or 0: open addressing, at most half full. A `Map` holds only 16 million. */
  #slots = new Int32Array(2 * FIRST_NODES);

  /** The value of `key`; 0 if it has none. */
  get(map: InternedMap, key: number): number {
    const height = map % (LARGEST_HEIGHT + 1);
    if (key >= 2 ** height) return 0;
    let node = Math.floor(map / (LARGEST_HEIGHT + 1));
    for (let bit = height - 1; bit >= 0 && node !== 0; bit--)
      node = ((key >>> bit) & 1 ? this.#right : this.#left)[node]!;
    return node;
  }

  /** The map in which `key` has `value`, or none if that is 0. */
  with(map: InternedMap, key: number, value: number): InternedMap {
    let height = map % (LARGEST_HEIGHT + 1);
    let node = Math.floor(map / (LARGEST_HEIGHT + 1));
    for (; key >= 2 ** height; height++) node = this.#join(node, 0);
    node = this.#replaced(node, key, height, value);
    while (height > 0 && this.#right[node] === 0) {
      node = this.#left[node]!;
      height--;
    }
    return node === 0 ? InternedMaps.empty : node * (LARGEST_HEIGHT + 1) + height;
  }

  /** By key. */
  entries(map: InternedMap): [key: number, value: number][] {
    const found: [number, number][] = [];
    const visit = (node: number, height: number, from: number): void => {
      if (node === 0) return;
      if (height === 0) {
        found.push([from, node]);
        return;
      }
      visit(this.#left[node]!, height - 1, from);
      visit(this.#right[node]!, height - 1, from + 2 ** (height - 1));
    };
    visit(Math.floor(map / (LARGEST_HEIGHT + 1)), map % (LARGEST_HEIGHT + 1), 0);
    return found;
  }

  #replaced(node: number, key: number, height: number, value: number): number {
    if (height === 0) return value;
    const [left, right] = [this.#left[node]!, this.#right[node]!];
    const isRight = ((key >>> (height - 1)) & 1) === 1;
    return isRight
      ? this.#join(left, this.#replaced(right, key, height - 1, value))
      : this.#join(this.#replaced(left, key, height - 1, value), right);
  }

  #join(left: number, right: number): number {
    if (left === 0 && right === 0) return 0;
    if (this.#nodes === this.#left.length) this.#grow();
    const slot = this.#slotOf(left, right);
    if (this.#slots[slot] === 0) {
      const node = this.#nodes++;
      this.#left[node] = left;
      this.#right[node] = right;
      this.#slots[slot] = node;
    }
    return this.#slots[slot]!;
  }

  /** Where the node with these halves is, or else where it can be put. */
  #slotOf(left: number, right: number): number {
    const slots = this.#slots;
    const hash = Math.imul(Math.imul(left, 0x9e3779b1) ^ right, 0x85ebca6b);
    for (let slot = hash ^ (hash >>> 15); ; slot++) {
      slot &= slots.length - 1;
      const node = slots[slot]!;
      if (node === 0 || (this.#left[node] === left && this.#right[node] === right)) return slot;
    }
  }

  #grow(): void {
    if (this.#nodes >= NODES) throw new RangeError("the history has too many states for its object");
    [this.#left, this.#right] = [growWords(this.#left), growWords(this.#right)];
    this.#slots = new Int32Array(2 * this.#left.length);
    for (let node = 1; node < this.#nodes; node++)
      this.#slots[this.#slotOf(this.#left[node]!, this.#right[node]!)] = node;
  }
}
