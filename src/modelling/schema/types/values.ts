/** The basic immutable types: integers, node ids, names, flags, options and sequences. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { CapacityExceeded, OutOfRange, showValue } from "../drafts/errors.ts";
import { type AnySchemaType, MutablePartType, Scalar, type ValueOf } from "../drafts/type.ts";
import { SharedListFactory, sharedPrefixLength } from "../plain/shared-list.ts";

/** Integers from `low` to `high`, both included. */
export class RangeType extends Scalar<number> {
  readonly low: number;
  readonly high: number;

  constructor(low: number, high: number, domain = `${low}..${high}`) {
    if (!Number.isSafeInteger(low) || !Number.isSafeInteger(high) || high < low) {
      const missing = [low, high].includes(undefined!)
        ? " (is it a bound that the model does not have?)"
        : [low, high].some((end) => Math.abs(end) > Number.MAX_SAFE_INTEGER)
          ? ` (they are exact up to ${Number.MAX_SAFE_INTEGER})`
          : "";
      throw new RangeError(`a range needs two integers, the lower first: ${low}..${high}${missing}`);
    }
    super(high - low + 1, domain);
    this.low = low;
    this.high = high;
  }

  encode(value: number, path: string): number {
    if (!Number.isInteger(value) || value < this.low || value > this.high) {
      throw new OutOfRange(path, value, this.domain);
    }
    return value - this.low;
  }

  protected override copied(value: number, path: string): number {
    if (!Number.isSafeInteger(value)) throw new OutOfRange(path, value, "the whole numbers");
    return value;
  }

  protected override order(a: number, b: number): number {
    return a - b;
  }

  override isTaken(value: number): boolean {
    return this.isBoundless && Number.isSafeInteger(value);
  }

  protected make(code: number): number {
    return code + this.low;
  }

  print(value: number): string {
    return String(value);
  }

  encoderSource(): string {
    const isShort = this.low >= -(2 ** 31) && this.high < 2 ** 31;
    const isInteger = isShort ? "(value | 0) === value" : "Number.isInteger(value)";
    return `return ${isInteger} && value >= ${this.low} && value <= ${this.high} ? value - ${this.low} : -1;`;
  }

  override decoderSource(_unit: GeneratedCodeUnit, code: string): string {
    return this.low === 0 ? code : `(${code} + ${this.low})`;
  }
}

/** Ids 0 … count−1 of interchangeable nodes, printed `n1` … A type of their own, so that symmetry can permute them. */
export class NodeType extends RangeType {
  readonly prefix: string;

  constructor(count: number, prefix: string) {
    if (!(Number.isInteger(count) && count > 0))
      throw new RangeError(
        `node(${count}) needs a whole number of nodes, at least 1: is it the name of a bound?`,
      );
    super(0, count - 1, `${prefix}1..${prefix}${count} (ids 0..${count - 1})`);
    this.prefix = prefix;
  }

  override print(value: number): string {
    return `${this.prefix}${value + 1}`;
  }
}

/** One of some names; the first is the initial one. */
export class EnumerationType<N extends string> extends Scalar<N> {
  readonly names: readonly N[];

  constructor(names: readonly N[]) {
    super(names.length, names.join(" | "));
    if (names.length === 1 && Array.isArray(names[0]))
      throw new TypeError(
        `an enumeration takes its names one by one, not in an array: write ...${showValue(names[0])}`,
      );
    if (names.length === 0 || new Set(names).size < names.length) {
      throw new RangeError(`an enumeration needs one or more different names: ${showValue(names)}`);
    }
    this.names = names;
  }

  encode(value: N, path: string): number {
    const code = this.names.indexOf(value);
    if (code < 0) throw new OutOfRange(path, value, this.domain);
    return code;
  }

  protected override copied(value: N, path: string): N {
    if (typeof value !== "string") throw new OutOfRange(path, value, "the names");
    return value;
  }

  protected override order(a: N, b: N): number {
    if (a === b) return 0;
    return this.names.indexOf(a) - this.names.indexOf(b) || (a < b ? -1 : 1);
  }

  override isTaken(value: N): boolean {
    return this.isBoundless && typeof value === "string";
  }

  protected make(code: number): N {
    return this.names[code]!;
  }

  print(value: N): string {
    return value;
  }

  encoderSource(): string {
    const cases = this.names.map((name, code) => `if (value === ${JSON.stringify(name)}) return ${code};`);
    return `${cases.join(" ")} return -1;`;
  }

  override decoderSource(unit: GeneratedCodeUnit, code: string): string {
    return `${unit.bind(this.names, "names")}[${code}]`;
  }
}

/** Names that are only compared for equality, so that symmetry reduction can permute them. */
export class InterchangeableType<N extends string> extends EnumerationType<N> {}

export class FlagType extends Scalar<boolean> {
  constructor() {
    super(2, "false | true");
  }

  encode(value: boolean, path: string): number {
    if (typeof value !== "boolean") throw new OutOfRange(path, value, this.domain);
    return value ? 1 : 0;
  }

  protected make(code: number): boolean {
    return code === 1;
  }

  print(value: boolean): string {
    return String(value);
  }

  encoderSource(): string {
    return `return value === true ? 1 : value === false ? 0 : -1;`;
  }

  override decoderSource(_unit: GeneratedCodeUnit, code: string): string {
    return `(${code} === 1)`;
  }
}

/** `null`, or a value of another type; initially `null`. */
export class OptionType<V> extends Scalar<V | null> {
  readonly some: Scalar<V>;

  constructor(some: Scalar<V>) {
    if (some instanceof OptionType) throw new RangeError("an option of an option: null could be either");
    super(some.size + 1, `null | ${some.domain}`);
    this.some = some;
  }

