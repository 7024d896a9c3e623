// ZooKeeper's recipe for electing a leader. A candidate creates a sequential ephemeral znode, lists
// the children, and leads if its own is the lowest in that (perhaps stale) list. Sessions expire.
import { array, model, node, oneOf, range, record, set, system } from "../../../src/index.ts";

export default model({
  name: "zookeeper-election",
  about: "leader election with sequential ephemeral znodes",
  theorem: "at most one leader has a live session",
  bounds: {
    candidates: { default: 3, min: 2, max: 5, about: "candidates" },
    znodes: { default: 4, min: 2, max: 8, about: "znodes ever created" },
  },
  system({ candidates, znodes }) {
    const candidate = node(candidates, "c");
    const sequence = range(0, znodes);
    const phase = oneOf("out", "watching", "listed", "leading");
    const state = {
      counter: sequence,
      children: set(sequence),
      candidates: array(candidate, record({ phase, znode: sequence, listing: set(sequence) })),
    };
    return system(state, ({ action, always, fault }) => ({
      actions: {
        create: action({ at: candidate }, (s, { at }) => {
          const me = s.candidates[at]!;
          if (me.phase !== "out" || s.counter === znodes) return false;
          s.counter++;
          s.children.add(s.counter);
          me.znode = s.counter;
          me.phase = "watching";
        }),
        list: action({ at: candidate }, (s, { at }) => {
          const me = s.candidates[at]!;
          if (me.phase !== "watching" || !s.children.has(me.znode)) return false;
          for (const child of sequence.values()) if (s.children.has(child)) me.listing.add(child);
          me.phase = "listed";
        }),
        decide: action({ at: candidate }, (s, { at }) => {
          const me = s.candidates[at]!;
          if (me.phase !== "listed") return false;
          me.phase = me.listing.some((child) => child < me.znode) ? "watching" : "leading";
          me.listing.clear();
        }),
        resign: action({ at: candidate }, (s, { at }) => {
          const me = s.candidates[at]!;
          if (me.phase !== "leading" && me.phase !== "watching") return false;
          s.children.delete(me.znode);
          me.znode = 0;
          me.phase = "out";
        }),
      },
      faults: {
        expire: fault({ of: candidate }, (s, { of }) => {
          if (!s.children.has(s.candidates[of]!.znode)) return false;
          s.children.delete(s.candidates[of]!.znode);
        }),
      },
      properties: {
        "one-leader": always((s) => {
          const leaders = candidate
            .values()
            .filter((at) => s.candidates[at]!.phase === "leading" && s.children.has(s.candidates[at]!.znode));
          return leaders.length <= 1 || `${leaders.length} live leaders`;
        }),
      },
    }));
  },
});
