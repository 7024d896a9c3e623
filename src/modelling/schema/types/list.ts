/** Lists that are changed in place, and FIFO channels made of them. For short immutable sequences see `sequence`. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import {
  createCollectionDraft,
  elementsOfAssignedIterable,
  listPrototype,
  type MutatorResult,
  requireSingleArgument,
} from "../drafts/collection.ts";
import { CapacityExceeded, OutOfRange, requireAtMostArguments } from "../drafts/errors.ts";
import type { BitAllocator, BitPosition, PackedAddress } from "../drafts/layout.ts";
import { PackedCodes } from "../drafts/packed-codes.ts";
import { methodPrologueSource, rejectExtraArguments } from "../drafts/surplus.ts";
import { MutablePartType, retargetAddressSource, type Scalar, type ValueSlot } from "../drafts/type.ts";
import { internTypeIfWide } from "./wide.ts";

/** A list of bounded length. Positions count from 0. */
export interface ListDraft<V> extends Iterable<V> {
  readonly length: number;
  /** A negative position counts from the end, as in an array.  @throws OutOfRange past either end. */
  at(position: number): V;
  /** Appends values, and returns the new length. */
  push(...values: V[]): MutatorResult<number>;
  /** Removes and returns the first value.  @throws OutOfRange when empty. */
  shift(): V;
  /** Keeps the first `length` values. */
  truncate(length: number): void;
  set(position: number, value: V): void;
  values(): V[];
}

/** A channel that neither loses, duplicates nor reorders; faults that do are actions of the model. */
export type Fifo<V> = Omit<ListDraft<V>, "push"> & { send(message: V): void };

export class MutableListType<V, D> extends MutablePartType<readonly V[], D> {
  readonly item: Scalar<V>;
  readonly max: number;
  readonly #length: PackedCodes;
  readonly #items: PackedCodes;

  constructor(item: Scalar<V>, max: number) {
    super();
    this.item = internTypeIfWide(item);
    this.max = max;
    this.#length = new PackedCodes(1, max + 1);
    this.#items = new PackedCodes(max, this.item.size);
  }

  get initial(): readonly V[] {
    return [];
  }

  get isVolatile(): boolean {
    return this.item.isVolatile;
  }

  forgotten(value: readonly V[]): readonly V[] {
    return value.map((item) => this.item.forgotten(item));
  }

