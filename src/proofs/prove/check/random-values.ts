/**
 * Random values of a model's real types. Defects hide at ties, at ends and at the numbers in the code, so those come far more
 * often than an even choice would give them.
 */

import type { Random } from "../../../base/random.ts";
import { runDiscardingModelReports } from "../../../modelling/schema/drafts/alarm.ts";
import {
  type AnySchemaType,
  assignedPlainValue,
  type Scalar,
} from "../../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../../modelling/schema/types/array.ts";
import { MutableListType } from "../../../modelling/schema/types/list.ts";
import { MutableRecordType } from "../../../modelling/schema/types/record.ts";
import { RecordValueType, VariantType } from "../../../modelling/schema/types/record-values.ts";
import { MutableNestedArrayType } from "../../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../../modelling/schema/types/set.ts";
import { SubsetType } from "../../../modelling/schema/types/subset.ts";
import { OptionType, RangeType, SequenceType } from "../../../modelling/schema/types/values.ts";
import { unwrapInternedWideType } from "../../../modelling/schema/types/wide.ts";
import { spendOneWorkStep, spendWorkSteps } from "../logic/work.ts";

/** A loop up to a larger number may take long, so a list or set gets more items only if the code has that number. */
const MAX_ITEMS = 70;
export const MAX_RANDOM_LIST_LENGTH = 2000;

const MAX_RECENT = 6;

export class RandomValues {
  readonly #random: Random;
  readonly #notable: readonly number[];
  /** The lengths that a list may get beyond the usual ones. */
  readonly #lengths: readonly number[];
  readonly #arrays: readonly (readonly number[])[];
  #recent: unknown[] = [];
  /** The latest compound values of each type. */
  readonly #earlier = new Map<AnySchemaType, unknown>();

  /** @param constants those of the code, and the bounds */
  constructor(random: Random, constants: readonly (number | readonly number[])[]) {
    this.#random = random;
    this.#notable = constants.filter((one) => typeof one === "number");
    this.#lengths = this.#notable.filter((one) => MAX_ITEMS <= one && one <= MAX_RANDOM_LIST_LENGTH);
    this.#arrays = constants.filter((one) => typeof one !== "number");
  }

