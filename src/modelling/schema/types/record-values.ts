/** Records and messages as immutable values. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { findUnknownField, joinFieldPath, noSuchFieldError, OutOfRange } from "../drafts/errors.ts";
import { Scalar } from "../drafts/type.ts";
import { isHashConsed } from "../plain/hash-consing.ts";

/** Whether a pattern gives a field. One that is named like `valueOf` is inherited by every pattern. */
export const hasField = (pattern: object, name: string): boolean =>
  name in Object.prototype ? Object.hasOwn(pattern, name) : name in pattern;

/**
 * Values of a record whose fields are all scalars, as frozen objects. Codes are mixed radix, the first field leading.
 * A record with a tag is a message: its values carry the tag as `type`.
 */
export class RecordValueType<V extends object> extends Scalar<V> {
  readonly fields: readonly (readonly [string, Scalar<unknown>])[];
  readonly tag: string | undefined;
  readonly #volatile: ReadonlySet<string>;
  /** The indices of the fields, in the order in which values list them. */
  #order: readonly number[];
  /** Caches the codes of immutable values, because plain sets need them for every comparison. */
  readonly #codes = new WeakMap<V, number>();
  /** Boundless values that this type created, which need not be copied again. */
  readonly #copies = new WeakSet<V>();

  constructor(
    fields: readonly (readonly [string, Scalar<unknown>])[],
    tag?: string,
    volatile: ReadonlySet<string> = new Set(),
  ) {
    super(
      fields.reduce((product, [, type]) => product * type.size, 1),
      `${tag ?? ""}{ ${fields.map(([name, type]) => `${name}: ${type.domain}`).join(", ")} }`,
    );
    this.fields = fields;
    this.tag = tag;
    this.#volatile = volatile;
    this.#order = [...fields.keys()];
  }

  /** Makes values list their fields in the order of `names`. Returns whether the order changed. */
  listFieldsAs(names: readonly string[]): boolean {
    const before = this.#order.join();
    this.#order = names.map((name) => this.fields.findIndex(([other]) => other === name));
    return this.#order.join() !== before;
  }

  /** Whether values list their fields otherwise than they are declared. */
  get isReordered(): boolean {
    return this.#order.some((position, i) => position !== i);
  }

