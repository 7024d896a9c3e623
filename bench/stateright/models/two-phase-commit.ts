/**
 * Two-phase commit, as the TLA+ specification TwoPhase has it, with its refinement of the specification TCommit (Gray & Lamport,
 * "Consensus on transaction commit", 2006). The steps are those of the bundled model `two-phase-commit`.
 */

import { array, messages, model, node, oneOf, received, type Specification, set, system } from "muchado";

/** The state of TCommit: that of each participant. */
type Participants = readonly string[];

const transactionCommit: Specification<Participants> = {
  initial: (all) => (all.every((one) => one === "working") ? undefined : "a participant is not working"),
  explain(before, after) {
    const changed = after.filter((one, at) => one !== before[at]);
    if (changed.length > 1) return { why: "several participants change in one step" };
    const was = before.find((one, at) => one !== after[at]);
    const [is] = changed;
    const canCommit = before.every((one) => one === "prepared" || one === "committed");
    const isUndecided = was === "working" || was === "prepared";
    if (was === "working" && is === "prepared") return { events: ["Prepare"] };
    if (was === "prepared" && is === "committed" && canCommit) return { events: ["Commit"] };
    if (isUndecided && is === "aborted" && !before.includes("committed")) return { events: ["Abort"] };
    return { why: `a participant goes from ${was} to ${is} among ${before.join(", ")}` };
  },
  events: ["Prepare", "Commit", "Abort"],
  print: (all) => [all.join(", ")],
};

export default model({
  name: "two-phase-commit",
  about: "two-phase commit with a reliable transaction manager",
  theorem: "TwoPhase refines TCommit",
  bounds: { participants: { default: 3, min: 1, max: 10, about: "resource managers" } },
  system({ participants }) {
    const rm = node(participants, "rm");
    const sent = messages({ prepared: { from: rm }, commit: {}, abort: {} });
    const state = {
      participants: array(rm, oneOf("working", "prepared", "committed", "aborted")),
      manager: oneOf("init", "committed", "aborted"),
      prepared: set(rm),
      sent,
    };

    return system(state, ({ action, always, refines }) => ({
      actions: {
        managerHearsPrepared: action({ message: received(sent, "prepared") }, (s, { message }) => {
          if (s.manager !== "init") return false;
          s.prepared.add(message.from);
        }),
        managerCommits: action({}, (s) => {
          if (s.manager !== "init" || s.prepared.size < participants) return false;
          s.manager = "committed";
          s.sent.commit.send({});
        }),
        managerAborts: action({}, (s) => {
          if (s.manager !== "init") return false;
          s.manager = "aborted";
          s.sent.abort.send({});
        }),
        prepare: action({ at: rm }, (s, { at }) => {
          if (s.participants[at] !== "working") return false;
          s.participants[at] = "prepared";
          s.sent.prepared.send({ from: at });
        }),
        chooseToAbort: action({ at: rm }, (s, { at }) => {
          if (s.participants[at] !== "working") return false;
          s.participants[at] = "aborted";
        }),
        hearCommit: action({ message: received(sent, "commit"), at: rm }, (s, { at }) => {
          s.participants[at] = "committed";
        }),
        hearAbort: action({ message: received(sent, "abort"), at: rm }, (s, { at }) => {
          s.participants[at] = "aborted";
        }),
      },
      properties: {
        consistent: always((s) => {
          const someHas = (decision: string) => rm.values().some((at) => s.participants[at] === decision);
          return (
            !(someHas("committed") && someHas("aborted")) || "a participant committed while another aborted"
          );
        }),
        "refines-tcommit": refines(transactionCommit, (s) => rm.values().map((at) => s.participants[at]!)),
      },
    }));
  },
});
