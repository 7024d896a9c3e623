/** Fixed arrays of places, such as records, sets or other arrays. Their elements are called rows. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { defineHiddenProperty } from "../drafts/collection.ts";
import { guardedDraftArrayOf } from "../drafts/guarded-arrays.ts";
import type { BitAllocator, PackedAddress } from "../drafts/layout.ts";
import { retargetUnpackedArraySource } from "../drafts/open-arrays.ts";
import { ReplaceablePlainPart } from "../drafts/plain-part.ts";
import {
  copierViaPlainValue,
  readAssignedValueSource,
  replacePartSource,
  writeAssignedValueSource,
} from "../drafts/replacement-source.ts";
import { MutablePartType, type ValueCopierCode, type ValueSlot } from "../drafts/type.ts";
import {
  assignedArrayElements,
  belowRangeIndexDescriptors,
  elementPath,
  printElements,
} from "./array-elements.ts";
import type { RangeType } from "./values.ts";

/** The drafts of an array of places. What is assigned to an element is copied there. */
export interface NestedArrayDraft<D> extends ReadonlyArray<D> {
  [index: number]: D;
}

/** An array of places: an ordinary array of their drafts, whose indices are the values of the index type. */
export class MutableNestedArrayType<V, D> extends MutablePartType<readonly V[], NestedArrayDraft<D>> {
  readonly index: RangeType;
  readonly row: MutablePartType<V, D>;

  constructor(index: RangeType, row: MutablePartType<V, D>) {
    super();
    if (index.low < 0) {
      throw new RangeError(
        `an array of records, sets or lists cannot be indexed by ${index.domain}: begin at 0 or above`,
      );
    }
    this.index = index;
    this.row = row;
  }

  get initial(): readonly V[] {
    return Array.from({ length: this.index.size }, () => this.row.initial);
  }

  get isVolatile(): boolean {
    return this.row.isVolatile;
  }

  forgotten(value: readonly V[]): readonly V[] {
    return value.map((row) => this.row.forgotten(row));
  }

  override markVolatile(mask: Int32Array, address: PackedAddress): boolean {
    return (address as readonly PackedAddress[]).every((row) => this.row.markVolatile(mask, row));
  }

  allocate(space: BitAllocator): PackedAddress {
    return Array.from({ length: this.index.size }, () => this.row.allocate(space));
  }

  load(words: Int32Array, address: PackedAddress): readonly V[] {
    return (address as readonly PackedAddress[]).map((row) => this.row.load(words, row));
  }

  store(words: Int32Array, address: PackedAddress, value: readonly V[], path: string): void {
    for (const [i, row] of (address as readonly PackedAddress[]).entries()) {
      this.row.store(words, row, value[i]!, elementPath(path, this.index, i));
    }
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    for (const row of address as readonly PackedAddress[]) this.row.mark(mask, row);
  }

  /** Sets the bits of the i-th element in `mask`. */
  markElement(mask: Int32Array, address: PackedAddress, i: number): void {
    this.row.mark(mask, (address as readonly PackedAddress[])[i]!);
  }

  print(value: readonly V[]): string {
    return printElements(this.index, value, this.row);
  }

  override opensIn(unit: GeneratedCodeUnit): boolean {
    return this.row.opensIn(unit);
  }

  override holdsOpenArrays(unit: GeneratedCodeUnit): boolean {
    return this.row.holdsOpenArrays(unit);
  }

