/** What the replaced globals act on: the clock and the randomness of the node that runs. */

import { Clock } from "./clock.ts";

export class World {
  readonly clock = new Clock();
  /** The state of its random numbers. */
  seed: number;

  constructor(node: number) {
    this.seed = Math.imul(node + 1, 0x632be5ab);
  }

  /** 32 random bits: a counter, mixed by the finalizer of MurmurHash3. */
  draw(): number {
    this.seed = (this.seed + 0x9e3779b9) | 0;
    let bits = Math.imul(this.seed ^ (this.seed >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return (bits ^ (bits >>> 16)) >>> 0;
  }
}

/** While modules load, they have a world of their own, whose timers never fire. */
export const current = { world: new World(-1) };

/** Replaces properties, also those that have only a getter. */
export function replace(target: object, values: { readonly [name: string]: unknown }): void {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
}
