import { array, model, node, option, range, system } from "muchado";

export default model({
  name: "fenced",
  about: "a lease with fencing tokens",
  theorem: "a client takes the storage over only with a later token",
  bounds: {
    clients: { default: 2, min: 2, max: 5, about: "clients" },
    tokens: { default: 3, min: 1, max: 6, about: "grants" },
  },
  system({ clients, tokens }) {
    const client = node(clients, "c");
    const token = range(0, tokens); // 0 is none
    const state = {
      holder: option(client), // the server
      issued: token,
      held: array(client, token), // the clients
      writer: option(client), // the storage: who wrote last, and with which token
      seen: token,
    };
    return system(state, ({ action, fault, step }) => ({
      actions: {
        grant: action({ to: client }, (s, { to }) => {
          if (s.holder !== null || s.issued === tokens) return false;
          s.holder = to;
          s.held.set(to, ++s.issued);
        }),
        write: action({ by: client }, (s, { by }) => {
          if (s.held.get(by) === 0 || s.held.get(by) < s.seen) return false;
          s.writer = by;
          s.seen = s.held.get(by);
        }),
        release: action({ by: client }, (s, { by }) => {
          if (s.held.get(by) === 0) return false;
          s.held.set(by, 0);
          if (s.holder === by) s.holder = null;
        }),
      },
      faults: {
        expire: fault({}, (s) => {
          if (s.holder === null) return false;
          s.holder = null;
        }),
      },
      properties: {
        fenced: step(
          (was, now) => now.writer === was.writer || now.seen > was.seen || "two clients write with one token",
        ),
      },
      invariant: {
        distinct: (s) => s.held.every((own, at) => own === 0 || s.held.every((other, i) => other !== own || i === at)),
        granted: (s) => s.seen <= s.issued && s.held.every((own) => own <= s.issued),
        owned: (s) => s.seen === 0 || s.held.every((own, at) => own !== s.seen || s.writer === at),
      },
    }));
  },
});
