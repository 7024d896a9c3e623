// Lamport's bakery. A process reads the others' numbers one by one, takes a larger one, and then
// waits for each process that is still choosing or that is ahead of it. Ids break ties.
import { array, model, oneOf, range, record, set, system } from "../../../src/index.ts";

export default model({
  name: "bakery",
  about: "Lamport's bakery algorithm",
  theorem: "at most one process is in the critical section",
  bounds: {
    processes: { default: 3, min: 2, max: 5, about: "processes" },
    numbers: { default: 3, min: 1, max: 8, about: "the largest number" },
  },
  system({ processes, numbers }) {
    const id = range(0, processes - 1);
    const number = range(0, numbers);
    const phase = oneOf("idle", "choosing", "waiting", "critical");
    const state = { procs: array(id, record({ phase, number, largest: number, unchecked: set(id) })) };
    return system(state, ({ action, always }) => ({
      actions: {
        arrive: action({ at: id }, (s, { at }) => {
          const me = s.procs[at]!;
          if (me.phase !== "idle") return false;
          me.phase = "choosing";
          for (const other of id.values()) if (other !== at) me.unchecked.add(other);
        }),
        read: action({ at: id, other: id }, (s, { at, other }) => {
          const me = s.procs[at]!;
          if (me.phase !== "choosing" || !me.unchecked.has(other)) return false;
          me.largest = Math.max(me.largest, s.procs[other]!.number);
          me.unchecked.delete(other);
        }),
        take: action({ at: id }, (s, { at }) => {
          const me = s.procs[at]!;
          if (me.phase !== "choosing" || me.unchecked.size > 0 || me.largest === numbers) return false;
          me.number = me.largest + 1;
          me.largest = 0;
          me.phase = "waiting";
          for (const other of id.values()) if (other !== at) me.unchecked.add(other);
        }),
        pass: action({ at: id, other: id }, (s, { at, other }) => {
          const me = s.procs[at]!;
          const rival = s.procs[other]!;
          if (me.phase !== "waiting" || !me.unchecked.has(other) || rival.phase === "choosing") return false;
          const isAhead = rival.number < me.number || (rival.number === me.number && other < at);
          if (rival.number !== 0 && isAhead) return false;
          me.unchecked.delete(other);
        }),
        enter: action({ at: id }, (s, { at }) => {
          const me = s.procs[at]!;
          if (me.phase !== "waiting" || me.unchecked.size > 0) return false;
          me.phase = "critical";
        }),
        leave: action({ at: id }, (s, { at }) => {
          const me = s.procs[at]!;
          if (me.phase !== "critical") return false;
          me.phase = "idle";
          me.number = 0;
        }),
      },
      properties: {
        exclusive: always((s) => {
          const inside = id.values().filter((at) => s.procs[at]!.phase === "critical");
          return inside.length <= 1 || `${inside.join(" and ")} are in the critical section`;
        }),
      },
    }));
  },
});
