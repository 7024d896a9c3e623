/** A growable stack of 32-bit integers, limited only by memory. */

const FIRST_CAPACITY = 1024;

export class IntStack {
  items = new Int32Array(FIRST_CAPACITY);
  length = 0;

  push(item: number): void {
    if (this.length === this.items.length) this.#grow();
    this.items[this.length++] = item;
  }

  pop(): number {
    return this.items[--this.length]!;
  }

  get top(): number {
    return this.items[this.length - 1]!;
  }

  #grow(): void {
    const { items } = this;
    this.items = new Int32Array(Math.ceil(items.length * 1.5));
    this.items.set(items);
  }
}
