import { array, flag, messages, model, node, range, received, system } from "../../../src/index.ts";

export default model({
  name: "decentral-lock",
  about: "hosts pass a lock on with growing epochs, over a network that repeats messages",
  theorem: "no two hosts announce the lock for the same epoch",
  bounds: {
    hosts: { default: 3, min: 2, max: 5, about: "hosts" },
    epochs: { default: 4, min: 2, max: 8, about: "epochs" },
  },
  system({ hosts, epochs }) {
    const host = node(hosts, "h");
    const epoch = range(0, epochs);
    const net = messages({ transfer: { epoch, to: host }, locked: { epoch, by: host } });
    const state = { held: array(host, flag()), epoch: array(host, epoch), net };
    return system(state, ({ action, fault, always }) => ({
      init: action({ first: host }, (s, { first }) => {
        s.held.set(first, true);
        s.epoch.set(first, 1);
      }),
      actions: {
        pass: action({ from: host, to: host }, (s, { from, to }) => {
          if (!s.held.get(from) || s.epoch.get(from) === epochs) return false;
          s.held.set(from, false);
          s.net.transfer.send({ epoch: s.epoch.get(from) + 1, to });
        }),
        accept: action({ m: received(net, "transfer") }, (s, { m }) => {
          if (m.epoch <= s.epoch.get(m.to)) return false;
          s.held.set(m.to, true);
          s.epoch.set(m.to, m.epoch);
          s.net.locked.send({ epoch: m.epoch, by: m.to });
        }),
      },
      faults: {
        // The epoch is on disk, the lock is not.
        restart: fault({ at: host }, (s, { at }) => {
          if (!s.held.get(at)) return false;
          s.held.set(at, false);
        }),
      },
      properties: {
        onePerEpoch: always((s) =>
          s.net.locked.every((a) => s.net.locked.every((b) => a.epoch !== b.epoch || a.by === b.by)),
        ),
      },
    }));
  },
});
