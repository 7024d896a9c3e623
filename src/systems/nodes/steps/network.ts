/** The operations on inboxes, memoized. Inboxes and messages are numbers. */

import type { InboxType } from "../../../modelling/schema/types/inbox.ts";
import { DictionaryFull } from "../../../modelling/schema/types/interned.ts";
import type { AddressedInput } from "../calls/values.ts";
import { MemoTable } from "./memo-table.ts";

export type NetworkKind = "bags" | "messages" | "channels";

export class Network {
  readonly kind: NetworkKind;
  readonly #type: InboxType<AddressedInput>;
  readonly #arrivals: (readonly number[] | undefined)[] = [];
  readonly #added = new MemoTable((inbox, message) => this.#add(inbox, message));
  readonly #removed = new MemoTable((inbox, message) => {
    const messages = this.#type.listOf(inbox);
    return this.#numberOf(messages.toSpliced(messages.indexOf(message), 1));
  });

  constructor(kind: NetworkKind, type: InboxType<AddressedInput>) {
    this.kind = kind;
    this.#type = type;
  }

  /** The different messages of an inbox that can arrive next. */
  arrivals(inbox: number): readonly number[] {
    return this.#arrivals[inbox] ?? this.#findArrivals(inbox);
  }

  firstBefore(inbox: number, message: number): number | undefined {
    const isFirst = (one: number): boolean =>
      this.kind === "channels" ? this.#compare(one, message) === 0 : one === message;
    return this.arrivals(inbox).find(isFirst);
  }

  with(inbox: number, message: number): number {
    return this.#added.at(inbox, message);
  }

  /** The inbox without the first copy of a message that it has. */
  without(inbox: number, message: number): number {
    return this.#removed.at(inbox, message);
  }

  /** The inbox with a second copy of an arrival. In a channel, the copy comes right behind it. */
  withCopy(inbox: number, message: number): number {
    const messages = this.#type.listOf(inbox);
    return this.#numberOf(messages.toSpliced(messages.indexOf(message), 0, message));
  }

  filter(inbox: number, stays: (message: number) => boolean): number {
    return this.#numberOf(this.#type.listOf(inbox).filter(stays));
  }

  #findArrivals(inbox: number): readonly number[] {
    const messages = this.#type.listOf(inbox);
    const arrivals = messages.filter(
      (message, i) => i === 0 || this.#compare(messages[i - 1]!, message) !== 0,
    );
    // A write far past the end would turn the array into a slow dictionary.
    while (this.#arrivals.length < inbox) this.#arrivals.push(undefined);
    this.#arrivals[inbox] = arrivals;
    return arrivals;
  }

  #add(inbox: number, message: number): number {
    const messages = this.#type.listOf(inbox);
    if (this.kind === "messages" && messages.includes(message)) return inbox;
    const before = messages.findLastIndex((one) => this.#compare(one, message) <= 0);
    return this.#numberOf(messages.toSpliced(before + 1, 0, message));
  }

  /** The order in an inbox, which does not depend on the numbers. The messages of one channel count as equal. */
  #compare(a: number, b: number): number {
    const { message } = this.#type;
    const senderOf = (delivery: AddressedInput): number => (delivery.kind === "message" ? delivery.from : -1);
    const bySender = senderOf(message.decode(a)) - senderOf(message.decode(b));
    return bySender || (this.kind === "channels" ? 0 : message.compare(a, b));
  }

  #numberOf(messages: readonly number[]): number {
    const inbox = this.#type.numberOfList(messages);
    if (inbox < 0) throw new DictionaryFull("there is no room for more inboxes");
    return inbox;
  }
}
