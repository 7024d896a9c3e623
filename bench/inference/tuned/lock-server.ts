import { array, bags, flag, list, model, node, received, system } from "../../../src/index.ts";

export default model({
  name: "lock-server",
  about: "a lock server with a queue of waiters, whose head holds the lock",
  theorem: "at most one client holds the lock",
  bounds: { clients: { default: 3, min: 1, max: 5, about: "clients" } },
  system({ clients }) {
    const client = node(clients, "c");
    const net = bags(
      { lock: { from: client }, granted: { to: client }, unlock: { from: client } },
      2 * clients,
    );
    const state = {
      queue: list(client, 2 * clients),
      asked: array(client, flag()),
      holds: array(client, flag()),
      net,
    };
    return system(state, ({ action, fault, always }) => ({
      actions: {
        request: action({ c: client }, (s, { c }) => {
          if (s.asked[c]!) return false;
          s.asked[c] = true;
          s.net.lock.send({ from: c });
        }),
        recvLock: action({ m: received(net, "lock") }, (s, { m }) => {
          s.net.lock.take(m);
          if (s.queue.length === 0) s.net.granted.send({ to: m.from });
          s.queue.push(m.from);
        }),
        recvGranted: action({ m: received(net, "granted") }, (s, { m }) => {
          s.net.granted.take(m);
          s.holds[m.to] = true;
        }),
        release: action({ c: client }, (s, { c }) => {
          if (!s.holds[c]!) return false;
          s.holds[c] = false;
          s.asked[c] = false;
          s.net.unlock.send({ from: c });
        }),
        recvUnlock: action({ m: received(net, "unlock") }, (s, { m }) => {
          if (s.queue.length === 0) return false;
          s.net.unlock.take(m);
          s.queue.shift();
          if (s.queue.length > 0) s.net.granted.send({ to: s.queue.at(0) });
        }),
      },
      faults: {
        loseGrant: fault({ m: received(net, "granted") }, (s, { m }) => {
          s.net.granted.take(m);
        }),
      },
      properties: {
        mutex: always((s) => s.holds.values().filter((holds) => holds).length <= 1 || "two holders"),
      },
    }));
  },
});
