/**
 * Types for values that are not known beforehand: whole logs, trees, the local variables of a program. Each value gets
 * a number when it first appears, so a large part of a state takes a few bits and equal parts are stored once.
 */

import { addressSpaceLimit } from "../../../base/address-space.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { hashText } from "../../../base/hash-text.ts";
import { recordPendingError } from "../drafts/alarm.ts";
import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { OutOfRange } from "../drafts/errors.ts";
import { Scalar } from "../drafts/type.ts";
import { hashConsJson, isHashConsed } from "../plain/hash-consing.ts";
import { toPlainJsonValue } from "../plain/json.ts";
import { hasSameJsonText, isSameJsonValue } from "../plain/same.ts";
import type { NodeType } from "./values.ts";

/** The total length of JSON text that one dictionary can hold, in characters. */
const maxText = (): number => Math.min(2 ** 28, Math.floor(addressSpaceLimit() / 512));
const LOCKED = 0;
const COUNT = 1;
const LENGTH = 2;
const HEADER = 4;
const MIN_INDEXED = 1024;

/** No more text fits into a dictionary. */
export class DictionaryFull extends Error {
  override readonly name = "DictionaryFull";

  constructor(message: string) {
    super(message);
    recordPendingError(this);
  }
}

/** A model's `rename` function throws, or loses a part of a value. */
export class BrokenRename extends Error {
  override readonly name = "BrokenRename";

  constructor(value: unknown, how: string, options?: ErrorOptions) {
    super(`\`rename\` of ${JSON.stringify(value)} ${how}`, options);
  }
}

/** Numbers texts, in memory that all workers of a run share. */
export class SharedInternTable {
  readonly buffer: SharedArrayBuffer;
  readonly #capacity: number;
  readonly #control: Int32Array;
  /** Where each text ends. */
  readonly #ends: Int32Array;
  /** The hash of each text: texts are compared only where these are the same. */
  readonly #hashes: Int32Array;
  /** Open addressing by hash: number + 1, or 0 where empty. */
  readonly #index: Int32Array;
  readonly #text: Uint16Array;
  /** The same memory, which Node copies faster than a loop. */
  readonly #bytes: Buffer;

  /** @param characters the maximum total length of the texts */
  constructor(capacity: number, buffer?: SharedArrayBuffer, characters: number = maxText()) {
    const slots = 2 ** Math.ceil(Math.log2(capacity * 2));
    const textStart = (HEADER + 2 * capacity + slots) * 4;
    this.buffer = buffer ?? new SharedArrayBuffer(textStart + characters * 2);
    this.#capacity = capacity;
    this.#control = new Int32Array(this.buffer, 0, HEADER);
    this.#ends = new Int32Array(this.buffer, HEADER * 4, capacity);
    this.#hashes = new Int32Array(this.buffer, (HEADER + capacity) * 4, capacity);
    this.#index = new Int32Array(this.buffer, (HEADER + 2 * capacity) * 4, slots);
    this.#text = new Uint16Array(this.buffer, textStart);
    this.#bytes = Buffer.from(this.buffer, textStart);
  }

