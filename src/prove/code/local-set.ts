/** A JavaScript `Set` of numbers or strings that a body or a property builds for itself. */

import { and, below, ite, not } from "../logic/formulas.ts";
import { setOf, size } from "../logic/sizes.ts";
import { plus } from "../logic/sums.ts";
import { ONE, Term, variable, ZERO } from "../logic/term.ts";
import { native } from "../values/callable.ts";
import { identical } from "../values/equality.ts";
import { refuse } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { single } from "../values/segment.ts";
import { casesOf, kindOf, Thing, type Value } from "../values/value.ts";
import { filtered, includes, some } from "./array-methods.ts";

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
      some(pairs, (other) => and(below(parts(other)[1], position), identical(parts(other)[0], item)));
    const firsts = filtered(pairs, (pair) => not(isRepeat(parts(pair))));
    return new List(firsts.segments.map((segment) => ({ ...segment, item: parts(segment.item)[0] })));
  }

  override read(key: Term): Value {
    switch (key.literal) {
      case "add":
        return native((item) => {
          this.#added.append([single(item)]);
          return this;
        });
      case "has":
        return native((item) => includes(this.#added, item));
      case "size":
        return this.#size();
      default:
        return super.read(key);
    }
  }

  #size(): Term {
    const { segments } = this.#added;
    if (segments.every(({ binders }) => binders.length === 0)) return this.items().length;
    const samples = new Map(
      segments.flatMap(({ item }) => casesOf(item).map(({ value }) => [kindOf(value), value])),
    );
    const counts = [...samples.values()].map((sample) => {
      if (sample instanceof Thing || kindOf(sample) === "Bool")
        refuse("a proof can only count the numbers and strings of a Set");
      if (!(sample instanceof Term)) return ite(includes(this.#added, sample), ONE, ZERO);
      // To the solver, a string is a number.
      const element = variable(sample.sort);
      return size(setOf(element, includes(this.#added, element), undefined));
    });
    return plus(...counts);
  }
}
