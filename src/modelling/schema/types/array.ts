/** Fixed arrays of values, indexed by nodes, a range, or 0 … n−1. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { defineHiddenProperty } from "../drafts/collection.ts";
import type { BitAllocator, BitPosition, PackedAddress } from "../drafts/layout.ts";
import { retargetUnpackedArraySource, throwArrayLengthChanged } from "../drafts/open-arrays.ts";
import { PackedCodes } from "../drafts/packed-codes.ts";
import { methodPrologueSource, rejectExtraArguments } from "../drafts/surplus.ts";
import { MutablePartType, retargetAddressSource, type Scalar, type ValueSlot } from "../drafts/type.ts";
import {
  assignedArrayElements,
  defineDraftElements,
  elementPath,
  emptyScalarArrayDraft,
  forbidOffsetArrayIteration,
  printElements,
} from "./array-elements.ts";
import { EnumerationType, FlagType, OptionType, RangeType } from "./values.ts";
import { internTypeIfWide } from "./wide.ts";

/** The most elements of an open array, since each is compared with its old value after every body. */
const MAX_OPEN = 64;

/** The draft of an array of values: `s.votes.get(n)`, `s.votes.set(n, "yes")`. */
export interface Cells<V> extends Iterable<V> {
  [index: number]: V;
  get(index: number): V;
  set(index: number, value: V): void;
  /** All elements, in the order of their indices. */
  values(): V[];
}

/** An array of values, packed one after another. */
export class MutableScalarArrayType<V> extends MutablePartType<readonly V[], Cells<V>> {
  readonly index: RangeType;
  readonly item: Scalar<V>;
  readonly #run: PackedCodes;

  constructor(index: RangeType, item: Scalar<V>) {
    super();
    this.index = index;
    this.item = internTypeIfWide(item);
    this.#run = new PackedCodes(index.size, this.item.size);
  }

  get initial(): readonly V[] {
    return Array.from({ length: this.index.size }, () => this.item.initial);
  }

  get isVolatile(): boolean {
    return this.item.isVolatile;
  }

  forgotten(value: readonly V[]): readonly V[] {
    return value.map((item) => this.item.forgotten(item));
  }

  allocate(space: BitAllocator): PackedAddress {
    return this.#run.allocate(space);
  }

  /** The position of the i-th element. */
  positionOf(address: PackedAddress, i: number): BitPosition {
    return this.#run.at(address as BitPosition, i);
  }

  load(words: Int32Array, address: PackedAddress): readonly V[] {
    return Array.from({ length: this.index.size }, (_, i) =>
      this.item.decode(this.#run.read(words, address, i)),
    );
  }

  store(words: Int32Array, address: PackedAddress, value: readonly V[], path: string): void {
    for (const [i, item] of value.entries()) {
      this.#run.write(words, address, i, this.item.encode(item, elementPath(path, this.index, i)));
    }
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    this.#run.mark(mask, address);
  }

  /** Sets the bits of the i-th element in `mask`. */
  markElement(mask: Int32Array, address: PackedAddress, i: number): void {
    this.#run.markAt(mask, address, i);
  }

  print(value: readonly V[]): string {
    return printElements(this.index, value, this.item);
  }

  override opensIn(unit: GeneratedCodeUnit): boolean {
    return unit.opensArrays && this.index.low >= 0 && this.index.size <= MAX_OPEN && isSimple(this.item);
  }

  accessor(unit: GeneratedCodeUnit): string {
    return this.opensIn(unit) ? this.#openAccessor(unit) : this.#methodsAccessor(unit);
  }

  retargetSource(unit: GeneratedCodeUnit, draft: string, address?: string): string {
    const aim = `${draft}.o = ${retargetAddressSource(address, "word")};`;
    // A retired open array keeps its values, and only a later change has to be packed.
    return this.opensIn(unit)
      ? `${aim} ${draft}.old = ${draft}.cells.slice(0, ${draft}.old.length); ${retargetUnpackedArraySource(draft, address)}`
      : aim;
  }

  /** The accessor that gives bodies an ordinary array of decoded values; see `open-arrays.ts`. */
  #openAccessor(unit: GeneratedCodeUnit): string {
    const run = this.#run;
    const first = this.index.low;
    const codes = Array.from({ length: this.index.size }, (_, i) => i);
    const index = unit.bind(this.index, "index");
    const position = unit.encode(this.index, "i", "index", 'path + ".index"');
    const encode = unit.encode(
      this.item,
      "code",
      "value",
      `${unit.bind(elementPath, "elementPath")}(path, ${index}, i)`,
    );
    const length = first + this.index.size;
    return unit.define(
      this,
      "cells",
      (name) => `class ${name}$Cells {
        constructor(path, { word, shift }) {
          this.path = path;
          this.o = word;
          this.b = shift;
          this.isGiven = false;
          this.isFresh = this.isRetired = false;
          this.old = [${new Array(length).fill("undefined")}];
          const cells = this.cells = [...this.old];
          opened.watch(path, cells);
          hide(cells, "$path", path);
          ${unit.bind(forbidOffsetArrayIteration, "hideIteration")}(cells, ${index});
          hide(cells, "get", function ${methodPrologueSource(unit, "get", "path")} ${position} return cells[i + ${first}]; });
          hide(cells, "set", function ${methodPrologueSource(unit, "set", "path")} ${unit.writes({ prepare: `${position} ${encode}`, note: () => "", write: `cells[i + ${first}] = value;` })} });
          hide(cells, "values", function ${methodPrologueSource(unit, "values", "path")} return cells.slice(${first}); });
        }
        fill() {
          const { cells, old } = this;
          ${codes.map((i) => `cells[${first + i}] = old[${first + i}] = ${this.item.decoderSource(unit, run.readSource("w", "this.o", "this.b", String(i)))};`).join("\n")}
        }
        pack() {
          const { cells, old } = this;
          if (cells.length !== ${length}) ${unit.bind(throwArrayLengthChanged, "refuseLength")}(this.path, cells, ${length});
          ${Array.from({ length: first }, (_, at) => `if (cells[${at}] !== undefined) refuse(${index}, ${at}, this.path + ".index");`).join("\n")}
          ${codes.map((i) => `if (cells[${first + i}] !== old[${first + i}]) { this.put(${i}, cells[${first + i}]); cells[${first + i}] = old[${first + i}]; }`).join("\n")}
        }
        put(i, value) {
          const { path } = this;
          ${unit.writes({ prepare: encode, note: () => "", write: run.writeSource("this.o", "this.b", "i", "code") })}
        }
        note() { ${run.noteAllSource(unit.touch, "this.o", "this.b")} }
        assign(values) { for (let i = 0; i < ${this.index.size}; i++) this.cells[${first} + i] = values[i]; }
      }
      function ${name}(path, address) { return new ${name}$Cells(path, address); }`,
    );
  }

