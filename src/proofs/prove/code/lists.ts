/** Operations on symbolic arrays that the prover itself builds on. */

import { equals, maxTerm } from "../logic/formulas.ts";
import { type Term, ZERO } from "../logic/term.ts";
import { iterateSymbolicArray } from "../loops/iterate.ts";
import { NO_EXIT } from "../loops/pass.ts";
import { strictEquals } from "../values/equality.ts";
import { type IterableObject, isIterableObject, SymbolicArray } from "../values/list.ts";
import { singleItemSegment } from "../values/segment.ts";
import {
  GuardedUnion,
  integerTermOf,
  mapUnionCases,
  mergeValuesByCondition,
  narrowToExpectedCases,
  type SymbolicObject,
  type Value,
} from "../values/value.ts";

/** What `for … of` goes through. */
export function symbolicItemsOf(value: Value): SymbolicArray {
  const lists: SymbolicArray[] = [];
  const items = mapUnionCases(narrowToExpectedCases(value, "an array", isIterableObject), (one) => {
    lists.push((one as SymbolicObject & IterableObject).items());
    return lists.at(-1);
  });
  if (!(items instanceof SymbolicArray)) return SymbolicArray.of([]);
  return value instanceof GuardedUnion && !lists.includes(items) ? items.showing(...lists) : items;
}

export const someItemPasses = (list: SymbolicArray, test: (item: Value) => Term): Term =>
  iterateSymbolicArray(list, (item) => ({ when: test(item), value: undefined })).when;

export const listIncludes = (list: SymbolicArray, sought: Value): Term =>
  someItemPasses(list, (item) => strictEquals(item, sought));

function collected(list: SymbolicArray, produce: (item: Value) => SymbolicArray): SymbolicArray {
  const results = SymbolicArray.of([]);
  iterateSymbolicArray(list, (item) => {
    results.append(produce(item).segments);
    return NO_EXIT;
  });
  return results;
}

export const filterList = (list: SymbolicArray, test: (item: Value) => Term): SymbolicArray =>
  collected(list, (item) => new SymbolicArray([singleItemSegment(item, test(item))]));

export const mapList = (list: SymbolicArray, make: (item: Value) => Value): SymbolicArray =>
  collected(list, (item) => SymbolicArray.of([make(item)]));

export const concatLists = (...lists: readonly SymbolicArray[]): SymbolicArray =>
  new SymbolicArray(lists.flatMap(({ segments }) => segments));

export function sliceList(list: SymbolicArray, from?: Value, to?: Value): SymbolicArray {
  const low = from === undefined ? ZERO : maxTerm(list.fromEnd(integerTermOf(from)), ZERO);
  if (low === ZERO && to === undefined) return concatLists(list);
  return list.within({ low, high: to === undefined ? list.length : list.fromEnd(integerTermOf(to)) });
}

/** A copy with `value` at `position`, which must be in the array. */
export function listWithItemAt(list: SymbolicArray, position: Term, value: Value): SymbolicArray {
  return list.positioned((item, own) => mergeValuesByCondition(equals(own, position), value, item));
}
