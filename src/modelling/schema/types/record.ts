/** Records: named fields, as a place (`s.leader.ballot = 2`) or, where another type holds them, as a value. */

import { recordPendingError } from "../drafts/alarm.ts";
import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { defineHiddenProperty } from "../drafts/collection.ts";
import {
  findUnknownField,
  joinFieldPath,
  noSuchFieldError,
  requireAtMostArguments,
  showValue,
} from "../drafts/errors.ts";
import type { BitAllocator, PackedAddress } from "../drafts/layout.ts";
import { ReplaceablePlainPart } from "../drafts/plain-part.ts";
import {
  type AnySchemaType,
  assignedPlainValue,
  MutablePartType,
  Scalar,
  type ValueCopierCode,
  type ValueSlot,
} from "../drafts/type.ts";
import { type ConstantFields, defineConstantFields } from "../drafts/unknown-names.ts";
import { recordCopier, recordDraftSource, retargetRecordSource } from "./record-draft.ts";
import { RecordValueType } from "./record-values.ts";
import { asScalar, type NodeType, VolatileFieldMarker } from "./values.ts";
import { InternedWideType, internTypeIfWide } from "./wide.ts";

interface RecordOptions {
  readonly isByNode?: boolean;
  readonly areObjects?: boolean;
  readonly nodes?: NodeType | undefined;
  /** Fields that drafts have, but do not list among their keys. */
  readonly unlisted?: readonly string[];
  readonly constants?: ConstantFields;
}

/** The name of the field of the state that counts faults. */
export const FAULT_COUNTS_FIELD = "spent";

export class MutableRecordType<V extends object, D> extends MutablePartType<V, D> {
  readonly fields: readonly (readonly [string, AnySchemaType])[];
  /** Their names. */
  readonly names: readonly string[];
  /** The names that a draft lists as its keys. */
  readonly keys: readonly string[];
  /** Whether each field is the state of one node, and has its name. */
  readonly isByNode: boolean;
  /** Whether the fields are shared objects, which take no steps themselves. */
  readonly areObjects: boolean;
  /** The ids that the fields belong to, in order, if there are any. */
  readonly nodes: NodeType | undefined;
  readonly #volatile: ReadonlySet<string>;
  readonly #constants: ConstantFields;
  #value: RecordValueType<V> | undefined;

