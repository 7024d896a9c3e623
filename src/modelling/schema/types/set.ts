/**
 * Sets and bags (multisets) of values. A set over a small domain takes one bit for each possible element. Over a large
 * domain, the model declares a capacity, and the set stores up to that many codes. They are sorted, so that equal sets
 * have equal bits.
 */

import { MATCH_ALL_PATTERN } from "../drafts/access-watcher.ts";
import { registerWatchedSet } from "../drafts/array-queries.ts";
import { isSchemaTypeModePacked } from "../drafts/boundless.ts";
import { requireElementPredicate } from "../drafts/callbacks.ts";
import {
  type AccessTrackingSource,
  type GeneratedCodeUnit,
  throwCapacityExceeded,
} from "../drafts/code-unit.ts";
import {
  bagPrototype,
  createCollectionDraft,
  elementsOfAssignedIterable,
  requireSingleArgument,
  setPrototype,
} from "../drafts/collection.ts";
import type { BitAllocator, BitPosition, PackedAddress } from "../drafts/layout.ts";
import { methodPrologueSource } from "../drafts/surplus.ts";
import { MutablePartType, retargetAddressSource, type Scalar, type ValueSlot } from "../drafts/type.ts";
import { isSameJsonValue } from "../plain/same.ts";
import { floorCapacity } from "./capacity.ts";
import { RecordValueType } from "./record-values.ts";
import type { Elements } from "./set-drafts.ts";
import { checkPatternFieldsSource, checkPatternKindSource, setMatchMethodSource } from "./set-match.ts";
import { createPlainSetDraftMethods, findEqualElement } from "./set-plain.ts";
import { BitSetStorage, type SetStorage, SortedCodeStorage } from "./set-storage.ts";
import { containsInternedJson, InternedWideType, internTypeIfWide, unwrapInternedWideType } from "./wide.ts";

export interface SetTypeOptions {
  /** The most elements the set ever holds; needed where the domain is large. Exceeding it is an error, not a loss. */
  readonly capacity?: number;
}

/** Domains beyond this many elements need a capacity. */
const DENSE = 1024;

/** A set, a set of messages, or a bag. The draft type `D` determines which methods a model sees. */
export class MutableSetType<V, D extends Elements<V>> extends MutablePartType<readonly V[], D> {
  readonly item: Scalar<V>;
  readonly isBag: boolean;
  /** Whether elements hold JSON values. Those whose fields differ only in order have different codes, but are one element. */
  readonly hasJson: boolean;
  /** Whether a body or a property has queried the set's plain data, rather than just received an element. */
  isLookedInto = false;
  readonly #packed: SetStorage | undefined;

  constructor(item: Scalar<V>, { capacity, isBag = false }: SetTypeOptions & { isBag?: boolean }) {
    super();
    this.item = internTypeIfWide(item);
    this.isBag = isBag;
    this.hasJson = containsInternedJson(item);
    this.#packed =
      isSchemaTypeModePacked() && !this.item.isBoundless
        ? chooseStorage(this.item, capacity, isBag)
        : undefined;
  }

  /** How elements are packed. */
  get #storage(): SetStorage {
    if (this.#packed === undefined) throw new TypeError("a set without limits cannot be packed");
    return this.#packed;
  }

  /** The most elements there can be. */
  get capacity(): number {
    return this.#packed?.capacity ?? Infinity;
  }

  get initial(): readonly V[] {
    return [];
  }

  get isVolatile(): boolean {
    return this.item.isVolatile;
  }

  forgotten(value: readonly V[]): readonly V[] {
    const elements = value.map((element) => this.item.forgotten(element));
    return this.from(elements, "");
  }

  allocate(space: BitAllocator): PackedAddress {
    return this.#storage.allocate(space);
  }

  load(words: Int32Array, address: PackedAddress): readonly V[] {
    const codes = this.#storage.codes(words, address);
    return (this.item instanceof InternedWideType ? this.item.sorter.of(codes) : codes).map((code) =>
      this.item.decode(code),
    );
  }

  store(words: Int32Array, address: PackedAddress, value: readonly V[], path: string): void {
    const codes = value.map((element) => this.item.encode(element, path));
    this.#storage.fill(words, address, codes, path);
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    this.#storage.mark(mask, address);
  }

  print(value: readonly V[]): string {
    return `{${value.map((element) => this.item.print(element)).join(", ")}}`;
  }

  /** The bit that says whether the element with `code` is in the set, if it has one of its own. */
  bitOf(address: PackedAddress, code: number): BitPosition | undefined {
    return this.#packed instanceof BitSetStorage ? this.#packed.at(address as BitPosition, code) : undefined;
  }

  /** The storage of the set if it is a sorted list of codes, and `undefined` otherwise. */
  get sparse(): SortedCodeStorage | undefined {
    return this.#packed instanceof SortedCodeStorage ? this.#packed : undefined;
  }

