import { array, messages, model, node, range, received, system } from "muchado";

/** States enough that a search can be cut short. */
export default model({
  name: "counters",
  about: "nodes count, and tell each other how far they are",
  bounds: { nodes: { default: 3, min: 2, max: 4, about: "nodes" }, top: { default: 5, min: 1, max: 9, about: "the last number" } },
  system({ nodes, top }) {
    const at = node(nodes);
    const sent = messages({ told: { from: at, count: range(0, top) } });
    return system({ counts: array(at, range(0, top)), sent }, ({ action, always, sometimes }) => ({
      actions: {
        count: action({ at }, (s, { at }) => {
          if (s.counts.get(at) === top) return false;
          s.counts.set(at, s.counts.get(at) + 1);
        }),
        tell: action({ at }, (s, { at }) => {
          if (s.counts.get(at) !== top) return false;
          s.sent.told.send({ from: at, count: top });
        }),
        hear: action({ at, told: received(sent, "told") }, (s, { at, told }) => {
          if (told.from === at || s.counts.get(at) >= told.count) return false;
          s.counts.set(at, told.count);
        }),
      },
      properties: {
        bounded: always((s) => s.counts.values().every((count) => count <= top)),
        told: sometimes((s) => s.sent.told.size === nodes),
      },
    }));
  },
});
