/** The harness: connects a `Raft` to Muchado's network, disk and clients. */

import { defineNode, type Env } from "../../../src/systems/nodes/nodes.ts";
import { type Defect, defects } from "./defects.ts";
import type { Message } from "./messages.ts";
import { operations } from "./operator.ts";
import { Raft } from "./raft.ts";
import { properRules } from "./rules.ts";
import { firstSaved, type Options, type Saved, Server, type Surroundings } from "./server.ts";
import { entryValue, messageText } from "./texts.ts";

export type Settings = Omit<Options, "id" | "rules" | "window"> & {
  /** 0 for no limit. */
  readonly window: number;
  /** The first voters. */
  readonly voters: readonly number[];
  readonly showsMembers: boolean;
  readonly defect: Defect | null;
};

const settingsOf = (env: Env): Settings => env.settings as Settings;

function surroundingsOf(env: Env): Surroundings {
  return {
    send: (to, message) => (message.type === "install" ? env.trySend(to, message) : env.send(to, message)),
    write: (saved) => (settingsOf(env).hasSlowDisk ? env.later("disk", saved) : env.store({ saved })),
    answer: env.answer,
  };
}

function start(env: Env): Raft {
  const { voters, window, defect, ...features } = settingsOf(env);
  const members = { voters: voters.includes(env.id) ? voters : [], outgoing: [], learners: [] };
  const saved = (env.stored.saved as Saved | undefined) ?? firstSaved(members);
  const rules = { ...properRules, ...(defect && defects[defect].rules) };
  const options = { ...features, id: env.id, rules, window: window || Infinity };
  return new Raft(new Server(saved, options, surroundingsOf(env)));
}

const operatorTimers = Object.entries(operations).map(([name, operation]) => [
  name,
  (raft: Raft, env: Env) => operation(raft, env.nodes),
]);

export const node = defineNode({
  start,
  receive: (raft, message: Message, from) => raft.receive(message, from),
  timers: {
    election: (raft) => raft.timeout(),
    heartbeat: (raft) => raft.heartbeat(),
    checkQuorum: (raft) => raft.checkQuorum(),
    snapshot: (raft) => raft.compact(),
    ...(Object.fromEntries(operatorTimers) as object),
  },
  request(raft, request, id) {
    const [, value] = request as [method: string, value?: string];
    raft.request(value === undefined ? { id } : { id, value });
  },
  work(raft, saved: Saved, _queue, env) {
    env.store({ saved });
    raft.written();
  },
  sendFailed: (raft, _snapshot, peer) => raft.snapshotFailed(peer),
  observe: ({ leader, server: { term, log, committed } }, env) => ({
    term,
    leads: leader !== undefined,
    log: log.entries.map((entry) => {
      const value = entryValue(entry);
      return value === undefined ? { term: entry.term } : { term: entry.term, value };
    }),
    compacted: log.snapshot.index,
    committed,
    applied: committed,
    ...(settingsOf(env).showsMembers && { members: log.members }),
  }),
  dump: (raft) => JSON.stringify(raft),
  text: messageText,
});
