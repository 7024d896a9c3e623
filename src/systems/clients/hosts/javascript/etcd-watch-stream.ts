/** Turns a stream of etcd's watches into requests. Each watch has one open request, which waits for its next events. */

import type { Message } from "../../services/etcd/messages.ts";
import { NEXT_EVENTS_METHOD, type NextEventsRequest } from "../../services/etcd/watches.ts";

/** What a protocol can do with its call. */
export interface GrpcStream {
  /** Sends a request to the call's service. If that fails, the call ends.  @returns a function that gives the request up */
  request(method: string, message: Message, onReply: (reply: Message) => void): () => void;
  /** Hands a message to the client. */
  push(message: Message): void;
}

/** What a server does on one kind of call. */
export interface StreamProtocol {
  /** Whether the call ends once the client has sent its last message and that has been answered. */
  readonly endsWithInput: boolean;
  /** Takes the service's reply to a message of the client. */
  onReply(message: Message, reply: Message): void;
}

/** The id in the reply to a watch that etcd refuses. */
const NO_WATCH = -1;

export class EtcdWatchStream implements StreamProtocol {
  readonly endsWithInput = false;
  readonly #stream: GrpcStream;
  /** By the id of each watch, the function that gives up its request. */
  readonly #watches = new Map<number, () => void>();
  #nextId = 0;

  constructor(stream: GrpcStream) {
    this.#stream = stream;
  }

  onReply({ create_request, cancel_request }: Message, reply: Message): void {
    if (cancel_request !== undefined) this.#cancel(Number((cancel_request as Message).watch_id ?? 0), reply);
    else if (reply.canceled) this.#stream.push({ ...reply, watch_id: NO_WATCH });
    else this.#create(create_request as Message, reply);
  }

  #create(watch: Message, reply: Message): void {
    const id = this.#nextId++;
    const createdAt = revisionOf(reply);
    this.#awaitEvents(id, { watch, from: Number(watch.start_revision ?? 0) || createdAt + 1, createdAt });
    this.#stream.push({ ...reply, watch_id: id });
  }

  #awaitEvents(id: number, request: NextEventsRequest): void {
    const giveUp = this.#stream.request(NEXT_EVENTS_METHOD, request, (reply) => {
      this.#awaitEvents(id, { ...request, from: revisionOf(reply) + 1 });
      this.#stream.push({ ...reply, watch_id: id });
    });
    this.#watches.set(id, giveUp);
  }

  /** etcd does not answer for a watch that it does not know. */
  #cancel(id: number, reply: Message): void {
    this.#watches.get(id)?.();
    if (this.#watches.delete(id)) this.#stream.push({ ...reply, watch_id: id });
  }
}

const revisionOf = ({ header }: Message): number => (header as Message).revision as number;
