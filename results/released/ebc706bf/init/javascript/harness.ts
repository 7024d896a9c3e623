/** The harness connects one replica to Muchado's network, disk, timers and clients. */

import { defineNode } from "muchado/nodes";
import { type Command, type Io, type Message, Replica, type Saved } from "./replica.ts";

export const node = defineNode({
  // This runs again after each crash, when only env.stored is left.
  start(env) {
    const io: Io = {
      send: (to, message) => env.send(to, message),
      save: (saved) => env.store({ saved }),
      reply: (client, result) => env.answer(client, result),
    };
    return new Replica(env.id, env.peers, io, env.stored.saved as Saved | undefined);
  },

  receive: (replica, message: Message, from) => replica.receive(from, message),
  request: (replica, command, id) => replica.submit(id, command as Command),
  timers: {
    election: (replica) => replica.campaign(),
    heartbeat: (replica) => replica.replicate(),
  },

  // What is not reported here is not checked.
  observe: (replica) => ({
    term: replica.term,
    leads: replica.role === "leader",
    log: replica.log.map(({ term, command }) => ({ term, value: command })),
    committed: replica.committed,
    applied: replica.applied,
  }),
});