  #methodsAccessor(unit: GeneratedCodeUnit): string {
    const position = unit.encode(this.index, "i", "index", 'this.$path + ".index"');
    const path = `${unit.bind(elementPath, "elementPath")}(this.$path, ${unit.bind(this.index, "index")}, i)`;
    const run = this.#run;
    return unit.define(this, "cells", (name) => {
      const read = run.readSource("w", "this.o", "this.b", "i");
      const index = unit.bind(this.index, "index");
      const elements = this.index
        .values()
        .map(
          (i) =>
            `{ get() { ${unit.noteIndexing} return this.get(${i}); }, set(value) { this.set(${i}, value); }, enumerable: true }`,
        );
      return `const ${name}$methods = {
        get${methodPrologueSource(unit, "get")}
          ${position}
          ${run.noteSource(unit.touch, "this.o", "this.b", "i")}
          return ${this.item.decoderSource(unit, read)};
        },
        set${methodPrologueSource(unit, "set")}
          ${unit.writes({
            prepare: `${position} ${unit.encode(this.item, "code", "value", path)}`,
            note: (note) => run.noteSource(note, "this.o", "this.b", "i"),
            write: run.writeSource("this.o", "this.b", "i", "code"),
          })}
        },
        values${methodPrologueSource(unit, "values")}
          const values = [];
          for (let i = 0; i < ${this.index.size}; i++) {
            ${run.noteSource(unit.touch, "this.o", "this.b", "i")}
            values.push(${this.item.decoderSource(unit, read)});
          }
          return values;
        },
      };
      const ${name}$elements = [${elements.join(", ")}];
      function ${name}(path, { word, shift }) {
        const cells = ${unit.bind(emptyScalarArrayDraft, "newCells")}(${index});
        hide(cells, "$path", path); hide(cells, "o", word); hide(cells, "b", shift);
        for (const name in ${name}$methods) hide(cells, name, ${name}$methods[name]);
        ${unit.bind(defineDraftElements, "showElements")}(cells, ${index}, ${name}$elements);
        return cells;
      }`;
    });
  }

  plain(slot: ValueSlot<readonly V[]>, path: string): Cells<V> {
    const methods = {
      get: (index: number) => slot.get()[this.index.encode(index, `${path}.index`)]!,
      set: (index: number, value: V) => {
        const i = this.index.encode(index, `${path}.index`);
        slot.set(slot.get().with(i, this.item.taken(value, elementPath(path, this.index, i))));
      },
      values: () => [...slot.get()],
    };
    const cells = emptyScalarArrayDraft(this.index);
    defineHiddenProperty(cells, "$path", path);
    for (const name of ["get", "set", "values"] as const)
      defineHiddenProperty(cells, name, rejectExtraArguments<never[], unknown>(path, name, methods[name]));
    const elements = this.index.values().map((i) => ({
      get: () => methods.get(i),
      set: (value: V) => methods.set(i, value),
      enumerable: true,
    }));
    defineDraftElements(cells, this.index, elements);
    return cells as unknown as Cells<V>;
  }

  from(given: unknown, path: string): readonly V[] {
    return assignedArrayElements(this.index, given, path).map((item, i) =>
      this.item.taken(item as V, elementPath(path, this.index, i)),
    );
  }
}

/** Whether the values are primitives. A body could change an object after putting it into the state. */
function isSimple(type: Scalar<unknown>): boolean {
  return (
    type instanceof RangeType ||
    type instanceof EnumerationType ||
    type instanceof FlagType ||
    (type instanceof OptionType && isSimple(type.some))
  );
}
