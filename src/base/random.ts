/** Random choices that depend only on a seed. */

export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = Math.imul(seed + 1, 0x9e3779b1);
  }

  /** A whole number from 0 up to but not including `count`. */
  below(count: number): number {
    return Math.floor(this.#fraction() * count);
  }

  /** True with this probability. */
  chance(probability: number): boolean {
    return this.#fraction() < probability;
  }

  /** The items as they are drawn one after another, each with odds by its weight. Those of weight 0 are left out. */
  order<T>(items: readonly T[], weightOf: (item: T) => number = () => 1): T[] {
    return items
      .map((item) => ({ item, wait: -Math.log(1 - this.#fraction()) / weightOf(item) }))
      .filter(({ wait }) => wait < Infinity)
      .sort((a, b) => a.wait - b.wait)
      .map(({ item }) => item);
  }

  /** Mulberry32, by Tommy Ettinger (2017). */
  #fraction(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  }

  /** True once in so many times. */
  oneIn(times: number): boolean {
    return this.below(times) === 0;
  }

  /** There must be an item. */
  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }
}
