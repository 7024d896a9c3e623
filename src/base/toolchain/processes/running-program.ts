/** A program in another process, with which one thread exchanges lines synchronously. */

import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { HostError } from "../host-error.ts";
import { processBrokerAddress } from "./broker.ts";
import type { LaunchRequest, ProcessExit } from "./broker-process.ts";
import {
  OutputLineSplitter,
  PIPE_WAIT_SLICE_MILLISECONDS,
  type PipeDescriptors,
  readPipeChunk,
  wakePipeReader,
  writeAvailableToPipe,
} from "./pipes.ts";
import type { ProcessRelayEvent, ProcessRelayRequest } from "./relay-worker.ts";

/** How long to wait for room in a full pipe. */
const FULL_MILLISECONDS = 0.2;

let relay: Worker | undefined;

/** Closes the port of a program that nobody can call any more, as after each run of `--watch`. */
const abandoned = new FinalizationRegistry((port: MessagePort) => port.close());

/** It ends with `close`, with this object, with its thread or with the run. It does not keep Node alive. */
export class RunningProgram {
  readonly #port: MessagePort;
  readonly #posted = new Int32Array(new SharedArrayBuffer(4));
  readonly #alarm = new Int32Array(new SharedArrayBuffer(4));
  readonly #processId = new Int32Array(new SharedArrayBuffer(4));
  #received = 0;
  /** Without them, lines go through the relay. */
  #pipes: PipeDescriptors | undefined;
  /** What has been written, and is not in the pipe yet. */
  #unsent: Buffer = Buffer.alloc(0);
  readonly #cutter = new OutputLineSplitter();
  /** What has been read from the pipes, and not yet asked for. */
  #lines: string[] = [];

  constructor(launch: LaunchRequest) {
    const { port1, port2 } = new MessageChannel();
    const opening: ProcessRelayRequest = {
      broker: processBrokerAddress(),
      launch,
      port: port2,
      posted: this.#posted,
      alarm: this.#alarm,
      processId: this.#processId,
    };
    relay ??= new Worker(new URL("./relay-worker.js", import.meta.url), { execArgv: [], env: {} });
    relay.unref();
    relay.postMessage(opening, [port2]);
    this.#port = port1;
    abandoned.register(this, port1);
  }

  /** `undefined` until the broker has told that the program runs. */
  get processId(): number | undefined {
    return Atomics.load(this.#processId, 0) || undefined;
  }

  /** Call {@link read} next. */
  write(line: string): void {
    const text = `${line}\n`;
    if (this.#pipes !== undefined) {
      const bytes = Buffer.from(text);
      this.#unsent = this.#unsent.length === 0 ? bytes : Buffer.concat([this.#unsent, bytes]);
      return;
    }
    this.#port.postMessage(text);
    // The pipes may still be on their way, and then the relay ignores the text.
    this.#unsent = Buffer.from(text);
  }

  /** What has come besides the lines that were read. A pipe is not asked again, which would double the system calls of each line. */
  unasked(): string | ProcessExit | undefined {
    return this.#pipes === undefined || this.#hasNews ? this.read(0) : this.#lines.shift();
  }

  /** Its next line that is not blank, or how it has ended; `undefined` if neither comes in time. */
  read(seconds: number): string | ProcessExit | undefined {
    if (this.#pipes !== undefined) return this.#readPipe(this.#pipes, seconds) ?? this.#hear(0);
    return this.#hear(seconds) ?? (this.#pipes && this.read(seconds));
  }

  /** Kills it, and returns the end of its stderr. */
  kill(): string {
    this.#port.postMessage(null);
    for (;;) {
      const heard = this.#hear(2);
      if (typeof heard !== "string") return heard?.stderr ?? "";
    }
  }

  close(): void {
    this.#pipes = undefined;
    // The port closes only when this thread returns to its event loop, which a search does not.
    this.#port.postMessage(null);
    this.#port.close();
  }

  /** Waits for a line until the time is up or the relay has news. What the program has written by then still counts. */
  #readPipe(pipes: PipeDescriptors, seconds: number): string | undefined {
    // The first slice has begun already.
    let left = 1000 * seconds + PIPE_WAIT_SLICE_MILLISECONDS;
    Atomics.store(this.#alarm, 0, 1);
    for (let isOver = false; this.#lines.length === 0 && !isOver;) {
      if (Atomics.exchange(this.#alarm, 0, 1) === 0) left -= PIPE_WAIT_SLICE_MILLISECONDS;
      isOver = seconds === 0 || left <= 0 || this.#hasNews;
      if (!this.#sendRest(pipes) || isOver) wakePipeReader(pipes);
      this.#lines = this.#cutter.cut(readPipeChunk(pipes));
    }
    return this.#lines.shift();
  }

  /** @returns whether all is sent; if not, after a short wait */
  #sendRest(pipes: PipeDescriptors): boolean {
    if (this.#unsent.length > 0) this.#unsent = writeAvailableToPipe(pipes, this.#unsent);
    if (this.#unsent.length === 0) return true;
    Atomics.wait(this.#posted, 0, this.#received, FULL_MILLISECONDS);
    return false;
  }

  get #hasNews(): boolean {
    return Atomics.load(this.#posted, 0) !== this.#received;
  }

  /** Waits for a message of the relay; `undefined` if none comes in time, or if it brings the pipes. */
  #hear(seconds: number): string | ProcessExit | undefined {
    for (let left = seconds * 1000; !this.#hasNews; left -= PIPE_WAIT_SLICE_MILLISECONDS) {
      if (left <= 0) return undefined;
      Atomics.wait(this.#posted, 0, this.#received, Math.min(left, PIPE_WAIT_SLICE_MILLISECONDS));
    }
    this.#received = (this.#received + 1) | 0;
    const heard: ProcessRelayEvent = receiveMessageOnPort(this.#port)!.message;
    if (typeof heard === "string" || heard.kind === "ended") return heard;
    if (heard.kind === "lost")
      throw new HostError(`the process that starts harnesses does not answer: ${heard.why}`);
    this.#pipes = heard.pipes;
    return undefined;
  }
}
