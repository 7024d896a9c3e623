/** Dijkstra's detection of termination: a token goes round a ring, and is blackened by nodes that have sent work. */

import { array, flag, model, range, record, system } from "muchado";

export default model({
  name: "termination",
  about: "a white token means that all nodes are idle",
  bounds: { nodes: { default: 7, min: 2, max: 12, about: "nodes of the ring" } },
  system({ nodes }) {
    const id = range(0, nodes - 1);
    const state = {
      nodes: array(nodes, record({ isIdle: flag(), isBlack: flag() })),
      token: record({ at: id, isWhite: flag() }),
    };
    return system(state, ({ action, always }) => ({
      actions: {
        probe: action({}, (s) => {
          if (s.token.at !== 0 || (s.token.isWhite && !s.nodes[0].isBlack)) return false;
          s.token.at = nodes - 1;
          s.token.isWhite = true;
          s.nodes[0].isBlack = false;
        }),
        pass: action({}, (s) => {
          const self = s.nodes[s.token.at];
          if (s.token.at === 0 || (!self.isIdle && !self.isBlack && s.token.isWhite)) return false;
          if (self.isBlack) s.token.isWhite = false;
          self.isBlack = false;
          s.token.at--;
        }),
        wake: action({ from: id, to: id }, (s, { from, to }) => {
          if (from === to || s.nodes[from].isIdle) return false;
          s.nodes[to].isIdle = false;
          if (to > from) s.nodes[from].isBlack = true;
        }),
        rest: action({ at: id }, (s, { at }) => {
          if (s.nodes[at].isIdle) return false;
          s.nodes[at].isIdle = true;
        }),
      },
      properties: {
        detected: always((s) => {
          const isAnnounced = s.token.at === 0 && s.token.isWhite && s.nodes[0].isIdle && !s.nodes[0].isBlack;
          return !isAnnounced || s.nodes.every(({ isIdle }) => isIdle);
        }),
      },
    }));
  },
});
