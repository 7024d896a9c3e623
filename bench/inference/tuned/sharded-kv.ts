import { array, channels, flag, model, node, range, received, record, system } from "../../../src/index.ts";

export default model({
  name: "sharded-kv",
  about: "servers hand keys over to each other on FIFO links",
  theorem: "a server that owns a key has its latest value",
  bounds: {
    servers: { default: 2, min: 2, max: 4, about: "servers" },
    keys: { default: 2, min: 1, max: 3, about: "keys" },
    values: { default: 2, min: 1, max: 3, about: "values besides 0" },
  },
  system({ servers, keys, values }) {
    const server = node(servers, "s");
    const key = node(keys, "k");
    const value = range(0, values);
    const links = channels(server, server, { handoff: { key, value } }, keys);
    const state = {
      tables: array(server, array(key, record({ owned: flag(), value }))),
      latest: array(key, value), // ghost: the abstract map
      links,
    };
    return system(state, ({ action, fault, always }) => ({
      init: action({ seed: server }, (s, { seed }) => {
        for (let k = 0; k < keys; k++) s.tables[seed]![k]!.owned = true;
      }),
      actions: {
        put: action({ at: server, k: key, v: value }, (s, { at, k, v }) => {
          if (!s.tables[at]![k]!.owned) return false;
          s.tables[at]![k]!.value = v;
          s.latest[k] = v;
        }),
        reshard: action({ from: server, to: server, k: key }, (s, { from, to, k }) => {
          const slot = s.tables[from]![k]!;
          if (from === to || !slot.owned) return false;
          s.links[from]![to]!.send({ type: "handoff", key: k, value: slot.value });
          slot.owned = false;
          slot.value = 0;
        }),
        install: action({ head: received(links) }, (s, { head: { from, to, message } }) => {
          s.links[from]![to]!.shift();
          s.tables[to]![message.key] = { owned: true, value: message.value };
        }),
      },
      faults: {
        drop: fault({ head: received(links) }, (s, { head }) => {
          s.links[head.from]![head.to]!.shift();
        }),
      },
      properties: {
        fresh: always(
          (s) =>
            s.tables.every((table) => table.every((slot, k) => !slot.owned || slot.value === s.latest[k]!)) ||
            "a stale owner",
        ),
      },
    }));
  },
});
