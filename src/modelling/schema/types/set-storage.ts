/** The two packed representations of a set, a bit set and a sorted list of codes, with the source of their operations. */

import {
  type AccessTrackingSource,
  type GeneratedCodeUnit,
  throwCapacityExceeded,
} from "../drafts/code-unit.ts";
import type { BitAllocator, BitPosition, PackedAddress } from "../drafts/layout.ts";
import { PackedCodes } from "../drafts/packed-codes.ts";

/** How a set's elements are stored. In sources, `code` is the element's code and `this.o`, `this.b` the word and shift. */
export interface SetStorage {
  allocate(space: BitAllocator): PackedAddress;
  codes(words: Int32Array, address: PackedAddress): number[];
  fill(words: Int32Array, address: PackedAddress, codes: readonly number[], path: string): void;
  mark(mask: Int32Array, address: PackedAddress): void;
  /** Source of statements that run `body(code)` for each element by ascending code, a bag's copies one by one. */
  each(words: string, o: string, b: string, body: (code: string) => string): string;
  /** The same for the elements with `low` ≤ code < `high`, two variables in scope. */
  between(low: string, high: string, body: (code: string) => string): string;
  /** Source that records an access to the whole set. */
  noteAll(note: AccessTrackingSource): string;
  /** The same for the codes with `low` ≤ code < `high`, and for `code` alone, if they have bits of their own. */
  noteBetween(note: AccessTrackingSource, low: string, high: string): string;
  noteCode(note: AccessTrackingSource): string;
  /** Source of statements that return the number of elements. */
  size: string;
  /** The most elements there can be. */
  capacity: number;
  has(unit: GeneratedCodeUnit): string;
  add: string;
  delete: string;
  clear: string;
}

const clearBits: AccessTrackingSource = (word, mask) => `w[${word}] &= ~(${mask});`;

/** A set over `universe` codes, one bit each. */
export class BitSetStorage implements SetStorage {
  readonly #universe: number;

  constructor(universe: number) {
    this.#universe = universe;
  }

  get capacity(): number {
    return this.#universe;
  }

  get isShort(): boolean {
    return this.#universe <= 31;
  }

  get #words(): number {
    return this.isShort ? 1 : Math.ceil(this.#universe / 32);
  }

  allocate(space: BitAllocator): PackedAddress {
    return space.take(this.isShort ? this.#universe : this.#words * 32);
  }

  codes(words: Int32Array, address: PackedAddress): number[] {
    const found: number[] = [];
    const { word, shift } = this.at(address as BitPosition, 0);
    for (let code = 0; code < this.#universe; code++)
      if ((words[word + (code >>> 5)]! >>> (shift + (code & 31))) & 1) found.push(code);
    return found;
  }

  fill(words: Int32Array, address: PackedAddress, codes: readonly number[]): void {
    const elements = new Set(codes);
    for (let code = 0; code < this.#universe; code++) {
      const { word, shift } = this.at(address as BitPosition, code);
      words[word] = (words[word]! & ~(1 << shift)) | ((elements.has(code) ? 1 : 0) << shift);
    }
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    for (let code = 0; code < this.#universe; code++) {
      const { word, shift } = this.at(address as BitPosition, code);
      mask[word]! |= 1 << shift;
    }
  }

  each(words: string, o: string, b: string, body: (code: string) => string): string {
    if (this.isShort) {
      return `for (let bits = (${words}[${o}] >>> ${b}) & ${this.#mask}; bits !== 0; bits &= bits - 1) {
        ${body("(31 - Math.clz32(bits & -bits))")}
      }`;
    }
    return `for (let k = 0; k < ${this.#words}; k++) {
      for (let bits = ${words}[${o} + k]; bits !== 0; bits &= bits - 1) {
        ${body("(k * 32 + 31 - Math.clz32(bits & -bits))")}
      }
    }`;
  }

  between(low: string, high: string, body: (code: string) => string): string {
    if (this.isShort) {
      const range = `(-1 >>> (32 - (${high} - ${low}))) << ${low}`;
      return `for (let bits = (w[this.o] >>> this.b) & ${this.#mask} & (${range}); bits !== 0; bits &= bits - 1) {
        ${body("(31 - Math.clz32(bits & -bits))")}
      }`;
    }
    return `for (let k = ${low} >>> 5, last = (${high} - 1) >>> 5; k <= last; k++) {
      let bits = w[this.o + k];
      if (k === ${low} >>> 5) bits &= -1 << ${low};
      if (k === last) bits &= -1 >>> (31 - ((${high} - 1) & 31));
      for (; bits !== 0; bits &= bits - 1) {
        ${body("(k * 32 + 31 - Math.clz32(bits & -bits))")}
      }
    }`;
  }

  noteAll(note: AccessTrackingSource): string {
    if (this.isShort) return note("this.o", `${this.#mask} << this.b`);
    return `for (let k = 0; k < ${this.#words}; k++) { ${note("this.o + k", "-1")} }`;
  }

  noteBetween(note: AccessTrackingSource, low: string, high: string): string {
    if (this.isShort) return note("this.o", `((-1 >>> (32 - (${high} - ${low}))) << ${low}) << this.b`);
    return `for (let k = ${low} >>> 5, last = (${high} - 1) >>> 5; k <= last; k++) {
      let mask = k === ${low} >>> 5 ? -1 << ${low} : -1;
      if (k === last) mask &= -1 >>> (31 - ((${high} - 1) & 31));
      ${note("this.o + k", "mask")}
    }`;
  }

  noteCode(note: AccessTrackingSource): string {
    return this.isShort ? note("this.o", "1 << (this.b + code)") : note("this.o + (code >>> 5)", "1 << code");
  }

  get size(): string {
    if (this.isShort) return `return bitCount((w[this.o] >>> this.b) & ${this.#mask});`;
    return `let size = 0; for (let k = 0; k < ${this.#words}; k++) size += bitCount(w[this.o + k]); return size;`;
  }

  has(unit: GeneratedCodeUnit): string {
    const bit = this.isShort ? "w[this.o] >>> (this.b + code)" : "w[this.o + (code >>> 5)] >>> code";
    return `${this.noteCode(unit.touch)} return ((${bit}) & 1) === 1;`;
  }

  get add(): string {
    return this.isShort ? "w[this.o] |= 1 << (this.b + code);" : "w[this.o + (code >>> 5)] |= 1 << code;";
  }

  get delete(): string {
    return this.isShort
      ? "w[this.o] &= ~(1 << (this.b + code));"
      : "w[this.o + (code >>> 5)] &= ~(1 << code);";
  }

  get clear(): string {
    return this.noteAll(clearBits);
  }

  get #mask(): number {
    return 2 ** this.#universe - 1;
  }

  /** The bit for `code` in a set that starts at `position`. */
  at(position: BitPosition, code: number): BitPosition {
    if (this.isShort) return { word: position.word, shift: position.shift + code };
    return { word: position.word + (code >>> 5), shift: code & 31 };
  }
}

/** A count followed by at most `capacity` codes in ascending order. With `multiple`, codes may repeat. */
export class SortedCodeStorage implements SetStorage {
  readonly capacity: number;
  readonly #multiple: boolean;
  readonly #count: PackedCodes;
  readonly #codes: PackedCodes;

