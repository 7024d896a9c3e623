/** Memoizes a function of up to three numbers in a flat table, since a step is little more than a few such look-ups. */

const FIRST_SLOTS = 1024;

export class MemoTable {
  readonly #compute: (a: number, b: number, c: number) => number;
  /** Open addressing; a slot is `a + 1`, `b`, `c` and the result. */
  #slots = new Int32Array(4 * FIRST_SLOTS);
  #size = 0;

  /** @param compute takes numbers from 0, and returns a 32-bit integer */
  constructor(compute: (a: number, b: number, c: number) => number) {
    this.#compute = compute;
  }

  at(a: number, b = 0, c = 0): number {
    const slots = this.#slots;
    const slot = find(slots, a + 1, b, c);
    return slots[slot] === 0 ? this.#fill(a, b, c) : slots[slot + 3]!;
  }

  #fill(a: number, b: number, c: number): number {
    const result = this.#compute(a, b, c);
    if (8 * ++this.#size > this.#slots.length) this.#grow();
    this.#slots.set([a + 1, b, c, result], find(this.#slots, a + 1, b, c));
    return result;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(2 * old.length);
    for (let slot = 0; slot < old.length; slot += 4) {
      if (old[slot] === 0) continue;
      const to = find(this.#slots, old[slot]!, old[slot + 1]!, old[slot + 2]!);
      for (let i = 0; i < 4; i++) this.#slots[to + i] = old[slot + i]!;
    }
  }
}

/** Where the slot with this key begins, or the empty one that it would take. */
function find(slots: Int32Array, a: number, b: number, c: number): number {
  const mixed = Math.imul(a ^ Math.imul(b ^ Math.imul(c, 0xc2b2ae35), 0x9e3779b1), 0x85ebca6b);
  const mask = slots.length - 1;
  let slot = ((mixed ^ (mixed >>> 15)) << 2) & mask;
  while (slots[slot] !== 0 && (slots[slot] !== a || slots[slot + 1] !== b || slots[slot + 2] !== c))
    slot = (slot + 4) & mask;
  return slot;
}