  /** Makes the next numbers often equal to those in some data. */
  near(data: unknown): void {
    const numbers = numbersIn(data);
    this.#recent =
      numbers.length === 0 ? [] : Array.from({ length: MAX_RECENT }, () => this.#random.pick(numbers));
  }

  number(low: number, high: number): number {
    const random = this.#random;
    const sources = [
      () => random.pick(this.#recent),
      () => random.pick(this.#recent),
      () => random.pick(this.#notable),
      () => random.pick(this.#notable) + random.pick([-1, 1]),
      () => random.pick([low, low, low + 1, high - 1, high, high]),
      () => low + random.below(Math.min(high - low + 1, random.oneIn(4) ? Infinity : MAX_ITEMS)),
    ];
    for (;;) {
      const number = random.pick(sources)();
      if (typeof number !== "number" || !(low <= number && number <= high)) continue;
      this.#recent = [number, ...this.#recent.slice(0, MAX_RECENT - 1)];
      return number;
    }
  }

  #length(least: number, most: number): number {
    const long = this.#lengths.filter((one) => one <= most);
    if (long.length > 0 && this.#random.oneIn(8))
      return Math.max(least, Math.min(Math.floor(most), this.#random.pick(long) + this.#random.below(2)));
    const limit = Math.max(least, Math.min(Math.floor(most), MAX_ITEMS));
    return this.#random.oneIn(4) ? this.number(least, limit) : Math.min(limit, least + this.#random.below(4));
  }

  /** Data that the type takes. The elements of a set may repeat, and come in any order. */
  of(given: AnySchemaType): unknown {
    spendOneWorkStep();
    const type = unwrapInternedWideType(given);
    if (type instanceof RangeType) return this.number(type.low, type.high);
    const isRepeated = this.#earlier.has(type) && this.#random.oneIn(5);
    if (!isRepeated) this.#earlier.set(type, this.#fromCode(type) ?? this.#fresh(type));
    return this.#earlier.get(type);
  }

  /** Data in which each number is the least or the greatest, and each list or set is empty or longer than a number in the code. */
  extreme(given: AnySchemaType): unknown {
    const type = unwrapInternedWideType(given);
    const random = this.#random;
    if (type instanceof MutableRecordType)
      return Object.fromEntries(type.fields.map(([name, field]) => [name, this.extreme(field)]));
    if (type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType) {
      const items = [this.extreme(itemOf(type)), this.extreme(itemOf(type))];
      spendWorkSteps(type.index.size * numbersIn(items).length);
      return Array.from({ length: type.index.size }, () => random.pick(items));
    }
    if (random.oneIn(2)) return type.initial;
    if (type instanceof RangeType) return type.high;
    const long = Math.max(...this.#notable.filter((one) => one <= MAX_RANDOM_LIST_LENGTH)) + random.below(2);
    if (type instanceof MutableListType || type instanceof SequenceType)
      return Array.from({ length: Math.min(long, type.max) }, () => this.of(type.item));
    if (!(type instanceof MutableSetType)) return this.of(type);
    const item = unwrapInternedWideType(type.item) as Scalar<unknown>;
    const length = Math.min(long, type.capacity, type.isBag ? Infinity : item.size);
    return Array.from({ length }, (_, code) => item.decode(code % item.size));
  }

  /** Now and then, an array of the code that the type takes, or all of it but one item. */
  #fromCode(type: AnySchemaType): unknown {
    const random = this.#random;
    const isListed = [MutableSetType, MutableListType, SequenceType, SubsetType, MutableScalarArrayType].some(
      (kind) => type instanceof kind,
    );
    if (!isListed || this.#arrays.length === 0 || !random.oneIn(4)) return undefined;
    const array = random.pick(this.#arrays);
    this.#recent = [...array];
    const items = random.oneIn(2) ? array : array.toSpliced(random.below(array.length), 1);
    try {
      return runDiscardingModelReports(() => assignedPlainValue(type, items, ""));
    } catch {
      return undefined;
    }
  }

  #fresh(type: AnySchemaType): unknown {
    const many = (item: AnySchemaType, length: number): unknown[] =>
      Array.from({ length }, () => this.of(item));
    if (type instanceof MutableRecordType || type instanceof RecordValueType) {
      const fields = type.fields.map(([name, field]) => [name, this.of(field)]);
      const tag = type instanceof RecordValueType ? type.tag : undefined;
      return Object.fromEntries(tag === undefined ? fields : [["type", tag], ...fields]);
    }
    if (type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType) {
      // With many nodes, a state in which all differ passes no guard.
      const item = itemOf(type);
      const isSparse = this.#random.oneIn(2);
      const usual = this.#random.oneIn(2) ? item.initial : this.of(item);
      const isUsual = (): boolean => isSparse && !this.#random.oneIn(Math.ceil(type.index.size / 2));
      return Array.from({ length: type.index.size }, () => (isUsual() ? usual : this.of(item)));
    }
    if (type instanceof MutableListType || type instanceof SequenceType)
      return many(type.item, this.#length(0, type.max));
    if (type instanceof MutableSetType) {
      const isDense = !type.isBag && type.item.size <= MAX_ITEMS && this.#random.oneIn(3);
      return isDense
        ? this.#some(type.item, this.number(0, Math.min(type.item.size, roomOf(type))))
        : many(type.item, this.#length(0, Math.min(16, roomOf(type))));
    }
    if (type instanceof SubsetType) return this.#some(type.of, this.#length(type.atLeast, type.atMost));
    if (type instanceof OptionType) return this.#random.oneIn(3) ? null : this.of(type.some);
    if (type instanceof VariantType) return this.of(this.#random.pick(type.inner));
    return (type as Scalar<unknown>).decode(this.number(0, (type as Scalar<unknown>).size - 1));
  }

  /** So many different values. */
  #some(type: Scalar<unknown>, count: number): unknown[] {
    const values = new Set<unknown>();
    for (let tries = 0; values.size < count; tries++)
      values.add(
        tries < 2 * count ? type.taken(this.of(type), "") : type.decode(this.#random.below(type.size)),
      );
    return [...values];
  }

  /** Data that differs from `value` in one small part. */
  changed(given: AnySchemaType, value: unknown): unknown {
    const type = unwrapInternedWideType(given);
    const random = this.#random;
    if (random.oneIn(8)) return this.of(type);
    if ((type instanceof MutableRecordType || type instanceof RecordValueType) && type.fields.length > 0) {
      const [name, field] = random.pick(type.fields);
      return { ...(value as object), [name]: this.changed(field, Reflect.get(value as object, name)) };
    }
    if (type instanceof OptionType && value !== null) return this.changed(type.some, value);
    const hasLength =
      type instanceof MutableListType || type instanceof SequenceType || type instanceof MutableSetType;
    if (!(hasLength || type instanceof MutableScalarArrayType || type instanceof MutableNestedArrayType))
      return this.of(type);
    const items = value as readonly unknown[];
    const item = itemOf(type);
    const hasRoom =
      hasLength && items.length + 1 <= (type instanceof MutableSetType ? roomOf(type) : type.max);
    if (items.length === 0) return hasRoom ? [this.of(item)] : items;
    const at = this.number(0, items.length - 1);
    if (hasLength && random.oneIn(3)) return items.toSpliced(at, 1);
    const other = this.changed(item, items[at]);
    return hasRoom && random.oneIn(2) ? [...items, other] : items.with(at, other);
  }
}

/** A set that is declared outside `system` was built before the check, and so has kept its capacity. */
const roomOf = ({ capacity }: { readonly capacity: number }): number =>
  Math.min(Math.floor(capacity), MAX_ITEMS);

const itemOf = (type: { readonly item: AnySchemaType } | { readonly row: AnySchemaType }): AnySchemaType =>
  "item" in type ? type.item : type.row;

/** Whether the real code may loop long if it gets this data. */
export const hasLargeNumbers = (data: unknown): boolean =>
  numbersIn(data).some((one) => Math.abs(one) > MAX_ITEMS);

/** The numbers in plain data, and the lengths of its arrays. */
function numbersIn(data: unknown, found: number[] = []): number[] {
  if (typeof data === "number") found.push(data);
  if (typeof data !== "object" || data === null) return found;
  if (Array.isArray(data)) found.push(data.length);
  for (const part of Object.values(data)) numbersIn(part, found);
  return found;
}
