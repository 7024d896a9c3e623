/** Sets, sets of messages and bags in a symbolic state. A set is a relation, and a bag a function that counts copies. */

import { every, filter, find, some } from "../code/array-methods.ts";
import { itemsOf } from "../code/lists.ts";
import { allEqual, and, atMost, below, equals, ite, not } from "../logic/formulas.ts";
import { substitution } from "../logic/quantifiers.ts";
import { isIn } from "../logic/sizes.ts";
import { plus, shifted } from "../logic/sums.ts";
import { FALSE, literal, ONE, Term, TRUE, variable, ZERO } from "../logic/term.ts";
import { iterate } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { type Entries, instanceOf, lookUp, methods } from "../values/built-in.ts";
import { call, maySourceBe, native } from "../values/callable.ts";
import { Collection } from "../values/collection.ts";
import { hazard, refuse } from "../values/execution.ts";
import { Journal } from "../values/journal.ts";
import { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { dropDeterminedBinders, type Segment, single } from "../values/segment.ts";
import { casesOf, contentsOf, distribute, is, merge, type Value } from "../values/value.ts";
import { Draft } from "./draft.ts";
import { checkedTerms, familyOf, type Tuple } from "./scalars.ts";
import type { Form } from "./types.ts";

export class SetDraft extends Draft {
  get #form(): Form & { kind: "set" } {
    return this.position.part.type.form as Form & { kind: "set" };
  }

  #has(element: Tuple): Term {
    const [held] = this.leafTerms(element);
    return this.#form.isBag ? atMost(ONE, held!) : held!;
  }

  has(value: Value): Term {
    return this.#has(this.#sought(value));
  }

  #sought(value: Value): Tuple {
    return checkedTerms(this.#form.scalar, value, this.noun, { isSought: true });
  }

  /** The elements whose terms pass a test. */
  elements(test: (element: Tuple) => Term = () => TRUE): List {
    const { scalar, isBag } = this.#form;
    const { part, store, keys } = this.position;
    const slots = part.slots?.map((slot) => slot.map(substitution(part.keys, keys)));
    const candidates = slots ? [...slots, ...(store.added.get(part.leaf) ?? [])] : part.listed;
    if (candidates === undefined) {
      const all = familyOf(scalar, (element) => and(this.#has(element), test(element)));
      return new List([dropDeterminedBinders(isBag ? this.#withCopies(all) : all)]);
    }
    const segments = candidates.map((element, i) => {
      const repeats = slots ? candidates.slice(0, i).map((other) => allEqual(other, element)) : [];
      const isThere = isBag
        ? below(plus(...repeats.map((one) => ite(one, ONE, ZERO))), this.leafTerms(element)[0]!)
        : and(this.#has(element), ...repeats.map(not));
      return single(scalar.shape.inflate(element), and(isThere, test(element)));
    });
    return new List(segments);
  }

  #withCopies(all: Segment): Segment {
    const copy = variable("Int");
    const [copies] = this.leafTerms(all.binders.map((binder) => binder.variable));
    const span = { low: ZERO, high: copies! };
    const guard = and(all.guard, isIn(copy, span));
    return {
      ...all,
      binders: [...all.binders, { variable: copy, span }],
      guard,
      order: [...all.order, copy],
    };
  }

  override contents(): Collection {
    return new Collection(this.#form.isBag ? "bag" : "set", this.elements());
  }

  items(): List {
    const items = this.elements();
    items.source = () => [this.position.store.terms(this.position.part.leaf)];
    return items;
  }

  fill(contents: Value): void {
    this.clear();
    iterate(itemsOf(contents), (item) => {
      this.add(item);
      return NO_EXIT;
    });
  }

  #write(element: Tuple, value: Term): void {
    const { part, store, keys } = this.current;
    store.write(part.leaf, [...keys, ...element], [value]);
  }

  clear(): void {
    this.#write([], this.position.part.leaf.initial()[0]!);
  }

  add(value: Value): this {
    const [{ scalar, isBag, capacity }, { part, store }] = [this.#form, this.position];
    const element = checkedTerms(scalar, value, this.noun);
    this.#write(element, isBag ? shifted(this.leafTerms(element)[0]!, 1) : TRUE);
    if (part.slots === undefined) return this;
    if (Journal.current !== undefined) refuse("this loop is too long to be written out at a small size");
    store.added.set(part.leaf, [...(store.added.get(part.leaf) ?? []), element]);
    if (capacity instanceof Term)
      hazard(
        "limit",
        below(capacity, this.elements().length),
        `${this.noun} has no room for another element`,
      );
    return this;
  }

  take(value: Value): void {
    const element = this.#sought(value);
    hazard("throws", not(this.#has(element)), `${this.noun} has no copy of this message`);
    this.#write(element, shifted(this.leafTerms(element)[0]!, -1));
  }

  delete(value: Value): Term {
    const element = this.#sought(value);
    const wasThere = this.#has(element);
    this.#write(element, FALSE);
    return wasThere;
  }

  match(pattern: Value): Value {
    const { fields, scalar } = this.#form;
    if (!(pattern instanceof Fields) || fields === undefined)
      refuse("match takes some fields of a record or a message");
    const stray = pattern.names.find((name) => name !== "type" && !fields.has(name));
    hazard("throws", literal(stray !== undefined), `${stray} is not a field of the elements of ${this.noun}`);
    const sought = [...fields].flatMap(([name, field]): readonly (Term | undefined)[] =>
      pattern.names.includes(name)
        ? checkedTerms(field, pattern.get(name), `${this.noun}.${name}`, { isSought: true })
        : field.columns.map(() => undefined),
    );
    if (pattern.names.includes("type") && !fields.has("type")) {
      const sample = scalar.shape.inflate(scalar.shape.sorts.map(variable)) as Fields;
      const tag = sample.get("type");
      if (tag instanceof Term)
        hazard("throws", not(is(pattern.get("type"), tag)), `${this.noun} has no messages of this type`);
    }
    const fitting = this.elements((element) =>
      and(...sought.flatMap((term, i) => (term ? [equals(element[i]!, term)] : []))),
    );
    const first = iterate(fitting, (item) => ({ when: TRUE, value: item }));
    return merge(first.when, first.value, undefined);
  }

  override read(key: Term): Value {
    if (key.literal === "size") return this.elements().length;
    return lookUp(this.#form.isBag ? OF_BAGS : OF_SETS, key.literal);
  }
}

/** The callbacks of a set get only the element. */
const asking =
  (query: (list: List, test: Value) => Value) =>
  (set: SetDraft, test: Value): Value => {
    if (maySourceBe(test, ({ length }) => length > 1))
      refuse(`the test for ${set.noun} gets only the element: for an index, query ${set.noun}.values()`);
    return query(
      set.items(),
      native((element) => call(test, element)),
    );
  };

const COMMON: Entries<[SetDraft]> = {
  values: ["", (set) => set.elements()],
  has: ["element", (set, value) => set.has(value)],
  some: ["callback", asking(some)],
  every: ["callback", asking(every)],
  find: ["callback", asking(find)],
  count: ["callback", asking((list, test) => filter(list, test).length)],
  match: ["object", (set, pattern) => distribute(patternOf(pattern), (one) => set.match(one))],
  clear: ["", (set) => set.clear()],
  send: ["element", (set, value) => void set.add(value)],
};

const OF_SETS = methods("a set", instanceOf(SetDraft), {
  ...COMMON,
  add: ["element", (set, value) => set.add(value)],
  delete: ["element", (set, value) => set.delete(value)],
});

const OF_BAGS = methods("a bag", instanceOf(SetDraft), {
  ...COMMON,
  take: ["element", (bag, value) => bag.take(value)],
});

/** The real `match` also reads the fields that a state does not list, such as `spent`. */
function patternOf(given: Value): Value {
  if (casesOf(given).some(({ value }) => value instanceof Draft && value.isWholeState))
    refuse("a proof cannot take the whole state as a pattern: write match({ ...s })");
  return contentsOf(given);
}
