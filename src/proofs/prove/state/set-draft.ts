/** Sets, sets of messages and bags in a symbolic state. A set is a relation, and a bag a function that counts copies. */

import { everyInArray, filterArray, findInArray, someInArray } from "../code/array-methods.ts";
import { symbolicItemsOf } from "../code/lists.ts";
import { and, atMost, equals, ite, lessThan, not, tuplesEqual } from "../logic/formulas.ts";
import { makeSubstitution } from "../logic/quantifiers.ts";
import { isInSpan } from "../logic/sizes.ts";
import { plus, plusConstant } from "../logic/sums.ts";
import { FALSE, freshVariable, literal, ONE, Term, TRUE, ZERO } from "../logic/term.ts";
import { iterateSymbolicArray } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import {
  type BuiltInFunctionDefinitions,
  builtInMethods,
  instanceReceiverGuard,
  lookUpBuiltIn,
} from "../values/built-in.ts";
import { callSymbolicFunction, mayBeFunctionMatching, nativeFunction } from "../values/callable.ts";
import { SymbolicCollection } from "../values/collection.ts";
import { noteHazard, refuseToProve } from "../values/execution.ts";
import { LoopEffectJournal } from "../values/journal.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { type ArraySegment, dropDeterminedBinders, singleItemSegment } from "../values/segment.ts";
import {
  mapUnionCases,
  mergeValuesByCondition,
  resolveDraftsToValues,
  unionCasesOf,
  type Value,
  valueEqualsTerm,
} from "../values/value.ts";
import { SymbolicDraft } from "./draft.ts";
import { segmentOfMatchingValues, type TermTuple, typeCheckedTermsOf } from "./scalars.ts";
import type { SymbolicTypeStructure } from "./types.ts";

