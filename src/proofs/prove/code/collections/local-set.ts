/** A JavaScript `Set` that a body or a property builds for itself, or that is a constant of the model. */

import { and, below, ite, not } from "../../logic/formulas.ts";
import { setOf, size } from "../../logic/sizes.ts";
import { plus } from "../../logic/sums.ts";
import { ONE, Term, variable, ZERO } from "../../logic/term.ts";
import { instanceOf, lookUp, methods } from "../../values/built-in.ts";
import { Collection } from "../../values/collection.ts";
import { identical } from "../../values/equality.ts";
import { refuse } from "../../values/execution.ts";
import { List } from "../../values/list.ts";
import { single } from "../../values/segment.ts";
import { casesOf, kindOf, Thing, type Value } from "../../values/value.ts";
import { forEach } from "../array-methods.ts";
import { filtered, includes, joined, passesSome } from "../lists.ts";
import { distinctIn } from "./distinct.ts";
import { ItemIterator } from "./iterator.ts";

export class LocalSet extends Thing {
  readonly noun = "a Set";
  /** With repeats. */
  readonly #added: List;

  constructor(added: List) {
    super();
    this.#added = added;
  }

  override replaced(): Thing {
    return refuse("a proof cannot keep a Set in an array or return it from a loop");
  }

  /** Each item that no earlier one equals. */
  items(): List {
    const pairs = this.#added.positioned((item, position) => List.of([item, position]));
    const parts = (pair: Value): [Value, Term] => (pair as List).fixedItems() as [Value, Term];
    const isRepeat = ([item, position]: [Value, Term]): Term =>
      passesSome(pairs, (other) => and(below(parts(other)[1], position), identical(parts(other)[0], item)));
    const firsts = filtered(pairs, (pair) => not(isRepeat(parts(pair))));
    const segments = firsts.segments.map((segment) => ({ ...segment, item: parts(segment.item)[0] }));
    return new List(segments).showing(this.#added);
  }

  override contents(): Collection {
    const items = this.#added.segments.flatMap(({ item }) => casesOf(item));
    if (items.some(({ value }) => value instanceof Thing && value.isDraft))
      refuse("a Set keeps equal parts of the state apart, and a proof cannot use it whole: use an array");
    return new Collection("set", this.items().contents());
  }

  add(item: Value): this {
    this.#added.append([single(item)]);
    return this;
  }

  has(item: Value): Term {
    return includes(this.#added, item);
  }

  clear(): void {
    this.#added.overwrite(List.of([]));
  }

  delete(item: Value): Term {
    const wasThere = this.has(item);
    this.#added.overwrite(filtered(this.#added, (other) => not(identical(other, item))));
    return wasThere;
  }

  override read(key: Term): Value {
    return key.literal === "size" ? this.#size() : lookUp(METHODS, key.literal);
  }

  #size(): Term {
    const { segments } = this.#added;
    if (segments.every(({ binders }) => binders.length === 0)) return this.items().length;
    const samples = new Map(
      segments.flatMap(({ item }) => casesOf(item).map(({ value }) => [kindOf(value), value])),
    );
    const kinds = [...samples.values()];
    if (kinds.some((sample) => sample instanceof Thing || kindOf(sample) === "Bool"))
      return this.items().length;
    if (kinds.length === 1 && segments.every(({ item }) => item instanceof Term)) return distinctIn(segments);
    const counts = kinds.map((sample) => {
      if (!(sample instanceof Term)) return ite(includes(this.#added, sample), ONE, ZERO);
      // To the solver, a string is a number.
      const element = variable(sample.sort);
      return size(setOf(element, includes(this.#added, element), undefined));
    });
    return plus(...counts);
  }
}

const METHODS = methods("a Set", instanceOf(LocalSet), {
  add: ["value ...ignored", (set, item) => set.add(item)],
  clear: ["...ignored", (set) => set.clear()],
  delete: ["value ...ignored", (set, item) => set.delete(item)],
  forEach: ["callback", (set, code) => forEach(set.items(), code, (item) => [item, item, set])],
  has: ["value ...ignored", (set, item) => set.has(item)],
  values: ["", (set) => new ItemIterator(set, joined)],
});
