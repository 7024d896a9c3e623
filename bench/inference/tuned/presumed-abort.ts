import {
  array,
  forget,
  messages,
  model,
  node,
  oneOf,
  received,
  record,
  set,
  system,
  volatile,
} from "../../../src/index.ts";

export default model({
  name: "presumed-abort",
  about: "two-phase commit in which the coordinator logs only commits",
  theorem: "no participant commits while another aborts",
  bounds: { participants: { default: 3, min: 1, max: 5, about: "participants" } },
  system({ participants }) {
    const rm = node(participants, "p");
    const net = messages({
      prepare: {},
      yes: { from: rm },
      inquire: { from: rm },
      outcome: { to: rm, verdict: oneOf("commit", "abort") },
    });
    const state = {
      tm: record({
        log: oneOf("empty", "commit"),
        phase: volatile(oneOf("unknown", "collecting")),
        votes: volatile(set(rm)),
      }),
      rms: array(rm, oneOf("working", "prepared", "committed", "aborted")),
      net,
    };
    return system(state, ({ action, fault, always }) => ({
      actions: {
        begin: action({}, (s) => {
          if (s.net.prepare.size > 0) return false; // a transaction id is used once
          s.tm.phase = "collecting";
          s.net.prepare.send({});
        }),
        vote: action({ p: rm }, (s, { p }) => {
          if (s.net.prepare.size === 0 || s.rms[p]! !== "working") return false;
          s.rms[p] = "prepared";
          s.net.yes.send({ from: p });
        }),
        collect: action({ m: received(net, "yes") }, (s, { m }) => {
          if (s.tm.phase !== "collecting") return false;
          s.tm.votes.add(m.from);
        }),
        commit: action({}, (s) => {
          if (s.tm.phase !== "collecting" || s.tm.votes.size < participants) return false;
          s.tm.log = "commit";
          forget(s.tm);
        }),
        inquire: action({ p: rm }, (s, { p }) => {
          if (s.rms[p]! !== "prepared") return false;
          s.net.inquire.send({ from: p });
        }),
        answer: action({ m: received(net, "inquire") }, (s, { m }) => {
          if (s.tm.phase === "collecting") return false;
          s.net.outcome.send({ to: m.from, verdict: s.tm.log === "commit" ? "commit" : "abort" });
        }),
        learn: action({ m: received(net, "outcome") }, (s, { m }) => {
          if (s.rms[m.to]! !== "prepared") return false;
          s.rms[m.to] = m.verdict === "commit" ? "committed" : "aborted";
        }),
      },
      faults: {
        coordinatorCrash: fault({}, (s) => {
          forget(s.tm);
        }),
        participantCrash: fault({ p: rm }, (s, { p }) => {
          if (s.rms[p]! !== "working") return false;
          s.rms[p] = "aborted";
        }),
      },
      properties: {
        atomic: always((s) => {
          const all = s.rms.values();
          return !(all.includes("committed") && all.includes("aborted")) || "one commits and one aborts";
        }),
      },
    }));
  },
});
