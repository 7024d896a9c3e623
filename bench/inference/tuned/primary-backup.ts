import {
  array,
  flag,
  messages,
  model,
  node,
  oneOf,
  range,
  received,
  record,
  system,
} from "../../../src/index.ts";

export default model({
  name: "primary-backup",
  about: "a view service names a primary and a backup, and moves on only from a view that both have entered",
  theorem: "the primary of the latest view has applied every acknowledged operation",
  bounds: {
    servers: { default: 3, min: 2, max: 4, about: "servers" },
    views: { default: 3, min: 1, max: 5, about: "views" },
    ops: { default: 2, min: 1, max: 4, about: "operations" },
  },
  system({ servers, views, ops }) {
    const server = node(servers, "s");
    const view = range(0, views);
    const seq = range(0, ops);
    const net = messages({ snapshot: { view, to: server, seq }, forward: { view, seq }, ack: { view, seq } });
    const state = {
      service: record({ view, primary: server, backup: server, settled: flag() }),
      servers: array(server, record({ view, role: oneOf("spare", "primary", "backup"), applied: seq })),
      acknowledged: seq,
      net,
    };
    return system(state, ({ action, always }) => ({
      actions: {
        newView: action({ primary: server, backup: server }, (s, { primary, backup }) => {
          const old = s.service;
          if (primary === backup || old.view === views) return false;
          if (old.view > 0 && (!old.settled || (primary !== old.primary && primary !== old.backup)))
            return false;
          s.service = { view: old.view + 1, primary, backup, settled: false };
        }),
        takeOver: action({}, (s) => {
          const me = s.servers[s.service.primary]!;
          if (me.view >= s.service.view) return false;
          me.view = s.service.view;
          me.role = "primary";
          s.net.snapshot.send({ view: me.view, to: s.service.backup, seq: me.applied });
        }),
        install: action({ m: received(net, "snapshot") }, (s, { m }) => {
          if (s.servers[m.to]!.view >= m.view) return false;
          s.servers[m.to] = { view: m.view, role: "backup", applied: m.seq };
        }),
        settle: action({}, (s) => {
          if (s.service.settled || s.servers[s.service.backup]!.view !== s.service.view) return false;
          s.service.settled = true;
        }),
        execute: action({ at: server }, (s, { at }) => {
          const me = s.servers[at]!;
          if (me.role !== "primary" || me.applied === ops) return false;
          me.applied++;
          s.net.forward.send({ view: me.view, seq: me.applied });
        }),
        replicate: action({ at: server, m: received(net, "forward") }, (s, { at, m }) => {
          const me = s.servers[at]!;
          if (me.role !== "backup" || me.view !== m.view || m.seq !== me.applied + 1) return false;
          me.applied = m.seq;
          s.net.ack.send({ view: m.view, seq: m.seq });
        }),
        reply: action({ at: server, m: received(net, "ack") }, (s, { at, m }) => {
          if (s.servers[at]!.role !== "primary" || s.servers[at]!.view !== m.view || m.seq <= s.acknowledged)
            return false;
          s.acknowledged = m.seq;
        }),
      },
      properties: {
        noLostWrite: always((s) =>
          s.servers.every(
            (one) => one.role !== "primary" || one.view !== s.service.view || one.applied >= s.acknowledged,
          ),
        ),
      },
    }));
  },
});