  constructor(
    fields: { readonly [name: string]: AnySchemaType | VolatileFieldMarker<AnySchemaType> },
    { isByNode = false, areObjects = false, nodes, unlisted = [], constants = {} }: RecordOptions = {},
  ) {
    super();
    this.isByNode = isByNode;
    this.areObjects = areObjects;
    this.nodes = nodes;
    this.#constants = constants;
    const entries = Object.entries(fields);
    if (nodes && (entries.length !== nodes.size || entries.some(([, type]) => type !== entries[0]![1])))
      throw new RangeError(`there must be one field for each of ${nodes.domain}, all of the same type`);
    for (const [name] of entries) {
      if (!/^[a-z_]\w*$/i.test(name) || name in Object.prototype)
        throw new RangeError(`${JSON.stringify(name)} is not a name for a field`);
    }
    this.fields = entries.map(([name, field]) => [
      name,
      field instanceof VolatileFieldMarker ? field.type : field,
    ]);
    for (const [name, type] of this.fields) {
      if (!(type instanceof Scalar || type instanceof MutablePartType))
        throw new TypeError(`field ${name} has no type: write range(0, 9), flag(), set(…)`);
    }
    this.fields = this.fields.map(([name, type]) => [
      name,
      type instanceof Scalar ? internTypeIfWide(type) : type,
    ]);
    this.names = entries.map(([name]) => name);
    this.keys = this.names.filter((name) => !unlisted.includes(name));
    this.#volatile = new Set(
      entries.filter(([, field]) => field instanceof VolatileFieldMarker).map(([name]) => name),
    );
  }

  /** Whether some field is lost in a crash, at any depth. */
  get isVolatile(): boolean {
    return this.#volatile.size > 0 || this.fields.some(([, type]) => type.isVolatile);
  }

  /** Whether a crash loses a whole field. */
  isVolatileField(name: string): boolean {
    return this.#volatile.has(name);
  }

  /** A record with more fields after these. If {@link FAULT_COUNTS_FIELD} is one of them, it is no key of a draft: no model has declared it. */
  with(
    fields: { readonly [name: string]: AnySchemaType },
    constants?: ConstantFields,
  ): MutableRecordType<V, D> {
    return this.withUnlisted(fields, [FAULT_COUNTS_FIELD], constants);
  }

  /** A record with more fields after these, of which those in `names` are no keys of a draft. */
  withUnlisted(
    fields: { readonly [name: string]: AnySchemaType | VolatileFieldMarker<AnySchemaType> },
    names = Object.keys(fields),
    constants = this.#constants,
  ): MutableRecordType<V, D> {
    const marked = this.fields.map(([name, type]) => [
      name,
      this.#volatile.has(name) ? new VolatileFieldMarker(type) : type,
    ]);
    const unlisted = [
      ...this.names.filter((name) => !this.keys.includes(name)),
      ...names.filter((name) => name in fields),
    ];
    return new MutableRecordType({ ...Object.fromEntries(marked), ...fields }, { unlisted, constants });
  }

  asScalar(): Scalar<V> {
    this.#value ??= new RecordValueType<V>(
      this.fields.map(([name, type]) => [name, asScalar(type instanceof InternedWideType ? type.of : type)]),
      undefined,
      this.#volatile,
    );
    return this.#value;
  }

  /** Whether the values of {@link asScalar} have got another order of fields than it declares. */
  get isReordered(): boolean {
    return this.#value?.isReordered ?? false;
  }

  get initial(): V {
    return Object.fromEntries(this.fields.map(([name, type]) => [name, type.initial])) as V;
  }

  allocate(space: BitAllocator): PackedAddress {
    return Object.fromEntries(this.fields.map(([name, type]) => [name, type.allocate(space)]));
  }

  load(words: Int32Array, address: PackedAddress): V {
    return Object.fromEntries(
      this.fields.map(([name, type]) => [name, type.load(words, fieldAddress(address, name))]),
    ) as V;
  }

  store(words: Int32Array, address: PackedAddress, value: V, path: string): void {
    for (const [name, type] of this.fields) {
      type.store(words, fieldAddress(address, name), value[name as keyof V], joinFieldPath(path, name));
    }
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    for (const [name, type] of this.fields) type.mark(mask, fieldAddress(address, name));
  }

  print(value: V): string {
    return `{${this.fields.map(([name, type]) => `${name}: ${type.print(value[name as keyof V])}`).join(", ")}}`;
  }

  accessor(unit: GeneratedCodeUnit): string {
    return recordDraftSource(unit, this, this.#constants);
  }

  retargetSource(unit: GeneratedCodeUnit, draft: string, address?: string): string {
    return retargetRecordSource(unit, this, draft, address);
  }

  override holdsOpenArrays(unit: GeneratedCodeUnit): boolean {
    return this.fields.some(([, type]) => type instanceof MutablePartType && type.holdsOpenArrays(unit));
  }

  override copier(unit: GeneratedCodeUnit): ValueCopierCode {
    return recordCopier(unit, this);
  }

  plain(slot: ValueSlot<V>, path: string): D {
    const draft = {};
    for (const [name, type] of this.fields) {
      const key = name as keyof V;
      const where = joinFieldPath(path, name);
      const enumerable = this.keys.includes(name);
      const field: ValueSlot<unknown> = {
        get: () => slot.get()[key],
        set: (value) => slot.set({ ...slot.get(), [key]: value }),
      };
      if (type instanceof Scalar) {
        const set = (value: unknown): void => field.set(type.taken(value, where));
        Object.defineProperty(draft, name, { get: field.get, set, enumerable });
      } else {
        const part = new ReplaceablePlainPart(type, field, where);
        const set = (value: unknown): void => part.replace(value);
        Object.defineProperty(draft, name, { get: () => part.draft, set, enumerable });
      }
    }
    defineHiddenProperty(draft, "$path", path);
    if (this.isVolatile) defineHiddenProperty(draft, "$forget", () => slot.set(this.forgotten(slot.get())));
    return Object.preventExtensions(defineConstantFields(draft, this.#constants)) as D;
  }

  from(given: unknown, path: string): V {
    this.checkNames(given, path);
    const values = this.fields.map(([name, type]) => [
      name,
      assignedPlainValue(type, given[name as never], joinFieldPath(path, name)),
    ]);
    return Object.fromEntries(values) as V;
  }

  /** @throws TypeError if `value` is not an object, or has a field that the record lacks */
  checkNames(value: unknown, path: string): asserts value is object {
    if (typeof value !== "object" || value === null)
      throw recordPendingError(
        new TypeError(`${path}: ${showValue(value)} is not a record with ${this.names.join(", ")}`),
      );
    const stray = findUnknownField(value, this.names);
    if (stray !== undefined) throw noSuchFieldError(path, stray, "the record", this.names);
  }

  forgotten(value: V): V {
    const kept = this.fields.map(([name, type]) => {
      const field = value[name as keyof V];
      if (this.#volatile.has(name)) return [name, type.initial];
      return [name, type.isVolatile ? assignedPlainValue(type, type.forgotten(field), name) : field];
    });
    return Object.fromEntries(kept) as V;
  }

  override markVolatile(mask: Int32Array, address: PackedAddress): boolean {
    return this.fields.every(([name, type]) => {
      if (!this.#volatile.has(name))
        return type instanceof Scalar
          ? !type.isVolatile
          : type.markVolatile(mask, fieldAddress(address, name));
      type.mark(mask, fieldAddress(address, name));
      return true;
    });
  }
}

/** A crash: resets the fields of a record in the state that are marked `volatile`, at any depth, to their initial values. */
export function forget(record: object): void;
export function forget(...given: [object]): void {
  const [record] = given;
  requireAtMostArguments(1, given, "forget", "call it once for each record");
  if (!("$forget" in Object(record)))
    throw recordPendingError(new TypeError("forget() takes a record of the state with volatile fields"));
  (record as { $forget(): void }).$forget();
}

export function fieldAddress(address: PackedAddress, name: string): PackedAddress {
  return (address as { readonly [part: string]: PackedAddress })[name]!;
}
