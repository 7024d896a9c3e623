/** A directory that keeps caches coherent, after German's protocol. */

import { array, flag, model, node, oneOf, option, range, record, set, system } from "muchado";

export default model({
  name: "cache-coherence",
  about: "a directory grants shared and exclusive copies of one line",
  bounds: { caches: { default: 4, min: 2, max: 7, about: "caches" } },
  system({ caches }) {
    const id = node(caches, "c");
    const value = range(0, 1);
    const mode = oneOf("none", "shared", "exclusive");
    const cache = record({
      mode,
      value,
      request: mode,
      order: oneOf("none", "shared", "exclusive", "drop"),
      hasDropped: flag(),
    });
    const home = record({
      client: option(id),
      wanted: mode,
      sharers: set(id),
      toDrop: set(id),
      isOwned: flag(),
      value,
    });
    return system({ caches: array(id, cache), home, latest: value }, ({ action, always }) => ({
      actions: {
        request: action({ at: id, wanted: oneOf("shared", "exclusive") }, (s, { at, wanted }) => {
          const self = s.caches[at];
          if (self.request !== "none" || self.mode === "exclusive" || self.mode === wanted) return false;
          self.request = wanted;
        }),
        serve: action({ at: id }, ({ caches, home }, { at }) => {
          if (home.client !== null || caches[at].request === "none") return false;
          home.client = at;
          home.wanted = caches[at].request;
          caches[at].request = "none";
          home.toDrop.clear();
          for (const sharer of home.sharers.values()) home.toDrop.add(sharer);
        }),
        recall: action({ at: id }, ({ caches, home }, { at }) => {
          if (home.client === null || !home.toDrop.has(at) || caches[at].order !== "none") return false;
          if (home.wanted === "shared" && !home.isOwned) return false;
          caches[at].order = "drop";
          home.toDrop.delete(at);
        }),
        release: action({ at: id }, ({ caches, home }, { at }) => {
          if (!caches[at].hasDropped) return false;
          caches[at].hasDropped = false;
          home.sharers.delete(at);
          if (home.isOwned) home.value = caches[at].value;
          home.isOwned = false;
        }),
        grant: action({}, ({ caches, home }) => {
          if (home.client === null || home.isOwned || caches[home.client].order !== "none") return false;
          if (home.wanted === "exclusive" && home.sharers.size > 0) return false;
          caches[home.client].order = home.wanted;
          home.sharers.add(home.client);
          home.isOwned = home.wanted === "exclusive";
          home.client = null;
        }),
        obey: action({ at: id }, (s, { at }) => {
          const self = s.caches[at];
          if (self.order === "none") return false;
          if (self.order === "drop") self.hasDropped = true;
          else self.value = s.home.value;
          self.mode = self.order === "drop" ? "none" : self.order;
          self.order = "none";
        }),
        write: action({ at: id, value }, (s, { at, value }) => {
          if (s.caches[at].mode !== "exclusive") return false;
          s.caches[at].value = s.latest = value;
        }),
      },
      properties: {
        coherent: always((s) => s.caches.every(({ mode, value }) => mode === "none" || value === s.latest)),
      },
    }));
  },
});
