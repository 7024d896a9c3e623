/** The methods of arrays. Those with a callback are loops, so `iterate` does their work. */

import { and, atMost, greatest, not } from "../logic/formulas.ts";
import { isIn } from "../logic/sizes.ts";
import { plus } from "../logic/sums.ts";
import { FALSE, literal, ONE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { assignItem } from "../loops/item-writes.ts";
import { iterateAsWritten } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { reduceSequence } from "../loops/recursion.ts";
import { lookUp, methods } from "../values/built-in.ts";
import { Callable, call, maySourceBe } from "../values/callable.ts";
import { identical } from "../values/equality.ts";
import { hazard, noteCondition, refuse } from "../values/execution.ts";
import { Cell } from "../values/journal.ts";
import { isListed, List } from "../values/list.ts";
import { join } from "../values/printed.ts";
import { Fields } from "../values/record.ts";
import { single } from "../values/segment.ts";
import {
  casesOf,
  distribute,
  holdsOf,
  integer,
  merge,
  NEVER,
  Opaque,
  type Single,
  Thing,
  truth,
  typeOf,
  type Value,
} from "../values/value.ts";
import { ItemIterator } from "./collections/iterator.ts";
import { sorted } from "./collections/sorting.ts";
import { includes, itemsOf, joined, slice, withItem } from "./lists.ts";

/** Whether `Array.isArray` is true of it.  @throws Unprovable if a proof cannot tell */
export function isArray(one: Single): boolean {
  if (one instanceof Opaque && one.type === "object") refuse(`a proof cannot look into ${one.noun}`);
  return isListed(one) && one.isArray === true;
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
function searchUntil(list: List, { needsPosition, isBackwards, result }: Search, exits: Visit) {
  const items = needsPosition ? list.positioned((item, position) => List.of([item, position])) : list;
  const ordered = isBackwards ? items.reversed() : items;
  return iterateAsWritten(ordered === list ? list : ordered.showing(list), (one) => {
    const [item, position] = needsPosition ? (one as List).fixedItems() : [one];
    return { when: truth(exits(item, position)), value: result?.(item, position) };
  });
}

const looksAtPosition = (callback: Value, before = 1): boolean =>
  casesOf(callback).some(({ value }) => value instanceof Callable && value.arity > before);

/** A callback of an array method. */
const callbackOf =
  (list: List, callback: Value): Visit =>
  (item, position) =>
    call(callback, item, position, list.draft ?? list);

/** A callback whose answer is true or false. */
const predicateOf =
  (list: List, callback: Value) =>
  (item: Value, position: Value): Term =>
    noteCondition(truth(callbackOf(list, callback)(item, position)), "the test of an item");

/** The array of all that `produce` gives for each item. */
export function collect(list: List, callback: Value, produce: (item: Value, position: Value) => List): List {
  const results = List.of([]);
  searchUntil(list, { needsPosition: looksAtPosition(callback) }, (item, position) => {
    results.append(produce(item, position).segments);
    return FALSE;
  });
  return results;
}

export const filter = (list: List, test: Value): List =>
  collect(list, test, (item, position) => new List([single(item, predicateOf(list, test)(item, position))]));

export const some = (list: List, test: Value): Term =>
  searchUntil(list, { needsPosition: looksAtPosition(test) }, predicateOf(list, test)).when;

export function every(list: List, test: Value): Term {
  const fails: Visit = (item, position) => not(predicateOf(list, test)(item, position));
  return not(searchUntil(list, { needsPosition: looksAtPosition(test) }, fails).when);
}

export function find(list: List, test: Value, isBackwards = false): Value {
  const search: Search = { needsPosition: looksAtPosition(test), isBackwards, result: (item) => item };
  const { when, value } = searchUntil(list, search, predicateOf(list, test));
  return merge(when, value, undefined);
}

function findIndex(list: List, test: Visit, isBackwards = false): Value {
  const { when, value } = searchUntil(
    list,
    { needsPosition: true, isBackwards, result: (_, position) => position },
    test,
  );
  return merge(when, value, literal(-1));
}

/** @param given the arguments for an item, if they are not those of an array */
export function forEach(list: List, code: Value, given?: (item: Value) => Value[]): void {
  const hasStatements = maySourceBe(code, (source) => source.hasStatements);
  searchUntil(list, { needsPosition: !given && looksAtPosition(code) }, (item, position) => {
    const answer = given ? call(code, ...given(item)) : callbackOf(list, code)(item, position);
    const isAnswer = holdsOf(answer, (one) => literal(["boolean", "string"].includes(typeOf(one))));
    if (hasStatements) hazard("limit", isAnswer, "forEach does nothing with what its function returns");
    return FALSE;
  });
}

/** An array stands for its items, and anything else for itself. */
const spread = (value: Value): List =>
  itemsOf(
    distribute(value, (one) => {
      if (one instanceof List) return one;
      if (isArray(one) || isListed(one)) refuse(`write [...it] to use ${(one as Thing).noun} as an array`);
      return List.of([one]);
    }),
  );

function at(list: List, position: Term): Value {
  return position === literal(-1) && list.segments.at(-1)?.whole?.sort.startsWith("List") !== true
    ? list.reversed().at(ZERO)
    : list.at(list.fromEnd(position));
}

const NO_TOTAL = new (class extends Thing {
  readonly noun = "nothing";
})();

export function reduce(list: List, next: (total: Value, item: Value) => Value, ...initial: Value[]): Value {
  const replay = initial.length > 0 ? reduceSequence(list, next, initial[0]) : undefined;
  if (replay !== undefined) return replay.value;
  const total = new Cell(initial.length > 0 ? initial[0] : NO_TOTAL);
  iterateAsWritten(list, (item) => {
    total.assign(distribute(total.value, (one) => (one === NO_TOTAL ? item : next(one, item))));
    return NO_EXIT;
  });
  return distribute(total.value, (one) => {
    if (one === NO_TOTAL) hazard("throws", TRUE, "reduce has neither an item nor an initial value");
    return one === NO_TOTAL ? NEVER : one;
  });
}

/** {@link reduce} with a function of the model's. */
function reduceWith(
  list: List,
  step: Value,
  { initial, isBackwards }: { initial: Value[]; isBackwards?: boolean },
): Value {
  const ordered = (items: List): List => (isBackwards ? items.reversed().showing(list) : items);
  if (!looksAtPosition(step, 2))
    return reduce(ordered(list), (total, item) => call(step, total, item), ...initial);
  // The first item is the first total, so totals are pairs too.
  const pair = (item: Value, position: Value): Value => Fields.of({ item, position });
  const part = (one: Value, name: string): Value => distribute(one, (own) => (own as Fields).get(name));
  const next = (total: Value, one: Value): Value =>
    pair(
      call(step, part(total, "item"), part(one, "item"), part(one, "position"), list.draft ?? list),
      undefined,
    );
  const pairs = ordered(list.positioned(pair).showing(list));
  return part(reduce(pairs, next, ...initial.map((first) => pair(first, undefined))), "item");
}

/** Removes the first or the last item. */
function remove(list: List, position: 0 | -1): Value {
  const item = at(list, literal(position));
  list.overwrite(position === 0 ? slice(list, ONE) : slice(list, ZERO, literal(-1)));
  return item;
}

/** What `splice` takes out and leaves.  @param given the start, perhaps a count, and the list of new items */
function spliced(list: List, given: readonly Value[]): { readonly removed: List; readonly result: List } {
  const low = greatest(list.fromEnd(integer(given[0])), ZERO);
  const high = given.length > 2 ? plus(low, greatest(integer(given[1]), ZERO)) : undefined;
  const rest = high === undefined ? [] : [given[2] as List, list.within({ low: high, high: list.length })];
  return {
    removed: list.within({ low, high: high ?? list.length }),
    result: joined(list.within({ low: ZERO, high: low }), ...rest),
  };
}

const iteratorOver = (list: List, make: (list: List) => List): Value =>
  new ItemIterator(list.draft ?? list, make);

/** Gives an array new items.  @returns the array */
function replaceItems(list: List, items: List): List {
  // A frozen array throws only if an item moves.
  hazard("limit", literal(list.isStored), "a value from the state cannot be changed in place");
  list.overwrite(items);
  return list;
}

/** What `push` and `unshift` return. Reading the length would keep a loop from collecting. */
const NEW_LENGTH = new Opaque("the result of push or unshift", "number");

const arrayReceiverOf = (self: Single): List | undefined =>
  isListed(self) && self.isArray ? self.items() : undefined;

const METHODS = methods("an array", arrayReceiverOf, {
  at: ["number", (list, position) => at(list, integer(position))],
  concat: ["...items", (list, others: List) => joined(list, ...others.fixedItems().map(spread))],
  entries: ["", (list) => iteratorOver(list, (all) => all.positioned((item, i) => List.of([i, item])))],
  every: ["callback", every],
  fill: [
    "value",
    (list, value) =>
      replaceItems(
        list,
        list.positioned(() => value),
      ),
  ],
  filter: ["callback", filter],
  find: ["callback", (list, test) => find(list, test)],
  findIndex: ["callback", (list, test) => findIndex(list, predicateOf(list, test))],
  findLast: ["callback", (list, test) => find(list, test, true)],
  findLastIndex: ["callback", (list, test) => findIndex(list, predicateOf(list, test), true)],
  flat: ["", (list) => collect(list, undefined, spread)],
  flatMap: [
    "callback",
    (list, make) => collect(list, make, (item, i) => spread(callbackOf(list, make)(item, i))),
  ],
  forEach: ["callback", (list, code) => forEach(list, code)],
  includes: ["value", includes],
  indexOf: [
    "value number?",
    (list, sought, from) => {
      const first = from === undefined ? undefined : list.fromEnd(integer(from));
      return findIndex(list, (item, i) =>
        and(first ? atMost(first, i as Term) : TRUE, identical(item, sought)),
      );
    },
  ],
  join: ["text?", join],
  keys: ["", (list) => iteratorOver(list, (all) => all.positioned((_, i) => i))],
  lastIndexOf: ["value", (list, sought) => findIndex(list, (item) => identical(item, sought), true)],
  map: [
    "callback",
    (list, make) => collect(list, make, (item, i) => List.of([callbackOf(list, make)(item, i)])),
  ],
  pop: ["", (list) => remove(list, -1)],
  push: [
    "...value",
    (list, given: List) => {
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
  slice: ["number? number?", slice],
  some: ["callback", some],
  sort: ["callback?", (list, compare) => replaceItems(list, sorted(list, compare))],
  splice: [
    "number number? ...value",
    (list, ...given) => {
      const { removed, result } = spliced(list, given);
      list.overwrite(result);
      return removed;
    },
  ],
  toReversed: ["", (list) => list.reversed()],
  toString: ["", (list: List) => join(list)] as const,
  toSorted: ["callback?", sorted],
  toSpliced: ["number number? ...value", (list, ...given) => spliced(list, given).result],
  unshift: [
    "...value",
    (list, given: List) => {
      list.prepend(given.segments);
      return NEW_LENGTH;
    },
  ],
  values: ["", (list) => iteratorOver(list, joined)],
  with: [
    "number value",
    (list, given, value) => {
      const position = list.fromEnd(integer(given));
      hazard(
        "throws",
        not(isIn(position, { low: ZERO, high: list.length })),
        "the position is outside the array",
      );
      return withItem(list, position, value);
    },
  ],
});

export const arrayMethod = (name: unknown): Value => lookUp(METHODS, name);

/** A field or an item of an array. */
export function readArray(list: List, key: Term): Value {
  if (key.sort === "Int") return list.at(key);
  return key.literal === "length" ? list.length : arrayMethod(key.literal);
}

export function writeArray(list: List, key: Term, value: Value): void {
  if (key.literal === "length") truncate(list, integer(value));
  else assignItem(list, integer(key), value);
}

function truncate(list: List, length: Term): void {
  hazard(
    "limit",
    not(and(atMost(ZERO, length), atMost(length, list.length))),
    "a proof can only lower the length of an array",
  );
  list.overwrite(list.within({ low: ZERO, high: length }));
}