  constructor(universe: number, capacity: number, multiple: boolean) {
    this.capacity = capacity;
    this.#multiple = multiple;
    this.#count = new PackedCodes(1, capacity + 1);
    this.#codes = new PackedCodes(capacity, universe);
  }

  get bits(): number {
    return this.#count.bits + this.#codes.bits;
  }

  allocate(space: BitAllocator): PackedAddress {
    return { count: this.#count.allocate(space), codes: this.#codes.allocate(space) };
  }

  codes(words: Int32Array, address: PackedAddress): number[] {
    const { count, codes } = address as { count: BitPosition; codes: BitPosition };
    const length = this.#count.read(words, count, 0);
    return Array.from({ length }, (_, i) => this.#codes.read(words, codes, i));
  }

  fill(words: Int32Array, address: PackedAddress, values: readonly number[], path: string): void {
    const { count, codes } = address as { count: BitPosition; codes: BitPosition };
    if (values.length > this.capacity) throwCapacityExceeded(path, this.capacity);
    const ascending = values.toSorted((a, b) => a - b);
    this.#count.write(words, count, 0, ascending.length);
    for (let i = 0; i < this.capacity; i++) this.#codes.write(words, codes, i, ascending[i] ?? 0);
  }

  mark(mask: Int32Array, address: PackedAddress): void {
    const { count, codes } = address as { count: BitPosition; codes: BitPosition };
    this.#count.mark(mask, count);
    this.#codes.mark(mask, codes);
  }

  /** Source that writes the set at `from` in `words` to `to` in `w`, with the `image` of each code. */
  replaceSource(
    words: string,
    from: PackedAddress,
    to: PackedAddress,
    image: (code: string) => string,
  ): string {
    const [old, fresh] = [from, to] as { count: BitPosition; codes: BitPosition }[];
    const place = ({ word, shift }: BitPosition): [string, string] => [String(word), String(shift)];
    const read = (i: string): string => this.#codes.readSource("w", ...place(fresh!.codes), i);
    const write = (i: string, code: string): string =>
      this.#codes.writeSource(...place(fresh!.codes), i, code);
    // In place, the codes before the first one that changes stay where they are, and so does the length.
    const [keep, end] =
      from === to
        ? [`if (code === own && isSame) continue; isSame = false;`, ""]
        : [
            "",
            `${this.#count.writeSource(...place(fresh!.count), "0", "length")} for (let i = length; i < ${this.capacity}; i++) ${write("i", "0")}`,
          ];
    return `{
      const length = ${this.#count.readSource(words, ...place(old!.count), "0")};
      for (let i = 0, isSame = true; i < length; i++) {
        const own = ${this.#codes.readSource(words, ...place(old!.codes), "i")}, code = ${image("own")};
        ${keep}
        let j = i;
        for (; j > 0 && ${read("(j - 1)")} > code; j--) { const other = ${read("(j - 1)")}; ${write("j", "other")} }
        ${write("j", "code")}
      }
      ${end}
    }`;
  }

  /** Source that removes from the set in `w` each code that fails a test. */
  filterSource(address: PackedAddress, keeps: (code: string) => string): string {
    const { count, codes } = address as { count: BitPosition; codes: BitPosition };
    const [o, b] = [String(codes.word), String(codes.shift)];
    return `{
      const length = ${this.#count.readSource("w", String(count.word), String(count.shift), "0")};
      let kept = 0;
      for (let i = 0; i < length; i++) {
        const code = ${this.#codes.readSource("w", o, b, "i")};
        if (!(${keeps("code")})) continue;
        if (kept < i) ${this.#codes.writeSource(o, b, "kept", "code")}
        kept++;
      }
      for (let i = kept; i < length; i++) ${this.#codes.writeSource(o, b, "i", "0")}
      ${this.#count.writeSource(String(count.word), String(count.shift), "0", "kept")}
    }`;
  }

  /** Source that adds the `hash` of each code to `sum`. The result does not depend on their order. */
  sumSource(words: string, address: PackedAddress, hash: (code: string) => string): string {
    const { count, codes } = address as { count: BitPosition; codes: BitPosition };
    const code = this.#codes.readSource(words, String(codes.word), String(codes.shift), "i");
    return `for (let i = 0, n = ${this.#count.readSource(words, String(count.word), String(count.shift), "0")}; i < n; i++)
      sum = (sum + ${hash(code)}) | 0;`;
  }

  each(words: string, o: string, b: string, body: (code: string) => string): string {
    const read = this.#codes.readSource(words, `${o}.codes`, `${b}.codes`, "i");
    return `for (let i = 0; i < ${this.#length(words, o, b)}; i++) {
      const code = ${read};
      ${body("code")}
    }`;
  }

  between(low: string, high: string, body: (code: string) => string): string {
    return this.each(
      "w",
      "this.o",
      "this.b",
      (code) => `if (${code} >= ${low} && ${code} < ${high}) { ${body(code)} }`,
    );
  }

  noteAll(note: AccessTrackingSource): string {
    return `${this.#count.noteAllSource(note, "this.o.count", "this.b.count")}
      ${this.#codes.noteAllSource(note, "this.o.codes", "this.b.codes")}`;
  }

  noteBetween(note: AccessTrackingSource): string {
    return this.noteAll(note);
  }

  noteCode(note: AccessTrackingSource): string {
    return this.noteAll(note);
  }

  get size(): string {
    return `return ${this.#length("w", "this.o", "this.b")};`;
  }

  has(unit: GeneratedCodeUnit): string {
    const search = this.each("w", "this.o", "this.b", (other) => `if (${other} === sought) return true;`);
    return `const sought = code; ${this.noteAll(unit.touch)} { ${search} } return false;`;
  }

  get add(): string {
    const read = (i: string): string => this.#codes.readSource("w", "this.o.codes", "this.b.codes", i);
    const write = (i: string, code: string): string =>
      this.#codes.writeSource("this.o.codes", "this.b.codes", i, code);
    return `const n = ${this.#length("w", "this.o", "this.b")};
      let i = n;
      while (i > 0 && ${read("(i - 1)")} > code) i--;
      ${this.#multiple ? "" : `if (i > 0 && ${read("(i - 1)")} === code) return;`}
      if (n === ${this.capacity}) overflow(this.$path, ${this.capacity});
      for (let j = n; j > i; j--) { const moved = ${read("(j - 1)")}; ${write("j", "moved")} }
      ${write("i", "code")}
      const longer = n + 1;
      ${this.#count.writeSource("this.o.count", "this.b.count", "0", "longer")}`;
  }

  get delete(): string {
    const read = (i: string): string => this.#codes.readSource("w", "this.o.codes", "this.b.codes", i);
    const write = (i: string, code: string): string =>
      this.#codes.writeSource("this.o.codes", "this.b.codes", i, code);
    return `const n = ${this.#length("w", "this.o", "this.b")};
      let i = 0;
      while (i < n && ${read("i")} !== code) i++;
      if (i === n) return;
      for (; i + 1 < n; i++) { const moved = ${read("(i + 1)")}; ${write("i", "moved")} }
      ${write("i", "0")}
      const shorter = n - 1;
      ${this.#count.writeSource("this.o.count", "this.b.count", "0", "shorter")}`;
  }

  get clear(): string {
    return this.noteAll(clearBits);
  }

  #length(words: string, o: string, b: string): string {
    return this.#count.readSource(words, `${o}.count`, `${b}.count`, "0");
  }
}