  accessor(unit: GeneratedCodeUnit): string {
    const row = this.row.accessor(unit);
    const place = unit.bind(elementPath, "elementPath");
    const index = unit.bind(this.index, "index");
    const guard = unit.bind(unit.guard, "guard");
    const before = new Array(this.index.low).fill("undefined");
    const rowAt = `${row}(${place}(path, ${index}, i), address[i])`;
    if (this.opensIn(unit))
      return unit.define(
        this,
        "rows",
        (name) => `class ${name}$Rows {
          constructor(path, address) {
            this.path = path;
            this.isGiven = false;
            this.isFresh = this.isRetired = false;
            this.rows = address.map((_, i) => ${rowAt});
            this.cells = ${guard}(path, [${before}].concat(this.rows.map(({ cells }) => cells)));
          }
          fill() { for (const row of this.rows) row.fill(); }
          note() { for (const row of this.rows) row.note(); }
          pack() { for (const row of this.rows) row.pack(); }
          assign(values) { for (let i = 0; i < this.rows.length; i++) this.rows[i].assign(values[i]); }
        }
        function ${name}(path, address) { return new ${name}$Rows(path, address); }`,
      );
    return unit.define(
      this,
      "rows",
      (name) => `function ${name}(path, address) {
        const rows = [${before}];
        for (let i = 0; i < address.length; i++) rows.push(${rowAt});
        const spares = address.map(() => undefined);
        return ${guard}(path, rows, (guarded, at, value) => { ${unit.onlyLooks ? "" : this.#replaceRowSource(unit)} });
      }`,
    );
  }

  /** The statements of an `ArrayElementReplacer`. The array's `path`, `address` and `spares` are in scope. */
  #replaceRowSource(unit: GeneratedCodeUnit): string {
    const replace = replacePartSource(unit, this.row, {
      draft: "guarded.parts[at]",
      address: "addresses[i]",
      path: `${unit.bind(elementPath, "elementPath")}(path, ${unit.bind(this.index, "index")}, i)`,
      spares: "pools[i]",
      install: "guarded.install(at, next);",
    });
    return `const i = at - ${this.index.low}, addresses = address, pools = spares; { ${replace} }`;
  }

  /** Copies a value row by row. */
  override copier(unit: GeneratedCodeUnit): ValueCopierCode {
    if (this.opensIn(unit)) return copierViaPlainValue(unit, this);
    const { low, size } = this.index;
    const path = `${unit.bind(guardedDraftArrayOf, "guardOf")}(draft).path`;
    const checked = `${unit.bind(assignedArrayElements, "rowsFrom")}(${unit.bind(this.index, "index")}, value, ${path})`;
    const row = `draft[i + ${low}]`;
    return {
      take: `const rows = Array.isArray(value) && value.length === ${size} ? value : ${checked}, taken = new Array(${size});
        for (let i = 0; i < ${size}; i++) taken[i] = ${readAssignedValueSource(unit, this.row, "rows[i]", row)};
        return taken;`,
      put: `for (let i = 0; i < ${size}; i++) ${writeAssignedValueSource(unit, this.row, "taken[i]", row, "address[i]")}`,
    };
  }

  retargetSource(unit: GeneratedCodeUnit, draft: string, address?: string): string {
    const i = unit.fresh("i");
    const isOpen = this.opensIn(unit);
    const row = isOpen ? `${draft}.rows[${i}]` : `${draft}[${i} + ${this.index.low}]`;
    return `for (let ${i} = 0; ${i} < ${this.index.size}; ${i}++) { ${this.row.retargetSource(unit, row, address && `${address}[${i}]`)} }
      ${isOpen ? retargetUnpackedArraySource(draft, address) : `${unit.bind(guardedDraftArrayOf, "guardOf")}(${draft}).isRetired = ${address === undefined};`}`;
  }

  plain(slot: ValueSlot<readonly V[]>, path: string): NestedArrayDraft<D> {
    const rows: D[] = [];
    defineHiddenProperty(rows, "$path", path);
    for (const [i, place] of belowRangeIndexDescriptors(rows, this.index).entries())
      Object.defineProperty(rows, i, place);
    for (const [i, at] of this.index.values().entries()) {
      const row = { get: () => slot.get()[i]!, set: (value: V) => slot.set(slot.get().with(i, value)) };
      const part = new ReplaceablePlainPart(this.row, row, elementPath(path, this.index, i));
      const set = (value: unknown): void => part.replace(value);
      Object.defineProperty(rows, at, { get: () => part.draft, set, enumerable: true });
    }
    return Object.preventExtensions(rows);
  }

  from(given: unknown, path: string): readonly V[] {
    return assignedArrayElements(this.index, given, path).map((row, i) =>
      this.row.from(row, elementPath(path, this.index, i)),
    );
  }
}
