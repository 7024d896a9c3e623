/**
 * The interface of all state types. A tree of types describes a state once. The packed layout, the accessors that
 * action bodies use, the plain reference implementation and the printer are all derived from that tree.
 *
 * There are two kinds of type. A {@link Scalar} is an immutable value of a finite domain: it is read and replaced
 * whole, and stored as one small integer, its *code*. A {@link MutablePartType} is a part of the state that is changed in place,
 * through a mutable view called its *draft*.
 */

import { hashCons, pinHashConsedValue, registerCache } from "../plain/hash-consing.ts";
import { isBoundless } from "./boundless.ts";
import type { Encodable, GeneratedCodeUnit } from "./code-unit.ts";
import { type BitAllocator, type BitPosition, bitsFor, type PackedAddress } from "./layout.ts";

/** What scalars and places have in common. `V` is the value as plain data, and `D` is what an action body holds. */
export interface Type<V, D = V> {
  /** The value of a fresh state. */
  readonly initial: V;
  /** Reserves the bits; what it returns is handed back to `load`, `store` and the accessors. */
  allocate(space: BitAllocator): PackedAddress;
  load(words: Int32Array, address: PackedAddress): V;
  /** @throws OutOfRange naming `path`. */
  store(words: Int32Array, address: PackedAddress, value: V, path: string): void;
  /** Sets every bit in `mask` that the type occupies. */
  mark(mask: Int32Array, address: PackedAddress): void;
  /** Whether a crash resets some part of a value. */
  readonly isVolatile: boolean;
  /** `value` after a crash: with its volatile fields, at any depth, at their initial values. */
  forgotten(value: V): V;
  /** How the value reads in a trace. */
  print(value: V): string;
  /** `value` and `draft` are never set. They only carry the two types for inference. */
  readonly value?: V;
  readonly draft?: D;
}

/** The largest domain whose values are stored as one code; see `wide.ts` for larger ones. */
export const MAX_SCALAR_DOMAIN_SIZE = 2 ** 31;
/** Domains up to this size keep their decoded values in an array. */
const SMALL = 2 ** 20;
/** The initial length of that array. Most large domains have few values in use. */
const FIRST_KEPT = 2 ** 12;

/** An immutable value of a finite domain. */
export abstract class Scalar<V> implements Type<V>, Encodable<V> {
  declare readonly value?: V;
  declare readonly draft?: V;
  /** How many values there are. */
  readonly size: number;
  /** The domain in words, for messages: `1..3`. */
  readonly domain: string;
  /** Whether values may lie outside the domain, in which case they have no codes. */
  readonly isBoundless = isBoundless();
  /** Decoded values by their codes. */
  readonly #kept: (V | undefined)[] | Map<number, V>;
  #initial: V | undefined;
  #isKeptWhole = false;
  /** All values of a small domain, once they were listed. */
  #listed: V[] | undefined;
  #order: "open" | "listed" | "shared" = "open";

  constructor(size: number, domain: string) {
    this.size = size;
    this.domain = domain;
    this.#kept = size <= SMALL ? new Array(Math.min(size, FIRST_KEPT)) : new Map();
    if (!this.isLasting) registerCache(this);
  }

  /** Whether the domain is so small that its cached values are never evicted. */
  protected get isLasting(): boolean {
    return this.size < SMALL;
  }

  get bits(): number {
    return bitsFor(this.size);
  }

