// The leases of "Scaling Memcache at Facebook". A miss hands out a token; the client reads the
// database and may fill the cache only while its token stands. A writer's delete voids the token.
import { array, model, node, oneOf, option, range, record, system } from "../../../src/index.ts";

export default model({
  name: "memcache-lease",
  about: "a look-aside cache with leases against stale sets",
  theorem: "the cache is stale only while a writer has yet to invalidate it",
  bounds: {
    clients: { default: 3, min: 2, max: 5, about: "clients" },
    writes: { default: 2, min: 1, max: 5, about: "writes to the database" },
    tokens: { default: 3, min: 1, max: 6, about: "leases handed out" },
  },
  system({ clients, writes, tokens }) {
    const client = node(clients, "c");
    const version = range(0, writes);
    const token = range(0, tokens);
    const state = {
      database: version,
      cache: record({ value: option(version), lease: option(token), issued: token }),
      clients: array(
        client,
        record({ phase: oneOf("idle", "missed", "fetched", "wrote"), token, value: version }),
      ),
    };
    return system(state, ({ action, always, fault }) => ({
      actions: {
        miss: action({ at: client }, (s, { at }) => {
          const me = s.clients[at]!;
          if (me.phase !== "idle" || s.cache.value !== null || s.cache.issued === tokens) return false;
          s.cache.issued++;
          s.cache.lease = s.cache.issued;
          me.token = s.cache.issued;
          me.phase = "missed";
        }),
        fetch: action({ at: client }, (s, { at }) => {
          const me = s.clients[at]!;
          if (me.phase !== "missed") return false;
          me.value = s.database;
          me.phase = "fetched";
        }),
        fill: action({ at: client }, (s, { at }) => {
          const me = s.clients[at]!;
          if (me.phase !== "fetched") return false;
          if (s.cache.lease === me.token) {
            s.cache.value = me.value;
            s.cache.lease = null;
          }
          me.phase = "idle";
        }),
        write: action({ at: client }, (s, { at }) => {
          if (s.clients[at]!.phase !== "idle" || s.database === writes) return false;
          s.database++;
          s.clients[at]!.phase = "wrote";
        }),
        invalidate: action({ at: client }, (s, { at }) => {
          if (s.clients[at]!.phase !== "wrote") return false;
          s.cache.value = null;
          s.cache.lease = null;
          s.clients[at]!.phase = "idle";
        }),
      },
      faults: {
        evict: fault({}, (s) => {
          if (s.cache.value === null) return false;
          s.cache.value = null;
        }),
      },
      properties: {
        fresh: always((s) => {
          if (s.cache.value === null || s.cache.value === s.database) return true;
          return client.values().some((at) => s.clients[at]!.phase === "wrote") || "the cache stays stale";
        }),
      },
    }));
  },
});
