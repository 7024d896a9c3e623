/** What `keys`, `values` and `entries` return. */

import type { List, Listed } from "../../values/list.ts";
import { SingleUse } from "../../values/single-use.ts";
import { Thing } from "../../values/value.ts";
import { joined } from "../lists.ts";

/** An iterator, which reads its source only when it is used, and is empty after that. */
export class ItemIterator extends Thing implements Listed {
  readonly noun = "an iterator";
  readonly #source: Listed;
  readonly #make: (list: List) => List;
  readonly #use = new SingleUse(
    "a proof can go through an iterator only once, and at once: write [...it] to keep its items",
  );

  constructor(source: Listed, make: (list: List) => List) {
    super();
    this.#source = source;
    this.#make = make;
  }

  items(): List {
    this.#use.take();
    const list = this.#source.items();
    return this.#make(list).showing(list);
  }

  override replaced(): never {
    return this.#use.refuse();
  }

  /** Its items may be parts of the state, so an assignment must read them all before it writes. */
  override contents(): ItemIterator {
    return new ItemIterator(joined(this.items()).contents(), joined);
  }
}
