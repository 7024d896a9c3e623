/** `new Array(length)`. Most methods skip its holes, so it must be filled first: with `fill`, or item by item. */

import { type Term, ZERO } from "../../logic/term.ts";
import { assignArrayItem, requireHoleFreeSegments } from "../../loops/item-writes.ts";
import { BuiltInFunction, builtInMethods, instanceReceiverGuard } from "../../values/built-in.ts";
import type { SymbolicFunction } from "../../values/callable.ts";
import { noteWorkSizeWatchpoint, refuseToProve } from "../../values/execution.ts";
import { ARRAY_HOLE, holeToUndefined, type IterableObject, SymbolicArray } from "../../values/list.ts";
import { integerSpanSegments } from "../../values/segment.ts";
import { SingleUseGuard } from "../../values/single-use.ts";
import { integerTermOf, OpaqueValue, unionCasesOf, type Value } from "../../values/value.ts";
import { readArrayMember, symbolicArrayMethod } from "../array-methods.ts";

export function symbolicIndexRange(length: Term): SymbolicArray {
  noteWorkSizeWatchpoint(length);
  return new SymbolicArray(integerSpanSegments({ low: ZERO, high: length }));
}

export class SymbolicSparseArray extends OpaqueValue implements IterableObject {
  readonly isArray = true;
  readonly #length: Term;
  readonly #list: SymbolicArray;
  readonly #use = new SingleUseGuard(
    "a proof needs new Array(…) to be filled in one way: with fill, or item by item",
  );
  #way: "whole" | "by items" | undefined;

  constructor(length: Term) {
    super("an array with holes");
    this.#length = length;
    this.#list = symbolicIndexRange(length).positioned(() => ARRAY_HOLE);
    this.#list.isSparse = true;
  }

  #byItems(): SymbolicArray {
    if (this.#way === "whole") this.#use.refuse();
    this.#way = "by items";
    return this.#list;
  }

  override read(key: Term): Value {
    const own = OF_HOLES.get(key.literal as string);
    if (own !== undefined) return own;
    if (key.sort !== "Int" && key.literal !== "length") requireHoleFreeSegments(this.#byItems());
    return readArrayMember(this.#byItems(), key);
  }

  override write(key: Term, value: Value): void {
    // As an item, a method could be called on the holes without being asked for by name.
    if (unionCasesOf(value).some((one) => one.value instanceof BuiltInFunction))
      refuseToProve("a proof cannot follow a built-in function in new Array(…)");
    assignArrayItem(this.#byItems(), integerTermOf(key), value);
  }

  /** A loop takes a hole for `undefined`. */
  items(): SymbolicArray {
    const segments = this.#byItems().segments.map((segment) => ({
      ...segment,
      item: holeToUndefined(segment.item),
    }));
    const items = new SymbolicArray(segments).frozen().showing(this.#list);
    items.draft = this;
    return items;
  }

  override contents(): SymbolicArray {
    this.#list.noteCopy();
    return new SymbolicArray(requireHoleFreeSegments(this.#byItems())).contents();
  }

  override replaced(): never {
    return this.#use.refuse();
  }

  /** What is made of the result stands for this array from now on. */
  positions(): SymbolicArray {
    if (this.#way === "by items") this.#use.refuse();
    this.#way = "whole";
    this.#use.take();
    return symbolicIndexRange(this.#length);
  }
}

const OF_HOLES = builtInMethods("new Array(…)", instanceReceiverGuard(SymbolicSparseArray), {
  fill: ["value", (holes, value) => holes.positions().positioned(() => value)],
  keys: [
    "",
    (holes) =>
      (symbolicArrayMethod("keys") as SymbolicFunction).call(holes.positions(), SymbolicArray.of([])),
  ],
});
