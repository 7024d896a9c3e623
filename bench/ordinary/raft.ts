/** A small Raft: elections, and replication of one entry at a time. An entry is just its term. */

import {
  array,
  flag,
  list,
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
} from "muchado";

export default model({
  name: "raft",
  about: "Raft's elections and log replication",
  bounds: {
    terms: { default: 2, min: 1, max: 4, about: "terms" },
    entries: { default: 1, min: 1, max: 3, about: "entries of a log" },
  },
  system({ terms, entries }) {
    const id = node(3);
    const term = range(0, terms);
    const index = range(0, entries);
    const sent = messages({
      ask: { term, from: id, lastIndex: index, lastTerm: term },
      vote: { term, from: id, to: id },
      append: { term, index, entry: term, previous: term, isCommitted: flag() },
      ack: { term, from: id, index },
    });
    const server = record({
      role: oneOf("follower", "candidate", "leader"),
      term,
      votedFor: option(id),
      votes: set(id),
      log: list(term, entries),
      committed: index,
    });
    return system({ servers: array(id, server), sent }, ({ action, always }) => ({
      actions: {
        timeOut: action({ at: id }, (s, { at }) => {
          const self = s.servers[at];
          if (self.role === "leader" || self.term === terms) return false;
          self.term++;
          self.role = "candidate";
          self.votedFor = at;
          self.votes.clear();
          self.votes.add(at);
          const lastIndex = self.log.length;
          const lastTerm = lastIndex === 0 ? 0 : self.log.at(lastIndex - 1)!;
          s.sent.ask.send({ term: self.term, from: at, lastIndex, lastTerm });
        }),
        vote: action({ at: id, m: received(sent, "ask") }, (s, { at, m }) => {
          const self = s.servers[at];
          if (m.from === at || m.term < self.term) return false;
          if (m.term > self.term) {
            self.term = m.term;
            self.role = "follower";
            self.votedFor = null;
          }
          const lastTerm = self.log.length === 0 ? 0 : self.log.at(self.log.length - 1)!;
          const isBehind =
            m.lastTerm < lastTerm || (m.lastTerm === lastTerm && m.lastIndex < self.log.length);
          if (self.votedFor !== null || isBehind) return;
          self.votedFor = m.from;
          s.sent.vote.send({ term: m.term, from: at, to: m.from });
        }),
        count: action({ m: received(sent, "vote") }, (s, { m }) => {
          const self = s.servers[m.to];
          if (self.role !== "candidate" || m.term !== self.term) return false;
          self.votes.add(m.from);
          if (self.votes.size >= 2) self.role = "leader";
        }),
        propose: action({ at: id }, (s, { at }) => {
          const self = s.servers[at];
          if (self.role !== "leader" || self.log.length === entries) return false;
          self.log.push(self.term);
        }),
        replicate: action({ at: id, index: range(1, entries) }, (s, { at, index }) => {
          const { role, term, log, committed } = s.servers[at];
          if (role !== "leader" || index > log.length) return false;
          const previous = index === 1 ? 0 : log.at(index - 2)!;
          s.sent.append.send({
            term,
            index,
            entry: log.at(index - 1)!,
            previous,
            isCommitted: index <= committed,
          });
        }),
        append: action({ at: id, m: received(sent, "append") }, (s, { at, m }) => {
          const self = s.servers[at];
          if (m.term < self.term || (m.term === self.term && self.role === "leader")) return false;
          if (m.index > self.log.length + 1 || (m.index > 1 && self.log.at(m.index - 2) !== m.previous))
            return false;
          if (m.term > self.term) self.votedFor = null;
          self.term = m.term;
          self.role = "follower";
          if (self.log.length < m.index || self.log.at(m.index - 1) !== m.entry) {
            self.log.truncate(m.index - 1);
            self.log.push(m.entry);
          }
          if (m.isCommitted) self.committed = Math.max(self.committed, m.index);
          s.sent.ack.send({ term: m.term, from: at, index: m.index });
        }),
        commit: action({ at: id, m: received(sent, "ack") }, (s, { at, m }) => {
          const self = s.servers[at];
          if (self.role !== "leader" || m.term !== self.term || m.index <= self.committed) return false;
          if (self.log.at(m.index - 1) !== self.term) return false;
          self.committed = m.index;
        }),
      },
      properties: {
        agreement: always((s) =>
          s.servers.every((a) =>
            s.servers.every((b) => {
              const both = Math.min(a.committed, b.committed);
              return both === 0 || a.log.at(both - 1) === b.log.at(both - 1);
            }),
          ),
        ),
      },
    }));
  },
});
