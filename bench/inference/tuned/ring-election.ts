import { array, messages, model, option, range, received, set, system } from "../../../src/index.ts";

export default model({
  name: "ring-election",
  about: "Chang and Roberts' election on a ring, with any assignment of distinct ids",
  theorem: "only the node with the largest id is elected",
  bounds: {
    size: { default: 3, min: 2, max: 5, about: "nodes on the ring" },
    ids: { default: 4, min: 2, max: 7, about: "ids to choose from" },
  },
  system({ size, ids }) {
    const seat = range(0, size - 1);
    const uid = range(1, ids);
    const net = messages({ probe: { to: seat, uid } });
    const state = { uid: array(seat, option(uid)), elected: set(seat), net };
    const next = (at: number) => (at === size - 1 ? 0 : at + 1);
    return system(state, ({ action, always }) => ({
      actions: {
        wake: action({ at: seat, uid }, (s, { at, uid }) => {
          if (s.uid.get(at) !== null || s.uid.values().includes(uid)) return false;
          s.uid.set(at, uid);
          s.net.probe.send({ to: next(at), uid });
        }),
        onProbe: action({ m: received(net, "probe") }, (s, { m }) => {
          const own = s.uid.get(m.to);
          if (own === null || m.uid < own) return false;
          if (m.uid === own) s.elected.add(m.to);
          else s.net.probe.send({ to: next(m.to), uid: m.uid });
        }),
      },
      properties: {
        largestWins: always((s) =>
          s.elected.every((leader) =>
            s.uid.values().every((other) => other !== null && other <= (s.uid.get(leader) ?? 0)),
          ),
        ),
      },
    }));
  },
});
