/** Numbers the messages of a trace, and tracks when each is sent, received, lost or duplicated. */

import { multisetDifference, startsWithSuffixOf, stripCommonPrefixAndSuffix } from "../../base/without.ts";
import type { Mailbox } from "./networks.ts";
import type { Transfer } from "./trace.ts";

/** A step, as far as its messages are concerned. */
export interface StepMailboxView {
  readonly before: object;
  readonly after: object;
  readonly isFault: boolean;
  /** The node that acts on a mailbox in this step, if known. */
  nodeAt(mailbox: Mailbox): string | null;
  /** The messages of a mailbox, as printed, that the step takes as a parameter or reads there. */
  taken(mailbox: Mailbox): readonly string[];
}

/** Follows messages from step to step. */
export class MessageTransferTracker {
  readonly #mailboxes: readonly { readonly mailbox: Mailbox; readonly numbers: Numbers }[];
  /** The messages that a system has itself reported as sent, by their networks and texts. */
  readonly #reported = new Numbers();
  #last = 0;

  /** @param first the first state; what is in a mailbox there was never sent. */
  constructor(mailboxes: readonly Mailbox[], first: object) {
    this.#mailboxes = mailboxes.map((mailbox) => {
      const numbers = new Numbers();
      for (const message of mailbox.read(first)) numbers.add(message, this.#next());
      return { mailbox, numbers };
    });
  }

  /** Call this for each step in order. It lists receipts before sends. */
  of(passage: StepMailboxView): Transfer[] {
    const transfers = this.#mailboxes.flatMap((entry) =>
      this.#ofMailbox(entry.mailbox, entry.numbers, passage),
    );
    const isArrival = ({ kind }: Transfer): boolean => kind === "received" || kind === "lost";
    return [...transfers.filter(isArrival), ...transfers.filter((transfer) => !isArrival(transfer))];
  }

  /** Like {@link of}, for a system that reports its transfers itself. */
  numbered(transfers: readonly Omit<Transfer, "id">[]): Transfer[] {
    return transfers.map((transfer) => {
      const key = `${transfer.network} ${transfer.message}`;
      const id = (transfer.kind === "sent" ? undefined : this.#reported.oldest(key)) ?? this.#next();
      if (transfer.kind === "sent") this.#reported.add(key, id);
      else this.#reported.remove(key);
      return { ...transfer, id };
    });
  }

  #ofMailbox(mailbox: Mailbox, numbers: Numbers, passage: StepMailboxView): Transfer[] {
    const { isFault, taken } = passage;
    const node = passage.nodeAt(mailbox);
    const { gone, come } = changes(mailbox, passage);
    const { network, from, to } = mailbox;
    const read = taken(mailbox);
    const arrived = isFault ? gone : [...gone, ...multisetDifference(unique(read), gone)];
    const arrivals = arrived.flatMap((message): Transfer[] => {
      const id = numbers.oldest(message);
      // A step may read a message that it sends itself. That is not a receipt.
      if (id === undefined) return [];
      return [{ kind: isFault ? "lost" : "received", network, message, id, node: to ?? node }];
    });
    // A fault duplicates a message only if the message existed before the step.
    const copies = come.map((message) => (isFault ? numbers.oldest(message) : undefined));
    for (const message of gone) numbers.remove(message);
    const departures = come.map((message, i): Transfer => {
      const id = copies[i] ?? this.#next();
      numbers.add(message, id);
      return {
        kind: copies[i] === undefined ? "sent" : "duplicated",
        network,
        message,
        id,
        node: from ?? node,
      };
    });
    return [...arrivals, ...departures];
  }

  #next(): number {
    this.#last++;
    return this.#last;
  }
}

/** The numbers of the messages in a mailbox. Equal messages leave in arrival order. */
class Numbers {
  readonly #byMessage = new Map<string, number[]>();

  add(message: string, id: number): void {
    this.#byMessage.set(message, [...(this.#byMessage.get(message) ?? []), id]);
  }

  oldest(message: string): number | undefined {
    return this.#byMessage.get(message)?.[0];
  }

  remove(message: string): void {
    this.#byMessage.get(message)?.shift();
  }
}

/** The messages that left and entered a mailbox. A channel changes only at its ends, except in a fault. */
function changes(
  { kind, read }: Mailbox,
  { before, after, isFault }: StepMailboxView,
): { gone: readonly string[]; come: readonly string[] } {
  const [was, is] = [read(before), read(after)];
  if (was === is) return { gone: [], come: [] };
  if (kind === "channel" && !isFault) {
    for (let received = 0; received < was.length; received++) {
      if (startsWithSuffixOf(was, is, received))
        return { gone: was.slice(0, received), come: is.slice(was.length - received) };
    }
  }
  const [old, fresh] = stripCommonPrefixAndSuffix(was, is);
  return { gone: multisetDifference(old, fresh), come: multisetDifference(fresh, old) };
}

const unique = (items: readonly string[]): string[] => [...new Set(items)];
