/** A list of integers that adds to a range, and finds a small value in a range, in logarithmic time: a segment tree. */
export class RangeMinimumTree {
  readonly #leaves: number;
  /** By node: the least value below it, without what was added to the nodes above. */
  readonly #least: Int32Array;
  /** By node: what was added to its whole range. */
  readonly #added: Int32Array;

  constructor(values: ArrayLike<number>) {
    const leaves = 2 ** Math.ceil(Math.log2(values.length + 1));
    this.#leaves = leaves;
    this.#added = new Int32Array(2 * leaves);
    const least = new Int32Array(2 * leaves);
    least.set(values, leaves);
    for (let node = leaves - 1; node > 0; node--)
      least[node] = Math.min(least[2 * node]!, least[2 * node + 1]!);
    this.#least = least;
  }

  /** Adds to the values at `from` to `to`, both included. */
  add(from: number, to: number, amount: number): void {
    const least = this.#least;
    const added = this.#added;
    const visit = (node: number, low: number, size: number): void => {
      if (to < low || low + size <= from) return;
      if (from <= low && low + size - 1 <= to) {
        least[node]! += amount;
        added[node]! += amount;
        return;
      }
      visit(2 * node, low, size >> 1);
      visit(2 * node + 1, low + (size >> 1), size >> 1);
      least[node] = Math.min(least[2 * node]!, least[2 * node + 1]!) + added[node]!;
    };
    visit(1, 0, this.#leaves);
  }

  /** The places from `from` to `to` whose values are at most `bound`, in order. */
  atMost(from: number, to: number, bound: number): number[] {
    const least = this.#least;
    const added = this.#added;
    const places: number[] = [];
    const visit = (node: number, low: number, size: number, left: number): void => {
      if (to < low || low + size <= from || least[node]! > left) return;
      if (size === 1) {
        places.push(low);
        return;
      }
      visit(2 * node, low, size >> 1, left - added[node]!);
      visit(2 * node + 1, low + (size >> 1), size >> 1, left - added[node]!);
    };
    visit(1, 0, this.#leaves, bound);
    return places;
  }
}
