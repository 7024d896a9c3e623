/**
 * The contract of a host of clients. A client is a function of its inputs so far, as a node is, so a host only has to replay them.
 * The types of inputs and outcomes are also the JSON that a host's process reads and writes.
 */

import { runWithoutBuiltInGuards } from "../../../modelling/model/audit/built-ins/patch.ts";
import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import { HostError, type Input, type Json, type Prepared } from "../../nodes/hosts/host.ts";
import {
  type BuiltProgram,
  ChildProcessHost,
  secondsBeyondWatchdog,
} from "../../nodes/hosts/process/program-host.ts";
import type { ServiceReply, ServiceRequest } from "../services/service.ts";

export type ClientInput = (
  | { readonly kind: "call"; readonly operation: string; readonly args: readonly Json[] }
  | { readonly kind: "reply"; readonly id: number; readonly reply: ServiceReply }
  /** The request gets no reply: its connection is cut, or it times out. */
  | { readonly kind: "cut" | "timeout"; readonly id: number }
  | { readonly kind: "timer"; readonly id: number }
) & {
  /** The milliseconds on the clock. Absent if the client is known not to read it. */
  readonly now?: number;
};

/** What a client does with an input, until all of it waits. Requests and timers share their ids, and each takes the least that is free. */
export interface ClientOutcome {
  /** The requests that it has given up and the timers that it has cleared. A new request or timer may have the id of one of these. */
  readonly closed?: readonly number[];
  readonly requests?: readonly SentRequest[];
  readonly timers?: readonly StartedTimer[];
  /** How its call has ended, if it has. */
  readonly ended?: CallResult;
  /** Absent if it has noted nothing so far. */
  readonly notes?: { readonly [name: string]: Json };
  readonly readsClock?: true;
  /** Set if only its SDK has run, to try the same request again, and its own code will never learn of that. */
  readonly isUnnoticed?: true;
  /** Set if a loop has brought it back to the state that it had after this many inputs. */
  readonly backTo?: number;
  /** What would have ended its process, such as an unhandled rejection. It gets no further input. */
  readonly failure?: string;
}

export interface SentRequest {
  readonly id: number;
  readonly request: ServiceRequest;
  /** Whether an SDK says that this is a further attempt. */
  readonly isRetry?: true;
}

export interface StartedTimer {
  readonly id: number;
  /** In milliseconds, at least 1. */
  readonly delay: number;
  /** Whether it does not keep a process alive. */
  readonly isWeak?: true;
}

export type CallResult = { readonly value: Json } | { readonly error: string };

/** What a host's process reports of a replay, as the `observed` of the harness protocol. */
export interface ClientReplay {
  /** One for each input. There are fewer if the client has failed. */
  readonly outcomes: readonly ClientOutcome[];
  /** On request, for each input, the line of the user's own code that has started each request and timer, by its id. */
  readonly places?: readonly { readonly [id: number]: CodePlace }[];
}

export interface CodePlace {
  /** An absolute path. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/** The first of the inputs that a host's process reads. */
export interface ClientStart {
  readonly kind: "start";
  /** The client's number, which also seeds its random numbers. */
  readonly client: number;
  readonly findsPlaces?: true;
}

/** The options of a model that say which code its clients run, and how. */
export interface ClientCodeOptions {
  /** The absolute path of the file that has the operations. */
  readonly code: string;
  readonly env: { readonly [name: string]: string };
  /** The absolute path of a file that pins the packages to install. */
  readonly packages: string | undefined;
  readonly shared: readonly string[];
  readonly closesLoops: boolean;
  readonly callSeconds: number;
  /** By the absolute path of a file, the text to run in place of its own. */
  readonly replaced: { readonly [file: string]: string };
}

/** Runs clients in a process that speaks the protocol of `docs/reference/harness-programs.md` with the types above. */
export class ClientHost {
  readonly #process: ChildProcessHost;

  /** @param build is called once in each thread */
  constructor(build: () => BuiltProgram, callSeconds: number) {
    this.#process = new ChildProcessHost(build, secondsBeyondWatchdog(callSeconds));
  }

  /** @throws HostError naming the tool or package that is missing */
  prepare(): Prepared {
    return this.#process.prepare();
  }

  /** Ends the process of the clients. The next replay starts another. */
  endProcess(): void {
    this.#process.endProcess();
  }

  /** Gives a new client these inputs.  @throws HostError if the code cannot be checked; a failure of the client is an outcome */
  replay(start: ClientStart, inputs: readonly ClientInput[]): ClientReplay | { readonly failure: string } {
    try {
      const reply = runWithoutBuiltInGuards(() =>
        this.#process.run([start, ...inputs] as unknown as Input[]),
      );
      foreignCodeCallHooks.onReturn();
      foreignCodeCallHooks.onCall(inputs.length);
      return "failure" in reply ? reply : (reply.observed as unknown as ClientReplay);
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      throw new HostError(error.message.replace(/^the harness `[^`]*` reports: /, ""));
    }
  }
}
