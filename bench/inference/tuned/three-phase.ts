import { array, messages, model, node, oneOf, received, set, system } from "../../../src/index.ts";

export default model({
  name: "three-phase",
  about: "three-phase commit without timeouts",
  theorem: "once a site commits, all are precommitted or committed, and decisions are final",
  bounds: { sites: { default: 3, min: 1, max: 5, about: "participants" } },
  system({ sites }) {
    const site = node(sites, "s");
    const net = messages({
      order: { kind: oneOf("canCommit", "preCommit", "doCommit", "abort") },
      answer: { from: site, kind: oneOf("yes", "no", "ack") },
    });
    const state = {
      coordinator: oneOf("start", "voting", "precommitting", "committed", "aborted"),
      pending: set(site), // whose answer the coordinator waits for
      sites: array(site, oneOf("initial", "uncertain", "precommitted", "committed", "aborted")),
      net,
    };
    const everybody = Array.from({ length: sites }, (_, i) => i);
    return system(state, ({ action, always, step }) => ({
      actions: {
        advance: action({}, (s) => {
          if (s.pending.size > 0 || s.coordinator === "committed" || s.coordinator === "aborted")
            return false;
          if (s.coordinator === "precommitting") {
            s.coordinator = "committed";
            s.net.order.send({ kind: "doCommit" });
            return;
          }
          s.net.order.send({ kind: s.coordinator === "start" ? "canCommit" : "preCommit" });
          s.coordinator = s.coordinator === "start" ? "voting" : "precommitting";
          for (const one of everybody) s.pending.add(one);
        }),
        onAnswer: action({ m: received(net, "answer") }, (s, { m }) => {
          if (s.coordinator !== (m.kind === "ack" ? "precommitting" : "voting")) return false;
          if (m.kind === "no") {
            s.coordinator = "aborted";
            s.net.order.send({ kind: "abort" });
          } else s.pending.delete(m.from);
        }),
        vote: action({ at: site, kind: oneOf("yes", "no") }, (s, { at, kind }) => {
          if (s.sites[at]! !== "initial" || !s.net.order.has({ kind: "canCommit" })) return false;
          s.sites[at] = kind === "yes" ? "uncertain" : "aborted";
          s.net.answer.send({ from: at, kind });
        }),
        onOrder: action({ at: site, m: received(net, "order") }, (s, { at, m }) => {
          switch (m.kind) {
            case "preCommit":
              if (s.sites[at]! !== "uncertain") return false;
              s.sites[at] = "precommitted";
              s.net.answer.send({ from: at, kind: "ack" });
              break;
            case "doCommit":
              s.sites[at] = "committed";
              break;
            case "abort":
              s.sites[at] = "aborted";
              break;
            default:
              return false;
          }
        }),
      },
      properties: {
        nonBlocking: always(
          (s) =>
            !everybody.some((i) => s.sites[i]! === "committed") ||
            everybody.every((i) => s.sites[i]! === "precommitted" || s.sites[i]! === "committed"),
        ),
        final: step((a, b) =>
          everybody.every(
            (i) => !["committed", "aborted"].includes(a.sites[i]!) || b.sites[i]! === a.sites[i]!,
          ),
        ),
      },
    }));
  },
});
