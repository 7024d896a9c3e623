/**
 * A thread that starts programs for another thread, which waits meanwhile: Node has no synchronous reading with a timeout. It passes
 * their input and output on, unless the other thread can use their pipes itself.
 */

import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { type MessagePort, parentPort } from "node:worker_threads";
import type { LaunchRequest, ProcessBrokerMessage, ProcessExit } from "./broker-process.ts";
import {
  closePipes,
  OutputLineSplitter,
  openPipes,
  PIPE_WAIT_SLICE_MILLISECONDS,
  type PipeDescriptors,
  type PipePaths,
  wakePipeReader,
} from "./pipes.ts";

/** Asks for a new program. Each text on `port` then goes to its stdin, unless it has pipes, and `null` kills it. */
export interface ProcessRelayRequest {
  readonly broker: string;
  readonly launch: LaunchRequest;
  readonly port: MessagePort;
  /** Counts the messages that the relay has posted to `port`. */
  readonly posted: Int32Array;
  /** The reader of the pipes sets it to 1. At the end of a slice of time, the relay resets it and wakes the reader. */
  readonly alarm: Int32Array;
  /** The relay stores the id of the program's process here. */
  readonly processId: Int32Array;
}

/** A line of the program's stdout, its pipes, its end, or the loss of the broker. */
export type ProcessRelayEvent =
  | string
  | { readonly kind: "piped"; readonly pipes: PipeDescriptors }
  | ProcessExit
  | { readonly kind: "lost"; readonly why: string };

/** A program that prints without end must not fill the memory. */
const MAX_UNASKED_LINES = 100;
const RETRY_MILLISECONDS = 10;
const MAX_RETRIES = 1000;

async function relay(
  { broker, launch, port, alarm, processId }: ProcessRelayRequest,
  tell: (heard: ProcessRelayEvent) => void,
): Promise<void> {
  const closed = once(port, "close");
  const control = await reach(broker);
  let stdio: Socket | undefined;
  let keeper: PipeKeeper | undefined;
  try {
    void closed.then(() => control.destroy());
    control.write(`${JSON.stringify(launch)}\n`);
    for await (const line of createInterface({ input: control })) {
      const notice: ProcessBrokerMessage = JSON.parse(line);
      if (notice.kind === "ended") {
        // Its last words come through another socket, and may be late.
        if (stdio?.closed === false) await Promise.race([once(stdio, "close").catch(() => {}), sleep(500)]);
        return tell(notice);
      }
      if (notice.kind === "started") {
        Atomics.store(processId, 0, notice.processId);
        continue;
      }
      if (notice.kind === "listening") stdio = converse(notice.address, port, tell);
      else {
        keeper = new PipeKeeper(notice.paths, alarm);
        // The other thread uses the descriptors until then, so no other file may get them.
        void closed.then(() => keeper!.close());
        tell({ kind: "piped", pipes: keeper.pipes });
        control.write("\n");
      }
      port.on("message", (text) => text === null && control.write("\n"));
    }
    throw new Error("it has ended");
  } finally {
    control.destroy();
    stdio?.destroy();
    keeper?.wakeReader();
  }
}

/** Connects to a broker that may still be starting. */
async function reach(address: string): Promise<Socket> {
  for (let retries = 0; ; retries++) {
    try {
      const socket = connect(address);
      await once(socket, "connect");
      return socket;
    } catch (error) {
      if (retries === MAX_RETRIES) throw error;
      await sleep(RETRY_MILLISECONDS);
    }
  }
}

function converse(address: string, port: MessagePort, tell: (line: string) => void): Socket {
  const stdio = connect(address);
  const cutter = new OutputLineSplitter();
  let lines = 0;
  // The broker tells why a program has gone.
  stdio.on("error", () => {});
  port.on("message", (text: string | null) => {
    lines = 0;
    if (text !== null) stdio.write(text);
  });
  return stdio.on("data", (bytes: Buffer) => {
    for (const line of cutter.cut(bytes)) if (lines++ < MAX_UNASKED_LINES) tell(line);
  });
}

/** Opens a program's pipes, and wakes their reader after each slice of time. */
class PipeKeeper {
  readonly pipes: PipeDescriptors;
  #timer: NodeJS.Timeout | undefined;

  constructor(paths: PipePaths, alarm: Int32Array) {
    this.pipes = openPipes(paths);
    this.#timer = setInterval(() => {
      if (Atomics.exchange(alarm, 0, 0) === 1) this.wakeReader();
    }, PIPE_WAIT_SLICE_MILLISECONDS);
  }

  wakeReader(): void {
    if (this.#timer !== undefined) wakePipeReader(this.pipes);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    closePipes(this.pipes);
  }
}

parentPort!.on("message", (opening: ProcessRelayRequest) => {
  const tell = (heard: ProcessRelayEvent): void => {
    opening.port.postMessage(heard);
    Atomics.add(opening.posted, 0, 1);
    Atomics.notify(opening.posted, 0);
  };
  relay(opening, tell).catch((error: Error) => tell({ kind: "lost", why: error.message }));
});
