/** A thread that talks to programs for another thread, which waits meanwhile. Node has no synchronous reading with a timeout. */

import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { type MessagePort, parentPort } from "node:worker_threads";
import type { Ending, Launch, Notice } from "./broker-process.ts";

/** Asks for a new program. Each text on `port` then goes to its stdin, and `null` kills it. */
export interface Opening {
  readonly broker: string;
  readonly launch: Launch;
  readonly port: MessagePort;
  /** Counts the messages that the relay has posted to `port`. */
  readonly posted: Int32Array;
}

/** A line of the program's stdout, its end, or the loss of the broker. */
export type Heard = string | Ending | { readonly kind: "lost"; readonly why: string };

/** A program that prints without end must not fill the memory. */
const MAX_UNASKED_CHARACTERS = 2 ** 27;
const MAX_UNASKED_LINES = 100;
const RETRY_MILLISECONDS = 10;
const MAX_RETRIES = 1000;

async function relay({ broker, launch, port }: Opening, tell: (heard: Heard) => void): Promise<void> {
  const control = await reach(broker);
  let stdio: Socket | undefined;
  try {
    port.once("close", () => control.destroy());
    control.write(`${JSON.stringify(launch)}\n`);
    for await (const line of createInterface({ input: control })) {
      const notice: Notice = JSON.parse(line);
      if (notice.kind === "ended") {
        // Its last words come through another socket, and may be late.
        if (stdio?.closed === false) await Promise.race([once(stdio, "close").catch(() => {}), sleep(500)]);
        return tell(notice);
      }
      stdio = converse(notice.address, port, tell);
      port.on("message", (text) => text === null && control.write("\n"));
    }
    throw new Error("it has ended");
  } finally {
    control.destroy();
    stdio?.destroy();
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
  let [rest, lines] = ["", 0];
  const stdio = connect(address).setEncoding("utf8");
  // The broker tells why a program has gone.
  stdio.on("error", () => {});
  port.on("message", (text: string | null) => {
    lines = 0;
    if (text !== null) stdio.write(text);
  });
  return stdio.on("data", (text: string) => {
    const parts = text.split("\n");
    parts[0] = rest + parts[0];
    rest = parts.at(-1)!.length > MAX_UNASKED_CHARACTERS ? "" : parts.pop()!;
    // Trimming also removes a carriage return and a byte order mark.
    for (const line of parts.map((part) => part.trim()))
      if (line !== "" && lines++ < MAX_UNASKED_LINES) tell(line);
  });
}

parentPort!.on("message", (opening: Opening) => {
  const tell = (heard: Heard): void => {
    opening.port.postMessage(heard);
    Atomics.add(opening.posted, 0, 1);
    Atomics.notify(opening.posted, 0);
  };
  relay(opening, tell).catch((error: Error) => tell({ kind: "lost", why: error.message }));
});
