/** A JavaScript `Set` that a body or a property builds for itself, or that is a constant of the model. */

import { and, ite, lessThan, not } from "../../logic/formulas.ts";
import { setCardinality, setComprehension } from "../../logic/sizes.ts";
import { plus } from "../../logic/sums.ts";
import { freshVariable, ONE, Term, ZERO } from "../../logic/term.ts";
import { builtInMethods, instanceReceiverGuard, lookUpBuiltIn } from "../../values/built-in.ts";
import { SymbolicCollection } from "../../values/collection.ts";
import { strictEquals } from "../../values/equality.ts";
import { refuseToProve } from "../../values/execution.ts";
import { SymbolicArray } from "../../values/list.ts";
import { singleItemSegment } from "../../values/segment.ts";
import { SymbolicObject, unionCasesOf, type Value, valueKindOf } from "../../values/value.ts";
import { forEachInArray } from "../array-methods.ts";
import { concatLists, filterList, listIncludes, someItemPasses } from "../lists.ts";
import { countDistinct } from "./distinct.ts";
import { ItemIterator } from "./iterator.ts";

export class SymbolicLocalSet extends SymbolicObject {
  readonly noun = "a Set";
  /** With repeats. */
  readonly #added: SymbolicArray;

  constructor(added: SymbolicArray) {
    super();
    this.#added = added;
  }

  override replaced(): SymbolicObject {
    return refuseToProve("a proof cannot keep a Set in an array or return it from a loop");
  }

  /** Each item that no earlier one equals. */
  items(): SymbolicArray {
    const pairs = this.#added.positioned((item, position) => SymbolicArray.of([item, position]));
    const parts = (pair: Value): [Value, Term] => (pair as SymbolicArray).fixedItems() as [Value, Term];
    const isRepeat = ([item, position]: [Value, Term]): Term =>
      someItemPasses(pairs, (other) =>
        and(lessThan(parts(other)[1], position), strictEquals(parts(other)[0], item)),
      );
    const firsts = filterList(pairs, (pair) => not(isRepeat(parts(pair))));
    const segments = firsts.segments.map((segment) => ({ ...segment, item: parts(segment.item)[0] }));
    return new SymbolicArray(segments).showing(this.#added);
  }

  override contents(): SymbolicCollection {
    const items = this.#added.segments.flatMap(({ item }) => unionCasesOf(item));
    if (items.some(({ value }) => value instanceof SymbolicObject && value.isDraft))
      refuseToProve(
        "a Set keeps equal parts of the state apart, and a proof cannot use it whole: use an array",
      );
    return new SymbolicCollection("set", this.items().contents());
  }

  add(item: Value): this {
    this.#added.append([singleItemSegment(item)]);
    return this;
  }

  has(item: Value): Term {
    return listIncludes(this.#added, item);
  }

  clear(): void {
    this.#added.overwrite(SymbolicArray.of([]));
  }

  delete(item: Value): Term {
    const wasThere = this.has(item);
    this.#added.overwrite(filterList(this.#added, (other) => not(strictEquals(other, item))));
    return wasThere;
  }

  override read(key: Term): Value {
    return key.literal === "size" ? this.#size() : lookUpBuiltIn(METHODS, key.literal);
  }

  #size(): Term {
    const { segments } = this.#added;
    if (segments.every(({ binders }) => binders.length === 0)) return this.items().length;
    const samples = new Map(
      segments.flatMap(({ item }) => unionCasesOf(item).map(({ value }) => [valueKindOf(value), value])),
    );
    const kinds = [...samples.values()];
    if (kinds.some((sample) => sample instanceof SymbolicObject || valueKindOf(sample) === "Bool"))
      return this.items().length;
    if (kinds.length === 1 && segments.every(({ item }) => item instanceof Term))
      return countDistinct(segments);
    const counts = kinds.map((sample) => {
      if (!(sample instanceof Term)) return ite(listIncludes(this.#added, sample), ONE, ZERO);
      // To the solver, a string is a number.
      const element = freshVariable(sample.sort);
      return setCardinality(setComprehension(element, listIncludes(this.#added, element), undefined));
    });
    return plus(...counts);
  }
}

const METHODS = builtInMethods("a Set", instanceReceiverGuard(SymbolicLocalSet), {
  add: ["value ...ignored", (set, item) => set.add(item)],
  clear: ["...ignored", (set) => set.clear()],
  delete: ["value ...ignored", (set, item) => set.delete(item)],
  forEach: ["callback", (set, code) => forEachInArray(set.items(), code, (item) => [item, item, set])],
  has: ["value ...ignored", (set, item) => set.has(item)],
  values: ["", (set) => new ItemIterator(set, concatLists)],
});
