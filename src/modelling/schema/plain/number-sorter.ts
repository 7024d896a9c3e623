/** Sorts short lists of numbers by a slow comparison. The same lists and pairs come again and again, so it remembers both. */

/** Each table has 2^bits slots, and a new entry replaces the one in its slot. */
const LIST_BITS = 12;
const PAIR_BITS = 16;
const GOLDEN_RATIO = 0x9e3779b1;

interface Sorted {
  readonly given: readonly number[];
  readonly sorted: readonly number[];
}

export class NumberSorter {
  /** The list to be sorted. The caller writes it here, so that a list that is known costs no allocation. */
  readonly given: number[] = [];
  readonly #compare: (a: number, b: number) => number;
  readonly #lists = new Array<Sorted | undefined>(2 ** LIST_BITS).fill(undefined);
  /** Two words for each pair: the number that comes first, and the other. */
  readonly #pairs = new Int32Array(2 * 2 ** PAIR_BITS);

  /** @param compare a fixed total order of 32-bit numbers */
  constructor(compare: (a: number, b: number) => number) {
    this.#compare = compare;
  }

  /** The numbers in order. */
  of(numbers: readonly number[]): readonly number[] {
    for (const [i, number] of numbers.entries()) this.given[i] = number;
    return this.sorted(numbers.length);
  }

  /** The first `length` numbers of {@link given}, in order. The result never changes. */
  sorted(length: number): readonly number[] {
    const { given } = this;
    let hash = length;
    for (let i = 0; i < length; i++) hash = Math.imul(hash ^ given[i]!, GOLDEN_RATIO);
    const slot = hash >>> (32 - LIST_BITS);
    const known = this.#lists[slot];
    if (known === undefined || known.given.length !== length) return this.#sort(length, slot);
    for (let i = 0; i < length; i++) if (known.given[i] !== given[i]) return this.#sort(length, slot);
    return known.sorted;
  }

  /** A binary insertion sort, which is faster than the built-in one for short lists. */
  #sort(length: number, slot: number): readonly number[] {
    const given = this.given.slice(0, length);
    const sorted = given.slice();
    for (let i = 1; i < length; i++) {
      const number = given[i]!;
      let at = 0;
      for (let end = i; at < end;) {
        const middle = (at + end) >>> 1;
        if (this.#isBefore(number, sorted[middle]!)) end = middle;
        else at = middle + 1;
      }
      for (let j = i; j > at; j--) sorted[j] = sorted[j - 1]!;
      sorted[at] = number;
    }
    this.#lists[slot] = { given, sorted };
    return sorted;
  }

  #isBefore(a: number, b: number): boolean {
    if (a === b) return false;
    const hash = Math.imul(Math.imul(Math.min(a, b), GOLDEN_RATIO) ^ Math.max(a, b), GOLDEN_RATIO);
    const at = 2 * (hash >>> (32 - PAIR_BITS));
    const pairs = this.#pairs;
    if (pairs[at] === a && pairs[at + 1] === b) return true;
    if (pairs[at] === b && pairs[at + 1] === a) return false;
    const isBefore = this.#compare(a, b) < 0;
    pairs[at] = isBefore ? a : b;
    pairs[at + 1] = isBefore ? b : a;
    return isBefore;
  }
}
