// The queue lock of Mellor-Crummey and Scott. A thread swaps itself into the tail, links itself
// behind its predecessor, and spins on its own flag until the predecessor hands the lock over.
import { array, flag, model, node, oneOf, option, record, system } from "../../../src/index.ts";

export default model({
  name: "mcs-lock",
  about: "the MCS queue lock",
  theorem: "at most one thread holds the lock",
  bounds: { threads: { default: 3, min: 2, max: 6, about: "threads" } },
  system({ threads }) {
    const thread = node(threads, "t");
    const phase = oneOf("idle", "linking", "spinning", "holding", "handing");
    const state = {
      tail: option(thread),
      threads: array(
        thread,
        record({ phase, previous: option(thread), next: option(thread), isBlocked: flag() }),
      ),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        swap: action({ at: thread }, (s, { at }) => {
          const me = s.threads[at]!;
          if (me.phase !== "idle") return false;
          me.previous = s.tail;
          s.tail = at;
          me.phase = me.previous === null ? "holding" : "linking";
        }),
        link: action({ at: thread }, (s, { at }) => {
          const me = s.threads[at]!;
          if (me.phase !== "linking" || me.previous === null) return false;
          me.isBlocked = true;
          s.threads[me.previous]!.next = at;
          me.previous = null;
          me.phase = "spinning";
        }),
        enter: action({ at: thread }, (s, { at }) => {
          const me = s.threads[at]!;
          if (me.phase !== "spinning" || me.isBlocked) return false;
          me.phase = "holding";
        }),
        release: action({ at: thread }, (s, { at }) => {
          const me = s.threads[at]!;
          if (me.phase !== "holding") return false;
          if (me.next === null && s.tail === at) {
            s.tail = null;
            me.phase = "idle";
          } else me.phase = "handing";
        }),
        handOver: action({ at: thread }, (s, { at }) => {
          const me = s.threads[at]!;
          if (me.phase !== "handing" || me.next === null) return false;
          s.threads[me.next]!.isBlocked = false;
          me.next = null;
          me.phase = "idle";
        }),
      },
      properties: {
        exclusive: always((s) => {
          let holding = 0;
          for (let at = 0; at < threads; at++) if (s.threads[at]!.phase === "holding") holding++;
          return holding <= 1 || `${holding} threads hold the lock`;
        }),
      },
    }));
  },
});