export class SymbolicSetDraft extends SymbolicDraft {
  get #form(): SymbolicTypeStructure & { kind: "set" } {
    return this.position.part.type.form as SymbolicTypeStructure & { kind: "set" };
  }

  #has(element: TermTuple): Term {
    const [held] = this.leafTerms(element);
    return this.#form.isBag ? atMost(ONE, held!) : held!;
  }

  has(value: Value): Term {
    return this.#has(this.#sought(value));
  }

  #sought(value: Value): TermTuple {
    return typeCheckedTermsOf(this.#form.scalar, value, this.noun, { isSought: true });
  }

  /** The elements whose terms pass a test. */
  elements(test: (element: TermTuple) => Term = () => TRUE): SymbolicArray {
    const { scalar, isBag } = this.#form;
    const { part, store, keys } = this.position;
    const slots = part.slots?.map((slot) => slot.map(makeSubstitution(part.keys, keys)));
    const candidates = slots ? [...slots, ...(store.added.get(part.leaf) ?? [])] : part.listed;
    if (candidates === undefined) {
      const all = segmentOfMatchingValues(scalar, (element) => and(this.#has(element), test(element)));
      return new SymbolicArray([dropDeterminedBinders(isBag ? this.#withCopies(all) : all)]);
    }
    const segments = candidates.map((element, i) => {
      const repeats = slots ? candidates.slice(0, i).map((other) => tuplesEqual(other, element)) : [];
      const isThere = isBag
        ? lessThan(plus(...repeats.map((one) => ite(one, ONE, ZERO))), this.leafTerms(element)[0]!)
        : and(this.#has(element), ...repeats.map(not));
      return singleItemSegment(scalar.shape.inflate(element), and(isThere, test(element)));
    });
    return new SymbolicArray(segments);
  }

  #withCopies(all: ArraySegment): ArraySegment {
    const copy = freshVariable("Int");
    const [copies] = this.leafTerms(all.binders.map((binder) => binder.variable));
    const span = { low: ZERO, high: copies! };
    const guard = and(all.guard, isInSpan(copy, span));
    return {
      ...all,
      binders: [...all.binders, { variable: copy, span }],
      guard,
      order: [...all.order, copy],
    };
  }

  override contents(): SymbolicCollection {
    return new SymbolicCollection(this.#form.isBag ? "bag" : "set", this.elements());
  }

  items(): SymbolicArray {
    const items = this.elements();
    items.source = () => [this.position.store.terms(this.position.part.leaf)];
    return items;
  }

  fill(contents: Value): void {
    this.clear();
    iterateSymbolicArray(symbolicItemsOf(contents), (item) => {
      this.add(item);
      return NO_EXIT;
    });
  }

  #write(element: TermTuple, value: Term): void {
    const { part, store, keys } = this.current;
    store.write(part.leaf, [...keys, ...element], [value]);
  }

  clear(): void {
    this.#write([], this.position.part.leaf.initial()[0]!);
  }

  add(value: Value): this {
    const { scalar, isBag, capacity } = this.#form;
    const { part, store } = this.position;
    const element = typeCheckedTermsOf(scalar, value, this.noun);
    this.#write(element, isBag ? plusConstant(this.leafTerms(element)[0]!, 1) : TRUE);
    if (part.slots === undefined) return this;
    if (LoopEffectJournal.current !== undefined)
      refuseToProve("this loop is too long to be written out at a small size");
    store.added.set(part.leaf, [...(store.added.get(part.leaf) ?? []), element]);
    if (capacity instanceof Term)
      noteHazard(
        "limit",
        lessThan(capacity, this.elements().length),
        `${this.noun} has no room for another element`,
      );
    return this;
  }

  take(value: Value): void {
    const element = this.#sought(value);
    noteHazard("throws", not(this.#has(element)), `${this.noun} has no copy of this message`);
    this.#write(element, plusConstant(this.leafTerms(element)[0]!, -1));
  }

  delete(value: Value): Term {
    const element = this.#sought(value);
    const wasThere = this.#has(element);
    this.#write(element, FALSE);
    return wasThere;
  }

  match(pattern: Value): Value {
    const { fields, scalar } = this.#form;
    if (!(pattern instanceof SymbolicRecord) || fields === undefined)
      refuseToProve("match takes some fields of a record or a message");
    const stray = pattern.names.find((name) => name !== "type" && !fields.has(name));
    noteHazard(
      "throws",
      literal(stray !== undefined),
      `${stray} is not a field of the elements of ${this.noun}`,
    );
    const sought = [...fields].flatMap(([name, field]): readonly (Term | undefined)[] =>
      pattern.names.includes(name)
        ? typeCheckedTermsOf(field, pattern.get(name), `${this.noun}.${name}`, { isSought: true })
        : field.columns.map(() => undefined),
    );
    if (pattern.names.includes("type") && !fields.has("type")) {
      const sample = scalar.shape.inflate(scalar.shape.sorts.map(freshVariable)) as SymbolicRecord;
      const tag = sample.get("type");
      if (tag instanceof Term)
        noteHazard(
          "throws",
          not(valueEqualsTerm(pattern.get("type"), tag)),
          `${this.noun} has no messages of this type`,
        );
    }
    const fitting = this.elements((element) =>
      and(...sought.flatMap((term, i) => (term ? [equals(element[i]!, term)] : []))),
    );
    const first = iterateSymbolicArray(fitting, (item) => ({ when: TRUE, value: item }));
    return mergeValuesByCondition(first.when, first.value, undefined);
  }

  override read(key: Term): Value {
    if (key.literal === "size") return this.elements().length;
    return lookUpBuiltIn(this.#form.isBag ? OF_BAGS : OF_SETS, key.literal);
  }
}

/** The callbacks of a set get only the element. */
const asking =
  (query: (list: SymbolicArray, test: Value) => Value) =>
  (set: SymbolicSetDraft, test: Value): Value => {
    if (mayBeFunctionMatching(test, ({ length }) => length > 1))
      refuseToProve(
        `the test for ${set.noun} gets only the element: for an index, query ${set.noun}.values()`,
      );
    return query(
      set.items(),
      nativeFunction((element) => callSymbolicFunction(test, element)),
    );
  };

const COMMON: BuiltInFunctionDefinitions<[SymbolicSetDraft]> = {
  values: ["", (set) => set.elements()],
  has: ["element", (set, value) => set.has(value)],
  some: ["callback", asking(someInArray)],
  every: ["callback", asking(everyInArray)],
  find: ["callback", asking(findInArray)],
  count: ["callback", asking((list, test) => filterArray(list, test).length)],
  match: ["object", (set, pattern) => mapUnionCases(patternOf(pattern), (one) => set.match(one))],
  clear: ["", (set) => set.clear()],
  send: ["element", (set, value) => void set.add(value)],
};

const OF_SETS = builtInMethods("a set", instanceReceiverGuard(SymbolicSetDraft), {
  ...COMMON,
  add: ["element", (set, value) => set.add(value)],
  delete: ["element", (set, value) => set.delete(value)],
});

const OF_BAGS = builtInMethods("a bag", instanceReceiverGuard(SymbolicSetDraft), {
  ...COMMON,
  take: ["element", (bag, value) => bag.take(value)],
});

/** The real `match` also reads the fields that a state does not list, such as `spent`. */
function patternOf(given: Value): Value {
  if (unionCasesOf(given).some(({ value }) => value instanceof SymbolicDraft && value.isWholeState))
    refuseToProve("a proof cannot take the whole state as a pattern: write match({ ...s })");
  return resolveDraftsToValues(given);
}
