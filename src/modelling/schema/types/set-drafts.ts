/** The interfaces through which bodies and properties use sets, networks and bags. */

import type { MutatorResult } from "../drafts/collection.ts";

/** The queries on a set in the state. In a bag, every copy counts as an element. */
export interface Elements<V> extends Iterable<V> {
  readonly size: number;
  has(value: V): boolean;
  some(test: (value: V) => boolean): boolean;
  every(test: (value: V) => boolean): boolean;
  find(test: (value: V) => boolean): V | undefined;
  count(test: (value: V) => boolean): number;
  /**
   * The first element with the given fields, if the elements are records or messages: `sent.promise.match({ ballot })`.
   * Quickest where the fields given are the first ones declared.
   */
  match(fields: Partial<V>): V | undefined;
  /** The elements in the order of the domain. */
  values(): V[];
}

/** A set that a body may change. Adding a present element or deleting an absent one changes nothing. */
export interface SetDraft<V> extends Elements<V> {
  add(value: V): MutatorResult<SetDraft<V>>;
  /** Returns whether the value was there. */
  delete(value: V): MutatorResult<boolean>;
  clear(): void;
}

/** The set of messages ever sent: loss, duplication, reordering and delay need no steps of their own. */
export interface SentMessageSet<V> extends Elements<V> {
  has(message: V | MessageWithoutType<V>): boolean;
  send(message: MessageWithoutType<V>): void;
}

/** A bag of messages in flight: each `send` adds one copy, each `take` removes one. */
export interface MessageBag<V> extends Elements<V> {
  has(message: V | MessageWithoutType<V>): boolean;
  send(message: MessageWithoutType<V>): void;
  /** Removes one copy.  @throws TypeError if there is none */
  take(message: V | MessageWithoutType<V>): void;
}

/** A message without its `type`, for calls in which the type is already known. */
export type MessageWithoutType<V> = Omit<V, "type">;
