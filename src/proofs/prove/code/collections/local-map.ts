/** A JavaScript `Map` that a body or a property builds for itself, or that is a constant of the model. */

import { not } from "../../logic/formulas.ts";
import type { Term } from "../../logic/term.ts";
import { iterate } from "../../loops/iterate.ts";
import { instanceOf, lookUp, methods } from "../../values/built-in.ts";
import { identical } from "../../values/equality.ts";
import { refuse } from "../../values/execution.ts";
import { List, type Listed } from "../../values/list.ts";
import { Fields } from "../../values/record.ts";
import { single } from "../../values/segment.ts";
import { merge, Thing, type Value } from "../../values/value.ts";
import { forEach } from "../array-methods.ts";
import { filtered, joined, mapped, passesSome } from "../lists.ts";
import { field } from "../members.ts";
import { ItemIterator } from "./iterator.ts";
import { LocalSet } from "./local-set.ts";

const hasKey = (key: Value) => (entry: Value) => identical(field(entry, "key"), key);

export class LocalMap extends Thing implements Listed {
  readonly noun = "a Map";
  /** All that was set, as records of a key and a value. The first with a key gives its position, and the last its value. */
  readonly #entries: List;

  constructor(entries: List) {
    super();
    this.#entries = entries;
  }

  static entry = (key: Value, value: Value): Fields => Fields.of({ key, value });

  override replaced(): Thing {
    return refuse("a proof cannot keep a Map in an array or return it from a loop");
  }

  override contents(): Value {
    return refuse("a proof cannot use a Map whole: write [...it]");
  }

  get #keys(): LocalSet {
    return new LocalSet(mapped(this.#entries, (entry) => field(entry, "key")));
  }

  items(): List {
    return mapped(this.#keys.items(), (key) => List.of([key, this.get(key)])).showing(this.#entries);
  }

  get(key: Value): Value {
    const last = iterate(this.#entries.reversed(), (entry) => ({
      when: hasKey(key)(entry),
      value: field(entry, "value"),
    }));
    return merge(last.when, last.value, undefined);
  }

  has(key: Value): Term {
    return passesSome(this.#entries, hasKey(key));
  }

  set(key: Value, value: Value): this {
    this.#entries.append([single(LocalMap.entry(key, value))]);
    return this;
  }

  clear(): void {
    this.#entries.overwrite(List.of([]));
  }

  delete(key: Value): Term {
    const wasThere = this.has(key);
    this.#entries.overwrite(filtered(this.#entries, (entry) => not(hasKey(key)(entry))));
    return wasThere;
  }

  override read(key: Term): Value {
    return key.literal === "size" ? this.#keys.read(key) : lookUp(METHODS, key.literal);
  }
}

const column = (at: number) => (map: LocalMap) =>
  new ItemIterator(map, (pairs) => mapped(pairs, (pair) => (pair as List).fixedItems()[at]));

const METHODS = methods("a Map", instanceOf(LocalMap), {
  clear: ["...ignored", (map) => map.clear()],
  delete: ["value ...ignored", (map, key) => map.delete(key)],
  entries: ["", (map) => new ItemIterator(map, joined)],
  forEach: [
    "callback",
    (map, code) => forEach(map.items(), code, (pair) => [...(pair as List).fixedItems().reverse(), map]),
  ],
  get: ["value ...ignored", (map, key) => map.get(key)],
  has: ["value ...ignored", (map, key) => map.has(key)],
  keys: ["", column(0)],
  set: ["value value ...ignored", (map, key, value) => map.set(key, value)],
  values: ["", column(1)],
});
