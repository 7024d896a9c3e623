// Kafka's in-sync replicas, with logs as lengths. The high watermark advances when the whole ISR
// has an entry. Laggards leave the ISR and rejoin when caught up. A new leader comes from the ISR,
// and the others truncate to its log at once.
import { array, model, node, option, range, record, set, system } from "../../../src/index.ts";

export default model({
  name: "kafka-isr",
  about: "replication to a changing set of in-sync replicas",
  theorem: "the leader has every acknowledged entry",
  bounds: {
    brokers: { default: 3, min: 2, max: 5, about: "brokers" },
    entries: { default: 2, min: 1, max: 5, about: "entries in a log" },
  },
  system({ brokers, entries }) {
    const broker = node(brokers, "b");
    const offset = range(0, entries);
    const state = {
      leader: option(broker),
      outOfSync: set(broker),
      replicas: array(broker, record({ end: offset, reported: offset })), // reported: the end as the leader knows it
      watermark: offset,
      acknowledged: offset,
    };
    return system(state, ({ action, always, fault }) => ({
      actions: {
        elect: action({ at: broker }, (s, { at }) => {
          if (s.leader !== null || s.outOfSync.has(at)) return false;
          s.leader = at;
          const { end } = s.replicas[at]!;
          for (const other of broker.values()) {
            s.replicas[other]!.end = Math.min(s.replicas[other]!.end, end);
            s.replicas[other]!.reported = 0;
          }
        }),
        produce: action({}, (s) => {
          if (s.leader === null || s.replicas[s.leader]!.end === entries) return false;
          s.replicas[s.leader]!.end++;
        }),
        fetch: action({ at: broker }, (s, { at }) => {
          if (s.leader === null) return false;
          const me = s.replicas[at]!;
          me.reported = me.end;
          if (me.end < s.replicas[s.leader]!.end) me.end++;
        }),
        advance: action({ to: offset }, (s, { to }) => {
          if (s.leader === null || to <= s.watermark) return false;
          if (broker.values().some((at) => !s.outOfSync.has(at) && s.replicas[at]!.reported < to))
            return false;
          s.watermark = to;
        }),
        acknowledge: action({}, (s) => {
          if (s.leader === null || s.acknowledged >= s.watermark) return false;
          s.acknowledged++;
        }),
        shrink: action({ at: broker }, (s, { at }) => {
          if (s.leader === null || s.leader === at || s.outOfSync.has(at)) return false;
          s.outOfSync.add(at);
        }),
        expand: action({ at: broker }, (s, { at }) => {
          if (s.leader === null || !s.outOfSync.has(at) || s.replicas[at]!.reported < s.watermark)
            return false;
          s.outOfSync.delete(at);
        }),
      },
      faults: {
        depose: fault({}, (s) => {
          if (s.leader === null) return false;
          s.leader = null;
        }),
      },
      properties: {
        durable: always(
          (s) =>
            s.leader === null ||
            s.replicas[s.leader]!.end >= s.acknowledged ||
            "an acknowledged entry is lost",
        ),
      },
    }));
  },
});
