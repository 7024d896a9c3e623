/** A program in another process, with which one thread exchanges lines synchronously. */

import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { HostError } from "../host.ts";
import { brokerAddress } from "./broker.ts";
import type { Ending, Launch } from "./broker-process.ts";
import type { Heard, Opening } from "./relay-worker.ts";

/** Time is counted in slices, so a run that was suspended does not blame the program when it goes on. */
const SLICE_MILLISECONDS = 100;

let relay: Worker | undefined;

/** Closes the port of a program that nobody can call any more, as after each run of `--watch`. */
const abandoned = new FinalizationRegistry((port: MessagePort) => port.close());

/** It ends with `close`, with this object, with its thread or with the run. It does not keep Node alive. */
export class RunningProgram {
  readonly #port: MessagePort;
  readonly #posted = new Int32Array(new SharedArrayBuffer(4));
  #received = 0;

  constructor(launch: Launch) {
    const { port1, port2 } = new MessageChannel();
    const opening: Opening = { broker: brokerAddress(), launch, port: port2, posted: this.#posted };
    relay ??= new Worker(new URL("./relay-worker.js", import.meta.url), { execArgv: [], env: {} });
    relay.unref();
    relay.postMessage(opening, [port2]);
    this.#port = port1;
    abandoned.register(this, port1);
  }

  write(line: string): void {
    this.#port.postMessage(`${line}\n`);
  }

  /** Its next line that is not blank, or how it has ended; `undefined` if neither comes in time. */
  read(seconds: number): string | Ending | undefined {
    for (let left = seconds * 1000; Atomics.load(this.#posted, 0) === this.#received; ) {
      if (left <= 0) return undefined;
      Atomics.wait(this.#posted, 0, this.#received, Math.min(left, SLICE_MILLISECONDS));
      left -= SLICE_MILLISECONDS;
    }
    this.#received = (this.#received + 1) | 0;
    const heard: Heard = receiveMessageOnPort(this.#port)!.message;
    if (typeof heard === "string" || heard.kind === "ended") return heard;
    throw new HostError(`the process that starts harnesses does not answer: ${heard.why}`);
  }

  /** Kills it, and returns the end of its stderr. */
  kill(): string {
    this.#port.postMessage(null);
    for (;;) {
      const heard = this.read(2);
      if (typeof heard !== "string") return heard?.stderr ?? "";
    }
  }

  close(): void {
    this.#port.close();
  }
}