  get size(): number {
    return Atomics.load(this.#control, COUNT);
  }

  /** The total length of all texts, in characters. */
  get length(): number {
    return Atomics.load(this.#control, LENGTH);
  }

  /**
   * Views of the end offsets of the first `count` texts, and of their `length` characters. Once written, these never
   * change.
   */
  written(count: number, length: number): [ends: Int32Array, text: Uint16Array] {
    return [this.#ends.subarray(0, count), this.#text.subarray(0, length)];
  }

  /** Rebuilds the index after `count` texts of `length` characters were copied into the views of {@link written}. */
  refill(count: number, length: number): void {
    this.#control[COUNT] = count;
    this.#control[LENGTH] = length;
    for (let number = 0; number < count; number++) this.#hashes[number] = hashText(this.textOf(number));
    this.#reindex(count);
  }

  /** Twice the next power of two. If the index used all its memory from the start, each new text would touch a new page. */
  #slotsFor(count: number): number {
    return Math.min(this.#index.length, 2 * ((-1 >>> Math.clz32(count | MIN_INDEXED)) + 1));
  }

  #reindex(count: number): void {
    const mask = this.#slotsFor(count) - 1;
    this.#index.fill(0, 0, mask + 1);
    for (let number = 0; number < count; number++) {
      let at = this.#hashes[number]! & mask;
      while (this.#index[at] !== 0) at = (at + 1) & mask;
      this.#index[at] = number + 1;
    }
  }

  /** The memory that its texts use. */
  get bytes(): number {
    return this.length * 2 + this.size * 12;
  }

  /**
   * The number of a text, which is added if it is new; `undefined` if the capacity is exhausted.
   * @throws DictionaryFull if there is no room for its characters
   */
  numberOf(text: string): number | undefined {
    const code = hashText(text);
    while (Atomics.compareExchange(this.#control, LOCKED, 0, 1) !== 0)
      Atomics.wait(this.#control, LOCKED, 1, 1);
    try {
      const mask = this.#slotsFor(this.#control[COUNT]!) - 1;
      let at = code & mask;
      for (; this.#index[at] !== 0; at = (at + 1) & mask) {
        const number = this.#index[at]! - 1;
        if (this.#hashes[number] === code && this.textOf(number) === text) return number;
      }
      return this.#add(text, code, at);
    } finally {
      Atomics.store(this.#control, LOCKED, 0);
      Atomics.notify(this.#control, LOCKED, 1);
    }
  }

  /** The hash of a text. It is the same in every run, so texts are ordered by it. */
  hashOf(number: number): number {
    return this.#hashes[number]!;
  }

  /** The length of a text, in characters. */
  lengthOf(number: number): number {
    return this.#ends[number]! - this.#startOf(number);
  }

  textOf(number: number): string {
    return this.#bytes.toString("utf16le", 2 * this.#startOf(number), 2 * this.#ends[number]!);
  }

  #startOf(number: number): number {
    return number === 0 ? 0 : this.#ends[number - 1]!;
  }

  #add(text: string, code: number, at: number): number | undefined {
    const number = this.#control[COUNT]!;
    const start = this.#control[LENGTH]!;
    if (number === this.#capacity) return undefined;
    if (start + text.length > this.#text.length) throw new DictionaryFull("there is no room for more values");
    this.#bytes.write(text, 2 * start, "utf16le");
    this.#ends[number] = this.#control[LENGTH] = start + text.length;
    this.#hashes[number] = code;
    this.#index[at] = number + 1;
    if (this.#slotsFor(number + 1) > this.#slotsFor(number)) this.#reindex(number + 1);
    Atomics.store(this.#control, COUNT, number + 1);
    return number;
  }
}

/** Interchangeable ids in the values of an interned type. */
export interface EmbeddedNodeIds<V> {
  readonly of: NodeType;
  /** Replaces each id `i` in the value by `image[i]`. The result must have the form that the model itself would write. */
  rename(value: V, image: readonly number[]): V;
  /**
   * Summarizes the role of one id in the value, as a number that renaming preserves. It distinguishes ids, so that
   * fewer permutations are tried.
   */
  signOf?(value: V, id: number): number;
}

/** Any plain value; at most `capacity` different ones in a run. A value that was stored is frozen. */
export class InternedType<V> extends Scalar<V> {
  readonly #first: V;
  /**
   * Created on first use, because it reserves much memory, and a process that has reserved too much cannot spawn
   * another.
   */
  #dictionary: SharedInternTable | undefined;
  readonly #numbers = new Map<string, number>();
  /** Caches the numbers of values by object identity. */
  #known = new WeakMap<object, number>();
  readonly #show: (value: V) => string;
  /** How to rename the ids in a value. Without it, symmetry reduction does not see them. */
  readonly ids: EmbeddedNodeIds<V> | undefined;
  /** For each permutation, maps a value's number to that of the renamed value. */
  readonly #images = new Map<string, (number | undefined)[]>();
  /** Caches signs by id and by the value's number. */
  readonly #signs = new Map<number, (number | undefined)[]>();

  constructor(
    first: V,
    capacity: number,
    print: (value: V) => string,
    ids?: EmbeddedNodeIds<V>,
    domain = `at most ${capacity} different values`,
  ) {
    super(capacity, domain);
    this.#first = first;
    this.#show = print;
    this.ids = ids;
    const plain = this.plain(first);
    this.#numbers.set(JSON.stringify(plain), 0);
    this.keep(0, this.#shared(plain, 0));
  }

  /** The shared dictionary. A worker adopts the buffer of its run's dictionary. */
  get dictionary(): SharedInternTable {
    if (this.#dictionary === undefined) {
      this.#dictionary = new SharedInternTable(this.size);
      this.#dictionary.numberOf(JSON.stringify(this.plain(this.#first)));
    }
    return this.#dictionary;
  }

  adopt(buffer: SharedArrayBuffer): void {
    this.#dictionary = new SharedInternTable(this.size, buffer);
  }

  /** Adopts the values that were copied into the dictionary. This invalidates all earlier numbers. */
  refill(count: number, length: number): void {
    this.dictionary.refill(count, length);
    this.forget();
    this.#known = new WeakMap();
    for (const known of [...this.#images.values(), ...this.#signs.values()]) known.length = 0;
  }

  override forget(): void {
    super.forget();
    this.#numbers.clear();
  }

  override get initial(): V {
    return this.#first;
  }

  encode(value: V, path: string): number {
    const number = this.numberOf(value);
    if (number < 0) throw new OutOfRange(path, "one more value", this.domain);
    return number;
  }

  /** The number of a value; −1 if it is new and there is no room for it. */
  numberOf(value: V): number {
    const known = isObject(value) ? this.#known.get(value) : undefined;
    if (known !== undefined) return known;
    const plain = this.plain(value);
    const text = JSON.stringify(plain);
    const met = this.#numbers.get(text);
    const number = met ?? this.dictionary.numberOf(text);
    if (number === undefined) return -1;
    if (isObject(plain)) this.#known.set(plain, number);
    if (met === undefined) {
      this.#numbers.set(text, number);
      this.keep(number, this.#shared(plain, number));
    }
    return number;
  }

  /** Converts a value to the immutable form in which it is stored. */
  protected plain(value: V): V {
    try {
      return deepFreeze(toPlainJsonValue(value, "the value") as V);
    } catch (error) {
      throw recordPendingError(error as Error);
    }
  }

  /** The length of a stored value's text, in characters. */
  lengthOf(value: V): number {
    return this.dictionary.lengthOf(this.numberOf(value));
  }

  /** Equal values have one number, so they are the same object already. */
  protected override only(value: V): V {
    return value;
  }

  protected make(number: number): V {
    return this.#shared(deepFreeze(JSON.parse(this.dictionary.textOf(number)) as V), number);
  }

  /** The object that bodies get for a value. */
  protected shown(value: V): V {
    return value;
  }

  #shared(value: V, number: number): V {
    const one = this.shown(value);
    if (isObject(one)) this.#known.set(one, number);
    return one;
  }

  /** A memoized map from a value's number to its number after renaming; only for a type with {@link ids}. */
  renaming(image: readonly number[]): (number: number) => number {
    const inverse = image.map((_, id) => image.indexOf(id));
    const tableOf = (one: readonly number[]) => getOrCreate(this.#images, one.join(), () => []);
    const [images, origins] = [tableOf(image), tableOf(inverse)];
    const imageOf = (number: number): number => {
      const value = this.decode(number);
      const renamed = this.encode(this.#renamed(value, image), "");
      // A rename that loses a part of a value would merge states that differ.
      const back = this.#renamed(this.decode(renamed), inverse);
      if (!isSameJsonValue(value, back))
        throw new BrokenRename(value, `cannot be undone: it comes back as ${JSON.stringify(back)}`);
      if (hasSameJsonText(value, back)) origins[renamed] = number;
      return renamed;
    };
    return (number) => {
      images[number] ??= imageOf(number);
      return images[number];
    };
  }

  /** A memoized map from a value's number to its sign for `id`; only for a type with {@link EmbeddedNodeIds.signOf}. */
  signsOf(id: number): (number: number) => number {
    const known = getOrCreate(this.#signs, id, () => []);
    return (number) => {
      known[number] ??= this.ids!.signOf!(this.decode(number), id);
      return known[number];
    };
  }

  #renamed(value: V, image: readonly number[]): V {
    try {
      return this.ids!.rename(value, image);
    } catch (error) {
      throw new BrokenRename(value, `threw ${String(error)}`, { cause: error });
    }
  }

  /** Compares two values by their numbers, in an order that does not depend on which was numbered first. */
  compare(a: number, b: number): number {
    if (a === b) return 0;
    const [one, other] = [this.dictionary.hashOf(a), this.dictionary.hashOf(b)];
    if (one !== other) return one - other;
    return this.dictionary.textOf(a) < this.dictionary.textOf(b) ? -1 : 1;
  }

  encoderSource(unit: GeneratedCodeUnit): string {
    return `return ${unit.bind(this, "type")}.numberOf(value);`;
  }

  print(value: V): string {
    return this.#show(value);
  }
}

/** The type behind `interned()`. Its values and their parts are the same objects as equal values of any other type. */
export class InternedJsonType<V> extends InternedType<V> {
  override get initial(): V {
    return this.shown(this.plain(super.initial));
  }

  protected override shown(value: V): V {
    return hashConsJson(value, this.isLasting) as V;
  }
}

/** Freezes a plain value deeply. */
function deepFreeze<V>(value: V): V {
  if (!isObject(value) || isHashConsed(value)) return value;
  for (const part of Object.values(value)) deepFreeze(part);
  return Object.freeze(value);
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
