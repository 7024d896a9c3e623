/**
 * Watches. The service keeps nothing of them. A client's transport creates and cancels a watch by etcd's own messages, and in between
 * it asks for the next events, by a request that waits until there are some.
 */

import type { Json } from "../../../nodes/hosts/host.ts";
import { enumItem, type Fields, type Message, readFields, unsupported } from "./messages.ts";
import {
  type Change,
  type EtcdState,
  isDeletion,
  isInRange,
  keyAt,
  keyValueMessage,
  withHeader,
} from "./store.ts";

/** The method that asks for events. etcd has none of this name. Its argument is a {@link NextEventsRequest}. */
export const NEXT_EVENTS_METHOD = "NextEvents";

export type NextEventsRequest = {
  /** The `WatchCreateRequest`. */
  readonly watch: Message;
  /** The first revision whose events the client has not had. */
  readonly from: number;
  /** The revision at which the watch was created. */
  readonly createdAt: number;
};

/** Answers a `WatchRequest`. The transport adds the id of the watch. As with leases, the reply to a cancellation has no header. */
export function serveWatchRequest(state: EtcdState, message: Message): Message {
  if (message.cancel_request !== undefined) return { canceled: true };
  if (message.create_request === undefined) throw unsupported("a request for the progress of watches");
  const { key, range_end } = readWatch(message.create_request);
  const isEmpty = range_end !== "" && range_end !== "\0" && key >= range_end;
  const refusal = { canceled: true, cancel_reason: "mvcc: watcher range is empty" };
  return withHeader(state, { created: true, ...(isEmpty && refusal) });
}

export function readWatch(message: Json): Fields<"WatchCreate"> {
  const watch = readFields("WatchCreate", message);
  if (watch.watch_id !== 0) throw unsupported("a watch with an id of the client's choice");
  if (watch.start_revision < 0) throw unsupported("a watch from a negative revision");
  return { ...watch, key: watch.key || "\0" };
}

const [PUT, DELETE] = [0, 1];

/**
 * The next events of a watch; `undefined` while there are none. Those from before its creation come in one reply, and each later
 * revision has its own. So the reply does not depend on when it is asked for.
 */
export function nextEvents(state: EtcdState, request: NextEventsRequest): Message | undefined {
  const watch = readWatch(request.watch);
  const unwanted = watch.filters.map((filter) => enumItem([PUT, DELETE], filter, "filter"));
  const typeOf = (change: Change): number => (isDeletion(change) ? DELETE : PUT);
  const changes = state.changes.filter(
    (one) => one.mod_revision >= request.from && isInRange(one.key, watch) && !unwanted.includes(typeOf(one)),
  );
  if (changes.length === 0) return undefined;
  const revision = Math.max(request.createdAt, changes[0]!.mod_revision);
  const eventOf = (change: Change): Message => {
    // A transaction can delete a key and create it again. The creation then has no earlier value.
    const isCreation = change.create_revision === change.mod_revision;
    const before =
      watch.prev_kv && !isCreation ? keyAt(state, change.key, change.mod_revision - 1) : undefined;
    const event = { type: typeOf(change), kv: keyValueMessage(change) };
    return before ? { ...event, prev_kv: keyValueMessage(before) } : event;
  };
  return { header: { revision }, events: changes.filter((one) => one.mod_revision <= revision).map(eventOf) };
}
