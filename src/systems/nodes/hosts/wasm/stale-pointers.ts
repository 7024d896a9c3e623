/** Finds the words that pointed into a block when it was freed, and have not been written since. Its place may now hold other data. */

import type { AllocatorRole } from "../../../compiled/wasm/instrument.ts";

/** The compiler may have inlined `free` into the others. */
const FREES = /^(?:free|__libc_free|realloc)$/;

/** With these roles, a module reports each `free` and each store of an integer. */
export const allocatorRolesForWatching = (names: ReadonlyMap<number, string>): Map<number, AllocatorRole> =>
  new Map([...names].map(([index, name]) => [index, FREES.test(name) ? "frees" : "helps"]));

export class StalePointers {
  /** By the index of each word. Not all ways to write one are reported, so its value must have stayed too. */
  readonly #values = new Map<number, number>();

  /** @param stale the addresses of those that a call begins with */
  begin(memory: ArrayBuffer, stale: readonly number[]): void {
    const words = new Int32Array(memory);
    this.#values.clear();
    for (const address of stale) this.#values.set(address >>> 2, words[address >>> 2]!);
  }

  freeing(memory: ArrayBuffer, block: number, size: number): void {
    if (block === 0) return;
    const words = new Int32Array(memory);
    for (let i = 0; i < words.length; i++)
      if (words[i]! >= block && words[i]! < block + size) this.#values.set(i, words[i]!);
  }

  storing(address: number, size: number): void {
    for (let at = address; at + 4 <= address + size; at += 4) this.#values.delete(at >>> 2);
  }

  /** Their addresses, in order.  @param changes as in the snapshot after the call */
  among(changes: Int32Array): number[] {
    const stale: number[] = [];
    for (let i = 0; i < changes.length && this.#values.size > 0; i += 2)
      if (this.#values.get(changes[i]!) === changes[i + 1]) stale.push(4 * changes[i]!);
    return stale;
  }
}
