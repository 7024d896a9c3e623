/** Records: named fields, as a place (`s.leader.ballot = 2`) or, where another type holds them, as a value. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { noteError } from "../drafts/alarm.ts";
import { bitsOf, maskOf, type WordMasks } from "../drafts/bits.ts";
import type { CodeUnit } from "../drafts/code-unit.ts";
import { hide } from "../drafts/collection.ts";
import { join, noSuchFieldError, requireAtMost, showValue, strayField } from "../drafts/errors.ts";
import type { Address, Allocator } from "../drafts/layout.ts";
import { PlainPart } from "../drafts/plain-part.ts";
import { SpareDrafts } from "../drafts/replaced-parts.ts";
import { type AnyType, Place, Scalar, type Slot, targetSource, valueFrom } from "../drafts/type.ts";
import { type ConstantFields, recordPrototype, withConstants } from "../drafts/unknown-names.ts";
import { RecordValueType } from "./record-values.ts";
import { asScalar, type NodeType, Volatile } from "./values.ts";
import { storedType, WideType } from "./wide.ts";

interface RecordOptions {
  readonly isByNode?: boolean;
  readonly areObjects?: boolean;
  readonly nodes?: NodeType | undefined;
  /** Fields that drafts have, but do not list among their keys. */
  readonly unlisted?: readonly string[];
  readonly constants?: ConstantFields;
}

/** The name of the field of the state that counts faults. */
export const SPENT = "spent";

