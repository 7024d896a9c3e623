/** The methods of a set or bag over plain data, which is a sorted array. They are the reference for the generated ones. */

import { ChunkedList, partitionPoint, spliceList } from "../../../base/long-list.ts";
import { requireElementPredicate } from "../drafts/callbacks.ts";
import { throwCapacityExceeded, throwMessageNotInFlight } from "../drafts/code-unit.ts";
import { requireSingleArgument } from "../drafts/collection.ts";
import { rejectExtraArguments } from "../drafts/surplus.ts";
import type { Scalar, ValueSlot } from "../drafts/type.ts";
import { isSameJsonValue } from "../plain/same.ts";
import type { Elements } from "./set-drafts.ts";
import { elementMatcher } from "./set-match.ts";

/** What the methods need of the set's type; `MutableSetType` documents the members. */
interface SetType<V> {
  readonly item: Scalar<V>;
  readonly isBag: boolean;
  readonly hasJson: boolean;
  readonly capacity: number;
  isLookedInto: boolean;
}

/** The first of `elements` that equals `value` as data; else `value` itself. */
export const findEqualElement = <V>(elements: readonly V[], value: V): V =>
  elements.find((element) => isSameJsonValue(element, value)) ?? value;

/** The methods of the draft.  @param whole gives the draft itself, which `add` returns */
export function createPlainSetDraftMethods<V>(
  type: SetType<V>,
  slot: ValueSlot<readonly V[]>,
  path: string,
  whole: () => object,
): object {
  const { item } = type;
  const splice = (all: readonly V[], at: number, gone: number, ...come: V[]): readonly V[] =>
    item.isBoundless ? spliceList(all, at, gone, ...come) : all.toSpliced(at, gone, ...come);
  const look = (): readonly V[] => {
    type.isLookedInto = true;
    return slot.get();
  };
  const held = (value: V): V =>
    type.hasJson && typeof value === "object" ? findEqualElement(slot.get(), value) : value;
  const position = (value: V): number => {
    const { at, isThere } = placeOf(
      item,
      slot.get(),
      held(item.isTaken(value) ? value : item.taken(value, path)),
    );
    return isThere ? at : -1;
  };
  const insert = (value: V): void => {
    const element = held(item.taken(value, path));
    const { at, isThere } = placeOf(item, slot.get(), element);
    if (isThere && !type.isBag) return;
    const elements = splice(slot.get(), at, 0, element);
    if (elements.length > type.capacity) throwCapacityExceeded(path, type.capacity);
    slot.set(elements);
  };
  const remove = (value: V): boolean => {
    const i = position(value);
    if (i < 0 && type.isBag) throwMessageNotInFlight(path, item, value);
    if (i >= 0) slot.set(splice(slot.get(), i, 1));
    return i >= 0;
  };
  const one =
    <A, R>(method: string, call: (value: A) => R) =>
    (...given: [A]): R => {
      requireSingleArgument(path, method, given);
      return call(given[0]);
    };
  const add = (value: V): object => {
    insert(value);
    return whole();
  };
  const send = one("send", insert);
  const changes = type.isBag
    ? { send, take: one("take", (value: V) => void remove(value)) }
    : { add: one("add", add), send, delete: one("delete", remove) };
  const asked = (test: (value: V) => unknown): typeof test => {
    requireElementPredicate(test, path);
    return (value) => test(value);
  };
  const queries: Omit<Elements<V>, typeof Symbol.iterator> = {
    get size() {
      return look().length;
    },
    has: one("has", (value: V) => {
      look();
      return position(value) >= 0;
    }),
    some: rejectExtraArguments(path, "some", (test) => look().some(asked(test))),
    every: rejectExtraArguments(path, "every", (test) => look().every(asked(test))),
    find: rejectExtraArguments(path, "find", (test) => look().find(asked(test))),
    count: rejectExtraArguments(path, "count", (test) => look().filter(asked(test)).length),
    match: one("match", (fields: Partial<V>) => look().find(elementMatcher(item, fields, path))),
    values: rejectExtraArguments(path, "values", () => [...look()]),
  };
  return Object.assign(queries, changes, { clear: rejectExtraArguments(path, "clear", () => slot.set([])) });
}

/** The position of the first element that is not less than `sought`, and whether it equals `sought`. */
function placeOf<V>(item: Scalar<V>, elements: readonly V[], sought: V): { at: number; isThere: boolean } {
  const isBefore = (element: V): boolean => item.compareValues(element, sought) < 0;
  const at =
    elements instanceof ChunkedList
      ? elements.count(isBefore)
      : partitionPoint(elements.length, (i) => isBefore(elements[i]!));
  return { at, isThere: at < elements.length && item.compareValues(elements.at(at)!, sought) === 0 };
}
