/** The parts of a symbolic state as bodies and properties see them: records, arrays and lists. `set-draft.ts` has the sets. */

import { symbolicArrayMethod } from "../code/array-methods.ts";
import { listWithItemAt, mapList, sliceList, symbolicItemsOf } from "../code/lists.ts";
import { recordNumericThresholds } from "../code/thresholds.ts";
import { equals, ite, lessThan, maxTerm, not } from "../logic/formulas.ts";
import { isInSpan } from "../logic/sizes.ts";
import { minus, plus, plusConstant } from "../logic/sums.ts";
import { literal, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { iterateSymbolicArray } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { builtInMethods, instanceReceiverGuard, lookUpBuiltIn } from "../values/built-in.ts";
import { SymbolicCollection } from "../values/collection.ts";
import { noteHazard, refuseToProve, symbolicExecution } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { type ArraySegment, integerSpanSegments, singleItemSegment } from "../values/segment.ts";
import { refuseOpaqueObjectAsRecord } from "../values/shapes.ts";
import {
  integerTermOf,
  mapUnionCases,
  resolveDraftsToValues,
  runBothBranches,
  UNREACHABLE_VALUE,
  type Value,
  valueEqualsTerm,
} from "../values/value.ts";
import { type StateLocation, SymbolicDraft } from "./draft.ts";
import type { StateLayoutNode } from "./layout.ts";
import { type SymbolicScalarType, typeCheckedTermsOf } from "./scalars.ts";
import { SymbolicSetDraft } from "./set-draft.ts";
import type { SymbolicStore } from "./store.ts";
import type { SymbolicTypeStructure } from "./types.ts";

/** What a body gets for the whole state. */
export const symbolicDraftOf = (root: StateLayoutNode, store: SymbolicStore): SymbolicDraft =>
  new RecordDraft({ part: root, store, keys: [], owners: [] });

/** A draft, or the value of an immutable part. */
function partAt(position: StateLocation): Value {
  const { part, store, keys } = position;
  const { form } = part.type;
  if (form.kind === "value") return form.scalar.shape.inflate(store.read(part.leaf, keys));
  const [generation] = store.read(part.generation, keys);
  const own = { ...position, owners: [...position.owners, { part, generation: generation! }] };
  return new { record: RecordDraft, array: ArrayDraft, list: ListDraft, set: SymbolicSetDraft }[
    form.kind as "set"
  ](own);
}

/** Assigns contents, which have no drafts in them, to a part. */
function fill(position: StateLocation, contents: Value): void {
  const { part, store, keys } = position;
  const { form } = part.type;
  if (form.kind === "value")
    store.write(part.leaf, keys, typeCheckedTermsOf(form.scalar, contents, part.path));
  else (partAt(position) as SymbolicDraft).fill(contents);
}

function replace(position: StateLocation, value: Value): void {
  const { part, store, keys } = position;
  const contents = resolveDraftsToValues(value);
  fill(position, contents);
  if (part.type.form.kind === "value") return;
  const [generation] = store.read(part.generation, keys);
  symbolicExecution.doubts.add("replacement");
  store.write(part.generation, keys, [plusConstant(generation!, 1)]);
}

class RecordDraft extends SymbolicDraft {
  override get isWholeState(): boolean {
    return this.position.part.path === "";
  }

  override get isRow(): boolean {
    return this.position.part.path.endsWith("]");
  }

  override read(key: Term): Value {
    return this.#atField(key, partAt);
  }

  override write(key: Term, value: Value): void {
    this.#atField(key, (position) => void replace(position, value));
  }

  #atField(key: Term, use: (position: StateLocation) => Value): Value {
    const { children, path } = this.position.part;
    if (key.sort === "Bool")
      refuseToProve("a proof cannot take a boolean as the name of a field: choose with ? :");
    if (key.literal === "spent" && path === "" && !children.has("spent"))
      refuseToProve(
        "a proof allows any number of faults, and so cannot read spent: count them in a field of the state",
      );
    if (key.literal !== undefined && !children.has(String(key.literal)))
      refuseToProve(
        `${key.literal} is not a field of ${path || "the state"}; it has ${[...children.keys()].join(", ")}`,
      );
    const choose = ([name, ...others]: readonly string[]): Value => {
      if (name !== undefined)
        return runBothBranches(
          valueEqualsTerm(key, literal(name)),
          () => use(this.child(name)),
          () => choose(others),
        );
      // A search throws here, and the plain implementation reads `undefined`.
      noteHazard("limit", TRUE, `this is not a field of ${path || "the state"}`, { isOfValues: true });
      return UNREACHABLE_VALUE;
    };
    return choose(key.literal === undefined ? [...children.keys()] : [String(key.literal)]);
  }

  override entries(): [string, Value][] {
    const { children, unlisted = [] } = this.position.part;
    const names = [...children.keys()].filter((name) => !unlisted.includes(name));
    return names.map((name) => [name, partAt(this.child(name))]);
  }

  override contents(): SymbolicRecord {
    return new SymbolicRecord(this.entries().map(([name, value]) => [name, resolveDraftsToValues(value)]));
  }

  fill(contents: Value): void {
    const { children, path } = this.position.part;
    mapUnionCases(contents, (one) => {
      refuseOpaqueObjectAsRecord(one);
      if (
        !(one instanceof SymbolicRecord) ||
        one.names.some((name) => name !== "type" && !children.has(name))
      )
        return void noteHazard("throws", TRUE, `${path} gets a value that is no record with its fields`);
      for (const name of children.keys()) fill(this.child(name), one.get(name));
      return undefined;
    });
  }
}

