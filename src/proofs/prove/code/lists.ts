/** Operations on symbolic arrays that the prover itself builds on. */

import { equals, greatest } from "../logic/formulas.ts";
import { type Term, ZERO } from "../logic/term.ts";
import { iterate } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { identical } from "../values/equality.ts";
import { isListed, List, type Listed } from "../values/list.ts";
import { single } from "../values/segment.ts";
import { distribute, expecting, integer, merge, type Thing, Union, type Value } from "../values/value.ts";

/** What `for … of` goes through. */
export function itemsOf(value: Value): List {
  const lists: List[] = [];
  const items = distribute(expecting(value, "an array", isListed), (one) => {
    lists.push((one as Thing & Listed).items());
    return lists.at(-1);
  });
  if (!(items instanceof List)) return List.of([]);
  return value instanceof Union && !lists.includes(items) ? items.showing(...lists) : items;
}

export const passesSome = (list: List, test: (item: Value) => Term): Term =>
  iterate(list, (item) => ({ when: test(item), value: undefined })).when;

export const includes = (list: List, sought: Value): Term =>
  passesSome(list, (item) => identical(item, sought));

function collected(list: List, produce: (item: Value) => List): List {
  const results = List.of([]);
  iterate(list, (item) => {
    results.append(produce(item).segments);
    return NO_EXIT;
  });
  return results;
}

export const filtered = (list: List, test: (item: Value) => Term): List =>
  collected(list, (item) => new List([single(item, test(item))]));

export const mapped = (list: List, make: (item: Value) => Value): List =>
  collected(list, (item) => List.of([make(item)]));

export const joined = (...lists: readonly List[]): List =>
  new List(lists.flatMap(({ segments }) => segments));

export function slice(list: List, from?: Value, to?: Value): List {
  const low = from === undefined ? ZERO : greatest(list.fromEnd(integer(from)), ZERO);
  if (low === ZERO && to === undefined) return joined(list);
  return list.within({ low, high: to === undefined ? list.length : list.fromEnd(integer(to)) });
}

/** A copy with `value` at `position`, which must be in the array. */
export function withItem(list: List, position: Term, value: Value): List {
  return list.positioned((item, own) => merge(equals(own, position), value, item));
}
