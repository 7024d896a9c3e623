/** The messages on their way to one node, where messages are not known beforehand. */

import type { Scalar } from "../drafts/type.ts";
import { InternedType } from "./interned.ts";

/** An interned list of interned messages. Its dictionary holds only their numbers. */
export class InboxType<M> extends InternedType<readonly M[]> {
  readonly message: InternedType<M>;
  /** Whether a message stays after it is received. */
  readonly isSet: boolean;
  #made = new WeakMap<readonly M[], number>();

  constructor(message: InternedType<M>, options: { readonly capacity: number; readonly isSet: boolean }) {
    super([], options.capacity, (messages) => messages.map((one) => message.print(one)).join("; "));
    this.message = message;
    this.isSet = options.isSet;
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.message];
  }

  override numberOf(messages: readonly M[]): number {
    return (
      this.#made.get(messages) ??
      this.numberOfList(messages.map((one) => this.message.encode(one, "message")))
    );
  }

  /** The number of the inbox with these numbers of messages; −1 if it is new and there is no room for it. */
  numberOfList(numbers: readonly number[]): number {
    return this.dictionary.numberOf(JSON.stringify(numbers)) ?? -1;
  }

  /** The numbers of the messages in an inbox. */
  listOf(inbox: number): number[] {
    return JSON.parse(this.dictionary.textOf(inbox)) as number[];
  }

  protected override make(inbox: number): readonly M[] {
    const messages = Object.freeze(this.listOf(inbox).map((number) => this.message.decode(number)));
    this.#made.set(messages, inbox);
    return messages;
  }

  override forget(): void {
    super.forget();
    this.#made = new WeakMap();
  }
}
