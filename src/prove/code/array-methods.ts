/** The methods of arrays. Those with a callback are loops, so `iterate` does their work. */

import { equals, greatest, not } from "../logic/formulas.ts";
import { isIn } from "../logic/sizes.ts";
import { FALSE, literal, ONE, Term, TRUE, ZERO } from "../logic/term.ts";
import { iterate } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { reduceSequence } from "../loops/recursion.ts";
import { Callable, call, Native, native } from "../values/callable.ts";
import { identical } from "../values/equality.ts";
import { hazard, refuse } from "../values/execution.ts";
import { Cell } from "../values/journal.ts";
import { isListed, List, type Listed } from "../values/list.ts";
import { single } from "../values/segment.ts";
import { concatenated, SOME_TEXT } from "../values/texts.ts";
import {
  casesOf,
  distribute,
  expecting,
  integer,
  merge,
  NEVER,
  Thing,
  truth,
  type Value,
} from "../values/value.ts";

/** What `for … of` goes through. */
export function itemsOf(value: Value): List {
  const items = distribute(expecting(value, "an array", isListed), (one) => (one as Thing & Listed).items());
  return items instanceof List ? items : List.of([]);
}

/** A callback, applied to an item and perhaps to its position. */
type Visit = (item: Value, position: () => Value) => Value;

/** Goes through a list until `exits` answers true.  @returns whether it did, and `result` there */
function until(list: List, needsPosition: boolean, exits: Visit, result: Visit = () => undefined) {
  const items = needsPosition ? list.positioned((item, position) => List.of([item, position])) : list;
  items.source ??= needsPosition ? () => list.version : undefined;
  return iterate(items, (one) => {
    const [item, position] = needsPosition ? (one as List).fixedItems() : [one];
    return { when: truth(exits(item, () => position)), value: result(item, () => position) };
  });
}

const looksAtPosition = (callback: Value, before = 1): boolean =>
  casesOf(callback).some(({ value }) => value instanceof Callable && value.arity > before);

/** Runs `use(answer, item)` for the answer of a callback to each item, until `use` returns true. */
function visit(list: List, callback: Value, use: (answer: Value, item: Value) => Value, result?: Visit) {
  const asks: Visit = (item, position) => use(call(callback, item, position(), list), item);
  return until(list, looksAtPosition(callback), asks, result);
}

/** The array of all that `produce` gives for the answer to each item. */
function collect(list: List, callback: Value, produce: (answer: Value, item: Value) => List): List {
  const results = List.of([]);
  visit(list, callback, (answer, item) => void results.append(produce(answer, item).segments));
  return results;
}

export const some = (list: List, test: (item: Value) => Term): Term => until(list, false, test).when;
export const filtered = (list: List, test: (item: Value) => Term): List =>
  collect(list, native(test), (answer, item) => new List([single(item, truth(answer))]));
export const mapped = (list: List, make: (item: Value) => Value): List =>
  collect(list, native(make), (answer) => List.of([answer]));
export const includes = (list: List, sought: Value): Term => some(list, (item) => identical(item, sought));

function find(list: List, test: Value): Value {
  const { when, value } = visit(
    list,
    test,
    (answer) => answer,
    (item) => item,
  );
  return merge(when, value, undefined);
}

function findIndex(list: List, test: Visit, isLast = false): Value {
  const pairs = list.positioned((item, position) => List.of([item, position]));
  const { when, value } = iterate(isLast ? pairs.reversed() : pairs, (pair) => {
    const [item, position] = (pair as List).fixedItems();
    return { when: truth(test(item, () => position)), value: position };
  });
  return merge(when, value, literal(-1));
}

/** An array stands for its items, and anything else for itself. */
const spread = (value: Value): List =>
  itemsOf(
    distribute(value, (one) =>
      one instanceof List
        ? one
        : isListed(one)
          ? refuse("write values() to use a part of the state as an array")
          : List.of([one]),
    ),
  );

const joined = (...lists: readonly List[]): List => new List(lists.flatMap(({ segments }) => segments));

export function slice(list: List, from?: Value, to?: Value): List {
  const low = from === undefined ? ZERO : greatest(list.fromEnd(integer(from)), ZERO);
  if (low === ZERO && to === undefined) return joined(list);
  return list.within({ low, high: to === undefined ? list.length : list.fromEnd(integer(to)) });
}

function at(list: List, position: Term): Value {
  return position === literal(-1) && list.segments.at(-1)?.whole?.sort.startsWith("List") !== true
    ? list.reversed().at(ZERO)
    : list.at(list.fromEnd(position));
}

/** A copy with `value` at `position`, which must be in the array. */
export function withItem(list: List, position: Term, value: Value): List {
  return list.positioned((item, own) => merge(equals(own, position), value, item));
}

