/** A gRPC call whose messages are requests to the model's services. */

import type { Message } from "../../services/etcd/messages.ts";
import type { MethodReply } from "../../services/service.ts";
import { EtcdWatchStream, type GrpcStream, type StreamProtocol } from "./etcd-watch-stream.ts";
import type { SendRequest } from "./transport.ts";

/** A method as `@grpc/proto-loader` describes it. */
export interface GrpcMethod {
  /** As in `/etcdserverpb.KV/Range`. */
  readonly path: string;
  readonly requestStream: boolean;
  readonly responseStream: boolean;
  requestDeserialize(bytes: Buffer): Message;
  responseSerialize(message: Message): Buffer;
}

export interface GrpcCallContext {
  readonly send: SendRequest;
  /** Ends the check, since the client does something that cannot be checked. */
  refuse(problem: string): void;
  /** By their paths. */
  readonly methods: ReadonlyMap<string, GrpcMethod>;
  /** gRPC's class. */
  readonly Metadata: new () => object;
}

interface CallListener {
  onReceiveMetadata(metadata: object): void;
  onReceiveMessage(bytes: Buffer): void;
  onReceiveStatus(status: { code: number; details: string; metadata: object }): void;
}

const STATUS = { ok: 0, unknown: 2, deadlineExceeded: 4, unavailable: 14 };

/** Each message gets one reply, and the call ends after the last. */
const answerEach = (stream: GrpcStream): StreamProtocol => ({
  endsWithInput: true,
  onReply: (_message, reply) => stream.push(reply),
});

/** The streams that are modelled, by their paths. */
const STREAM_PROTOCOLS: { readonly [path: string]: (stream: GrpcStream) => StreamProtocol } = {
  "/etcdserverpb.Lease/LeaseKeepAlive": answerEach,
  "/etcdserverpb.Watch/Watch": (stream) => new EtcdWatchStream(stream),
};

/**
 * What a channel of gRPC returns for a call. Its messages are served in their order, so only one at a time is a request. If a request
 * fails, so does the call. It sets no timer for its deadline: the failure `timeout` stands for that.
 */
export class MemoryCall {
  readonly #path: string;
  readonly #context: GrpcCallContext;
  /** Both are absent if the call is refused. */
  readonly #method: GrpcMethod | undefined;
  readonly #protocol: StreamProtocol | undefined;
  /** The messages without a reply. The first has been sent. */
  readonly #unanswered: Message[] = [];
  /** For each open request, the function that gives it up. */
  readonly #open = new Set<() => void>();
  #listener: CallListener | undefined;
  #hasPushed = false;
  #isHalfClosed = false;
  #hasEnded = false;

  constructor(path: string, context: GrpcCallContext) {
    this.#path = path;
    this.#context = context;
    this.#method = context.methods.get(path);
    const isStream = this.#method?.requestStream || this.#method?.responseStream;
    const protocolOf = this.#method && (isStream ? STREAM_PROTOCOLS[path] : answerEach);
    this.#protocol = protocolOf?.({
      request: (...given) => this.#request(...given),
      push: (message) => this.#push(message),
    });
    if (this.#method === undefined)
      context.refuse(
        `the client calls ${path}, which it has not loaded by \`loadSync\` of @grpc/proto-loader`,
      );
    else if (this.#protocol === undefined)
      context.refuse(
        `the client opens the gRPC stream ${path}. Only etcd's watches and keep-alives are modelled`,
      );
  }

  start(_metadata: object, listener: CallListener): void {
    this.#listener = listener;
  }

  sendMessageWithContext({ callback }: { readonly callback?: () => void }, bytes: Buffer): void {
    if (this.#hasEnded || this.#protocol === undefined) return;
    this.#unanswered.push(this.#method!.requestDeserialize(bytes));
    if (this.#unanswered.length === 1) this.#sendNext();
    if (callback) process.nextTick(callback);
  }

  halfClose(): void {
    this.#isHalfClosed = true;
    if (this.#unanswered.length === 0) this.#sendNext();
  }

  cancelWithStatus(code: number, details: string): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    for (const giveUp of this.#open) giveUp();
    const metadata = new this.#context.Metadata();
    process.nextTick(() => this.#listener?.onReceiveStatus({ code, details, metadata }));
  }

  startRead(): void {}

  setCredentials(): void {}

  getPeer(): string {
    return "unknown";
  }

  getAuthContext(): null {
    return null;
  }

  #sendNext(): void {
    const [message] = this.#unanswered;
    if (message !== undefined)
      this.#request(this.#path.split("/")[2]!, message, (reply) => {
        this.#protocol!.onReply(message, reply);
        this.#unanswered.shift();
        this.#sendNext();
      });
    else if (this.#isHalfClosed && this.#protocol?.endsWithInput) this.cancelWithStatus(STATUS.ok, "OK");
  }

  #request(method: string, message: Message, onReply: (reply: Message) => void): () => void {
    if (this.#hasEnded) return () => {};
    const giveUp = this.#context.send<MethodReply>(
      { kind: "call", service: this.#path.split("/")[1]!, method, args: [message] },
      {
        onReply: (reply) => {
          this.#open.delete(giveUp);
          if ("value" in reply) onReply(reply.value as Message);
          else this.cancelWithStatus(reply.code ?? STATUS.unknown, reply.error);
        },
        onFailure: (how) =>
          how === "cut"
            ? this.cancelWithStatus(STATUS.unavailable, "Connection dropped")
            : this.cancelWithStatus(STATUS.deadlineExceeded, "Deadline exceeded"),
      },
    );
    this.#open.add(giveUp);
    return giveUp;
  }

  #push(message: Message): void {
    if (!this.#hasPushed) this.#listener?.onReceiveMetadata(new this.#context.Metadata());
    this.#hasPushed = true;
    this.#listener?.onReceiveMessage(this.#method!.responseSerialize(message));
  }
}
