/**
 * Immutable lists that share common prefixes. A replicated log exists in many versions: in each server, and in each
 * message that carries it. With sharing, a version costs only what it appends. A proxy makes each list look like an
 * ordinary array.
 */

/** The append-only storage of several lists, each of which is a prefix of it. */
export class SharedListStorage {
  /** All pieces but the last are full, and other trunks may share them. */
  readonly #pieces: unknown[][];
  length = 0;
  /** How many items have been checked and normalized, and the factory that does so. */
  taken = 0;
  readonly taker: object;

  constructor(taker: object, pieces: unknown[][] = [[]]) {
    this.taker = taker;
    this.#pieces = pieces;
  }

  at(i: number): unknown {
    return this.#pieces[i >> PIECE_BITS]![i & LAST_IN_PIECE];
  }

  replace(i: number, item: unknown): void {
    this.#pieces[i >> PIECE_BITS]![i & LAST_IN_PIECE] = item;
  }

  push(item: unknown): void {
    this.#pieces.at(-1)!.push(item);
    if ((++this.length & LAST_IN_PIECE) === 0) this.#pieces.push([]);
  }

  /** A new trunk that starts with the first `length` items of this one. */
  branch(length: number): SharedListStorage {
    const full = length >> PIECE_BITS;
    const last = this.#pieces[full]!.slice(0, length & LAST_IN_PIECE);
    const other = new SharedListStorage(this.taker, [...this.#pieces.slice(0, full), last]);
    other.length = length;
    other.taken = Math.min(this.taken, length);
    return other;
  }

  first(length: number): unknown[] {
    return this.#pieces.flat().slice(0, length);
  }

  /** A lower bound on the length of the common prefix of two trunks. */
  common(other: SharedListStorage): number {
    if (this === other) return this.length;
    let full = 0;
    while (full < this.#pieces.length && this.#pieces[full] === other.#pieces[full]) full++;
    return full << PIECE_BITS;
  }
}

const PIECE_BITS = 8;
const LAST_IN_PIECE = 2 ** PIECE_BITS - 1;

/** The key under which a shared list reveals its trunk and length. */
const SHARED = Symbol("shared list");

/** The first `length` items of a trunk, as an array. */
class SharedList implements ProxyHandler<unknown[]> {
  readonly trunk: SharedListStorage;
  readonly length: number;

  constructor(trunk: SharedListStorage, length: number) {
    this.trunk = trunk;
    this.length = length;
  }

  get(target: unknown[], name: string | symbol): unknown {
    if (name === "length") return this.length;
    if (name === SHARED) return this;
    if (typeof name === "string" && name <= LAST_INDEX) return this.#at(Number(name));
    if (name === "at") return (i: number) => this.#at(i < 0 ? this.length + i : i);
    if (name === "concat")
      return (...more: unknown[]) => this.#with(more.some(Array.isArray) ? more.flat() : more);
    const method: unknown = Reflect.get(target, name);
    if (typeof method !== "function" || name === "constructor") return method;
    return (...given: unknown[]) => method.apply(this.#whole(), given);
  }

  has(target: unknown[], name: string | symbol): boolean {
    return this.#isIndex(name) || Reflect.has(target, name);
  }

  ownKeys(): string[] {
    return [...Array.from({ length: this.length }, (_, i) => String(i)), "length"];
  }

  getOwnPropertyDescriptor(target: unknown[], name: string | symbol): PropertyDescriptor | undefined {
    if (this.#isIndex(name)) return { value: this.#at(Number(name)), enumerable: true, configurable: true };
    return name === "length"
      ? { ...Reflect.getOwnPropertyDescriptor(target, name), value: this.length }
      : undefined;
  }

  set(): boolean {
    return false;
  }

  defineProperty(): boolean {
    return false;
  }

  deleteProperty(): boolean {
    return false;
  }

  preventExtensions(): boolean {
    return false;
  }

  #isIndex(name: string | symbol): boolean {
    return typeof name === "string" && /^\d+$/.test(name) && Number(name) < this.length;
  }

  #at(i: number): unknown {
    return Number.isInteger(i) && i >= 0 && i < this.length ? this.trunk.at(i) : undefined;
  }

  #whole(): readonly unknown[] {
    return Object.freeze(this.trunk.first(this.length));
  }

  /** Appends items. The result stays on this trunk unless the trunk already continues differently. */
  #with(more: readonly unknown[]): readonly unknown[] {
    const length = this.length + more.length;
    let { trunk } = this;
    for (let i = 0; i < more.length; i++) {
      const at = this.length + i;
      if (at < trunk.length && !isEqual(trunk.at(at), more[i])) trunk = trunk.branch(at);
      if (at === trunk.length) trunk.push(more[i]);
    }
    return arrayOf(trunk, length);
  }
}

/** Indices sort before this character, and method names after it. */
const LAST_INDEX = ":";

const arrayOf = (trunk: SharedListStorage, length: number): readonly unknown[] =>
  new Proxy([], new SharedList(trunk, length));

/** The trunk and length of a shared list; `undefined` for an ordinary array. */
export const sharedListBacking = (
  array: object,
): { readonly trunk: SharedListStorage; readonly length: number } | undefined =>
  (array as { readonly [SHARED]?: SharedList })[SHARED];

/** A lower bound on the length of the common prefix of two arrays, found without reading their items. */
export function sharedPrefixLength(a: readonly unknown[], b: readonly unknown[]): number {
  const [one, other] = [sharedListBacking(a), sharedListBacking(b)];
  if (one === undefined || other === undefined) return 0;
  return Math.min(one.length, other.length, one.trunk.common(other.trunk));
}

/** How many recent trunks are searched for a match with an ordinary array. */
const FEW = 4;

/** Creates the shared lists of one item type. */
export class SharedListFactory<V> {
  /** The recent trunks, most recently used first. */
  #trunks: SharedListStorage[] = [];
  readonly #take: (item: V, i: number) => V;

  /** @param take normalizes an item, and throws if it is not of the type */
  constructor(take: (item: V, i: number) => V) {
    this.#take = take;
  }

  /** The shared list with the items of an array. */
  of(array: readonly V[]): readonly V[] {
    const part = sharedListBacking(array);
    if (part !== undefined && part.trunk.taker === this) {
      this.#takeUpTo(part.trunk, part.length);
      return array;
    }
    const trunk = this.#trunks.find((known) => startsAlike(known, array)) ?? new SharedListStorage(this);
    for (let i = trunk.length; i < array.length; i++) trunk.push(array[i]);
    this.#trunks = [trunk, ...this.#trunks.filter((other) => other !== trunk)].slice(0, FEW);
    this.#takeUpTo(trunk, array.length);
    return arrayOf(trunk, array.length) as readonly V[];
  }

  /** Normalizes each item only once. */
  #takeUpTo(trunk: SharedListStorage, length: number): void {
    for (; trunk.taken < length; trunk.taken++)
      trunk.replace(trunk.taken, this.#take(trunk.at(trunk.taken) as V, trunk.taken));
  }
}

/** Whether one of the two is a prefix of the other. It compares from the end, where they most often differ. */
function startsAlike(trunk: SharedListStorage, array: readonly unknown[]): boolean {
  for (let i = Math.min(trunk.length, array.length) - 1; i >= 0; i--)
    if (!isEqual(trunk.at(i), array[i])) return false;
  return true;
}

const isEqual = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === "object" && typeof b === "object" && JSON.stringify(a) === JSON.stringify(b));