export class RecordPlace<V extends object, D> extends Place<V, D> {
  readonly fields: readonly (readonly [string, AnyType])[];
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
    fields: { readonly [name: string]: AnyType | Volatile<AnyType> },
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
    this.fields = entries.map(([name, field]) => [name, field instanceof Volatile ? field.type : field]);
    for (const [name, type] of this.fields) {
      if (!(type instanceof Scalar || type instanceof Place))
        throw new TypeError(`field ${name} has no type: write range(0, 9), flag(), set(…)`);
    }
    this.fields = this.fields.map(([name, type]) => [name, type instanceof Scalar ? storedType(type) : type]);
    this.names = entries.map(([name]) => name);
    this.keys = this.names.filter((name) => !unlisted.includes(name));
    this.#volatile = new Set(entries.filter(([, field]) => field instanceof Volatile).map(([name]) => name));
  }

  /** Whether some field is lost in a crash, at any depth. */
  get isVolatile(): boolean {
    return this.#volatile.size > 0 || this.fields.some(([, type]) => type.isVolatile);
  }

  /** Whether a crash loses a whole field. */
  isVolatileField(name: string): boolean {
    return this.#volatile.has(name);
  }

  /** A record with more fields after these. If {@link SPENT} is one of them, it is no key of a draft: no model has declared it. */
  with(fields: { readonly [name: string]: AnyType }, constants?: ConstantFields): RecordPlace<V, D> {
    return this.withUnlisted(fields, [SPENT], constants);
  }

  /** A record with more fields after these, of which those in `names` are no keys of a draft. */
  withUnlisted(
    fields: { readonly [name: string]: AnyType | Volatile<AnyType> },
    names = Object.keys(fields),
    constants = this.#constants,
  ): RecordPlace<V, D> {
    const marked = this.fields.map(([name, type]) => [
      name,
      this.#volatile.has(name) ? new Volatile(type) : type,
    ]);
    const unlisted = [
      ...this.names.filter((name) => !this.keys.includes(name)),
      ...names.filter((name) => name in fields),
    ];
    return new RecordPlace({ ...Object.fromEntries(marked), ...fields }, { unlisted, constants });
  }

  asScalar(): Scalar<V> {
    this.#value ??= new RecordValueType<V>(
      this.fields.map(([name, type]) => [name, asScalar(type instanceof WideType ? type.of : type)]),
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

  allocate(space: Allocator): Address {
    return Object.fromEntries(this.fields.map(([name, type]) => [name, type.allocate(space)]));
  }

  load(words: Int32Array, address: Address): V {
    return Object.fromEntries(
      this.fields.map(([name, type]) => [name, type.load(words, fieldAddress(address, name))]),
    ) as V;
  }

  store(words: Int32Array, address: Address, value: V, path: string): void {
    for (const [name, type] of this.fields) {
      type.store(words, fieldAddress(address, name), value[name as keyof V], join(path, name));
    }
  }

  mark(mask: Int32Array, address: Address): void {
    for (const [name, type] of this.fields) type.mark(mask, fieldAddress(address, name));
  }

  print(value: V): string {
    return `{${this.fields.map(([name, type]) => `${name}: ${type.print(value[name as keyof V])}`).join(", ")}}`;
  }

  accessor(unit: CodeUnit): string {
    return unit.define(this, "record", (name) => {
      const hidden = this.fields.flatMap(([field, type]) => hiddenSource(unit, field, type));
      const unlisted = this.names.filter((field) => !this.keys.includes(field));
      return `
      const ${name}$own = Object.getOwnPropertyDescriptors({
        ${this.fields.map(([field, type]) => accessorSource(unit, field, type)).join(",\n")}
      });
      const ${name}$hidden = Object.getOwnPropertyDescriptors({
        ${this.isVolatile ? forgetSource(unit, this) : ""}
      });
      for (const name in ${name}$own) ${name}$own[name].configurable = false;
      ${unlisted.map((field) => `${name}$own.${field}.enumerable = false;`).join(" ")}
      for (const name in ${name}$hidden) ${name}$hidden[name].enumerable = false;
      function ${name}$Record(path, address) {
        hide(this, "$path", path);
        ${hidden.map(([part, value]) => `hide(this, "${part}", ${value});`).join("\n")}
        ${this.isVolatile ? `hide(this, "$eraser", new ${unit.bind(Eraser, "Eraser")}(w, ${unit.bind(this, "type")}, address)); hide(this, "own$eraser", this.$eraser);` : ""}
        Object.defineProperties(this, ${name}$hidden);
        Object.defineProperties(this, ${name}$own);
        Object.preventExtensions(${unit.bind(withConstants, "withConstants")}(this, ${unit.bind(this.#constants, "constants")}));
      }
      ${name}$Record.prototype = ${unit.bind(recordPrototype, "recordPrototype")};
      function ${name}(path, address) { return new ${name}$Record(path, address); }`;
    });
  }

  retargetSource(unit: CodeUnit, draft: string, address?: string): string {
    const fields = this.fields.map(([name, type]) =>
      type instanceof Scalar
        ? `${draft}.o$${name} = ${targetSource(address, `${name}.word`)};`
        : `${draft}.a$${name} = ${targetSource(address, name)}; ${type.retargetSource(unit, `${draft}.d$${name}`, address && `${address}.${name}`)}`,
    );
    if (this.isVolatile) fields.push(`${draft}.$eraser = ${address ? `${draft}.own$eraser` : "gone"};`);
    return fields.join(" ");
  }

  plain(slot: Slot<V>, path: string): D {
    const draft = {};
    for (const [name, type] of this.fields) {
      const key = name as keyof V;
      const where = join(path, name);
      const enumerable = this.keys.includes(name);
      const field: Slot<unknown> = {
        get: () => slot.get()[key],
        set: (value) => slot.set({ ...slot.get(), [key]: value }),
      };
      if (type instanceof Scalar) {
        const set = (value: unknown): void => field.set(type.taken(value, where));
        Object.defineProperty(draft, name, { get: field.get, set, enumerable });
      } else {
        const part = new PlainPart(type, field, where);
        const set = (value: unknown): void => part.replace(value);
        Object.defineProperty(draft, name, { get: () => part.draft, set, enumerable });
      }
    }
    hide(draft, "$path", path);
    if (this.isVolatile) hide(draft, "$forget", () => slot.set(this.forgotten(slot.get())));
    return Object.preventExtensions(withConstants(draft, this.#constants)) as D;
  }

  from(given: unknown, path: string): V {
    this.checkNames(given, path);
    const values = this.fields.map(([name, type]) => [
      name,
      valueFrom(type, given[name as never], join(path, name)),
    ]);
    return Object.fromEntries(values) as V;
  }

  /** @throws TypeError if `value` is not an object, or has a field that the record lacks */
  checkNames(value: unknown, path: string): asserts value is object {
    if (typeof value !== "object" || value === null)
      throw noteError(
        new TypeError(`${path}: ${showValue(value)} is not a record with ${this.names.join(", ")}`),
      );
    const stray = strayField(value, this.names);
    if (stray !== undefined) throw noSuchFieldError(path, stray, "the record", this.names);
  }

  forgotten(value: V): V {
    const kept = this.fields.map(([name, type]) => {
      const field = value[name as keyof V];
      if (this.#volatile.has(name)) return [name, type.initial];
      return [name, type.isVolatile ? valueFrom(type, type.forgotten(field), name) : field];
    });
    return Object.fromEntries(kept) as V;
  }

  override markVolatile(mask: Int32Array, address: Address): boolean {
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
  requireAtMost(1, given, "forget", "call it once for each record");
  if (!("$forget" in Object(record)))
    throw noteError(new TypeError("forget() takes a record of the state with volatile fields"));
  (record as { $forget(): void }).$forget();
}

/** Writes the initial values of a record's volatile fields. */
class Eraser {
  /** For each word to write: the mask of the bits to keep, and the bits to set. */
  readonly writes: readonly { word: number; keep: number; bits: number }[];
  /** The words that must be read first, because volatile fields are nested in their values. */
  readonly reads: readonly number[];
  readonly #words: Int32Array;
  readonly #type: RecordPlace<object, unknown>;
  readonly #address: Address;

  constructor(words: Int32Array, type: RecordPlace<object, unknown>, address: Address) {
    const mask = new Int32Array(words.length);
    const initial = new Int32Array(words.length);
    const isFixed = type.markVolatile(mask, address);
    if (!isFixed) type.mark(mask, address);
    type.store(initial, address, type.initial, "");
    this.#words = words;
    this.#type = type;
    this.#address = address;
    this.writes = Array.from(mask, (bits, word) => ({
      word,
      keep: ~bits,
      bits: initial[word]! & bits,
    })).filter(({ keep }) => keep !== -1);
    this.reads = isFixed ? [] : this.writes.map(({ word }) => word);
  }

  erase(): void {
    const [words, type, address] = [this.#words, this.#type, this.#address];
    if (this.reads.length > 0) type.store(words, address, type.forgotten(type.load(words, address)), "");
    else for (const { word, keep, bits } of this.writes) words[word] = (words[word]! & keep) | bits;
  }
}

/** Source of the method `$forget` of a record's draft. */
function forgetSource(unit: CodeUnit, type: AnyType): string {
  // A watcher learns which elements of a set are read only from the set's draft.
  const reads = unit.watcher
    ? `if (this.$eraser.reads.length > 0) ${unit.bind(type, "type")}.from(this, this.$path);`
    : `for (const word of this.$eraser.reads) { ${unit.touch("word", "-1")} }`;
  const writes = unit.writes({
    note: (note) => `for (const { word, keep } of this.$eraser.writes) { ${note("word", "~keep")} }`,
    write: unit.beside("this.$eraser.erase();"),
  });
  return `$forget() { ${reads} ${writes} },`;
}

/** The hidden properties that a draft needs for a field, with the sources of their values. */
function hiddenSource(unit: CodeUnit, field: string, type: AnyType): [name: string, value: string][] {
  if (type instanceof Scalar)
    return [
      [`o$${field}`, `address.${field}.word`],
      [`b$${field}`, `address.${field}.shift`],
    ];
  return [
    [`d$${field}`, `${type.accessor(unit)}(join(path, "${field}"), address.${field})`],
    [`a$${field}`, `address.${field}`],
    [`s$${field}`, "undefined"],
  ];
}

/** Source that gives a body the open array `array`. */
const giveSource = (array: string): string => `if (!${array}.isGiven) opened.give(${array});`;

/** Sources that copy `value` to a field of the draft `owner`. All reads come first, since `value` may hold parts of that field. */
function copySource(
  unit: CodeUnit,
  owner: string,
  [field, type]: readonly [string, AnyType],
  value: string,
): { readonly read: string; readonly write: string } {
  const [given, draft, address] = [unit.fresh("given"), `${owner}.d$${field}`, `${owner}.a$${field}`];
  if (type instanceof Scalar)
    return { read: `const ${given} = ${value};`, write: `${owner}.${field} = ${given};` };
  const place = unit.bind(type, "type");
  if (type instanceof RecordPlace) {
    const copies = type.fields.map((inner) => copySource(unit, draft, inner, `${value}.${inner[0]}`));
    return {
      read: `if (checks.names) ${place}.checkNames(${value}, ${draft}.$path); ${copies.map(({ read }) => read).join(" ")}`,
      write: copies.map(({ write }) => write).join(" "),
    };
  }
  const write = type.opensIn(unit)
    ? `${giveSource(draft)} ${draft}.assign(${given});`
    : unit.beside(`${place}.store(w, ${address}, ${given}, "");`);
  return {
    read: `const ${given} = ${place}.from(${value}, join(${owner}.$path, "${field}"));`,
    write: unit.writes({
      note: (note) =>
        `for (const { word, mask } of ${unit.bind(bitsAt, "bitsAt")}(${place}, ${address}, w.length)) { ${note("word", "mask")} }`,
      write,
    }),
  };
}

const knownBits = new WeakMap<object, WordMasks>();

/** The bits that a place occupies, word by word. */
function bitsAt(type: AnyType, address: Address, words: number): WordMasks {
  return getOrCreate(knownBits, address, () => bitsOf(maskOf({ type, address }, words)));
}

/** Source that replaces a part by `value`, and retires its draft; see `replaced-parts.ts`. */
function replaceSource(unit: CodeUnit, field: string, type: Place<unknown, unknown>): string {
  if (unit.onlyLooks) return "readonly();";
  const { read, write } = copySource(unit, "this", [field, type], "value");
  const spares = `new ${unit.bind(SpareDrafts, "SpareDrafts")}(replaced, ${type.accessor(unit)}, join(this.$path, "${field}"), address)`;
  return `${read}
    const { gone } = replaced, old = this.d$${field}, address = this.a$${field};
    if (address === gone) replaced.interrupt("keepsReplaced");
    const next = this.d$${field} = (this.s$${field} ??= ${spares}).exchange(old);
    ${type.retargetSource(unit, "old")} ${type.retargetSource(unit, "next", "address")}
    ${write}`;
}

function accessorSource(unit: CodeUnit, field: string, type: AnyType): string {
  if (!(type instanceof Scalar)) {
    const get = type.opensIn(unit)
      ? `const array = this.d$${field}; ${giveSource("array")} return array.cells;`
      : `return this.d$${field};`;
    return `get ${field}() { ${get} }, set ${field}(value) { ${replaceSource(unit, field, type)} }`;
  }
  const mask = 2 ** type.bits - 1;
  const [word, shift] = [`this.o$${field}`, `this.b$${field}`];
  return `
    get ${field}() {
      ${unit.touch(word, `${mask} << ${shift}`)}
      return ${type.decoderSource(unit, `((w[${word}] >>> ${shift}) & ${mask})`)};
    },
    set ${field}(value) {
      ${unit.writes({
        prepare: unit.encode(type, "code", "value", `join(this.$path, "${field}")`),
        note: (note) => note(word, `${mask} << ${shift}`),
        write: `w[${word}] = (w[${word}] & ~(${mask} << ${shift})) | (code << ${shift});`,
      })}
    }`;
}

export function fieldAddress(address: Address, name: string): Address {
  return (address as { readonly [part: string]: Address })[name]!;
}