class ArrayDraft extends SymbolicDraft {
  get #form(): SymbolicTypeStructure & { kind: "array" } {
    return this.position.part.type.form as SymbolicTypeStructure & { kind: "array" };
  }

  /** A real array has no negative indices. */
  get isArray(): boolean {
    const hasNegative = lessThan(this.#form.index.span.low, ZERO);
    if (hasNegative !== TRUE)
      noteHazard("limit", hasNegative, `${this.noun} may have negative indices: write get(index)`);
    return hasNegative !== TRUE;
  }

  /** The position of an element. It is a hazard if there is none. */
  element(given: Value): StateLocation {
    const index = integerTermOf(given);
    noteHazard(
      "throws",
      not(isInSpan(index, this.#form.index.span)),
      `the index is outside ${this.position.part.path}`,
    );
    return this.child("*", index);
  }

  override read(key: Term): Value {
    const { index, element } = this.#form;
    const own = element.form.kind === "value" ? OF_CELLS.get(key.literal as string) : undefined;
    if (own !== undefined) return own;
    if (!this.isArray) refuseToProve("write get(index) or values() on an array with negative indices");
    if (key.sort !== "Int")
      return key.literal === "length" ? index.span.high : symbolicArrayMethod(key.literal);
    return runBothBranches(
      isInSpan(key, index.span),
      () => partAt(this.child("*", key)),
      () => undefined,
    );
  }

  override write(key: Term, value: Value): void {
    replace(this.element(key), value);
  }

  #indices(): SymbolicArray {
    const { span, isNode } = this.#form.index;
    return new SymbolicArray(integerSpanSegments(span, isNode));
  }

  elements(): SymbolicArray {
    return mapList(this.#indices(), (index) => partAt(this.child("*", index as Term)));
  }

  items(): SymbolicArray {
    const { part, store } = this.position;
    const { leaf, generation } = part.children.get("*")!;
    noteHazard(
      "limit",
      not(equals(this.#form.index.span.low, ZERO)),
      `${part.path} does not begin at 0: go through the values() of its index`,
    );
    const items = this.elements().frozen();
    items.source = () => [store.terms(this.#form.element.form.kind === "value" ? leaf : generation)];
    items.draft = this;
    return items;
  }

  /** A real array has `undefined` below its first index. */
  override contents(): Value {
    const { low } = this.#form.index.span;
    const elements = this.elements().contents();
    if (!this.isArray) return new SymbolicCollection("list", elements);
    if (low.literal === undefined)
      refuseToProve(`a proof cannot use ${this.noun} whole, since its first index is not constant`);
    const before = integerSpanSegments({ low: ZERO, high: low }).map((segment) => ({
      ...segment,
      item: undefined,
    }));
    return before.length === 0 ? elements : new SymbolicArray([...before, ...elements.segments]);
  }

  fill(contents: Value): void {
    const items = symbolicItemsOf(contents);
    const { low, high } = this.#form.index.span;
    const size = minus(high, low);
    const skipped = ite(equals(items.length, size), ZERO, maxTerm(low, ZERO));
    noteHazard(
      "throws",
      not(equals(items.length, plus(size, skipped))),
      `${this.noun} needs one element for each index`,
    );
    iterateSymbolicArray(this.#indices(), (index) => {
      fill(this.child("*", index as Term), items.at(plus(minus(index as Term, low), skipped)));
      return NO_EXIT;
    });
  }
}

const OF_CELLS = builtInMethods("an array of values", instanceReceiverGuard(ArrayDraft), {
  get: ["number", (cells, at) => partAt(cells.element(at))],
  set: ["number element", (cells, at, value) => replace(cells.element(at), value)],
  values: ["", (cells) => cells.elements()],
});

class ListDraft extends SymbolicDraft {
  get #scalar(): SymbolicScalarType {
    return (this.position.part.type.form as SymbolicTypeStructure & { kind: "list" }).scalar;
  }

  values(): SymbolicArray {
    return new SymbolicArray((this.#scalar.shape.inflate(this.leafTerms()) as SymbolicArray).segments);
  }

  override contents(): SymbolicCollection {
    return new SymbolicCollection("list", this.values());
  }

  items(): SymbolicArray {
    const items = this.values();
    items.source = () => [this.position.store.terms(this.position.part.leaf)];
    return items;
  }

  fill(contents: Value): void {
    const { part, store, keys } = this.current;
    store.write(part.leaf, keys, typeCheckedTermsOf(this.#scalar, symbolicItemsOf(contents), part.path));
  }

  /** It is a hazard if the list has no such position. */
  inside(position: Term): Term {
    noteHazard(
      "throws",
      not(isInSpan(position, { low: ZERO, high: this.values().length })),
      `the position is outside ${this.position.part.path}`,
    );
    return position;
  }

  at(position: Term): Value {
    const items = this.values();
    return mapUnionCases(items.at(this.inside(items.fromEnd(position))), (item) =>
      item === undefined ? UNREACHABLE_VALUE : item,
    );
  }

  append(segments: readonly ArraySegment[]): void {
    this.fill(new SymbolicArray([...this.values().segments, ...segments]));
  }

  override read(key: Term): Value {
    return key.literal === "length" ? this.values().length : lookUpBuiltIn(OF_LISTS, key.literal);
  }
}

const OF_LISTS = builtInMethods("a list", instanceReceiverGuard(ListDraft), {
  values: ["", (list) => list.values()],
  at: ["number", (list, position) => list.at(integerTermOf(position))],
  set: [
    "number element",
    (list, position, value) =>
      list.fill(listWithItemAt(list.values(), list.inside(integerTermOf(position)), value)),
  ],
  push: [
    "...element",
    (list, given: SymbolicArray) => {
      list.append(given.segments);
      return list.values().length;
    },
  ],
  send: ["element", (list, message) => list.append([singleItemSegment(message)])],
  shift: [
    "",
    (list) => {
      const first = list.at(ZERO);
      list.fill(sliceList(list.values(), ONE));
      return first;
    },
  ],
  truncate: [
    "number",
    (list, given) => {
      const length = integerTermOf(given);
      noteHazard("throws", lessThan(length, ZERO), "a length cannot be negative");
      recordNumericThresholds(lessThan(length, list.values().length));
      list.fill(list.values().within({ low: ZERO, high: length }));
    },
  ],
});