  allocate(space: BitAllocator): PackedAddress {
    return { length: this.#length.allocate(space), items: this.#items.allocate(space) };
  }

  load(words: Int32Array, address: PackedAddress): readonly V[] {
    const { length, items } = address as { length: BitPosition; items: BitPosition };
    const count = this.#length.read(words, length, 0);
    return Array.from({ length: count }, (_, i) => this.item.decode(this.#items.read(words, items, i)));
  }

  store(words: Int32Array, address: PackedAddress, value: readonly V[], path: string): void {
    const { length, items } = address as { length: BitPosition; items: BitPosition };
    if (value.length > this.max) throw this.#badLength(path, value.length);
    this.#length.write(words, length, 0, value.length);
    for (let i = 0; i < this.max; i++) {
      const code = i < value.length ? this.item.encode(value[i]!, `${path}[${i}]`) : 0;
      this.#items.write(words, items, i, code);
    }
  }

  /** Source that writes the list at `from` in `words` to `to` in `w`, with the `image` of each code. */
  replaceSource(
    words: string,
    from: PackedAddress,
    to: PackedAddress,
    image: (code: string) => string,
  ): string {
    const [old, fresh] = [from, to] as { length: BitPosition; items: BitPosition }[];
    const place = ({ word, shift }: BitPosition): [string, string] => [String(word), String(shift)];
    const code = `i < length ? ${image(this.#items.readSource(words, ...place(old!.items), "i"))} : 0`;
    return `{
      const length = ${this.#length.readSource(words, ...place(old!.length), "0")};
      ${this.#length.writeSource(...place(fresh!.length), "0", "length")}
      for (let i = 0; i < ${this.max}; i++) {
        const code = ${code};
        ${this.#items.writeSource(...place(fresh!.items), "i", "code")}
      }
    }`;
  }

  /** Source that mixes the `hash` of each item into `sum`. The result depends on their order. */
  sumSource(words: string, address: PackedAddress, hash: (code: string) => string): string {
    const { length, items } = address as { length: BitPosition; items: BitPosition };
    const code = this.#items.readSource(words, String(items.word), String(items.shift), "i");
    return `for (let i = 0, n = ${this.#length.readSource(words, String(length.word), String(length.shift), "0")}; i < n; i++)
      sum = (Math.imul(sum, 31) + ${hash(code)}) | 0;`;
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    const { length, items } = address as { length: BitPosition; items: BitPosition };
    this.#length.mark(mask, length);
    this.#items.mark(mask, items);
  }

  print(value: readonly V[]): string {
    return `[${value.map((item) => this.item.print(item)).join(", ")}]`;
  }

  /** Source of statements that run `body` with the code of the first item in `words`, if there is one. */
  headSource(words: string, address: PackedAddress, body: (code: string) => string): string {
    const { length, items } = address as { length: BitPosition; items: BitPosition };
    const count = this.#length.readSource(words, String(length.word), String(length.shift), "0");
    const first = this.#items.readSource(words, String(items.word), String(items.shift), "0");
    return `if (${count} > 0) { const head = ${first}; ${body("head")} }`;
  }

  accessor(unit: GeneratedCodeUnit): string {
    const { item, max } = this;
    const length = this.#length.readSource("w", "this.lo", "this.lb", "0");
    const read = (i: string): string => this.#items.readSource("w", "this.o", "this.b", i);
    const write = (i: string, code: string): string => this.#items.writeSource("this.o", "this.b", i, code);
    const resize = (n: string): string => this.#length.writeSource("this.lo", "this.lb", "0", n);
    const touchLength = this.#length.noteSource(unit.touch, "this.lo", "this.lb", "0");
    const touchItem = this.#items.noteSource(unit.touch, "this.o", "this.b", "i");
    const writes = (write: string, kind: "updated" | "wrote" = "updated"): string =>
      unit.writes({
        note: (note) =>
          this.#length.noteSource(note, "this.lo", "this.lb", "0") +
          this.#items.noteAllSource(note, "this.o", "this.b"),
        write,
        kind,
      });
    const type = unit.bind(this, "list");
    const isInside = "(i | 0) === i && i >= 0 && i < this.length";
    const check = `if (!(${isInside})) ${type}.outside(this.$path, i, this.length);`;
    const encode = unit.encode(item, "code", "value", 'this.$path + ".item"');
    const truncate = `${type}.checkLength(this.$path, length);
      const n = ${length};
      if (length >= n) return;
      for (let i = length; i < n; i++) { ${write("i", "0")} }
      ${resize("length")}`;
    return unit.define(
      this,
      "list",
      (name) => `class ${name}$Class {
        constructor(path, address) {
          hide(this, "$path", path);
          hide(this, "lo", address.length.word); hide(this, "lb", address.length.shift);
          hide(this, "o", address.items.word); hide(this, "b", address.items.shift);
          seal(this);
        }
        get length() { ${touchLength} return ${length}; }
        at${methodPrologueSource(unit, "at")}
          if (!(${isInside})) i = ${type}.position(this.$path, i, this.length);
          ${touchItem}
          return ${item.decoderSource(unit, read("i"))};
        }
        values${methodPrologueSource(unit, "values")}
          const values = [];
          for (let i = 0, n = this.length; i < n; i++) values.push(this.at(i));
          return values;
        }
        set${methodPrologueSource(unit, "set")}
          const i = index;
          ${writes(`${check} ${encode} ${write("i", "code")}`)}
        }
        push(value) {
          if (arguments.length === 1) return this.$append(value);
          for (let i = 0; i < arguments.length; i++) this.$append(arguments[i]);
          return this.length;
        }
        send(value) {
          if (arguments.length > 1) ${unit.bind(requireSingleArgument, "requireOne")}(this.$path, "send", [...arguments]);
          this.$append(value);
        }
        $append(value) {
          ${writes(`const n = ${length};
          if (n === ${max}) ${type}.full(this.$path);
          ${encode}
          ${write("n", "code")}
          const longer = n + 1; ${resize("longer")}
          return longer;`)}
        }
        shift() {
          if (arguments.length > 0) ${type}.shiftsOne(this.$path, [...arguments]);
          ${writes(`const first = this.at(0), n = ${length};
          for (let i = 0; i + 1 < n; i++) { const moved = ${read("(i + 1)")}; ${write("i", "moved")} }
          const last = n - 1; ${write("last", "0")} ${resize("last")}
          return first;`)}
        }
        truncate${methodPrologueSource(unit, "truncate")}
          if (length === 0) { ${writes(truncate, "wrote")} } else { ${writes(truncate)} }
        }
      }
      Object.setPrototypeOf(${name}$Class.prototype, ${unit.bind(listPrototype, "listPrototype")});
      function ${name}(path, address) { return new ${name}$Class(path, address); }`,
    );
  }

  retargetSource(_unit: GeneratedCodeUnit, draft: string, address?: string): string {
    return `${draft}.lo = ${retargetAddressSource(address, "length.word")}; ${draft}.o = ${retargetAddressSource(address, "items.word")};`;
  }

  plain(slot: ValueSlot<readonly V[]>, path: string): D {
    const check = (i: number): void => {
      if (!(Number.isInteger(i) && i >= 0 && i < slot.get().length)) this.outside(path, i, slot.get().length);
    };
    const item = (value: V): V => this.item.taken(value, `${path}.item`);
    const append = (value: V): void => {
      if (slot.get().length === this.max && !this.item.isBoundless) this.full(path);
      slot.set([...slot.get(), item(value)]);
    };
    const draft: Omit<ListDraft<V> & Fifo<V>, typeof Symbol.iterator> = {
      get length() {
        return slot.get().length;
      },
      at: rejectExtraArguments(path, "at", (i) => slot.get()[this.position(path, i, slot.get().length)]!),
      values: rejectExtraArguments(path, "values", () => [...slot.get()]),
      set: rejectExtraArguments(path, "set", (i, value) => {
        check(i);
        slot.set(slot.get().with(i, item(value)));
      }),
      push: (...values) => {
        for (const value of values) append(value);
        return slot.get().length;
      },
      send: (...given: [V]) => {
        requireSingleArgument(path, "send", given);
        append(given[0]);
      },
      shift: (...given: []) => {
        this.shiftsOne(path, given);
        check(0);
        const first = slot.get()[0]!;
        slot.set(slot.get().slice(1));
        return first;
      },
      truncate: rejectExtraArguments(path, "truncate", (length) => {
        this.checkLength(path, length);
        slot.set(slot.get().slice(0, length));
      }),
    };
    return createCollectionDraft(draft, path, listPrototype) as unknown as D;
  }

  from(given: unknown, path: string): readonly V[] {
    const items = elementsOfAssignedIterable(given, path);
    if (items.length > this.max) throw this.#badLength(path, items.length);
    return items.map((item, i) => this.item.taken(item as V, `${path}[${i}]`));
  }

  /** The position that `at(given)` means.  @throws OutOfRange */
  position(path: string, given: number, length: number): number {
    if (!(Number.isInteger(given) && given >= -length && given < length)) this.outside(path, given, length);
    return given < 0 ? given + length : given;
  }

  /** @throws OutOfRange always: there is no item at `position`. */
  outside(path: string, position: number, length: number): never {
    throw new OutOfRange(`${path} position`, position, length === 0 ? "an empty list" : `0..${length - 1}`);
  }

  /** @throws OutOfRange if `length` is not a natural number. It may exceed the list's length. */
  checkLength(path: string, length: number): void {
    if (!Number.isInteger(length) || length < 0) throw this.#badLength(path, length);
  }

  /** @throws Misread if `shift` got arguments */
  shiftsOne(path: string, given: readonly unknown[]): void {
    requireAtMostArguments(0, given, `${path}.shift`, "it removes the first element");
  }

  /** @throws OutOfRange always: the list has its greatest length. */
  full(path: string): never {
    throw this.#badLength(path, this.max + 1);
  }

  #badLength(path: string, length: number): OutOfRange {
    return new (length > this.max ? CapacityExceeded : OutOfRange)(
      `${path}.length`,
      length,
      `0..${this.max}`,
    );
  }
}