  /** Whether `some`, `every` and the like read all elements before they call the test, which may then change the set. */
  get isReadAtOnce(): boolean {
    return this.#packed === undefined || (this.#packed instanceof BitSetStorage && this.#packed.isShort);
  }

  /** Source of a loop over the different elements in `words`, for drawing a step's parameter from them. */
  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    address: PackedAddress,
    body: (code: string) => string,
  ): string {
    const at = isPosition(address) ? address : (address as { readonly [part: string]: BitPosition });
    if (isPosition(at)) return this.#storage.each(words, String(at.word), String(at.shift), body);
    const o = unit.bind({ count: at.count!.word, codes: at.codes!.word }, "words");
    const b = unit.bind({ count: at.count!.shift, codes: at.codes!.shift }, "shifts");
    if (!this.isBag) return this.#eachSource(unit, body, [words, o, b]);
    // Copies are adjacent, because the codes are sorted.
    const previous = unit.fresh("previous");
    const unlessCopy = (code: string): string =>
      `if (${code} !== ${previous}) { ${previous} = ${code}; ${body(code)} }`;
    return `let ${previous} = -1; ${this.#eachSource(unit, unlessCopy, [words, o, b])}`;
  }

  /** Source of a loop over the codes of the elements, in the order of the domain. By default it is part of a draft. */
  #eachSource(
    unit: GeneratedCodeUnit,
    body: (code: string) => string,
    [words, o, b] = ["w", "this.o", "this.b"],
  ): string {
    const { item } = this;
    if (!(item instanceof InternedWideType)) return this.#storage.each(words, o, b, body);
    // These codes are stored in the order in which the run met their values.
    const sorted = unit.define(
      this.#storage,
      "sorted",
      (name) => `function ${name}(words, o, b) {
        const { sorter } = ${unit.bind(item, "type")}, { given } = sorter;
        let length = 0;
        ${this.#storage.each("words", "o", "b", (code) => `given[length++] = ${code};`)}
        return sorter.sorted(length);
      }`,
    );
    return `for (let i = 0, codes = ${sorted}(${words}, ${o}, ${b}); i < codes.length; i++) {
      const code = codes[i];
      ${body("code")}
    }`;
  }

  accessor(unit: GeneratedCodeUnit): string {
    const storage = this.#storage;
    const decode = (code: string): string => this.item.decoderSource(unit, code);
    const encode = this.hasJson
      ? `${unit.encode(this.item, "given", "value", "this.$path")} const code = this.$held(given);`
      : unit.encode(this.item, "code", "value", "this.$path");
    const each = (body: (code: string) => string): string =>
      `${storage.noteAll(unit.touch)} ${this.#eachSource(unit, body)}`;
    const isWatched =
      unit.watcher !== undefined && unwrapInternedWideType(this.item) instanceof RecordValueType;
    const watch = (statement: string): string => (isWatched ? statement : "");
    const all = isWatched ? `this.$watcher.match(${unit.bind(MATCH_ALL_PATTERN, "allElements")});` : "";
    const values = (): string =>
      `const values = []; ${each((code) => `values.push(${decode(code)});`)} return values;`;
    const isAsked = (sought = true): string =>
      `if (typeof test !== "function" || (checks.names && test.length > 1)) ${unit.bind(requireElementPredicate, "requireTest")}(test, this.$path);
      ${watch(`this.$watcher.test(test, ${sought});`)}`;
    return unit.define(
      this,
      "set",
      (name) => `class ${name}$Class {
        constructor(path, address) {
          const { word, shift, count, codes } = address;
          hide(this, "$path", path);
          hide(this, "o", word === undefined ? { count: count.word, codes: codes.word } : word);
          hide(this, "b", word === undefined ? { count: count.shift, codes: codes.shift } : shift);
          ${watch(`hide(this, "$watcher", watcher.setAt(path));`)}
          ${isWatched ? `${unit.bind(registerWatchedSet, "registerWatchedSet")}(this);` : ""}
          seal(this);
        }
        get size() { ${all} ${storage.noteAll(unit.touch)} ${storage.size} }
        has(value) { ${oneElementSource(unit, "has")} ${encode} ${watch("if (this.$watcher.has(code)) return true;")} ${storage.has(unit)} }
        some${methodPrologueSource(unit, "some")} ${isAsked()} ${each((code) => `if (test(${decode(code)})) return true;`)} return false; }
        every${methodPrologueSource(unit, "every")} ${isAsked(false)} ${each((code) => `if (!test(${decode(code)})) return false;`)} return true; }
        find${methodPrologueSource(unit, "find")} ${isAsked()} ${each((code) => `{ const value = ${decode(code)}; if (test(value)) return value; }`)} return undefined; }
        count${methodPrologueSource(unit, "count")} ${isAsked()} let count = 0; ${each((code) => `if (test(${decode(code)})) count++;`)} return count; }
        match(fields) {
          ${oneElementSource(unit, "match")} ${checkPatternKindSource(unit)} ${watch("this.$watcher.match(fields);")}
          ${setMatchMethodSource(unit, this.item, { storage, each })}
        }
        $checkNames(fields) { ${checkPatternFieldsSource(unit, this.item)} }
        ${this.hasJson ? this.#heldSource(unit) : ""}
        values${methodPrologueSource(unit, "values")} ${all} ${values()} }
        ${isWatched ? `$unwatchedValues() { ${values()} }` : ""}
        ${this.#changesSource(unit, encode)}
      }
      Object.setPrototypeOf(${name}$Class.prototype, ${unit.bind(this.#prototype, "kind")});
      function ${name}(path, address) { return new ${name}$Class(path, address); }`,
    );
  }

  /** Source of a method that gives the code of the element which equals a value as data; else the value's own code. */
  #heldSource(unit: GeneratedCodeUnit): string {
    const decode = (code: string): string => this.item.decoderSource(unit, code);
    const test = (code: string): string =>
      `if (${unit.bind(isSameJsonValue, "isSameJsonValue")}(${decode(code)}, sought)) return ${code};`;
    // Each access to a sorted list is noted as one to all of it anyway.
    return `$held(given) {
      const sought = ${decode("given")};
      if (typeof sought !== "object") return given;
      ${this.sparse ? "" : this.#storage.noteAll(unit.touch)}
      ${this.#eachSource(unit, test)}
      return given;
    }`;
  }

  get #prototype(): object {
    return this.isBag ? bagPrototype : setPrototype;
  }

  /** Source of the methods that change the set. `encode` declares the `code` of `value`. */
  #changesSource(unit: GeneratedCodeUnit, encode: string): string {
    const storage = this.#storage;
    const note = (note: AccessTrackingSource): string => storage.noteCode(note);
    const isDense = storage instanceof BitSetStorage;
    const one = (method: string): string => oneElementSource(unit, method);
    const add = unit.writes({
      prepare: encode,
      note,
      write: storage.add,
      kind: isDense ? "added" : "inserted",
    });
    const refuse = unit.onlyLooks ? "readonly();" : "";
    const own = this.isBag
      ? `take(value) {
          ${one("take")} ${refuse}
          if (!this.has(value)) missing(this.$path, ${unit.bind(this.item, "type")}, value);
          this.$remove(value);
        }`
      : `add(value) { ${one("add")} this.send(value); return this; }
        delete(value) { ${one("delete")} ${refuse} const was = this.has(value); this.$remove(value); return was; }`;
    return `${own}
      send(value) { ${one("send")} ${add} }
      $remove(value) { ${unit.writes({ prepare: encode, note, write: storage.delete, kind: isDense ? "wrote" : "removed" })} }
      clear${methodPrologueSource(unit, "clear")} ${unit.writes({ note: (note) => storage.noteAll(note), write: storage.clear })} }`;
  }

  retargetSource(_unit: GeneratedCodeUnit, draft: string, address?: string): string {
    if (this.sparse === undefined) return `${draft}.o = ${retargetAddressSource(address, "word")};`;
    return `${draft}.o = ${address ? `{ count: ${address}.count.word, codes: ${address}.codes.word }` : "gone"};`;
  }

  plain(slot: ValueSlot<readonly V[]>, path: string): D {
    const set: object = createCollectionDraft(
      createPlainSetDraftMethods(this, slot, path, () => set),
      path,
      this.#prototype,
    );
    return set as D;
  }

  from(given: unknown, path: string): readonly V[] {
    const taken = elementsOfAssignedIterable(given, path).map((element) =>
      this.item.taken(element as V, path),
    );
    const elements = this.hasJson ? taken.map((element) => findEqualElement(taken, element)) : taken;
    elements.sort((a, b) => this.item.compareValues(a, b));
    const isOther = (element: V, i: number): boolean =>
      i === 0 || this.item.compareValues(element, elements[i - 1]!) !== 0;
    const kept = this.isBag ? elements : elements.filter(isOther);
    if (kept.length > this.capacity) throwCapacityExceeded(path, this.capacity);
    return kept;
  }
}

const oneElementSource = (unit: GeneratedCodeUnit, method: string): string =>
  `if (arguments.length > 1) ${unit.bind(requireSingleArgument, "requireOne")}(this.$path, "${method}", arguments);`;

function chooseStorage(item: Scalar<unknown>, capacity: number | undefined, isBag: boolean): SetStorage {
  if (capacity === undefined) {
    if (!isBag && item.size <= DENSE) return new BitSetStorage(item.size);
    const need = isBag ? "a bag" : `a set over ${item.size} values (${item.domain})`;
    throw new RangeError(`${need} needs a capacity: the most elements it ever holds`);
  }
  const sorted = new SortedCodeStorage(item.size, floorCapacity("the capacity", capacity), isBag);
  return !isBag && item.size <= sorted.bits ? new BitSetStorage(item.size) : sorted;
}

function isPosition(address: PackedAddress): address is BitPosition {
  return "word" in (address as object) && typeof (address as BitPosition).word === "number";
}
