/** The shape of arrays with a small limit on their length, which needs no theory of sequences. */

import { ite, lessThan } from "../logic/formulas.ts";
import { literal, type Sort, type Term } from "../logic/term.ts";
import { SymbolicArray } from "./list.ts";
import { singleItemSegment } from "./segment.ts";
import { ArrayShape, defaultTermOfSort, splitTermsByShapes, type TermTupleShape } from "./shapes.ts";
import type { NonUnionValue } from "./value.ts";

/** Arrays of at most `most` items, as their length and the terms of that many items. */
export class BoundedLengthArrayShape extends ArrayShape {
  readonly sorts: readonly Sort[];
  readonly key: string;
  readonly #items: readonly TermTupleShape[];

  constructor(item: TermTupleShape, most: number) {
    super(item);
    this.#items = Array.from({ length: most }, () => item);
    this.sorts = ["Int", ...this.#items.flatMap(({ sorts }) => sorts)];
    this.key = `${most}[${item.key}]`;
  }

  /** For each position, whether it has an item, and the item's terms. */
  parts([length, ...terms]: readonly Term[]): { readonly when: Term; readonly terms: Term[] }[] {
    return splitTermsByShapes(terms, this.#items).map((terms, i) => ({
      when: lessThan(literal(i), length!),
      terms,
    }));
  }

  inflate(terms: readonly Term[]): SymbolicArray {
    return new SymbolicArray(
      this.parts(terms).map(({ when, terms }) => singleItemSegment(this.item.inflate(terms), when)),
      true,
    );
  }

  protected flattenSingle(value: NonUnionValue): Term[] {
    const list = value as SymbolicArray;
    const { length } = list;
    const items = this.#items.flatMap((shape, i) =>
      shape
        .flatten(list.at(literal(i)))
        .map((term) => ite(lessThan(literal(i), length), term, defaultTermOfSort(term.sort))),
    );
    return [length, ...items];
  }
}
