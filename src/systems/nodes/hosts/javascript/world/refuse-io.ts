/** Keeps nodes from the real world: their output is dropped, and sockets, processes and writing to files are refused. */

import { AsyncResource, createHook } from "node:async_hooks";
import { createRequire } from "node:module";
import { Readable, Writable } from "node:stream";
import { pendingImports } from "../graph/introspection.ts";
import { replaceProperties } from "./world.ts";

type Members = { [name: string]: unknown };

/** Is told of real I/O, with an error whose stack shows the place. */
export type IoAttemptCallback = (attempt: Error) => void;

const require = createRequire(import.meta.url);

/** stdin and stdout belong to the protocol. Call it before any thread starts: Node's own streams make them non-blocking. */
export function silenceProcessOutput(): void {
  const sink = (): Writable => new Writable({ write: (_, __, done) => done() });
  replaceProperties(process, { stdin: Readable.from([]), stdout: sink(), stderr: sink() });
  for (const name of Object.keys(console))
    if (/^[a-z]/.test(name)) replaceProperties(console, { [name]: () => {} });
  const fs = require("node:fs") as Members;
  for (const name of ["write", "writeSync"]) {
    const original = fs[name] as () => unknown;
    fs[name] = (...given: [number, string | Buffer, ...unknown[]]) => {
      if (given[0] !== 1 && given[0] !== 2) return Reflect.apply(original, fs, given);
      const bytes = Buffer.byteLength(given[1]);
      const done = given.at(-1);
      return typeof done === "function" ? process.nextTick(done, null, bytes) : bytes;
    };
  }
}

/** Synchronous reading is allowed, because modules and their settings are read that way. */
const REFUSED_OF_FILES =
  /^(?!write$|\w*Sync$|[A-Z_])|^(writeFile|appendFile|mkdir|mkdtemp|rename|rm|rmdir|unlink|copyFile|cp|truncate|link|symlink)Sync$/;

/** Has the functions that begin real I/O call `onIo` first, which throws if a node runs. */
export function guardIo(onIo: IoAttemptCallback): void {
  const guard = (title: string, target: Members, names: RegExp, isIo = (..._: unknown[]) => true): void => {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(target))) {
      if (typeof value !== "function" || !names.test(name)) continue;
      const check = (given: unknown[]): unknown[] => {
        if (isIo(...given)) onIo(new Error(title + name));
        return given;
      };
      target[name] = new Proxy(value, {
        apply: (original, self, given) => Reflect.apply(original, self, check(given)),
        construct: (original, given, newTarget) => Reflect.construct(original, check(given), newTarget),
      });
    }
  };
  const fs = require("node:fs");
  const net = require("node:net");
  const threads = require("node:worker_threads");
  guard("fs.", fs, REFUSED_OF_FILES);
  guard("fs.", fs, /^openSync$/, (_, flags) => /[wa+]|[1-9]/.test(String(flags ?? "r")));
  guard("fs.promises.", fs.promises, /^/);
  guard("a server's ", net.Server.prototype, /^listen$/);
  guard("a socket's ", net.Socket.prototype, /^connect$/);
  guard("a UDP socket's ", require("node:dgram").Socket.prototype, /^(bind|connect|send)$/);
  guard("dns.", require("node:dns"), /^(lookup|resolve|reverse)/);
  guard("dns.promises.", require("node:dns").promises, /^(lookup|resolve|reverse)/);
  guard("child_process.", require("node:child_process"), /^(spawn|exec|fork)/);
  guard("new ", threads, /^(Worker|\w+Channel)$/);
  replaceProperties(globalThis, {
    MessageChannel: threads.MessageChannel,
    BroadcastChannel: threads.BroadcastChannel,
  });
  guard("crypto.subtle.", Object.getPrototypeOf(crypto.subtle), /^(?!constructor$)/);
  guard("process.", process as unknown as Members, /^kill$/);
  replaceProperties(globalThis, { fetch: () => onIo(new Error("fetch")) });
}

/** `import()` opens a message port. */
const WITHIN_A_CALL = ["PROMISE", "TickObject", "Microtask", "Immediate", "MESSAGEPORT"];

/**
 * Watches for any other work that ends outside of JavaScript, such as that of a native addon or of `zlib`.
 * It makes promises several times slower.
 * @param allowed further types of asynchronous resources that end within a call
 * @returns a function that ends the watch
 */
export function watchUnguardedIo(onIo: IoAttemptCallback, allowed: readonly string[] = []): () => void {
  const harmless = [...WITHIN_A_CALL, ...allowed];
  const begun = new Map<number, Error>();
  const hook = createHook({
    init(id, type, _, resource) {
      if (harmless.includes(type) || resource instanceof AsyncResource || pendingImports.size > 0) return;
      begun.set(id, new Error(`asynchronous native code (${type})`));
    },
    before(id) {
      if (begun.has(id)) onIo(begun.get(id)!);
    },
  }).enable();
  return () => void hook.disable();
}
