import {
  array,
  BoundsError,
  messages,
  model,
  node,
  oneOf,
  range,
  received,
  record,
  set,
  system,
} from "../../../src/index.ts";

export default model({
  name: "quorum-register",
  about: "a register with one writer, one reader, and overlapping quorums",
  theorem: "a read returns a version no older than the last write that finished before it began",
  bounds: {
    replicas: { default: 3, min: 1, max: 5, about: "replicas" },
    r: { default: 2, min: 1, max: 5, about: "read quorum", isFree: true },
    w: { default: 2, min: 1, max: 5, about: "write quorum", isFree: true },
    versions: { default: 2, min: 1, max: 4, about: "writes" },
  },
  system({ replicas, r, w, versions }) {
    if (r + w <= replicas) throw new BoundsError("the quorums must overlap");
    const replica = node(replicas, "r");
    const version = range(0, versions);
    const net = messages({ write: { version }, written: { version, by: replica } });
    const state = {
      stored: array(replica, version),
      writer: record({ started: version, finished: version, acks: set(replica) }),
      reader: record({
        phase: oneOf("idle", "reading", "done"),
        heard: set(replica),
        best: version,
        floor: version,
      }),
      net,
    };
    return system(state, ({ action, always }) => ({
      actions: {
        startWrite: action({}, (s) => {
          const { writer } = s;
          if (writer.started !== writer.finished || writer.started === versions) return false;
          writer.started++;
          writer.acks.clear();
          s.net.write.send({ version: writer.started });
        }),
        store: action({ at: replica, m: received(net, "write") }, (s, { at, m }) => {
          if (m.version > s.stored[at]!) s.stored[at] = m.version;
          s.net.written.send({ version: m.version, by: at });
        }),
        onWritten: action({ m: received(net, "written") }, (s, { m }) => {
          const { writer } = s;
          if (m.version !== writer.started) return false;
          writer.acks.add(m.by);
          if (writer.acks.size >= w) writer.finished = writer.started;
        }),
        startRead: action({}, (s) => {
          const { reader } = s;
          if (reader.phase === "reading") return false;
          reader.phase = "reading";
          reader.heard.clear();
          reader.best = 0;
          reader.floor = s.writer.finished; // ghost
        }),
        poll: action({ at: replica }, (s, { at }) => {
          const { reader } = s;
          if (reader.phase !== "reading" || reader.heard.has(at)) return false;
          reader.heard.add(at);
          reader.best = Math.max(reader.best, s.stored[at]!);
          if (reader.heard.size >= r) reader.phase = "done";
        }),
      },
      properties: {
        notStale: always(
          (s) => s.reader.phase !== "done" || s.reader.best >= s.reader.floor || "a stale read",
        ),
      },
    }));
  },
});
