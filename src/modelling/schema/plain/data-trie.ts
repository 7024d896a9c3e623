/** A cache whose keys are plain data or parts of a state. It walks a key, which is much faster than making a text of it. */

import { isHashConsed } from "./hash-consing.ts";

/** Marks where a list or a record begins and ends, so that different keys never have the same walk. */
const LIST = Symbol("list");
const RECORD = Symbol("record");
const PART = Symbol("part");
const END = Symbol("end");

/** A node of the trie. It stands for all that was walked to reach it, and may hold a value for that. */
export class DataTrie<V> {
  value: V | undefined;
  /** Most nodes have one child, as after the name of a field. */
  #firstKey: unknown;
  #first: DataTrie<V> | undefined;
  #others: Map<unknown, DataTrie<V>> | undefined;

  /** The node after `key`, which is compared by identity. */
  child(key: unknown): DataTrie<V> {
    if (this.#first === undefined) {
      this.#firstKey = key;
      this.#first = new DataTrie();
    }
    if (this.#firstKey === key) return this.#first;
    this.#others ??= new Map();
    let child = this.#others.get(key);
    if (child === undefined) {
      child = new DataTrie();
      this.#others.set(key, child);
    }
    return child;
  }

  /**
   * The node after the contents of `data`. Equal data may reach different nodes, but data that differ never reach the same. A map,
   * a date or another object that is no plain data gets a new node each time.
   */
  after(data: unknown): DataTrie<V> {
    if (typeof data !== "object" || data === null) return this.child(data);
    // This comes first, since the audit's view of a list or a set throws when asked for its prototype.
    if ("$path" in data) return this.child(PART).#afterPart(data);
    if (Object.getPrototypeOf(data) === Object.prototype) return this.child(RECORD).#afterFields(data);
    if (isHashConsed(data)) return this.child(data);
    return Array.isArray(data) ? this.child(LIST).#afterItems(data) : new DataTrie();
  }

  #afterPart(part: object): DataTrie<V> {
    if (Array.isArray(part)) return this.child(LIST).#afterItems(part);
    return Symbol.iterator in part
      ? this.#afterItems([...(part as Iterable<unknown>)])
      : this.child(RECORD).#afterFields(part);
  }

  #afterFields(record: object): DataTrie<V> {
    let node: DataTrie<V> = this;
    for (const name of Object.keys(record)) node = node.child(name).after(record[name as never]);
    return node.child(END);
  }

  #afterItems(items: readonly unknown[]): DataTrie<V> {
    let node: DataTrie<V> = this;
    for (let i = 0; i < items.length; i++) node = node.after(items[i]);
    return node.child(END);
  }
}
