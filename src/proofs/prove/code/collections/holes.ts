/** `new Array(length)`. Most methods skip its holes, so it must be filled first: with `fill`, or item by item. */

import { type Term, ZERO } from "../../logic/term.ts";
import { assignItem, withoutHoles } from "../../loops/item-writes.ts";
import { BuiltIn, instanceOf, methods } from "../../values/built-in.ts";
import type { Callable } from "../../values/callable.ts";
import { noteExtent, refuse } from "../../values/execution.ts";
import { asRead, HOLE, List, type Listed } from "../../values/list.ts";
import { interval } from "../../values/segment.ts";
import { SingleUse } from "../../values/single-use.ts";
import { casesOf, integer, Opaque, type Value } from "../../values/value.ts";
import { arrayMethod, readArray } from "../array-methods.ts";

export function positions(length: Term): List {
  noteExtent(length);
  return new List(interval({ low: ZERO, high: length }));
}

export class Holes extends Opaque implements Listed {
  readonly isArray = true;
  readonly #length: Term;
  readonly #list: List;
  readonly #use = new SingleUse(
    "a proof needs new Array(…) to be filled in one way: with fill, or item by item",
  );
  #way: "whole" | "by items" | undefined;

  constructor(length: Term) {
    super("an array with holes");
    this.#length = length;
    this.#list = positions(length).positioned(() => HOLE);
    this.#list.isSparse = true;
  }

  #byItems(): List {
    if (this.#way === "whole") this.#use.refuse();
    this.#way = "by items";
    return this.#list;
  }

  override read(key: Term): Value {
    const own = OF_HOLES.get(key.literal as string);
    if (own !== undefined) return own;
    if (key.sort !== "Int" && key.literal !== "length") withoutHoles(this.#byItems());
    return readArray(this.#byItems(), key);
  }

  override write(key: Term, value: Value): void {
    // As an item, a method could be called on the holes without being asked for by name.
    if (casesOf(value).some((one) => one.value instanceof BuiltIn))
      refuse("a proof cannot follow a built-in function in new Array(…)");
    assignItem(this.#byItems(), integer(key), value);
  }

  /** A loop takes a hole for `undefined`. */
  items(): List {
    const segments = this.#byItems().segments.map((segment) => ({ ...segment, item: asRead(segment.item) }));
    const items = new List(segments).frozen().showing(this.#list);
    items.draft = this;
    return items;
  }

  override contents(): List {
    this.#list.noteCopy();
    return new List(withoutHoles(this.#byItems())).contents();
  }

  override replaced(): never {
    return this.#use.refuse();
  }

  /** What is made of the result stands for this array from now on. */
  positions(): List {
    if (this.#way === "by items") this.#use.refuse();
    this.#way = "whole";
    this.#use.take();
    return positions(this.#length);
  }
}

const OF_HOLES = methods("new Array(…)", instanceOf(Holes), {
  fill: ["value", (holes, value) => holes.positions().positioned(() => value)],
  keys: ["", (holes) => (arrayMethod("keys") as Callable).call(holes.positions(), List.of([]))],
});
