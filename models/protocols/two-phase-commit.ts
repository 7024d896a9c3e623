/** Two-phase commit, as the TLA+ specification TwoPhase has it (Gray & Lamport, "Consensus on transaction commit", 2006). */

import { array, messages, model, node, oneOf, received, type State, set, system } from "../../src/index.ts";

function twoPhaseFields(rm: ReturnType<typeof node>) {
  return {
    participants: array(rm, oneOf("working", "prepared", "committed", "aborted")),
    manager: oneOf("init", "committed", "aborted"),
    prepared: set(rm),
    sent: messages({ prepared: { from: rm }, commit: {}, abort: {} }),
  };
}

export type TwoPhaseState = State<ReturnType<typeof twoPhaseFields>>;

export default model({
  name: "two-phase-commit",
  about: "two-phase commit with a reliable transaction manager (the TLA+ specification TwoPhase)",
  theorem: "no participant commits while another aborts",
  bounds: { participants: { default: 3, min: 1, max: 15, about: "resource managers" } },
  system({ participants }) {
    const rm = node(participants, "rm");
    const state = twoPhaseFields(rm);
    const { sent } = state;

    // A participant hears in the end what was decided.
    const fairToEach = { fair: "weak", per: ["at"] } as const;

    return system(state, ({ action, always, leadsTo }) => ({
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
          if (s.participants.get(at) !== "working") return false;
          s.participants.set(at, "prepared");
          s.sent.prepared.send({ from: at });
        }),
        chooseToAbort: action({ at: rm }, (s, { at }) => {
          if (s.participants.get(at) !== "working") return false;
          s.participants.set(at, "aborted");
        }),
        hearCommit: action(
          { message: received(sent, "commit"), at: rm },
          (s, { at }) => {
            s.participants.set(at, "committed");
          },
          fairToEach,
        ),
        hearAbort: action(
          { message: received(sent, "abort"), at: rm },
          (s, { at }) => {
            s.participants.set(at, "aborted");
          },
          fairToEach,
        ),
      },
      properties: {
        consistent: always((s) => {
          let committed = false;
          let aborted = false;
          for (let at = 0; at < participants; at++) {
            const state = s.participants.get(at);
            committed ||= state === "committed";
            aborted ||= state === "aborted";
          }
          return !(committed && aborted) || "a participant committed while another aborted";
        }),
      },
      extraProperties: {
        settles: leadsTo(
          (s) => s.manager !== "init",
          (s) => {
            for (let at = 0; at < participants; at++) {
              const state = s.participants.get(at);
              if (state !== "committed" && state !== "aborted")
                return "a participant never hears of the decision";
            }
            return true;
          },
        ),
      },
    }));
  },
});
