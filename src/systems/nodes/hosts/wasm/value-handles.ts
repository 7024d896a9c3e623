/** The values that a harness makes and reads in one call. Its code holds only their numbers, so it needs no JSON library. */

import { isUtf8 } from "node:buffer";
import { Halt } from "../../../compiled/trap.ts";
import { printJsonExactly } from "../exact-json.ts";
import { HostError, type Json } from "../host.ts";

/** Characters and copied list items in one call. An endless loop would fill the host's memory before it ran out of rounds. */
const MAX_SIZE = 2 ** 26;

export class ValueHandles {
  readonly #held: Json[] = [];
  /** The number of the first of these. Null has the number 0. */
  readonly #first: number;
  /** The values that have become part of a list, an answer or an observation, and the lists among them that have only grown since. */
  readonly #placed = new Set<number>();
  readonly #outgrown = new Set<number>();
  #size = 0;

  /** An observation has other numbers than an input, so that a value which the node has kept is noticed there. */
  constructor({ isObserving = false } = {}) {
    this.#first = isObserving ? MAX_SIZE : 1;
  }

  add(value: Json = null): number {
    this.#count(isBytes(value) ? value.$bytes.length : typeof value === "string" ? value.length : 1);
    return value === null ? 0 : this.#first + this.#held.push(value) - 1;
  }

  get(handle: number): Json {
    this.#outgrown.delete(handle);
    const value = handle === 0 ? null : this.#held[handle - this.#first];
    if (value === undefined)
      throw new HostError(
        "the harness uses a value that it did not get in this call: values end with their handler",
      );
    return value;
  }

  /** Lists are never changed in place, because they may be part of an input or of an effect. */
  push(list: number, item: number): void {
    const items = [...this.list(list), this.get(item)];
    this.#count(items.length);
    this.#held[list - this.#first] = items;
    if (this.#placed.has(list)) this.#outgrown.add(list);
    this.#placed.add(item);
  }

  /** A copy of an item. A push to it does not reach the list. */
  item(list: number, index: number): number {
    const handle = this.add(this.list(list)[index]);
    this.#placed.add(handle);
    return handle;
  }

  isPlaced(handle: number): boolean {
    return this.#placed.has(handle);
  }

  /** Call it when the handler has returned.  @throws HostError if the harness has taken a list for a reference */
  requireNoLostItem(): void {
    if (this.#outgrown.size > 0)
      throw new HostError(
        "the harness pushes to a list after it has shown it or put it into another, which made a copy: fill the list first",
      );
  }

  list(handle: number): readonly Json[] {
    const value = this.get(handle);
    return Array.isArray(value) ? value : refuse(value, "a list");
  }

  text(handle: number): string {
    const value = this.get(handle);
    return typeof value === "string" ? value : refuse(value, "a text");
  }

  number(handle: number): number {
    const value = this.get(handle) ?? 0;
    return typeof value === "number" || typeof value === "boolean"
      ? Number(value)
      : refuse(value, "a number");
  }

  /** What `muchado_read` copies. */
  bytes(handle: number): Buffer {
    const value = this.get(handle) ?? "";
    if (isBytes(value)) return Buffer.from(value.$bytes, "hex");
    if (typeof value !== "string") return Buffer.from(printJsonExactly(value));
    // Latin-1 writes the low byte of each character.
    return Buffer.from(value, ESCAPED_BYTE.test(value) ? "latin1" : "utf8");
  }

  /** A value that traces will show as `what`. */
  readable(handle: number, what: string): Json {
    const value = this.get(handle);
    if (containsEncodedBytes(value))
      throw new HostError(`the harness gives bytes as ${what}: give a text or a number`);
    this.#placed.add(handle);
    return value;
  }

  #count(size: number): void {
    this.#size += size;
    if (this.#size > MAX_SIZE) throw new Halt("values without end");
  }
}

const ESCAPED_BYTE = /[\udc80-\udcff]/u;

/** If the bytes are no UTF-8, those beyond ASCII become lone surrogates, so that different bytes stay different. */
export function decodeTextLosslessly(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  return Array.from(bytes, (byte) => String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)).join("");
}

/** How bytes travel as JSON. */
export const bytesToJson = (bytes: Buffer): Json => ({ $bytes: bytes.toString("hex") });

export const containsEncodedBytes = (value: Json): boolean =>
  isBytes(value) || (Array.isArray(value) && value.some(containsEncodedBytes));

const isBytes = (value: Json): value is { readonly $bytes: string } =>
  typeof (value as { $bytes?: unknown } | null)?.$bytes === "string";

function refuse(value: Json, wanted: string): never {
  throw new HostError(`the harness uses ${isBytes(value) ? "bytes" : JSON.stringify(value)} as ${wanted}`);
}
