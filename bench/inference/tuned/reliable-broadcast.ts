import { array, flag, messages, model, node, option, range, received, system } from "../../../src/index.ts";

export default model({
  name: "reliable-broadcast",
  about: "echo and ready rounds among honest nodes, with a sender that may equivocate",
  theorem: "all nodes that deliver, deliver the same value",
  bounds: {
    nodes: { default: 3, min: 1, max: 5, about: "receivers" },
    values: { default: 2, min: 2, max: 3, about: "values" },
  },
  system({ nodes, values }) {
    const peer = node(nodes, "n");
    const value = range(1, values);
    const quorum = Math.floor(nodes / 2) + 1;
    const net = messages({ initial: { value }, echo: { value, from: peer }, ready: { value, from: peer } });
    const state = {
      echoed: array(peer, flag()),
      readied: array(peer, flag()),
      delivered: array(peer, option(value)),
      net,
    };
    return system(state, ({ action, fault, always }) => ({
      actions: {
        broadcast: action({ v: value }, (s, { v }) => {
          if (s.net.initial.size > 0) return false;
          s.net.initial.send({ value: v });
        }),
        echo: action({ at: peer, m: received(net, "initial") }, (s, { at, m }) => {
          if (s.echoed.get(at)) return false;
          s.echoed.set(at, true);
          s.net.echo.send({ value: m.value, from: at });
        }),
        ready: action({ at: peer, v: value }, (s, { at, v }) => {
          if (s.readied.get(at)) return false;
          const echoes = s.net.echo.count((m) => m.value === v);
          if (echoes < quorum && s.net.ready.match({ value: v }) === undefined) return false;
          s.readied.set(at, true);
          s.net.ready.send({ value: v, from: at });
        }),
        deliver: action({ at: peer, v: value }, (s, { at, v }) => {
          if (s.delivered.get(at) !== null || s.net.ready.count((m) => m.value === v) < quorum) return false;
          s.delivered.set(at, v);
        }),
      },
      faults: {
        equivocate: fault({ v: value }, (s, { v }) => {
          if (s.net.initial.has({ value: v })) return false;
          s.net.initial.send({ value: v });
        }),
      },
      properties: {
        agreement: always((s) => {
          const got = s.delivered.values();
          return (
            got.every((a) => got.every((b) => a === null || b === null || a === b)) ||
            "two values are delivered"
          );
        }),
      },
    }));
  },
});
