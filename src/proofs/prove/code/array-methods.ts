/** The methods of arrays. Those with a callback are loops, so `iterate` does their work. */

import { and, atMost, maxTerm, not } from "../logic/formulas.ts";
import { isInSpan } from "../logic/sizes.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, literal, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { assignArrayItem } from "../loops/item-writes.ts";
import { iterateModelLoop } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { reduceSequence } from "../loops/recursion.ts";
import { builtInMethods, lookUpBuiltIn } from "../values/built-in.ts";
import { callSymbolicFunction, mayBeFunctionMatching, SymbolicFunction } from "../values/callable.ts";
import { strictEquals } from "../values/equality.ts";
import { noteConditionBranches, noteHazard, refuseToProve } from "../values/execution.ts";
import { MutableCell } from "../values/journal.ts";
import { isIterableObject, SymbolicArray } from "../values/list.ts";
import { joinSymbolicArray } from "../values/printed.ts";
import { SymbolicRecord } from "../values/record.ts";
import { singleItemSegment } from "../values/segment.ts";
import {
  activeUnionCaseSatisfies,
  integerTermOf,
  isTruthy,
  javaScriptTypeOf,
  mapUnionCases,
  mergeValuesByCondition,
  type NonUnionValue,
  OpaqueValue,
  SymbolicObject,
  UNREACHABLE_VALUE,
  unionCasesOf,
  type Value,
} from "../values/value.ts";
import { ItemIterator } from "./collections/iterator.ts";
import { sortList } from "./collections/sorting.ts";
import { concatLists, listIncludes, listWithItemAt, sliceList, symbolicItemsOf } from "./lists.ts";

/** Whether `Array.isArray` is true of it.  @throws Unprovable if a proof cannot tell */
export function isArray(one: NonUnionValue): boolean {
  if (one instanceof OpaqueValue && one.type === "object")
    refuseToProve(`a proof cannot look into ${one.noun}`);
  return isIterableObject(one) && one.isArray === true;
}

/** An item, and its position if that was asked for. */
type Visit = (item: Value, position: Value) => Value;

interface Search {
  readonly needsPosition: boolean;
  readonly isBackwards?: boolean;
  /** What the search gives for the item that it finds. */
  readonly result?: Visit;
}

/** Goes through a list until `exits` answers true.  @returns whether it did, and the result there */
function searchUntil(list: SymbolicArray, { needsPosition, isBackwards, result }: Search, exits: Visit) {
  const items = needsPosition
    ? list.positioned((item, position) => SymbolicArray.of([item, position]))
    : list;
  const ordered = isBackwards ? items.reversed() : items;
  return iterateModelLoop(ordered === list ? list : ordered.showing(list), (one) => {
    const [item, position] = needsPosition ? (one as SymbolicArray).fixedItems() : [one];
    return { when: isTruthy(exits(item, position)), value: result?.(item, position) };
  });
}

const looksAtPosition = (callback: Value, before = 1): boolean =>
  unionCasesOf(callback).some(({ value }) => value instanceof SymbolicFunction && value.arity > before);

/** A callback of an array method. */
const callbackOf =
  (list: SymbolicArray, callback: Value): Visit =>
  (item, position) =>
    callSymbolicFunction(callback, item, position, list.draft ?? list);

/** A callback whose answer is true or false. */
const predicateOf =
  (list: SymbolicArray, callback: Value) =>
  (item: Value, position: Value): Term =>
    noteConditionBranches(isTruthy(callbackOf(list, callback)(item, position)), "the test of an item");

/** The array of all that `produce` gives for each item. */
export function flatMapArray(
  list: SymbolicArray,
  callback: Value,
  produce: (item: Value, position: Value) => SymbolicArray,
): SymbolicArray {
  const results = SymbolicArray.of([]);
  searchUntil(list, { needsPosition: looksAtPosition(callback) }, (item, position) => {
    results.append(produce(item, position).segments);
    return FALSE;
  });
  return results;
}

export const filterArray = (list: SymbolicArray, test: Value): SymbolicArray =>
  flatMapArray(
    list,
    test,
    (item, position) => new SymbolicArray([singleItemSegment(item, predicateOf(list, test)(item, position))]),
  );

export const someInArray = (list: SymbolicArray, test: Value): Term =>
  searchUntil(list, { needsPosition: looksAtPosition(test) }, predicateOf(list, test)).when;

export function everyInArray(list: SymbolicArray, test: Value): Term {
  const fails: Visit = (item, position) => not(predicateOf(list, test)(item, position));
  return not(searchUntil(list, { needsPosition: looksAtPosition(test) }, fails).when);
}

export function findInArray(list: SymbolicArray, test: Value, isBackwards = false): Value {
  const search: Search = { needsPosition: looksAtPosition(test), isBackwards, result: (item) => item };
  const { when, value } = searchUntil(list, search, predicateOf(list, test));
  return mergeValuesByCondition(when, value, undefined);
}

