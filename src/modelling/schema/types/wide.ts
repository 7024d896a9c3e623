/**
 * Stores values whose domain is too large for a computed code, such as messages that carry whole logs. They are
 * numbered as they appear, like interned values, but are still checked against their domain.
 */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { OutOfRange } from "../drafts/errors.ts";
import { type AnySchemaType, MAX_SCALAR_DOMAIN_SIZE, type Scalar } from "../drafts/type.ts";
import { hashCons } from "../plain/hash-consing.ts";
import { NumberSorter } from "../plain/number-sorter.ts";
import { DictionaryFull, InternedJsonType, InternedType } from "./interned.ts";
import { RecordValueType, VariantType } from "./record-values.ts";
import { SubsetType } from "./subset.ts";
import { OptionType, SequenceType } from "./values.ts";

/** The most distinct values of one such type in a run. */
const MAX_VALUES = 2 ** 22;
/** Generated code remembers so many numbers. */
const MAX_KNOWN = 2 ** 18;

/** Numbers those values of a large type that appear in a run. */
export class InternedWideType<V> extends InternedType<V> {
  /** The type whose values these are. */
  readonly of: Scalar<V>;
  #sorter: NumberSorter | undefined;

  constructor(of: Scalar<V>) {
    super(canonicalValue(of, of.initial), MAX_VALUES, (value) => of.print(value), undefined, of.domain);
    this.of = of;
  }

  override encode(value: V, path: string): number {
    this.of?.encode(value, path);
    const number = this.numberOf(value);
    if (number < 0) throw new DictionaryFull("there is no room for more values");
    return number;
  }

  override get initial(): V {
    return this.plain(super.initial);
  }

  /** A plain state needs no numbers. */
  override taken(value: V, path: string): V {
    this.of.encode(value, path);
    return this.plain(value);
  }

  override get isVolatile(): boolean {
    return this.of.isVolatile;
  }

  override forgotten(value: V): V {
    return this.of.forgotten(value);
  }

  override compareValues(a: V, b: V): number {
    return a === b ? 0 : this.of.compareValues(a, b);
  }

  override refill(count: number, length: number): void {
    super.refill(count, length);
    this.#sorter = undefined;
  }

  /** Sorts the numbers of values into the order of the domain. */
  get sorter(): NumberSorter {
    this.#sorter ??= new NumberSorter((a, b) => this.compareValues(this.decode(a), this.decode(b)));
    return this.#sorter;
  }

  /** The number of a value; −1 if it is outside the domain. */
  override numberOf(value: V): number {
    try {
      return super.numberOf(value);
    } catch (error) {
      if (error instanceof OutOfRange || error instanceof TypeError) return -1;
      throw error;
    }
  }

  /** Where the mixed-radix code of a value is still an exact number, it finds the value's number faster than its text does. */
  override encoderSource(unit: GeneratedCodeUnit): string {
    if (this.of.size > Number.MAX_SAFE_INTEGER || hasInterned(this.of)) return super.encoderSource(unit);
    const known = unit.bind(new Map<number, number>(), "numbers");
    const type = unit.bind(this, "type");
    return `const code = ${unit.encoder(this.of)}(value);
      if (code < 0) return -1;
      let number = ${known}.get(code);
      if (number === undefined) {
        if (${known}.size === ${MAX_KNOWN}) ${known}.clear();
        ${known}.set(code, number = ${type}.numberOf(value));
      }
      return number;`;
  }

  protected override plain(value: V): V {
    return this.of === undefined ? value : canonicalValue(this.of, value);
  }

  protected override make(number: number): V {
    return this.plain(super.make(number));
  }
}

const hasInterned = (type: Scalar<unknown>): boolean =>
  type instanceof InternedType || type.inner.some(hasInterned);

/** Whether the values of a type hold those of `interned()`. */
export const containsInternedJson = (type: Scalar<unknown>): boolean =>
  type instanceof InternedWideType
    ? containsInternedJson(type.of)
    : type instanceof InternedJsonType || type.inner.some(containsInternedJson);

const wide = new WeakMap<Scalar<unknown>, InternedWideType<unknown>>();

/** The type that a state stores: `type` itself, or a {@link InternedWideType} if it has too many values. */
export function internTypeIfWide<V>(type: Scalar<V>): Scalar<V> {
  if (type.isBoundless || type.size <= MAX_SCALAR_DOMAIN_SIZE) return type;
  const known = wide.get(type) ?? new InternedWideType<unknown>(type);
  wide.set(type, known);
  return known as unknown as Scalar<V>;
}

/** The type that {@link internTypeIfWide} was given. */
export const unwrapInternedWideType = (type: AnySchemaType): AnySchemaType =>
  type instanceof InternedWideType ? type.of : type;

/** The canonical object for a value of a type.  @throws OutOfRange or TypeError if it is outside the domain */
export function canonicalValue<V>(type: Scalar<V>, value: V): V {
  return plain(type, value) as V;
}

function plain(type: Scalar<unknown>, value: unknown): unknown {
  if (type.size <= MAX_SCALAR_DOMAIN_SIZE) return type.decode(type.encode(value, ""));
  if (type instanceof OptionType) return value === null ? null : plain(type.some, value);
  if (type instanceof VariantType) {
    const variant = type.variants.get((value as { readonly type: string })?.type);
    if (variant === undefined) type.encode(value as never, "");
    return plain(variant!.record as Scalar<unknown>, value);
  }
  // Called only to throw for an invalid value.
  type.encode(value, "");
  if (type instanceof SubsetType) {
    const elements = type.listed((value as unknown[]).map((element) => plain(type.of, element)));
    return hashCons(Object.freeze(elements), false);
  }
  if (type instanceof SequenceType)
    return hashCons(Object.freeze((value as unknown[]).map((item) => plain(type.item, item))), false);
  if (type instanceof RecordValueType) {
    const values = type.fields.map(([name, field]) => plain(field, (value as object)[name as never]));
    return hashCons(type.withValues(values), false);
  }
  return value;
}
