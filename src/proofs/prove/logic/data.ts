/** The concrete values that terms stand for. */

export type Literal = boolean | number | string;
export type ConcreteDatum = Literal | FiniteSet | ConcreteSequence;

/** Equal for equal tuples of the same sorts. */
export function tupleKey(data: readonly ConcreteDatum[]): string {
  let key = "";
  for (let i = 0; i < data.length; i++) {
    const one = data[i]!;
    const part = typeof one === "object" ? one.key : typeof one === "string" ? JSON.stringify(one) : `${one}`;
    key = i === 0 ? part : `${key},${part}`;
  }
  return key;
}

export const isSameDatum = (a: ConcreteDatum, b: ConcreteDatum): boolean =>
  a === b || (typeof a === "object" && a.key === (b as typeof a).key);

export class FiniteSet {
  /** In ascending order. */
  readonly elements: readonly Literal[];
  readonly key: string;

  constructor(elements: readonly Literal[]) {
    this.elements = [...new Set(elements)].sort((a, b) => (a < b ? -1 : 1));
    this.key = `{${tupleKey(this.elements)}}`;
  }
}

export class ConcreteSequence {
  /** Each is a tuple. */
  readonly items: readonly (readonly ConcreteDatum[])[];
  readonly key: string;

  constructor(items: readonly (readonly ConcreteDatum[])[]) {
    this.items = items;
    this.key = `[${items.map((item) => `(${tupleKey(item)})`).join()}]`;
  }
}

const BLANKS: { readonly [sort: string]: ConcreteDatum } = {
  Bool: false,
  Int: 0,
  Name: "",
  Set: new FiniteSet([]),
};
const EMPTY = new ConcreteSequence([]);

/** The value of a sort that stands where any would do. */
export const defaultDatumOfSort = (sort: string): ConcreteDatum => BLANKS[sort] ?? EMPTY;

/** Negative if one tuple of numbers is lexicographically less than another, or a proper prefix of it. */
export function compareNumberTuples(some: readonly number[], others: readonly number[]): number {
  const at = some.findIndex((one, i) => one !== others[i]);
  return at < 0 || at >= others.length ? some.length - others.length : some[at]! - others[at]!;
}