  encode(value: V | null, path: string): number {
    return value === null ? 0 : 1 + this.some.encode(value, path);
  }

  protected override copied(value: V | null, path: string): V | null {
    return value === null ? null : this.some.taken(value, path);
  }

  protected override order(a: V | null, b: V | null): number {
    if (a === null || b === null) return Number(a !== null) - Number(b !== null);
    return this.some.compareValues(a, b);
  }

  protected make(code: number): V | null {
    return code === 0 ? null : this.some.decode(code - 1);
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.some];
  }

  override forgotten(value: V | null): V | null {
    return value === null ? null : this.some.forgotten(value);
  }

  print(value: V | null): string {
    return value === null ? "none" : this.some.print(value);
  }

  encoderSource(unit: GeneratedCodeUnit): string {
    return `if (value === null) return 0;
      const code = ${unit.encoder(this.some)}(value);
      return code < 0 ? -1 : 1 + code;`;
  }
}

const lists = new WeakMap<object, SharedListFactory<unknown>>();

/** At most `max` values in order, as a frozen array; initially empty. Replace it whole: `s.log = [...s.log, entry]`. */
export class SequenceType<V> extends Scalar<readonly V[]> {
  readonly item: Scalar<V>;
  readonly max: number;
  /** How many sequences are shorter than each length: a code is this count plus the items as digits. */
  readonly #shorter: readonly number[];

  constructor(item: Scalar<V>, max: number) {
    const shorter = [0];
    for (let length = 0; length <= max; length++) shorter.push(shorter[length]! + item.size ** length);
    super(shorter[max + 1]!, `sequences of at most ${max} × ${item.domain}`);
    this.item = item;
    this.max = max;
    this.#shorter = shorter;
  }

  encode(value: readonly V[], path: string): number {
    if (!Array.isArray(value)) throw new OutOfRange(path, value, this.domain);
    if (value.length > this.max) throw new CapacityExceeded(path, value, this.domain);
    let digits = 0;
    for (let i = 0; i < value.length; i++) {
      digits = digits * this.item.size + this.item.encode(value[i]!, `${path}[${i}]`);
    }
    return this.#shorter[value.length]! + digits;
  }

  override get initial(): readonly V[] {
    return this.isBoundless ? this.#lists.of([]) : super.initial;
  }

  protected override copied(value: readonly V[], path: string): readonly V[] {
    if (!Array.isArray(value)) throw new OutOfRange(path, value, this.domain);
    return this.#lists.of(value);
  }

  protected override order(a: readonly V[], b: readonly V[]): number {
    if (a === b || a.length !== b.length) return a.length - b.length;
    for (let i = sharedPrefixLength(a, b); i < a.length; i++) {
      const order = this.item.compareValues(a[i]!, b[i]!);
      if (order !== 0) return order;
    }
    return 0;
  }

  /** The factory of boundless lists. Types with the same item type share it, so their values share storage. */
  get #lists(): SharedListFactory<V> {
    const known =
      lists.get(this.item) ?? new SharedListFactory((item: V, i) => this.item.taken(item, `[${i}]`));
    lists.set(this.item, known as SharedListFactory<unknown>);
    return known as SharedListFactory<V>;
  }

  protected make(code: number): readonly V[] {
    let length = 0;
    while (code >= this.#shorter[length + 1]!) length++;
    let digits = code - this.#shorter[length]!;
    const items = new Array<V>(length);
    for (let i = length - 1; i >= 0; i--) {
      items[i] = this.item.decode(digits % this.item.size);
      digits = Math.floor(digits / this.item.size);
    }
    return Object.freeze(items);
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.item];
  }

  override forgotten(value: readonly V[]): readonly V[] {
    return value.map((item) => this.item.forgotten(item));
  }

  print(value: readonly V[]): string {
    return `[${value.map((item) => this.item.print(item)).join(", ")}]`;
  }

  encoderSource(unit: GeneratedCodeUnit): string {
    const shorter = unit.bind(this.#shorter, "shorter");
    return `
      if (!Array.isArray(value) || value.length > ${this.max}) return -1;
      let digits = 0;
      for (let i = 0; i < value.length; i++) {
        const digit = ${unit.encoder(this.item)}(value[i]);
        if (digit < 0) return -1;
        digits = digits * ${this.item.size} + digit;
      }
      return ${shorter}[value.length] + digits;`;
  }
}

/**
 * Converts a type to a scalar, for message fields, options, sequences and sets.  @throws RangeError if it has no such
 * form
 */
export function asScalar<T extends AnySchemaType>(type: T): Scalar<ValueOf<T>> {
  if (type instanceof Scalar) return type as Scalar<ValueOf<T>>;
  const value = (type as { asScalar?(): Scalar<ValueOf<T>> }).asScalar?.();
  if (value === undefined) requireType(type);
  if (value === undefined)
    throw new RangeError(
      "a set, list, array or network cannot be a value inside another type: use subset() or sequence()",
    );
  return value;
}

/** Marks a field that a crash loses; see `forget`. */
export class VolatileFieldMarker<T extends AnySchemaType> {
  readonly type: T;
  constructor(type: T) {
    requireType(type);
    this.type = type;
  }
}

/** @throws TypeError if `type` is not a type. A `volatile` marker is valid only on a field of a record. */
export function requireType(type: unknown): void {
  if (type instanceof Scalar || type instanceof MutablePartType) return;
  throw new TypeError(
    type instanceof VolatileFieldMarker
      ? "volatile marks a whole field of a record or of the state, and nothing inside one: write votes: volatile(array(…))"
      : `${showValue(type)} is no type: write range(0, 9), flag(), record({ … })`,
  );
}
