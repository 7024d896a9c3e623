/**
 * Sets and bags (multisets) of values. A set over a small domain takes one bit for each possible element. Over a large
 * domain, the model declares a capacity, and the set stores up to that many codes. They are sorted, so that equal sets
 * have equal bits.
 */

import { noted } from "../drafts/alarm.ts";
import {
  asCollection,
  bagPrototype,
  elementsFrom,
  requireOneElement,
  setPrototype,
} from "../drafts/collection.ts";
import type { Address, Allocator, Position } from "../drafts/layout.ts";
import { Place, type Scalar, type Slot, targetSource } from "../drafts/type.ts";
import { missing, type Note, overflow, type Unit, unmatched } from "../drafts/unit.ts";
import { LongList, partitionPoint, spliced } from "../plain/long-list.ts";
import { RecordValueType } from "./record-values.ts";
import type { Elements } from "./set-drafts.ts";
import { Bits, SortedCodes, type Storage } from "./set-storage.ts";
import { stored, unwrapped, WideType } from "./wide.ts";

export interface SetOptions {
  /** The most elements the set ever holds; needed where the domain is large. Exceeding it is an error, not a loss. */
  readonly capacity?: number;
}

/** Domains beyond this many elements need a capacity. */
const DENSE = 1024;

/** A set, a set of messages, or a bag. The draft type `D` determines which methods a model sees. */
export class SetPlace<V, D extends Elements<V>> extends Place<readonly V[], D> {
  readonly item: Scalar<V>;
  readonly isBag: boolean;
  /** Whether a body or a property has queried the set's plain data, rather than just received an element. */
  isLookedInto = false;
  readonly #packed: Storage | undefined;

  constructor(item: Scalar<V>, { capacity, isBag = false }: SetOptions & { isBag?: boolean }) {
    super();
    this.item = stored(item);
    this.isBag = isBag;
    this.#packed = this.item.isBoundless ? undefined : chooseStorage(this.item, capacity, isBag);
  }

  /** How elements are packed. */
  get #storage(): Storage {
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

  allocate(space: Allocator): Address {
    return this.#storage.allocate(space);
  }

  load(words: Int32Array, address: Address): readonly V[] {
    const codes = this.#storage.codes(words, address);
    return (this.item instanceof WideType ? this.item.sorter.of(codes) : codes).map((code) =>
      this.item.decode(code),
    );
  }

  store(words: Int32Array, address: Address, value: readonly V[], path: string): void {
    const codes = value.map((element) => this.item.encode(element, path));
    this.#storage.fill(words, address, codes, path);
  }

  mark(mask: Int32Array, address: Address): void {
    this.#storage.mark(mask, address);
  }

  print(value: readonly V[]): string {
    return `{${value.map((element) => this.item.print(element)).join(", ")}}`;
  }

  /** The bit that says whether the element with `code` is in the set, if it has one of its own. */
  bitOf(address: Address, code: number): Position | undefined {
    return this.#packed instanceof Bits ? this.#packed.at(address as Position, code) : undefined;
  }

  /** The storage of the set if it is a sorted list of codes, and `undefined` otherwise. */
  get sparse(): SortedCodes | undefined {
    return this.#packed instanceof SortedCodes ? this.#packed : undefined;
  }

  /** Whether `some`, `every` and the like read all elements before they call the test, which may then change the set. */
  get isReadAtOnce(): boolean {
    return this.#packed === undefined || (this.#packed instanceof Bits && this.#packed.isShort);
  }

  /** Source of a loop over the different elements in `words`, for drawing a step's parameter from them. */
  loopSource(unit: Unit, words: string, address: Address, body: (code: string) => string): string {
    const at = isPosition(address) ? address : (address as { readonly [part: string]: Position });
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
  #eachSource(unit: Unit, body: (code: string) => string, [words, o, b] = ["w", "this.o", "this.b"]): string {
    const { item } = this;
    if (!(item instanceof WideType)) return this.#storage.each(words, o, b, body);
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

  accessor(unit: Unit): string {
    const storage = this.#storage;
    const decode = (code: string): string => this.item.decoderSource(unit, code);
    const encode = unit.encode(this.item, "code", "value", "this.$path");
    const each = (body: (code: string) => string): string =>
      `${storage.noteAll(unit.touch)} ${this.#eachSource(unit, body)}`;
    const isWatched = unit.watcher !== undefined && unwrapped(this.item) instanceof RecordValueType;
    const watch = (statement: string): string => (isWatched ? statement : "");
    const all = watch("this.$watcher.match({});");
    const isAsked = (sought = true): string =>
      `if (typeof test !== "function") ${unit.bind(asked, "asked")}(test, this.$path);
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
          seal(this);
        }
        get size() { ${all} ${storage.noteAll(unit.touch)} ${storage.size} }
        has(value) { ${oneElementSource(unit, "has")} ${encode} ${watch("if (this.$watcher.has(code)) return true;")} ${storage.has(unit)} }
        some(test) { ${isAsked()} ${each((code) => `if (test(${decode(code)})) return true;`)} return false; }
        every(test) { ${isAsked(false)} ${each((code) => `if (!test(${decode(code)})) return false;`)} return true; }
        find(test) { ${isAsked()} ${each((code) => `{ const value = ${decode(code)}; if (test(value)) return value; }`)} return undefined; }
        count(test) { ${isAsked()} let count = 0; ${each((code) => `if (test(${decode(code)})) count++;`)} return count; }
        match(fields) { ${oneElementSource(unit, "match")} ${watch("this.$watcher.match(fields);")} ${this.#matchSource(unit)} }
        $checkNames(fields) { ${this.#checkNamesSource(unit)} }
        values() { ${all} const values = []; ${each((code) => `values.push(${decode(code)});`)} return values; }
        ${this.#changesSource(unit, encode)}
      }
      Object.setPrototypeOf(${name}$Class.prototype, ${unit.bind(this.#prototype, "kind")});
      function ${name}(path, address) { return new ${name}$Class(path, address); }`,
    );
  }

