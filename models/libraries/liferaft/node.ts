/** Connects a node of `@markwylde/liferaft` to Muchado's network and storage. */

import type { EventEmitter } from "node:events";
import { createRequire } from "node:module";
import { defineNode, type Env } from "../../../src/systems/nodes/nodes.ts";

// The package has no types.
const require = createRequire(import.meta.url);
const Raft = require("@markwylde/liferaft");
const Log = require("@markwylde/liferaft/log.js");

interface Node extends EventEmitter {
  readonly state: number;
  readonly term: number;
  readonly log: { readonly committedIndex: number };
  join(address: string, write: (packet: Packet) => void): void;
  command(command: unknown): Promise<void>;
}

interface Packet {
  readonly type: string;
  readonly term: number;
  readonly last: { readonly index: number; readonly term: number; readonly committedIndex: number };
  readonly data?: unknown;
  /** The library's transports do not reply to a reply. */
  readonly isReply?: true;
}

type Done = (error?: Error | null, ...results: unknown[]) => void;
type Range = { gt?: string; lt?: string; lte?: string; reverse: boolean; limit: number };

/** The part of LevelDB's interface that the log uses. */
function storage(env: Env) {
  const write = (key: string, value: string | null, done: Done): void => {
    env.store({ [key]: value });
    queueMicrotask(done);
  };
  return {
    open: (_: object, done: Done) => queueMicrotask(done),
    put: (key: string, value: string, _: object, done: Done) => write(key, value, done),
    del: (key: string, _: object, done: Done) => write(key, null, done),
    get(key: string, _: object, done: Done) {
      const value = env.stored[key];
      queueMicrotask(() => done(value === undefined ? new Error("NotFound") : null, value));
    },
    iterator({ gt = "", lt = "~", lte = "~", reverse, limit }: Range) {
      const all = Object.entries(env.stored).filter(([key]) => key > gt && key < lt && key <= lte);
      const rows = (reverse ? all.reverse() : all).slice(0, limit < 0 ? undefined : limit);
      return {
        next: (done: Done) => queueMicrotask(() => done(null, ...(rows.shift() ?? []))),
        end: (done: Done) => queueMicrotask(done),
      };
    },
  };
}

const leads = (raft: Node): boolean => raft.state === Raft.LEADER;

export const node = defineNode({
  start(env) {
    const raft: Node = new Raft(`n${env.id + 1}`, { Log, adapter: () => storage(env) });
    for (const peer of env.peers) raft.join(`n${peer + 1}`, (packet) => env.send(peer, packet));
    return raft;
  },
  receive(raft, packet: Packet, from, env) {
    raft.emit("data", packet, (reply?: Packet) => {
      // To a stale packet, the library replies with a promise. As JSON that is `{}`, which its peer ignores.
      if (reply?.type !== undefined && !packet.isReply) env.send(from, { ...reply, isReply: true });
    });
  },
  timers: {
    election: (raft, env) => !leads(raft) && env.fire(),
    heartbeat: (raft, env) => leads(raft) && env.fire(),
  },
  request: (raft, request) => leads(raft) && raft.command(request),
  observe: (raft, env) => ({
    term: raft.term,
    leads: leads(raft),
    log: Object.values(env.stored)
      .map((text) => JSON.parse(text as string))
      .map(({ term, command }) => ({ term, value: command })),
    committed: raft.log.committedIndex,
  }),
  text: ({ type, term, last, data }: Packet) =>
    `${type} term=${term} last=${last.index}@${last.term} ${JSON.stringify(data) ?? ""}`.trim(),
});
