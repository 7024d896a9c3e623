import { array, model, node, oneOf, range, record, system } from "../../../src/index.ts";

export default model({
  name: "ticket-lock",
  about: "a ticket lock whose release is a read followed by a write",
  theorem: "at most one thread is in the critical section",
  bounds: {
    threads: { default: 3, min: 1, max: 5, about: "threads" },
    tickets: { default: 4, min: 1, max: 8, about: "tickets that are drawn" },
  },
  system({ threads, tickets }) {
    const thread = node(threads, "t");
    const counter = range(0, tickets);
    const state = {
      next: counter,
      serving: counter,
      threads: array(
        thread,
        record({ pc: oneOf("idle", "spin", "critical", "leaving"), ticket: counter, tmp: counter }),
      ),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        draw: action({ t: thread }, (s, { t }) => {
          const me = s.threads[t]!;
          if (me.pc !== "idle" || s.next === tickets) return false;
          me.ticket = s.next++;
          me.pc = "spin";
        }),
        enter: action({ t: thread }, (s, { t }) => {
          const me = s.threads[t]!;
          if (me.pc !== "spin" || me.ticket !== s.serving) return false;
          me.pc = "critical";
        }),
        load: action({ t: thread }, (s, { t }) => {
          const me = s.threads[t]!;
          if (me.pc !== "critical") return false;
          me.tmp = s.serving;
          me.pc = "leaving";
        }),
        store: action({ t: thread }, (s, { t }) => {
          const me = s.threads[t]!;
          if (me.pc !== "leaving") return false;
          s.serving = me.tmp + 1;
          me.tmp = 0;
          me.pc = "idle";
        }),
      },
      properties: {
        mutex: always(
          (s) => s.threads.filter((t) => t.pc === "critical").length <= 1 || "two threads are inside",
        ),
      },
    }));
  },
});
