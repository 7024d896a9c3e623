/** Subsets as immutable values. */

import type { GeneratedCodeUnit } from "../drafts/code-unit.ts";
import { OutOfRange } from "../drafts/errors.ts";
import { bitCount } from "../drafts/layout.ts";
import { MAX_SCALAR_DOMAIN_SIZE, Scalar } from "../drafts/type.ts";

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
    const least = Math.max(atLeast, 0);
    if (least > most) throw new RangeError(`${domain}: there is no value`);
    const coding =
      of.size <= LISTED_ELEMENTS
        ? tableCoding(of.size, least, most)
        : combinatorialCoding(of.size, least, most);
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

  /** Whether values list their elements otherwise than their own type does. */
  get isReordered(): boolean {
    return this.#order !== this.of;
  }

  /** The elements without duplicates, in the order in which a value lists them. */
  listed(elements: readonly V[]): V[] {
    return sortDistinct(this.#order, elements);
  }

  override forgotten(value: readonly V[]): readonly V[] {
    return value.map((element) => this.of.forgotten(element));
  }

  encode(value: readonly V[], path: string): number {
    if (!Array.isArray(value)) throw new OutOfRange(path, value, this.domain);
    const encode = (element: V): number => this.of.encode(element, path);
    const codes = value.map(encode);
    // Different elements of a large domain may have the same code.
    const code = this.#codeOf(
      this.of.size > MAX_SCALAR_DOMAIN_SIZE ? sortDistinct(this.of, value).map(encode) : differentOf(codes),
    );
    if (code < 0) throw new OutOfRange(path, value, this.domain);
    return code;
  }

  /** The code of the subset of the elements with these ascending codes; −1 for one of a wrong size. */
  #codeOf(elements: readonly number[]): number {
    if (elements.length < this.atLeast || elements.length > this.atMost) return -1;
    return this.#coding.codeOf(elements);
  }

  protected override copied(value: readonly V[], path: string): readonly V[] {
    if (this.size <= MAX_SCALAR_DOMAIN_SIZE) return super.copied(value, path);
    // Called only to throw for an invalid value.
    this.encode(value, path);
    return this.only(Object.freeze(this.listed(value.map((element) => this.of.taken(element, path)))));
  }

  protected override order(a: readonly V[], b: readonly V[]): number {
    if (this.of.size <= LISTED_ELEMENTS) return super.order(a, b);
    const [one, other] = [sortDistinct(this.of, a), sortDistinct(this.of, b)];
    let order = one.length - other.length;
    for (let i = one.length - 1; order === 0 && i >= 0; i--)
      order = this.of.compareValues(one[i]!, other[i]!);
    return order;
  }

  protected make(code: number): readonly V[] {
    const elements = this.#coding.elementsOf(code).map((element) => this.of.decode(element));
    return Object.freeze(this.#order === this.of ? elements : this.listed(elements));
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.of];
  }

  print(value: readonly V[]): string {
    return `{${value.map((element) => this.of.print(element)).join(", ")}}`;
  }

  encoderSource(unit: GeneratedCodeUnit): string {
    const codeOf = (elements: readonly number[]): number => this.#codeOf(differentOf(elements));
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

const differentOf = (codes: readonly number[]): number[] => [...new Set(codes)].sort((a, b) => a - b);

/** The different elements, in the order of their type. */
function sortDistinct<V>(type: Scalar<V>, elements: readonly V[]): V[] {
  const sorted = elements.toSorted((a, b) => type.compareValues(a, b));
  return sorted.filter((element, i) => i === 0 || type.compareValues(sorted[i - 1]!, element) !== 0);
}

/** Numbers subsets, each given as the ascending codes of its elements. */
interface Coding {
  readonly size: number;
  codeOf(elements: readonly number[]): number;
  elementsOf(code: number): number[];
  /** Maps bit masks to codes, if the subsets are listed. */
  readonly codes?: ReadonlyMap<number, number>;
}

function tableCoding(size: number, atLeast: number, atMost: number): Coding {
  const masks = Array.from({ length: 2 ** size }, (_, mask) => mask).filter((mask) => {
    const count = bitCount(mask);
    return count >= atLeast && count <= atMost;
  });
  const codes = new Map(masks.map((mask, code) => [mask, code]));
  const all = Array.from({ length: size }, (_, element) => element);
  return {
    size: masks.length,
    codeOf: (elements) => codes.get(elements.reduce((mask, element) => mask | (1 << element), 0))!,
    elementsOf: (code) => all.filter((bit) => (masks[code]! >>> bit) & 1),
    codes,
  };
}

/** Numbers subsets by size, and then by their greatest elements: the combinatorial number system. */
function combinatorialCoding(size: number, atLeast: number, atMost: number): Coding {
  const smaller = [0];
  for (let count = atLeast; count <= atMost; count++) smaller.push(smaller.at(-1)! + choose(size, count));
  const known: number[][] = [];
  const ways = (n: number, k: number): number => {
    known[k] ??= [];
    known[k][n] ??= choose(n, k);
    return known[k][n];
  };
  return {
    size: smaller.at(-1)!,
    codeOf: (elements) =>
      elements.reduce((code, element, i) => code + ways(element, i + 1), smaller[elements.length - atLeast]!),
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
          if (ways(middle, count) <= rest) element = middle;
          else end = middle;
        }
        elements.push(element);
        rest -= ways(element, count);
        end = element;
      }
      return elements.reverse();
    },
  };
}

/** The binomial coefficient. It is exact if it is a safe integer, since no intermediate result is larger. */
function choose(n: number, k: number): number {
  if (k > n) return 0;
  let count = 1;
  for (let i = 1; i <= Math.min(k, n - k); i++) {
    const factor = n - i + 1;
    const rest = count % i;
    count = rest > 0 ? ((count - rest) / i) * factor + (rest * factor) / i : (count / i) * factor;
  }
  return count;
}
