/** Makes `Math.random` and the random functions of `crypto` draw from the node that runs. */

import { createRequire } from "node:module";
import { currentClockAndRandomness, replaceProperties } from "./world.ts";

const nodeCrypto: typeof import("node:crypto") = createRequire(import.meta.url)("node:crypto");
const { randomInt: realRandomInt } = nodeCrypto;

const random = (): number => currentClockAndRandomness.world.draw() / 2 ** 32;

/** @param fixed what `Math.random()` always returns, if given */
export function replaceRandomness(fixed: number | undefined): void {
  replaceProperties(Math, { random: fixed === undefined ? random : () => fixed });
  replaceProperties(crypto, { getRandomValues: fill, randomUUID });
  const randomBytes = withCallback((size: number) => fill(Buffer.alloc(size)));
  replaceProperties(nodeCrypto, {
    randomBytes,
    pseudoRandomBytes: randomBytes,
    randomFillSync: fill,
    randomFill: withCallback(fill),
    randomInt: withCallback(randomInt),
    randomUUID,
  });
  // These differ from process to process. A pooled buffer also shares its memory with those of earlier nodes.
  replaceProperties(process, { pid: 4242 });
  replaceProperties(Buffer, { poolSize: 0, allocUnsafe: Buffer.alloc, allocUnsafeSlow: Buffer.alloc });
}

function fill<Target extends ArrayBufferView | ArrayBuffer>(
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const view: ArrayBufferView = ArrayBuffer.isView(target) ? target : new Uint8Array(target);
  const unit = (view as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  const length = size === undefined ? view.byteLength - offset * unit : size * unit;
  const bytes = new Uint8Array(view.buffer, view.byteOffset + offset * unit, length);
  for (const i of bytes.keys()) bytes[i] = currentClockAndRandomness.world.draw();
  return target;
}

function randomInt(first: number, second?: number): number {
  const [least, limit] = second === undefined ? [0, first] : [first, second];
  // It throws for an empty range and for fractions.
  realRandomInt(least, limit);
  return least + Math.floor(random() * (limit - least));
}

/** Version 4. */
function randomUUID(): string {
  const bytes = fill(Buffer.alloc(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Passes the result to a callback, if the last argument is one. */
function withCallback(compute: (...given: never[]) => unknown): (...given: unknown[]) => unknown {
  return (...given) => {
    const callback = given.at(-1);
    if (typeof callback !== "function") return Reflect.apply(compute, undefined, given);
    return process.nextTick(callback, null, Reflect.apply(compute, undefined, given.slice(0, -1)));
  };
}