export function reduce(list: List, step: Value, ...initial: Value[]): Value {
  if (looksAtPosition(step, 2)) refuse("a proof cannot give reduce the position of an item: use a for loop");
  const next = (total: Value, item: Value): Value => call(step, total, item);
  const replay = initial.length > 0 ? reduceSequence(list, next, initial[0]) : undefined;
  if (replay !== undefined) return replay.value;
  const total = new Cell(initial.length > 0 ? initial[0] : EMPTY);
  iterate(list, (item) => {
    total.assign(distribute(total.value, (one) => (one === EMPTY ? item : next(one, item))));
    return NO_EXIT;
  });
  return distribute(total.value, (one) => {
    if (one === EMPTY) hazard("throws", TRUE, "reduce has neither an item nor an initial value");
    return one === EMPTY ? NEVER : one;
  });
}

const EMPTY = new (class extends Thing {
  readonly noun = "nothing";
})();

function join(list: List, separator: Value = literal(",")): Value {
  if (
    list.segments.some(
      ({ when, binders, item }) => when !== TRUE || binders.length > 0 || !(item instanceof Term),
    )
  )
    return SOME_TEXT;
  return concatenated(list.fixedItems().flatMap((item, i) => (i === 0 ? [item] : [separator, item])));
}

/** Removes the first or the last item. */
function remove(list: List, position: 0 | -1): Value {
  const item = at(list, literal(position));
  list.overwrite(position === 0 ? slice(list, ONE) : slice(list, ZERO, literal(-1)));
  return item;
}

/** A method's parameters after the array. One that it lacks would be ignored, so more arguments are refused. */
const METHODS: { readonly [name: string]: (list: List, ...given: Value[]) => Value } = {
  at: (list, position) => at(list, integer(position)),
  entries: (list) => list.positioned((item, position) => List.of([position, item])),
  every: (list, test) => not(visit(list, test, (answer) => not(truth(answer))).when),
  fill(list, value) {
    list.overwrite(list.positioned(() => value).frozen());
    return list;
  },
  filter: (list, test) => collect(list, test, (answer, item) => new List([single(item, truth(answer))])),
  find,
  findIndex: (list, test) => findIndex(list, (item, position) => call(test, item, position(), list)),
  findLast: (list, test) =>
    looksAtPosition(test)
      ? refuse("a proof cannot give findLast the position of an item")
      : find(list.reversed(), test),
  findLastIndex: (list, test) =>
    findIndex(list, (item, position) => call(test, item, position(), list), true),
  flat: (list) => collect(list, native(spread), (answer) => answer as List),
  flatMap: (list, make) => collect(list, make, spread),
  forEach: (list, code) => void visit(list, code, () => FALSE),
  includes,
  indexOf: (list, sought) => findIndex(list, (item) => identical(item, sought)),
  join: (list, separator) => join(list, separator),
  keys: (list) => list.positioned((_, position) => position),
  lastIndexOf: (list, sought) => findIndex(list, (item) => identical(item, sought), true),
  map: (list, make) => collect(list, make, (answer) => List.of([answer])),
  pop: (list) => remove(list, -1),
  shift: (list) => remove(list, 0),
  slice: (list, from, to) => slice(list, from, to),
  some: (list, test) => visit(list, test, (answer) => answer).when,
  toReversed: (list) => list.reversed(),
  values: (list) => joined(list),
  with(list, given, value) {
    const position = list.fromEnd(integer(given));
    hazard(
      "throws",
      not(isIn(position, { low: ZERO, high: list.length })),
      "the position is outside the array",
    );
    return withItem(list, position, value);
  },
};

/** A field or an item of an array. */
export function readArray(list: List, key: Term): Value {
  if (key.sort === "Int") return list.at(key);
  const name = String(key.literal);
  switch (name) {
    case "length":
      return list.length;
    case "push":
      return new Native((given) => {
        list.append(given.segments);
        return NEW_LENGTH;
      });
    case "concat":
      return native((...others) => joined(list, ...others.map(spread)));
    case "reduce":
      return native((step, ...initial) => reduce(list, step, ...initial));
  }
  const method = Object.hasOwn(METHODS, name) ? METHODS[name] : undefined;
  if (method === undefined)
    refuse(
      `a proof cannot follow ${key.literal ?? "a computed method"} on an array: use filter, some, every, find or a loop`,
    );
  return native((...given) =>
    given.length < method.length
      ? method(list, ...given)
      : refuse(`a proof cannot follow ${name} with ${given.length} arguments`),
  );
}

/** What `push` returns. Reading the length would keep a loop from collecting. */
export const NEW_LENGTH = new (class extends Thing {
  readonly noun = "the result of push";
  override readonly type = "number";
  override truth = (): Term => refuse(`a proof cannot use ${this.noun}`);
})();

export function writeArray(list: List, key: Term, value: Value): void {
  const position = integer(key);
  hazard(
    "limit",
    not(isIn(position, { low: ZERO, high: list.length })),
    "a proof cannot assign past the end of an array: use push",
  );
  list.overwrite(withItem(list, position, value));
}
