import { array, bags, model, node, oneOf, option, received, set, system } from "../../../src/index.ts";

export default model({
  name: "rw-lock",
  about: "a server that hands out shared and exclusive locks",
  theorem: "a writer excludes everybody else",
  bounds: { clients: { default: 3, min: 1, max: 5, about: "clients" } },
  system({ clients }) {
    const client = node(clients, "c");
    const mode = oneOf("shared", "exclusive");
    const net = bags(
      { acquire: { from: client, mode }, grant: { to: client, mode }, release: { from: client } },
      2 * clients,
    );
    const state = {
      readers: set(client),
      writer: option(client),
      status: array(client, oneOf("idle", "waiting", "reading", "writing")),
      net,
    };
    return system(state, ({ action, always }) => ({
      actions: {
        ask: action({ c: client, mode }, (s, { c, mode }) => {
          if (s.status[c]! !== "idle") return false;
          s.status[c] = "waiting";
          s.net.acquire.send({ from: c, mode });
        }),
        onAcquire: action({ m: received(net, "acquire") }, (s, { m }) => {
          // A request that overtook its sender's release has to wait.
          if (s.writer !== null || s.readers.has(m.from)) return false;
          if (m.mode === "exclusive" && s.readers.size > 0) return false;
          s.net.acquire.take(m);
          if (m.mode === "exclusive") s.writer = m.from;
          else s.readers.add(m.from);
          s.net.grant.send({ to: m.from, mode: m.mode });
        }),
        onGrant: action({ m: received(net, "grant") }, (s, { m }) => {
          s.net.grant.take(m);
          s.status[m.to] = m.mode === "shared" ? "reading" : "writing";
        }),
        unlock: action({ c: client }, (s, { c }) => {
          if (s.status[c]! !== "reading" && s.status[c]! !== "writing") return false;
          s.status[c] = "idle";
          s.net.release.send({ from: c });
        }),
        onRelease: action({ m: received(net, "release") }, (s, { m }) => {
          s.net.release.take(m);
          if (s.writer === m.from) s.writer = null;
          else s.readers.delete(m.from);
        }),
      },
      properties: {
        exclusive: always((s) => {
          for (let w = 0; w < clients; w++) {
            if (s.status[w]! !== "writing") continue;
            for (let o = 0; o < clients; o++) {
              if (o !== w && (s.status[o]! === "reading" || s.status[o]! === "writing"))
                return `${o} is inside with writer ${w}`;
            }
          }
          return true;
        }),
      },
    }));
  },
});
