// Commit-adopt over messages, which is one round of Ben-Or's consensus. A node reports its input,
// and hears a majority: it proposes their value if they agree, or else abstains. It then hears a
// majority of proposals: it commits if all name a value, and adopts the value if one does.
import {
  array,
  flag,
  messages,
  model,
  node,
  oneOf,
  option,
  received,
  record,
  set,
  system,
} from "../../../src/index.ts";

export default model({
  name: "commit-adopt",
  about: "graded agreement in two exchanges",
  theorem: "if a node commits a value, every node that finishes has that value",
  bounds: {
    nodes: { default: 3, min: 2, max: 5, about: "nodes" },
    values: { default: 2, min: 2, max: 3, about: "values" },
  },
  system({ nodes, values }) {
    const peer = node(nodes, "n");
    const value = node(values, "v");
    const majority = Math.floor(nodes / 2) + 1;
    const phase = oneOf("new", "reported", "proposed", "adopted", "committed");
    const sent = messages({ report: { from: peer, value }, propose: { from: peer, value: option(value) } });
    const state = {
      peers: array(peer, record({ phase, value: option(value), heard: set(peer), hasDoubt: flag() })),
      sent,
    };
    return system(state, ({ action, always }) => ({
      actions: {
        start: action({ at: peer, input: value }, (s, { at, input }) => {
          const me = s.peers[at]!;
          if (me.phase !== "new") return false;
          me.phase = "reported";
          me.value = input;
          s.sent.report.send({ from: at, value: input });
        }),
        hearReport: action({ at: peer, message: received(sent, "report") }, (s, { at, message }) => {
          const me = s.peers[at]!;
          if (me.phase !== "reported") return false;
          me.heard.add(message.from);
          if (message.value !== me.value) me.hasDoubt = true;
        }),
        propose: action({ at: peer }, (s, { at }) => {
          const me = s.peers[at]!;
          if (me.phase !== "reported" || me.heard.size < majority) return false;
          s.sent.propose.send({ from: at, value: me.hasDoubt ? null : me.value });
          me.phase = "proposed";
          me.heard.clear();
          me.hasDoubt = false;
        }),
        hearProposal: action({ at: peer, message: received(sent, "propose") }, (s, { at, message }) => {
          const me = s.peers[at]!;
          if (me.phase !== "proposed") return false;
          me.heard.add(message.from);
          if (message.value === null) me.hasDoubt = true;
          else me.value = message.value;
        }),
        finish: action({ at: peer }, (s, { at }) => {
          const me = s.peers[at]!;
          if (me.phase !== "proposed" || me.heard.size < majority) return false;
          me.phase = me.hasDoubt ? "adopted" : "committed";
        }),
      },
      properties: {
        coherent: always((s) => {
          for (const a of peer.values()) {
            for (const b of peer.values()) {
              const isDone = s.peers[b]!.phase === "adopted" || s.peers[b]!.phase === "committed";
              if (s.peers[a]!.phase === "committed" && isDone && s.peers[a]!.value !== s.peers[b]!.value) {
                return `${peer.print(a)} committed a value that ${peer.print(b)} lacks`;
              }
            }
          }
          return true;
        }),
      },
    }));
  },
});
