/** Servers as processes: built with the C compiler of the machine, started, told things, and killed. */

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Replacement } from "../../../src/systems/compiled/compiled-system.ts";
import { LOG_CAPACITY, TEXT_SIZE } from "./datagrams.ts";

const sources = fileURLToPath(new URL("../../../../models/implementations/", import.meta.url));
const parts = ["multi-paxos", "runtime/server", "runtime/storage", "runtime/events"];

/**
 * Builds the server for so many nodes in a folder, perhaps with some of its text replaced, and returns its path.
 * @throws Error with what the compiler said
 */
export function buildServer(
  folder: string,
  { nodes, replace = [] }: { readonly nodes: number; readonly replace?: readonly Replacement[] },
): string {
  cpSync(sources, folder, { recursive: true, filter: (path) => !path.endsWith(".ts") });
  const core = join(folder, "multi-paxos.c");
  const text = replace.reduce(
    (text, one) => text.replace(one.text, () => one.by),
    readFileSync(core, "utf8"),
  );
  writeFileSync(core, text);
  const server = join(folder, "server");
  const files = parts.map((part) => join(folder, `${part}.c`));
  const defines = [
    `-DNODES=${nodes}`,
    `-DLOG_CAPACITY=${LOG_CAPACITY}`,
    `-DCOMMAND=struct { char text[${TEXT_SIZE}]; }`,
  ];
  const { status, stderr, error } = spawnSync(
    "cc",
    ["-std=c23", "-D_GNU_SOURCE", "-O2", ...defines, "-o", server, ...files],
    { encoding: "utf8" },
  );
  if (error) throw new Error(`the servers need a C compiler, and \`cc\` cannot be started: ${error.message}`);
  if (status !== 0) throw new Error(stderr);
  return server;
}

export interface ServerOptions {
  readonly program: string;
  readonly id: number;
  /** Where it stores, and where its events are written. */
  readonly folder: string;
  /** In milliseconds; with 0, timers run out when it is told so. */
  readonly heartbeat: number;
  readonly port: number;
  /** Where it reaches each server. */
  readonly peers: readonly number[];
}

export class ServerProcess {
  readonly #options: ServerOptions;
  #child: ChildProcess | undefined;
  /** What waits for a line of events, by the action that it tells. */
  readonly #waiting = new Map<string, () => void>();
  #ended: Promise<void> = Promise.resolve();

  /** A server that has never run: what one before it left in the folder is gone. */
  constructor(options: ServerOptions) {
    this.#options = options;
    for (const file of [this.#stored, this.#events]) rmSync(file, { force: true });
  }

  get #stored(): string {
    return join(this.#options.folder, `n${this.#options.id + 1}.stored`);
  }

  get #events(): string {
    return join(this.#options.folder, `n${this.#options.id + 1}.events.jsonl`);
  }

  /** Starts it, or starts it again with what it stored.  @throws Error if it does not begin */
  async start(): Promise<void> {
    const { program, id, heartbeat, port, peers } = this.#options;
    const words = [id, this.#stored, heartbeat, port, ...peers].map(String);
    const child = spawn(program, words, { stdio: ["pipe", "pipe", "inherit"] });
    this.#child = child;
    // It may be gone before it reads what it is told.
    child.stdin.on("error", () => {});
    createInterface(child.stdout).on("line", (line) => {
      const { action } = JSON.parse(line) as { action: string };
      if (action !== "sync") appendFileSync(this.#events, `${line}\n`);
      this.#waiting.get(action)?.();
    });
    this.#ended = new Promise((resolve) => child.once("close", () => resolve()));
    const begins = this.#event("start").then(() => true);
    if (!(await Promise.race([begins, this.#ended.then(() => false)])))
      throw new Error(`server n${id + 1} ended with ${child.exitCode ?? child.signalCode}`);
  }

  /** Has it obey a line, as `runtime/server.c` knows them. */
  tell(line: string): void {
    this.#child!.stdin!.write(`${line}\n`);
  }

  /** Until it has done everything that it was sent and told, or has ended. */
  async rests(): Promise<void> {
    const done = this.#event("sync");
    this.tell("sync");
    await Promise.race([done, this.#ended]);
  }

  async kill(): Promise<void> {
    this.#child?.kill("SIGKILL");
    await this.#ended;
  }

  /** Until it has ended by itself. */
  get ended(): Promise<void> {
    return this.#ended;
  }

  #event(action: string): Promise<void> {
    return new Promise((resolve) => this.#waiting.set(action, resolve));
  }
}
