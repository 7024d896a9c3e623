// Maekawa's voting lock, with majorities as quorums. An arbiter lends its one vote until it is
// released. A client may give up and try again; numbered attempts make old messages harmless.
import {
  array,
  messages,
  model,
  node,
  oneOf,
  option,
  range,
  received,
  record,
  set,
  system,
} from "../../../src/index.ts";

export default model({
  name: "maekawa",
  about: "mutual exclusion by the votes of a majority",
  theorem: "at most one client holds the lock",
  bounds: {
    clients: { default: 2, min: 2, max: 4, about: "clients" },
    arbiters: { default: 3, min: 1, max: 5, about: "arbiters" },
    attempts: { default: 2, min: 1, max: 4, about: "attempts by each client" },
  },
  system({ clients, arbiters, attempts }) {
    const client = node(clients, "c");
    const arbiter = node(arbiters, "a");
    const attempt = range(0, attempts);
    const sent = messages({
      request: { from: client, attempt },
      grant: { from: arbiter, to: client, attempt },
      release: { from: client, attempt },
    });
    const state = {
      clients: array(
        client,
        record({ phase: oneOf("idle", "asking", "holding"), attempt, votes: set(arbiter) }),
      ),
      arbiters: array(arbiter, record({ votedFor: option(client), attempt })),
      sent,
    };
    return system(state, ({ action, always }) => ({
      actions: {
        ask: action({ at: client }, (s, { at }) => {
          const me = s.clients[at]!;
          if (me.phase !== "idle" || me.attempt === attempts) return false;
          me.phase = "asking";
          me.attempt++;
          s.sent.request.send({ from: at, attempt: me.attempt });
        }),
        vote: action({ at: arbiter, message: received(sent, "request") }, (s, { at, message }) => {
          const me = s.arbiters[at]!;
          if (me.votedFor !== null) return false;
          me.votedFor = message.from;
          me.attempt = message.attempt;
          s.sent.grant.send({ from: at, to: message.from, attempt: message.attempt });
        }),
        collect: action({ message: received(sent, "grant") }, (s, { message }) => {
          const me = s.clients[message.to]!;
          if (me.phase !== "asking" || message.attempt !== me.attempt) return false;
          me.votes.add(message.from);
          if (me.votes.size * 2 > arbiters) me.phase = "holding";
        }),
        release: action({ at: client }, (s, { at }) => {
          const me = s.clients[at]!;
          if (me.phase === "idle") return false;
          me.phase = "idle";
          me.votes.clear();
          s.sent.release.send({ from: at, attempt: me.attempt });
        }),
        takeBack: action({ at: arbiter, message: received(sent, "release") }, (s, { at, message }) => {
          const me = s.arbiters[at]!;
          if (me.votedFor !== message.from || me.attempt !== message.attempt) return false;
          me.votedFor = null;
          me.attempt = 0;
        }),
      },
      properties: {
        exclusive: always((s) => {
          const holders = client.values().filter((at) => s.clients[at]!.phase === "holding");
          return holders.length <= 1 || `${holders.length} clients hold the lock`;
        }),
      },
    }));
  },
});
