import { array, messages, model, node, option, range, received, system } from "../../../src/index.ts";

export default model({
  name: "clock-lease",
  about: "leases with expiry times, where a client's clock may lag behind the server's by one tick",
  theorem: "at most one client believes that its lease is valid",
  bounds: {
    clients: { default: 2, min: 1, max: 4, about: "clients" },
    horizon: { default: 6, min: 3, max: 12, about: "ticks" },
  },
  system({ clients, horizon }) {
    const DURATION = 2;
    const SKEW = 1;
    const client = node(clients, "c");
    const time = range(0, horizon);
    const deadline = range(0, horizon + DURATION);
    const net = messages({ lease: { to: client, until: deadline } });
    const state = {
      now: time,
      owner: option(client),
      expiry: deadline,
      clock: array(client, time),
      validUntil: array(client, deadline),
      net,
    };
    return system(state, ({ action, fault, always }) => ({
      actions: {
        tick: action({}, (s) => {
          if (s.now === horizon || s.clock.values().some((c) => s.now - c >= SKEW)) return false;
          s.now++;
        }),
        sync: action({ c: client }, (s, { c }) => {
          if (s.clock[c]! === s.now) return false;
          s.clock[c] = s.now;
        }),
        grantOrRenew: action({ to: client }, (s, { to }) => {
          if (s.owner !== null && s.owner !== to) return false;
          s.owner = to;
          s.expiry = s.now + DURATION;
          s.net.lease.send({ to, until: s.expiry });
        }),
        receive: action({ m: received(net, "lease") }, (s, { m }) => {
          s.validUntil[m.to] = Math.max(s.validUntil[m.to]!, m.until);
        }),
        expire: action({}, (s) => {
          if (s.owner === null || s.now < s.expiry + SKEW) return false;
          s.owner = null;
        }),
      },
      faults: {
        reboot: fault({ c: client }, (s, { c }) => {
          s.validUntil[c] = 0;
        }),
      },
      properties: {
        exclusive: always((s) => {
          let believers = 0;
          for (let c = 0; c < clients; c++) if (s.clock[c]! < s.validUntil[c]!) believers++;
          return believers <= 1 || `${believers} clients hold the lease`;
        }),
      },
    }));
  },
});
