/** Subsets as immutable values. */

import { OutOfRange } from "../drafts/errors.ts";
import { bitCount } from "../drafts/layout.ts";
import { Scalar } from "../drafts/type.ts";
import type { Unit } from "../drafts/unit.ts";

/** For domains up to this size, all subsets are listed in the order of their bit masks. */
const LISTED_ELEMENTS = 16;

/** Subsets of a domain with `atLeast` to `atMost` elements, as frozen ascending arrays. */
export class SubsetType<V> extends Scalar<readonly V[]> {
  readonly of: Scalar<V>;
  /** The fewest and the most elements. */
  readonly atLeast: number;
  readonly atMost: number;
  readonly #coding: Coding;
  /** The type in whose order values list their elements. */
  #order: Scalar<V>;

  constructor(of: Scalar<V>, atLeast: number, atMost: number) {
    const most = Math.min(atMost, of.size);
    const domain = `subsets of ${of.domain} with ${atLeast}..${atMost} elements`;
    if (atLeast > most) throw new RangeError(`${domain}: there is no value`);
    const coding =
      of.size <= LISTED_ELEMENTS ? listed(of.size, atLeast, most) : ranked(of.size, atLeast, most);
    super(coding.size, domain);
    this.of = of;
    this.atLeast = atLeast;
    this.atMost = most;
    this.#coding = coding;
    this.#order = of;
  }

  /**
   * Makes values list their elements in the order of `type`, which has the same values. Returns whether that is a
   * change.
   */
  listElementsAs(type: Scalar<V>): boolean {
    const isChange = type !== this.#order;
    this.#order = type;
    return isChange;
  }

  /** Decodes elements, without duplicates and in the order in which a value lists them. */
  elementsOf(codes: readonly number[]): V[] {
    const elements = [...new Set(codes)].sort((a, b) => a - b).map((code) => this.of.decode(code));
    return this.#order === this.of ? elements : elements.sort((a, b) => this.#order.compareValues(a, b));
  }

  override forgotten(value: readonly V[]): readonly V[] {
    return value.map((element) => this.of.forgotten(element));
  }

  encode(value: readonly V[], path: string): number {
    if (!Array.isArray(value)) throw new OutOfRange(path, value, this.domain);
    const code = this.#codeOf(value.map((element) => this.of.encode(element, path)));
    if (code < 0) throw new OutOfRange(path, value, this.domain);
    return code;
  }

  /** The code of the subset of the elements with these codes, which may repeat; −1 for one of a wrong size. */
  #codeOf(elements: readonly number[]): number {
    const different = [...new Set(elements)].sort((a, b) => a - b);
    if (different.length < this.atLeast || different.length > this.atMost) return -1;
    return this.#coding.codeOf(different);
  }

  protected make(code: number): readonly V[] {
    return Object.freeze(this.elementsOf(this.#coding.elementsOf(code)));
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.of];
  }

  print(value: readonly V[]): string {
    return `{${value.map((element) => this.of.print(element)).join(", ")}}`;
  }

  encoderSource(unit: Unit): string {
    const codeOf = (elements: readonly number[]): number => this.#codeOf(elements);
    const { codes } = this.#coding;
    const [begin, add, end] =
      codes === undefined
        ? ["const elements = [];", "elements.push(code);", `return ${unit.bind(codeOf, "codeOf")}(elements);`]
        : ["let mask = 0;", "mask |= 1 << code;", `return ${unit.bind(codes, "codes")}.get(mask) ?? -1;`];
    return `
      if (!Array.isArray(value)) return -1;
      ${begin}
      for (let i = 0; i < value.length; i++) {
        const code = ${unit.encoder(this.of)}(value[i]);
        if (code < 0) return -1;
        ${add}
      }
      ${end}`;
  }
}

/** Numbers subsets, each given as the ascending codes of its elements. */
interface Coding {
  readonly size: number;
  codeOf(elements: readonly number[]): number;
  elementsOf(code: number): number[];
  /** Maps bit masks to codes, if the subsets are listed. */
  readonly codes?: ReadonlyMap<number, number>;
}

function listed(size: number, atLeast: number, atMost: number): Coding {
  const masks = Array.from({ length: 2 ** size }, (_, mask) => mask).filter((mask) => {
    const count = bitCount(mask);
    return count >= atLeast && count <= atMost;
  });
  const codes = new Map(masks.map((mask, code) => [mask, code]));
  return {
    size: masks.length,
    codeOf: (elements) => codes.get(elements.reduce((mask, element) => mask | (1 << element), 0))!,
    elementsOf: (code) =>
      Array.from({ length: size }, (_, element) => element).filter((bit) => (masks[code]! >>> bit) & 1),
    codes,
  };
}

/** Numbers subsets by size, and then by their greatest elements: the combinatorial number system. */
function ranked(size: number, atLeast: number, atMost: number): Coding {
  const smaller = [0];
  for (let count = atLeast; count <= atMost; count++) smaller.push(smaller.at(-1)! + choose(size, count));
  return {
    size: smaller.at(-1)!,
    codeOf: (elements) =>
      elements.reduce(
        (code, element, i) => code + choose(element, i + 1),
        smaller[elements.length - atLeast]!,
      ),
    elementsOf(code) {
      let count = atLeast;
      while (code >= smaller[count - atLeast + 1]!) count++;
      let rest = code - smaller[count - atLeast]!;
      const elements: number[] = [];
      for (let end = size; count > 0; count--) {
        // Binary search for the greatest element with choose(element, count) ≤ rest.
        let element = count - 1;
        for (;;) {
          const middle = Math.floor((element + end) / 2);
          if (middle === element || middle === end) break;
          if (choose(middle, count) <= rest) element = middle;
          else end = middle;
        }
        elements.unshift(element);
        rest -= choose(element, count);
        end = element;
      }
      return elements;
    },
  };
}

/** The binomial coefficient. */
function choose(n: number, k: number): number {
  let count = 1;
  for (let i = 0; i < k; i++) count = (count * (n - i)) / (i + 1);
  return count;
}