  get #prototype(): object {
    return this.isBag ? bagPrototype : setPrototype;
  }

  /** Source of the methods that change the set. `encode` declares the `code` of `value`. */
  #changesSource(unit: Unit, encode: string): string {
    const storage = this.#storage;
    const note = (note: Note): string => storage.noteCode(note);
    const isDense = storage instanceof Bits;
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
      clear() { ${unit.writes({ note: (note) => storage.noteAll(note), write: storage.clear })} }`;
  }

  retargetSource(_unit: Unit, draft: string, address?: string): string {
    if (this.sparse === undefined) return `${draft}.o = ${targetSource(address, "word")};`;
    return `${draft}.o = ${address ? `{ count: ${address}.count.word, codes: ${address}.codes.word }` : "gone"};`;
  }

  /**
   * Source of `match`. The given leading fields select a range of codes; the others are compared as digits of each
   * code.
   */
  #matchSource(unit: Unit): string {
    const { item } = this;
    if (item instanceof WideType) {
      const type = unit.bind(item, "type");
      const decoded = item.decoderSource(unit, "found");
      const test = (code: string): string =>
        `{ const found = ${code}; const value = ${decoded}; if (${type}.fits(value, pattern)) return value; }`;
      return `const pattern = ${type}.pattern(fields, this.$path);
        ${this.#storage.noteAll(unit.touch)} ${this.#eachSource(unit, test)} return undefined;`;
    }
    if (!(item instanceof RecordValueType)) return "unmatched(this.$path);";
    const places = item.fields.map(([name, type], i) => {
      const given = `fields[${JSON.stringify(name)}]`;
      const weight = item.fields.slice(i + 1).reduce((product, [, { size }]) => product * size, 1);
      return { name, type, given, sought: `sought${i}`, weight };
    });
    const encode = places.map(({ name, type, given, sought }) => {
      const path = `join(this.$path, ${JSON.stringify(name)})`;
      return `let ${sought} = -1;
        if (${JSON.stringify(name)} in fields) { ${unit.encode(type, "code", given, path)} ${sought} = code; }`;
    });
    const narrow = places.reduceRight(
      (inner, { sought, weight }) =>
        `if (${sought} >= 0) { low += ${sought} * ${weight}; high = low + ${weight}; ${inner} }`,
      "",
    );
    const others = places.slice(1).map(({ type, sought, weight }) => {
      return `(${sought} < 0 || ((found / ${weight}) | 0) % ${type.size} === ${sought})`;
    });
    const test = (element: string): string =>
      `{ const found = ${element}; if (${others.join(" && ") || "true"}) return ${item.decoderSource(unit, "found")}; }`;
    return `if (checks.names) this.$checkNames(fields);
      ${encode.join(" ")}
      let low = 0, high = ${item.size};
      ${narrow}
      ${this.#storage.noteBetween(unit.touch, "low", "high")}
      ${this.#storage.between("low", "high", test)}
      return undefined;`;
  }

  /** Source that counts the names in a pattern. A mismatch means a wrong name or a draft, so the full check then runs. */
  #checkNamesSource(unit: Unit): string {
    const { item } = this;
    if (!(item instanceof RecordValueType)) return "";
    const isGiven = item.fields.map(([name]) => `(${JSON.stringify(name)} in fields)`);
    const given = [`("type" in fields && fields.type === ${JSON.stringify(item.tag)})`, ...isGiven].join(
      " + ",
    );
    return `let names = 0;
      for (const name in fields) names++;
      if (names !== ${given}) ${unit.bind(item, "type")}.encodePattern(fields, this.$path);`;
  }

  plain(slot: Slot<readonly V[]>, path: string): D {
    const { item } = this;
    const splice = (all: readonly V[], at: number, gone: number, ...come: V[]): readonly V[] =>
      item.isBoundless ? spliced(all, at, gone, ...come) : all.toSpliced(at, gone, ...come);
    const look = (): readonly V[] => {
      this.isLookedInto = true;
      return slot.get();
    };
    /** The position of the first element that is not less than `sought`, and whether it equals `sought`. */
    const placeOf = (sought: V): { readonly at: number; readonly isThere: boolean } => {
      const elements = slot.get();
      const isBefore = (element: V): boolean => item.compareValues(element, sought) < 0;
      const at =
        elements instanceof LongList
          ? elements.count(isBefore)
          : partitionPoint(elements.length, (i) => isBefore(elements[i]!));
      return { at, isThere: at < elements.length && item.compareValues(elements.at(at)!, sought) === 0 };
    };
    const position = (value: V): number => {
      const { at, isThere } = placeOf(item.isTaken(value) ? value : item.taken(value, path));
      return isThere ? at : -1;
    };
    const has = (value: V): boolean => position(value) >= 0;
    const insert = (value: V): void => {
      const element = item.taken(value, path);
      const { at, isThere } = placeOf(element);
      if (isThere && !this.isBag) return;
      const elements = splice(slot.get(), at, 0, element);
      if (elements.length > this.capacity) overflow(path, this.capacity);
      slot.set(elements);
    };
    const remove = (value: V): boolean => {
      const i = position(value);
      if (i < 0 && this.isBag) missing(path, this.item, value);
      if (i >= 0) slot.set(splice(slot.get(), i, 1));
      return i >= 0;
    };
    const one =
      <A, R>(method: string, call: (value: A) => R) =>
      (...given: [A]): R => {
        requireOneElement(path, method, given);
        return call(given[0]);
      };
    const add = (value: V): D => {
      insert(value);
      return set;
    };
    const send = one("send", insert);
    const changes = this.isBag
      ? { send, take: one("take", (value: V) => void remove(value)) }
      : { add: one("add", add), send, delete: one("delete", remove) };
    const draft: Omit<Elements<V>, typeof Symbol.iterator> = {
      get size() {
        return look().length;
      },
      has: one("has", (value: V) => {
        look();
        return has(value);
      }),
      some: (test) => look().some(asked(test, path)),
      every: (test) => look().every(asked(test, path)),
      find: (test) => look().find(asked(test, path)),
      count: (test) => look().filter(asked(test, path)).length,
      match: one("match", (fields: Partial<V>) => {
        if (this.item instanceof WideType) {
          const wide = this.item;
          const pattern = wide.pattern(fields, path);
          return look().find((value) => wide.fits(value, pattern));
        }
        if (!(this.item instanceof RecordValueType)) unmatched(path);
        return look().find(this.item.fits(fields, path) as (value: V) => boolean);
      }),
      values: () => [...look()],
    };
    const whole = Object.assign(draft, changes, { clear: () => slot.set([]) });
    const set = asCollection(whole, path, this.#prototype) as unknown as D;
    return set;
  }

  from(given: unknown, path: string): readonly V[] {
    const elements = elementsFrom(given, path).map((element) => this.item.taken(element as V, path));
    elements.sort((a, b) => this.item.compareValues(a, b));
    const isOther = (element: V, i: number): boolean =>
      i === 0 || this.item.compareValues(element, elements[i - 1]!) !== 0;
    const kept = this.isBag ? elements : elements.filter(isOther);
    if (kept.length > this.capacity) overflow(path, this.capacity);
    return kept;
  }
}

const oneElementSource = (unit: Unit, method: string): string =>
  `if (arguments.length > 1) ${unit.bind(requireOneElement, "requireOne")}(this.$path, "${method}", arguments);`;

/** Wraps a predicate.  @throws TypeError if `test` is not a function; only `match` takes fields */
function asked<V>(test: (value: V) => unknown, path: string): (value: V) => unknown {
  if (typeof test === "function") return (value) => test(value);
  throw noted(
    new TypeError(
      `${path} must be queried with a function, such as (one) => one.x === 1; only match takes fields`,
    ),
  );
}

function chooseStorage(item: Scalar<unknown>, capacity: number | undefined, isBag: boolean): Storage {
  if (capacity === undefined) {
    if (!isBag && item.size <= DENSE) return new Bits(item.size);
    const need = isBag ? "a bag" : `a set over ${item.size} values (${item.domain})`;
    throw new RangeError(`${need} needs a capacity: the most elements it ever holds`);
  }
  const sorted = new SortedCodes(item.size, capacity, isBag);
  return !isBag && item.size <= sorted.bits ? new Bits(item.size) : sorted;
}

function isPosition(address: Address): address is Position {
  return "word" in (address as object) && typeof (address as Position).word === "number";
}