  get initial(): V {
    const value = this.decode(0);
    if (value !== this.#initial) pinHashConsedValue(value);
    this.#initial = value;
    return value;
  }

  /** The code of a value, 0 … size−1.  @throws OutOfRange naming `path`. */
  abstract encode(value: V, path: string): number;
  /** Creates the value of a code, which {@link decode} caches. Compound values are frozen. */
  protected abstract make(code: number): V;
  abstract print(value: V): string;

  /** The types of the value's components. */
  get inner(): readonly Scalar<unknown>[] {
    return [];
  }

  get isVolatile(): boolean {
    return this.inner.some((type) => type.isVolatile);
  }

  forgotten(value: V): V {
    return value;
  }

  /**
   * Checks a value and normalizes it for a plain state. Anything beyond the type is dropped or refused.
   * @throws OutOfRange naming `path`
   */
  taken(value: V, path: string): V {
    return this.isBoundless ? this.copied(value, path) : this.decode(this.encode(value, path));
  }

  /** Whether a boundless value is certainly normalized already, so that {@link taken} can be skipped. */
  isTaken(_value: V): boolean {
    return false;
  }

  /**
   * Negative where `a` comes before `b` in the order of the domain, 0 where they are equal. It is exact for any size of
   * domain. Interned values have no such order, and are compared by when they first appeared.
   */
  compareValues(a: V, b: V): number {
    if (this.isBoundless || this.size > MAX_SCALAR_DOMAIN_SIZE) return this.order(a, b);
    return this.encode(a, "") - this.encode(b, "");
  }

  /** {@link taken} for boundless types. */
  protected copied(value: V, path: string): V {
    return this.decode(this.encode(value, path));
  }

  /** {@link compareValues} for boundless and large types, whose codes are missing or inexact. */
  protected order(a: V, b: V): number {
    return this.encode(a, "") - this.encode(b, "");
  }

  /** The value of a code. Equal compound values are the same object; see {@link hashCons}. */
  decode(code: number): V {
    const kept = this.#kept;
    const known = kept instanceof Map ? kept.get(code) : kept[code];
    if (known !== undefined) return known;
    const value = this.only(this.make(code));
    this.keep(code, value);
    return value;
  }

  /** Caches an existing value for {@link decode}. */
  protected keep(code: number, value: V): void {
    const kept = this.#kept;
    if (kept instanceof Map) kept.set(code, value);
    else {
      // A write far past the end would turn the array into a slow dictionary.
      if (code >= kept.length) kept.length = Math.min(this.size, 2 * code);
      kept[code] = value;
    }
  }

  /** The canonical object for a newly created value. */
  protected only(value: V): V {
    return hashCons(value, this.isLasting);
  }

  /** Clears the cache of decoded values. */
  forget(): void {
    this.#listed = undefined;
    if (this.#kept instanceof Map) this.#kept.clear();
    else this.#kept.fill(undefined);
  }

  /** Whether its values were listed before it had a common order, so that a model may hold some with its own. */
  get wasListedEarly(): boolean {
    return this.#order === "listed";
  }

  /** Notes that it gets its common order now; see `common-order.ts`. */
  noteSharing(): void {
    this.#leaveOpen("shared");
  }

  #leaveOpen(order: "listed" | "shared"): void {
    if (this.#order !== "open") return;
    this.#order = order;
    for (const type of this.inner) type.#leaveOpen(order);
  }

  /** All values, in the order of their codes. */
  values(): V[] {
    // Bodies call this in every state, and copying is many times faster than decoding.
    if (this.#listed !== undefined) return this.#listed.slice();
    this.#leaveOpen("listed");
    const all: V[] = [];
    for (let code = 0; code < this.size; code++) all.push(this.decode(code));
    // A model may keep some of them, and compare them by identity.
    if (!this.isLasting && !this.#isKeptWhole) all.forEach(pinHashConsedValue);
    this.#isKeptWhole = true;
    if (this.size <= FIRST_KEPT) this.#listed = all.slice();
    return all;
  }

  allocate(space: BitAllocator): PackedAddress {
    if (this.size > MAX_SCALAR_DOMAIN_SIZE)
      throw new RangeError(`${this.domain} has too many values to be stored as a code`);
    return space.take(this.bits);
  }

  load(words: Int32Array, address: PackedAddress): V {
    const { word, shift } = address as BitPosition;
    return this.decode((words[word]! >>> shift) & (2 ** this.bits - 1));
  }

  store(words: Int32Array, address: PackedAddress, value: V, path: string): void {
    const { word, shift } = address as BitPosition;
    const mask = (2 ** this.bits - 1) << shift;
    words[word] = (words[word]! & ~mask) | (this.encode(value, path) << shift);
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    const { word, shift } = address as BitPosition;
    mask[word]! |= (2 ** this.bits - 1) << shift;
  }

  /** Source of the body of `function (value)` that returns the code, or −1 for a value outside the domain. */
  abstract encoderSource(unit: GeneratedCodeUnit): string;

  /** Source of an expression that decodes the code `code`, itself a source. */
  decoderSource(unit: GeneratedCodeUnit, code: string): string {
    const table = unit.bind(this.#kept, "values");
    const type = unit.bind(this, "type");
    const known = this.#kept instanceof Map ? `${table}.get(code)` : `${table}[code]`;
    const decode = unit.define(
      this.#kept,
      "decode",
      (name) =>
        `function ${name}(code) { const known = ${known}; return known !== undefined ? known : ${type}.decode(code); }`,
    );
    return `${decode}(${code})`;
  }
}

/** A part of the state that is changed in place; `D` is its draft. */
export abstract class MutablePartType<V, D> implements Type<V, D> {
  declare readonly value?: V;
  declare readonly draft?: D;
  abstract readonly initial: V;
  abstract allocate(space: BitAllocator): PackedAddress;
  abstract load(words: Int32Array, address: PackedAddress): V;
  abstract store(words: Int32Array, address: PackedAddress, value: V, path: string): void;
  abstract mark(mask: Int32Array, address: PackedAddress): void;
  abstract print(value: V): string;
  abstract readonly isVolatile: boolean;
  abstract forgotten(value: V): V;
  /** Sets every bit in `mask` that a crash resets. Returns `false` if those depend on the value. */
  markVolatile(_mask: Int32Array, _address: PackedAddress): boolean {
    return !this.isVolatile;
  }
  /** Generates a function `(path, address)` that creates a draft over the unit's words, and returns its name. */
  abstract accessor(unit: GeneratedCodeUnit): string;
  /** Source that points `draft` at `address`, or retires it if there is none; see `replaced-parts.ts`. `gone` and `oldValue` are in scope. */
  abstract retargetSource(unit: GeneratedCodeUnit, draft: string, address?: string): string;
  /** Whether the accessor creates an `UnpackedArray`, which hands out the draft when a body asks for it. */
  opensIn(_unit: GeneratedCodeUnit): boolean {
    return false;
  }
  /** Whether it is an `UnpackedArray`, or has one at any depth. */
  holdsOpenArrays(unit: GeneratedCodeUnit): boolean {
    return this.opensIn(unit);
  }
  /** How an assigned value is copied into the place, if there is a faster way than by {@link from} and {@link store}. */
  copier?(unit: GeneratedCodeUnit): ValueCopierCode;
  /** Creates the same draft over plain data. It is slow and simple: the reference for the generated draft. */
  abstract plain(slot: ValueSlot<V>, path: string): D;
  /**
   * Converts what a body assigns to this place, either plain data or another draft, to a plain value.
   * @throws TypeError or OutOfRange naming `path`, if it is not a value of the type
   */
  abstract from(given: unknown, path: string): V;
}

/** The statements of the two functions that copy a value into a place. All reads come first, since the value may hold parts of the place. */
export interface ValueCopierCode {
  /** Reads `value`, and returns what it has read. `draft` is that of the place. */
  readonly take: string;
  /** Writes that result, `taken`, to the place with this `draft` and `address`. */
  readonly put: string;
}

/** For {@link MutablePartType.retargetSource}: the source of the part of `address` at `path`, or `gone` without an address. */
export const retargetAddressSource = (address: string | undefined, path: string): string =>
  address === undefined ? "gone" : `${address}.${path}`;

/** Converts what a body assigns to any part of the state to a plain value.  @throws as {@link MutablePartType.from} does */
export function assignedPlainValue(type: AnySchemaType, given: unknown, path: string): unknown {
  return type instanceof Scalar ? type.taken(given, path) : type.from(given, path);
}

/** A variable that holds plain data. A plain draft reads and writes its part of the state through one. */
export interface ValueSlot<V> {
  get(): V;
  set(value: V): void;
}

export type AnySchemaType = Scalar<unknown> | MutablePartType<unknown, unknown>;
/** The plain value of a type. */
export type ValueOf<T> = T extends { readonly value?: infer V } ? Exclude<V, undefined> : never;
/** What an action body sees of a type. */
export type DraftOf<T> = T extends { readonly draft?: infer D } ? Exclude<D, undefined> : never;
