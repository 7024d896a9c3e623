/**
 * What the replaced globals act on: the clock and the randomness of the node that runs.
 *
 * `replace-time.ts` and `replace-randomness.ts` point Node's globals at this world, and `refuse-io.ts` shuts out the real one. A replay
 * of the same inputs therefore sees the same times and the same random numbers.
 */

import { CLOCK_START_MILLISECONDS } from "../../epoch.ts";
import { VirtualClock } from "./clock.ts";

/** How much later than the last one each start of a node is: 30 days, which is more than Node allows for a timer. */
const RESTART_MILLISECONDS = 30 * 24 * 60 * 60 * 1000;

export class NodeClockAndRandomness {
  readonly clock = new VirtualClock();
  /** The state of its random numbers. */
  seed: number;
  hasDrawn = false;
  /** What `Date.now()` says at first. */
  readonly origin: number;

  constructor(node: number, earlierStarts: number) {
    this.seed = Math.imul(node + 1, 0x632be5ab) ^ Math.imul(earlierStarts, 0x2c1b3c6d);
    this.origin = CLOCK_START_MILLISECONDS + earlierStarts * RESTART_MILLISECONDS;
  }

  /** Whether the node has drawn a random number or read the clock. */
  isUsed(): boolean {
    return this.hasDrawn || this.clock.elapsed !== undefined;
  }

  /** 32 random bits: a counter, mixed by the finalizer of MurmurHash3. */
  draw(): number {
    this.hasDrawn = true;
    this.seed = (this.seed + 0x9e3779b9) | 0;
    let bits = Math.imul(this.seed ^ (this.seed >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return (bits ^ (bits >>> 16)) >>> 0;
  }
}

/** While modules load, they have a world of their own, in which no time passes. */
export const currentClockAndRandomness = { world: new NodeClockAndRandomness(-1, 0) };

/** Replaces properties, also those that have only a getter. */
export function replaceProperties(target: object, values: { readonly [name: string]: unknown }): void {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
}

const originals = new Map<unknown, unknown>();

/** Puts a proxy in place of a built-in class, also as the `constructor` of its instances, which libraries compare with the class. */
export function proxyBuiltInClass<Class extends { readonly name: string; readonly prototype: object }>(
  original: Class,
  traps: ProxyHandler<Class>,
): void {
  const proxy = new Proxy(original, traps);
  originals.set(proxy, original);
  replaceProperties(globalThis, { [original.name]: proxy });
  replaceProperties(original.prototype, { constructor: proxy });
}

/** The class for which a value stands, or else the value. */
export const unproxiedClassOf = (value: unknown): unknown => originals.get(value) ?? value;
