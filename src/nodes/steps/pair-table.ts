/** Memoizes a function of two numbers in a flat table, since a step is little more than a few such look-ups. */

const FIRST_SLOTS = 1024;

export class PairTable {
  readonly #compute: (a: number, b: number) => number;
  /** Open addressing; a slot is `a + 1`, `b` and the result. */
  #slots = new Int32Array(3 * FIRST_SLOTS);
  #mask = FIRST_SLOTS - 1;
  #size = 0;

  /** @param compute takes two numbers from 0, and returns a 32-bit integer */
  constructor(compute: (a: number, b: number) => number) {
    this.#compute = compute;
  }

  at(a: number, b: number): number {
    const slot = this.#find(a, b);
    return this.#slots[slot] === 0 ? this.#fill(a, b) : this.#slots[slot + 2]!;
  }

  #find(a: number, b: number): number {
    const slots = this.#slots;
    const mixed = Math.imul(a ^ Math.imul(b, 0x9e3779b1), 0x85ebca6b);
    for (let i = mixed ^ (mixed >>> 15); ; i++) {
      const slot = 3 * (i & this.#mask);
      if (slots[slot] === 0 || (slots[slot] === a + 1 && slots[slot + 1] === b)) return slot;
    }
  }

  #fill(a: number, b: number): number {
    const result = this.#compute(a, b);
    if (2 * ++this.#size > this.#mask) this.#grow();
    this.#put(a, b, result);
    return result;
  }

  #put(a: number, b: number, result: number): void {
    const slot = this.#find(a, b);
    this.#slots[slot] = a + 1;
    this.#slots[slot + 1] = b;
    this.#slots[slot + 2] = result;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(2 * old.length);
    this.#mask = 2 * this.#mask + 1;
    for (let slot = 0; slot < old.length; slot += 3)
      if (old[slot] !== 0) this.#put(old[slot]! - 1, old[slot + 1]!, old[slot + 2]!);
  }
}
