import { array, flag, model, node, oneOf, option, set, system } from "../../../src/index.ts";

export default model({
  name: "german",
  about: "German's directory protocol, with three one-place channels for each cache",
  theorem: "an exclusive line is the only valid one",
  bounds: { caches: { default: 3, min: 1, max: 4, about: "caches" } },
  system({ caches }) {
    const cacheId = node(caches, "c");
    const request = oneOf("reqS", "reqE");
    const state = {
      cache: array(cacheId, oneOf("I", "S", "E")),
      chan1: array(cacheId, option(request)),
      chan2: array(cacheId, oneOf("empty", "inv", "gntS", "gntE")),
      chan3: array(cacheId, flag()), // an acknowledgement of inv
      sharers: set(cacheId),
      toInvalidate: set(cacheId),
      exclusiveGranted: flag(),
      command: option(request),
      requester: option(cacheId),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        sendRequest: action({ i: cacheId, kind: request }, (s, { i, kind }) => {
          if (s.chan1[i]! !== null || s.cache[i]! === "E" || (kind === "reqS" && s.cache[i]! === "S"))
            return false;
          s.chan1[i] = kind;
        }),
        recvRequest: action({ i: cacheId }, (s, { i }) => {
          if (s.command !== null || s.chan1[i]! === null) return false;
          s.command = s.chan1[i]!;
          s.requester = i;
          s.chan1[i] = null;
          s.toInvalidate.clear();
          for (const j of s.sharers) s.toInvalidate.add(j);
        }),
        sendInv: action({ i: cacheId }, (s, { i }) => {
          if (s.chan2[i]! !== "empty" || !s.toInvalidate.has(i)) return false;
          if (!(s.command === "reqE" || (s.command === "reqS" && s.exclusiveGranted))) return false;
          s.chan2[i] = "inv";
          s.toInvalidate.delete(i);
        }),
        sendInvAck: action({ i: cacheId }, (s, { i }) => {
          if (s.chan2[i]! !== "inv" || s.chan3[i]!) return false;
          s.chan2[i] = "empty";
          s.chan3[i] = true;
          s.cache[i] = "I";
        }),
        recvInvAck: action({ i: cacheId }, (s, { i }) => {
          if (!s.chan3[i]! || s.command === null) return false;
          s.chan3[i] = false;
          s.sharers.delete(i);
          s.exclusiveGranted = false;
        }),
        sendGrant: action({}, (s) => {
          const i = s.requester;
          if (i === null || s.command === null || s.chan2[i]! !== "empty" || s.exclusiveGranted) return false;
          if (s.command === "reqE" && s.sharers.size > 0) return false;
          s.chan2[i] = s.command === "reqE" ? "gntE" : "gntS";
          s.exclusiveGranted = s.command === "reqE";
          s.sharers.add(i);
          s.command = null;
          s.requester = null;
        }),
        recvGrant: action({ i: cacheId }, (s, { i }) => {
          if (s.chan2[i]! !== "gntS" && s.chan2[i]! !== "gntE") return false;
          s.cache[i] = s.chan2[i]! === "gntE" ? "E" : "S";
          s.chan2[i] = "empty";
        }),
      },
      properties: {
        coherent: always((s) => {
          const lines = s.cache.values();
          return lines.every(
            (mine, i) => mine !== "E" || lines.every((other, j) => i === j || other === "I"),
          );
        }),
      },
    }));
  },
});
