/** A JavaScript `Map` that a body or a property builds for itself, or that is a constant of the model. */

import { not } from "../../logic/formulas.ts";
import type { Term } from "../../logic/term.ts";
import { iterateSymbolicArray } from "../../loops/iterate.ts";
import { builtInMethods, instanceReceiverGuard, lookUpBuiltIn } from "../../values/built-in.ts";
import { strictEquals } from "../../values/equality.ts";
import { refuseToProve } from "../../values/execution.ts";
import { type IterableObject, SymbolicArray } from "../../values/list.ts";
import { SymbolicRecord } from "../../values/record.ts";
import { singleItemSegment } from "../../values/segment.ts";
import { mergeValuesByCondition, SymbolicObject, type Value } from "../../values/value.ts";
import { forEachInArray } from "../array-methods.ts";
import { concatLists, filterList, mapList, someItemPasses } from "../lists.ts";
import { readNamedMember } from "../members.ts";
import { ItemIterator } from "./iterator.ts";
import { SymbolicLocalSet } from "./local-set.ts";

const hasKey = (key: Value) => (entry: Value) => strictEquals(readNamedMember(entry, "key"), key);

export class SymbolicLocalMap extends SymbolicObject implements IterableObject {
  readonly noun = "a Map";
  /** All that was set, as records of a key and a value. The first with a key gives its position, and the last its value. */
  readonly #entries: SymbolicArray;

  constructor(entries: SymbolicArray) {
    super();
    this.#entries = entries;
  }

  static entry = (key: Value, value: Value): SymbolicRecord => SymbolicRecord.of({ key, value });

  override replaced(): SymbolicObject {
    return refuseToProve("a proof cannot keep a Map in an array or return it from a loop");
  }

  override contents(): Value {
    return refuseToProve("a proof cannot use a Map whole: write [...it]");
  }

  get #keys(): SymbolicLocalSet {
    return new SymbolicLocalSet(mapList(this.#entries, (entry) => readNamedMember(entry, "key")));
  }

  items(): SymbolicArray {
    return mapList(this.#keys.items(), (key) => SymbolicArray.of([key, this.get(key)])).showing(
      this.#entries,
    );
  }

  get(key: Value): Value {
    const last = iterateSymbolicArray(this.#entries.reversed(), (entry) => ({
      when: hasKey(key)(entry),
      value: readNamedMember(entry, "value"),
    }));
    return mergeValuesByCondition(last.when, last.value, undefined);
  }

  has(key: Value): Term {
    return someItemPasses(this.#entries, hasKey(key));
  }

  set(key: Value, value: Value): this {
    this.#entries.append([singleItemSegment(SymbolicLocalMap.entry(key, value))]);
    return this;
  }

  clear(): void {
    this.#entries.overwrite(SymbolicArray.of([]));
  }

  delete(key: Value): Term {
    const wasThere = this.has(key);
    this.#entries.overwrite(filterList(this.#entries, (entry) => not(hasKey(key)(entry))));
    return wasThere;
  }

  override read(key: Term): Value {
    return key.literal === "size" ? this.#keys.read(key) : lookUpBuiltIn(METHODS, key.literal);
  }
}

const column = (at: number) => (map: SymbolicLocalMap) =>
  new ItemIterator(map, (pairs) => mapList(pairs, (pair) => (pair as SymbolicArray).fixedItems()[at]));

const METHODS = builtInMethods("a Map", instanceReceiverGuard(SymbolicLocalMap), {
  clear: ["...ignored", (map) => map.clear()],
  delete: ["value ...ignored", (map, key) => map.delete(key)],
  entries: ["", (map) => new ItemIterator(map, concatLists)],
  forEach: [
    "callback",
    (map, code) =>
      forEachInArray(map.items(), code, (pair) => [...(pair as SymbolicArray).fixedItems().reverse(), map]),
  ],
  get: ["value ...ignored", (map, key) => map.get(key)],
  has: ["value ...ignored", (map, key) => map.has(key)],
  keys: ["", column(0)],
  set: ["value value ...ignored", (map, key, value) => map.set(key, value)],
  values: ["", column(1)],
});