function findIndex(list: SymbolicArray, test: Visit, isBackwards = false): Value {
  const { when, value } = searchUntil(
    list,
    { needsPosition: true, isBackwards, result: (_, position) => position },
    test,
  );
  return mergeValuesByCondition(when, value, literal(-1));
}

/** @param given the arguments for an item, if they are not those of an array */
export function forEachInArray(list: SymbolicArray, code: Value, given?: (item: Value) => Value[]): void {
  const hasStatements = mayBeFunctionMatching(code, (source) => source.hasStatements);
  searchUntil(list, { needsPosition: !given && looksAtPosition(code) }, (item, position) => {
    const answer = given
      ? callSymbolicFunction(code, ...given(item))
      : callbackOf(list, code)(item, position);
    const isAnswer = activeUnionCaseSatisfies(answer, (one) =>
      literal(["boolean", "string"].includes(javaScriptTypeOf(one))),
    );
    if (hasStatements) noteHazard("limit", isAnswer, "forEach does nothing with what its function returns");
    return FALSE;
  });
}

/** An array stands for its items, and anything else for itself. */
const spread = (value: Value): SymbolicArray =>
  symbolicItemsOf(
    mapUnionCases(value, (one) => {
      if (one instanceof SymbolicArray) return one;
      if (isArray(one) || isIterableObject(one))
        refuseToProve(`write [...it] to use ${(one as SymbolicObject).noun} as an array`);
      return SymbolicArray.of([one]);
    }),
  );

function at(list: SymbolicArray, position: Term): Value {
  return position === literal(-1) && list.segments.at(-1)?.whole?.sort.startsWith("List") !== true
    ? list.reversed().at(ZERO)
    : list.at(list.fromEnd(position));
}

const NO_TOTAL = new (class extends SymbolicObject {
  readonly noun = "nothing";
})();

export function reduceArray(
  list: SymbolicArray,
  next: (total: Value, item: Value) => Value,
  ...initial: Value[]
): Value {
  const replay = initial.length > 0 ? reduceSequence(list, next, initial[0]) : undefined;
  if (replay !== undefined) return replay.value;
  const total = new MutableCell(initial.length > 0 ? initial[0] : NO_TOTAL);
  iterateModelLoop(list, (item) => {
    total.assign(mapUnionCases(total.value, (one) => (one === NO_TOTAL ? item : next(one, item))));
    return NO_EXIT;
  });
  return mapUnionCases(total.value, (one) => {
    if (one === NO_TOTAL) noteHazard("throws", TRUE, "reduce has neither an item nor an initial value");
    return one === NO_TOTAL ? UNREACHABLE_VALUE : one;
  });
}

/** {@link reduceArray} with a function of the model's. */
function reduceWith(
  list: SymbolicArray,
  step: Value,
  { initial, isBackwards }: { initial: Value[]; isBackwards?: boolean },
): Value {
  const ordered = (items: SymbolicArray): SymbolicArray =>
    isBackwards ? items.reversed().showing(list) : items;
  if (!looksAtPosition(step, 2))
    return reduceArray(ordered(list), (total, item) => callSymbolicFunction(step, total, item), ...initial);
  // The first item is the first total, so totals are pairs too.
  const pair = (item: Value, position: Value): Value => SymbolicRecord.of({ item, position });
  const part = (one: Value, name: string): Value =>
    mapUnionCases(one, (own) => (own as SymbolicRecord).get(name));
  const next = (total: Value, one: Value): Value =>
    pair(
      callSymbolicFunction(
        step,
        part(total, "item"),
        part(one, "item"),
        part(one, "position"),
        list.draft ?? list,
      ),
      undefined,
    );
  const pairs = ordered(list.positioned(pair).showing(list));
  return part(reduceArray(pairs, next, ...initial.map((first) => pair(first, undefined))), "item");
}

/** Removes the first or the last item. */
function remove(list: SymbolicArray, position: 0 | -1): Value {
  const item = at(list, literal(position));
  list.overwrite(position === 0 ? sliceList(list, ONE) : sliceList(list, ZERO, literal(-1)));
  return item;
}

/** What `splice` takes out and leaves.  @param given the start, perhaps a count, and the list of new items */
function spliced(
  list: SymbolicArray,
  given: readonly Value[],
): { readonly removed: SymbolicArray; readonly result: SymbolicArray } {
  const low = maxTerm(list.fromEnd(integerTermOf(given[0])), ZERO);
  const high = given.length > 2 ? plus(low, maxTerm(integerTermOf(given[1]), ZERO)) : undefined;
  const rest =
    high === undefined ? [] : [given[2] as SymbolicArray, list.within({ low: high, high: list.length })];
  return {
    removed: list.within({ low, high: high ?? list.length }),
    result: concatLists(list.within({ low: ZERO, high: low }), ...rest),
  };
}

const iteratorOver = (list: SymbolicArray, make: (list: SymbolicArray) => SymbolicArray): Value =>
  new ItemIterator(list.draft ?? list, make);

/** Gives an array new items.  @returns the array */
function replaceItems(list: SymbolicArray, items: SymbolicArray): SymbolicArray {
  // A frozen array throws only if an item moves.
  noteHazard("limit", literal(list.isStored), "a value from the state cannot be changed in place");
  list.overwrite(items);
  return list;
}