  /** A message has left its sender, so no crash changes it. */
  override get isVolatile(): boolean {
    return this.tag === undefined && (this.#volatile.size > 0 || super.isVolatile);
  }

  override forgotten(value: V): V {
    if (!this.isVolatile) return value;
    return this.withValues(
      this.fields.map(([name, type]) =>
        this.#volatile.has(name) ? type.initial : type.forgotten(value[name as keyof V]),
      ),
    );
  }

  encode(value: V, path: string): number {
    if (typeof value !== "object" || value === null) throw new OutOfRange(path, value, this.domain);
    const known = this.#codes.get(value);
    if (known !== undefined) return known;
    let code = 0;
    for (const [name, type] of this.fields) {
      code = code * type.size + type.encode(value[name as keyof V], `${path}.${name}`);
    }
    const wrong = this.misnamed(value, path);
    if (wrong !== undefined) throw wrong;
    if (this.isLasting && isHashConsed(value)) this.#codes.set(value, code);
    return code;
  }

  /**
   * The codes of the fields that `pattern` gives; `undefined` for the others.
   * @throws as {@link encode} does, also for a field that is present but `undefined`
   */
  encodePattern(pattern: Partial<V>, path: string): (number | undefined)[] {
    const codes = this.fields.map(([name, type]) =>
      hasField(pattern, name) ? type.encode(pattern[name as keyof V], joinFieldPath(path, name)) : undefined,
    );
    const wrong = this.misnamed(pattern, path);
    if (wrong !== undefined) throw wrong;
    return codes;
  }

  /** The error for an unknown field in `value`, or for the tag of another message; `undefined` if its names are right. */
  misnamed(value: object, path: string): Error | undefined {
    const { tag } = this;
    const names = this.fields.map(([name]) => name);
    if (tag !== undefined && "type" in value && value.type !== tag)
      return new OutOfRange(joinFieldPath(path, "type"), value.type, tag);
    const stray = findUnknownField(value, names);
    if (stray === undefined) return undefined;
    return noSuchFieldError(path, stray, tag === undefined ? "the record" : `message ${tag}`, names);
  }

  protected override copied(value: V, path: string): V {
    if (typeof value !== "object" || value === null) throw new OutOfRange(path, value, this.domain);
    if (this.#copies.has(value)) return value;
    const values = this.fields.map(([name, type]) =>
      type.taken(value[name as keyof V], joinFieldPath(path, name)),
    );
    const wrong = this.#hasItsNames(value) ? undefined : this.misnamed(value, path);
    if (wrong !== undefined) throw wrong;
    const copy = this.withValues(values);
    this.#copies.add(copy);
    return copy;
  }

  protected override order(a: V, b: V): number {
    // An indexed loop, because comparing messages is the hottest operation.
    for (let i = 0; i < this.fields.length; i++) {
      const [name, type] = this.fields[i]!;
      const order = type.compareValues(a[name as keyof V], b[name as keyof V]);
      if (order !== 0) return order;
    }
    return 0;
  }

  override isTaken(value: V): boolean {
    if (typeof value !== "object" || value === null || !this.#hasItsNames(value)) return false;
    return (
      this.#copies.has(value) || this.fields.every(([name, type]) => type.isTaken(value[name as keyof V]))
    );
  }

  /** Whether a value that has all fields has no others. */
  #hasItsNames(value: object): boolean {
    let names = 0;
    for (const _ in value) names++;
    return (
      names ===
      this.fields.length + Number(this.tag !== undefined && "type" in value && value.type === this.tag)
    );
  }

  protected make(code: number): V {
    const values: unknown[] = [];
    for (const [, type] of this.fields.toReversed()) {
      values.unshift(type.decode(code % type.size));
      code = Math.floor(code / type.size);
    }
    return this.withValues(values);
  }

  /** The frozen record with these values for its fields. */
  withValues(values: readonly unknown[]): V {
    // Field by field, so that all values have one hidden class; `Object.fromEntries` gives each its own, and slow reads.
    const value: { [name: string]: unknown } = this.tag === undefined ? {} : { type: this.tag };
    for (const i of this.#order) value[this.fields[i]![0]] = values[i];
    return Object.freeze(value) as V;
  }

  override get inner(): readonly Scalar<unknown>[] {
    return this.fields.map(([, type]) => type);
  }

  print(value: V): string {
    return `${this.tag ?? ""}{${this.fields.map(([name, type]) => `${name}: ${type.print(value[name as keyof V])}`).join(", ")}}`;
  }

  encoderSource(unit: GeneratedCodeUnit): string {
    const digits = this.fields.map(
      ([name, field], i) => `const digit${i} = ${unit.encoder(field)}(value[${JSON.stringify(name)}]);
        if (digit${i} < 0) return -1;
        code = code * ${field.size} + digit${i};`,
    );
    const ofType =
      this.tag === undefined ? "" : ` + ("type" in value && value.type === ${JSON.stringify(this.tag)})`;
    // All fields are present at this point, so an equal count of names means that there are no others.
    const isMisnamed = unit.define(
      this.fields,
      "isMisnamed",
      (name) => `function ${name}(value) {
        return Object.keys(value).length !== ${this.fields.length}${ofType} && ${unit.bind(this, "type")}.misnamed(value, "") !== undefined;
      }`,
    );
    return `if (typeof value !== "object" || value === null) return -1;
      let code = 0;
      ${digits.join(" ")}
      if (checks.names && ${isMisnamed}(value)) return -1;
      return code;`;
  }
}

/** One of several tagged records; the tag is the field `type`. */
export class VariantType<V extends { readonly type: string }> extends Scalar<V> {
  readonly variants: ReadonlyMap<string, { readonly record: RecordValueType<V>; readonly base: number }>;

  constructor(records: readonly RecordValueType<V>[]) {
    const variants = new Map<string, { record: RecordValueType<V>; base: number }>();
    let base = 0;
    for (const record of records) {
      variants.set(record.tag!, { record, base });
      base += record.size;
    }
    super(base, records.map((record) => record.domain).join(" | "));
    this.variants = variants;
  }

  encode(value: V, path: string): number {
    const variant = this.#variantOf(value, path);
    return variant.base + variant.record.encode(value, path);
  }

  #variantOf(value: V, path: string): { readonly record: RecordValueType<V>; readonly base: number } {
    const variant = this.variants.get(value?.type);
    if (variant === undefined)
      throw new OutOfRange(`${path}.type`, value?.type, [...this.variants.keys()].join(" | "));
    return variant;
  }

  protected override copied(value: V, path: string): V {
    return this.#variantOf(value, path).record.taken(value, path);
  }

  protected override order(a: V, b: V): number {
    const [one, other] = [this.#variantOf(a, ""), this.#variantOf(b, "")];
    if (one === other) return one.record.compareValues(a, b);
    const tags = [...this.variants.keys()];
    return tags.indexOf(a.type) - tags.indexOf(b.type);
  }

  protected make(code: number): V {
    for (const { record, base } of this.variants.values()) {
      if (code < base + record.size) return record.decode(code - base);
    }
    throw new RangeError(`no variant has code ${code}`);
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [...this.variants.values()].map(({ record }) => record as Scalar<unknown>);
  }

  print(value: V): string {
    return this.variants.get(value.type)!.record.print(value);
  }

  encoderSource(unit: GeneratedCodeUnit): string {
    const cases = [...this.variants].map(
      ([type, { record, base }]) => `if (type === ${JSON.stringify(type)}) {
        const code = ${unit.encoder(record)}(value);
        return code < 0 ? -1 : ${base} + code;
      }`,
    );
    return `const type = value?.type; ${cases.join(" ")} return -1;`;
  }
}
