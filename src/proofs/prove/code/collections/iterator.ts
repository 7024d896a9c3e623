/** What `keys`, `values` and `entries` return. */

import type { IterableObject, SymbolicArray } from "../../values/list.ts";
import { SingleUseGuard } from "../../values/single-use.ts";
import { SymbolicObject } from "../../values/value.ts";
import { concatLists } from "../lists.ts";

/** An iterator, which reads its source only when it is used, and is empty after that. */
export class ItemIterator extends SymbolicObject implements IterableObject {
  readonly noun = "an iterator";
  readonly #source: IterableObject;
  readonly #make: (list: SymbolicArray) => SymbolicArray;
  readonly #use = new SingleUseGuard(
    "a proof can go through an iterator only once, and at once: write [...it] to keep its items",
  );

  constructor(source: IterableObject, make: (list: SymbolicArray) => SymbolicArray) {
    super();
    this.#source = source;
    this.#make = make;
  }

  items(): SymbolicArray {
    this.#use.take();
    const list = this.#source.items();
    return this.#make(list).showing(list);
  }

  override replaced(): never {
    return this.#use.refuse();
  }

  /** Its items may be parts of the state, so an assignment must read them all before it writes. */
  override contents(): ItemIterator {
    return new ItemIterator(concatLists(this.items()).contents(), concatLists);
  }
}