/** What `push` and `unshift` return. Reading the length would keep a loop from collecting. */
const NEW_LENGTH = new OpaqueValue("the result of push or unshift", "number");

const arrayReceiverOf = (self: NonUnionValue): SymbolicArray | undefined =>
  isIterableObject(self) && self.isArray ? self.items() : undefined;

const METHODS = builtInMethods("an array", arrayReceiverOf, {
  at: ["number", (list, position) => at(list, integerTermOf(position))],
  concat: [
    "...items",
    (list, others: SymbolicArray) => concatLists(list, ...others.fixedItems().map(spread)),
  ],
  entries: [
    "",
    (list) => iteratorOver(list, (all) => all.positioned((item, i) => SymbolicArray.of([i, item]))),
  ],
  every: ["callback", everyInArray],
  fill: [
    "value",
    (list, value) =>
      replaceItems(
        list,
        list.positioned(() => value),
      ),
  ],
  filter: ["callback", filterArray],
  find: ["callback", (list, test) => findInArray(list, test)],
  findIndex: ["callback", (list, test) => findIndex(list, predicateOf(list, test))],
  findLast: ["callback", (list, test) => findInArray(list, test, true)],
  findLastIndex: ["callback", (list, test) => findIndex(list, predicateOf(list, test), true)],
  flat: ["", (list) => flatMapArray(list, undefined, spread)],
  flatMap: [
    "callback",
    (list, make) => flatMapArray(list, make, (item, i) => spread(callbackOf(list, make)(item, i))),
  ],
  forEach: ["callback", (list, code) => forEachInArray(list, code)],
  includes: ["value", listIncludes],
  indexOf: [
    "value number?",
    (list, sought, from) => {
      const first = from === undefined ? undefined : list.fromEnd(integerTermOf(from));
      return findIndex(list, (item, i) =>
        and(first ? atMost(first, i as Term) : TRUE, strictEquals(item, sought)),
      );
    },
  ],
  join: ["text?", joinSymbolicArray],
  keys: ["", (list) => iteratorOver(list, (all) => all.positioned((_, i) => i))],
  lastIndexOf: ["value", (list, sought) => findIndex(list, (item) => strictEquals(item, sought), true)],
  map: [
    "callback",
    (list, make) =>
      flatMapArray(list, make, (item, i) => SymbolicArray.of([callbackOf(list, make)(item, i)])),
  ],
  pop: ["", (list) => remove(list, -1)],
  push: [
    "...value",
    (list, given: SymbolicArray) => {
      list.append(given.segments);
      return NEW_LENGTH;
    },
  ],
  reduce: ["callback value?", (list, step, ...initial) => reduceWith(list, step, { initial })],
  reduceRight: [
    "callback value?",
    (list, step, ...initial) => reduceWith(list, step, { initial, isBackwards: true }),
  ],
  reverse: ["", (list) => replaceItems(list, list.reversed())],
  shift: ["", (list) => remove(list, 0)],
  slice: ["number? number?", sliceList],
  some: ["callback", someInArray],
  sort: ["callback?", (list, compare) => replaceItems(list, sortList(list, compare))],
  splice: [
    "number number? ...value",
    (list, ...given) => {
      const { removed, result } = spliced(list, given);
      list.overwrite(result);
      return removed;
    },
  ],
  toReversed: ["", (list) => list.reversed()],
  toString: ["", (list: SymbolicArray) => joinSymbolicArray(list)] as const,
  toSorted: ["callback?", sortList],
  toSpliced: ["number number? ...value", (list, ...given) => spliced(list, given).result],
  unshift: [
    "...value",
    (list, given: SymbolicArray) => {
      list.prepend(given.segments);
      return NEW_LENGTH;
    },
  ],
  values: ["", (list) => iteratorOver(list, concatLists)],
  with: [
    "number value",
    (list, given, value) => {
      const position = list.fromEnd(integerTermOf(given));
      noteHazard(
        "throws",
        not(isInSpan(position, { low: ZERO, high: list.length })),
        "the position is outside the array",
      );
      return listWithItemAt(list, position, value);
    },
  ],
});

export const symbolicArrayMethod = (name: unknown): Value => lookUpBuiltIn(METHODS, name);

/** A field or an item of an array. */
export function readArrayMember(list: SymbolicArray, key: Term): Value {
  if (key.sort === "Int") return list.at(key);
  return key.literal === "length" ? list.length : symbolicArrayMethod(key.literal);
}

export function writeArrayMember(list: SymbolicArray, key: Term, value: Value): void {
  if (key.literal === "length") truncate(list, integerTermOf(value));
  else assignArrayItem(list, integerTermOf(key), value);
}

function truncate(list: SymbolicArray, length: Term): void {
  noteHazard(
    "limit",
    not(and(atMost(ZERO, length), atMost(length, list.length))),
    "a proof can only lower the length of an array",
  );
  list.overwrite(list.within({ low: ZERO, high: length }));
}
