import { array, messages, model, oneOf, range, received, record, set, system } from "../../../src/index.ts";

/** Lamport's total order: by timestamp, then by id. */
const precedes = (ts: number, id: number, otherTs: number, otherId: number) =>
  ts < otherTs || (ts === otherTs && id < otherId);

export default model({
  name: "ricart-agrawala",
  about: "mutual exclusion by asking everybody, with logical clocks",
  theorem: "at most one process is in the critical section",
  bounds: {
    processes: { default: 3, min: 2, max: 4, about: "processes" },
    stamps: { default: 2, min: 1, max: 5, about: "the largest timestamp" },
  },
  system({ processes, stamps }) {
    const pid = range(0, processes - 1);
    const stamp = range(0, stamps);
    const net = messages({ request: { from: pid, ts: stamp }, reply: { to: pid, ts: stamp, from: pid } });
    const state = {
      procs: array(
        pid,
        record({ mode: oneOf("released", "wanted", "held"), clock: stamp, ts: stamp, replies: set(pid) }),
      ),
      net,
    };
    return system(state, ({ action, always }) => ({
      actions: {
        want: action({ p: pid }, (s, { p }) => {
          const me = s.procs[p]!;
          if (me.mode !== "released" || me.clock === stamps) return false;
          me.clock++;
          me.ts = me.clock;
          me.mode = "wanted";
          s.net.request.send({ from: p, ts: me.ts });
        }),
        // A deferred request simply stays in the network.
        answer: action({ p: pid, m: received(net, "request") }, (s, { p, m }) => {
          const me = s.procs[p]!;
          if (m.from === p || me.mode === "held") return false;
          if (me.mode === "wanted" && precedes(me.ts, p, m.ts, m.from)) return false;
          me.clock = Math.max(me.clock, m.ts);
          s.net.reply.send({ to: m.from, ts: m.ts, from: p });
        }),
        onReply: action({ m: received(net, "reply") }, (s, { m }) => {
          const me = s.procs[m.to]!;
          if (me.mode !== "wanted" || me.ts !== m.ts) return false;
          me.replies.add(m.from);
        }),
        enter: action({ p: pid }, (s, { p }) => {
          const me = s.procs[p]!;
          if (me.mode !== "wanted") return false;
          for (let q = 0; q < processes; q++) if (q !== p && !me.replies.has(q)) return false;
          me.mode = "held";
        }),
        leave: action({ p: pid }, (s, { p }) => {
          const me = s.procs[p]!;
          if (me.mode !== "held") return false;
          me.mode = "released";
          me.replies.clear();
        }),
      },
      properties: {
        mutex: always((s) =>
          s.procs.every((a, i) => a.mode !== "held" || s.procs.every((b, j) => i === j || b.mode !== "held")),
        ),
      },
    }));
  },
});
