/** The inductive invariant of two-phase commit. */

import { type Invariant, node } from "../../src/index.ts";
import type { TwoPhaseState } from "../protocols/two-phase-commit.ts";

export function twoPhaseInvariant({ participants }: { participants: number }): Invariant<TwoPhaseState> {
  const all = node(participants).values();
  const hasVoted = (s: TwoPhaseState, from: number): boolean => s.sent.prepared.has({ from });
  return {
    decided: (s) =>
      (!s.sent.commit.has({}) || s.manager === "committed") &&
      (!s.sent.abort.has({}) || s.manager === "aborted"),
    heard: (s) => s.prepared.every((from) => hasVoted(s, from)),
    unanimous: (s) => s.manager !== "committed" || all.every((from) => hasVoted(s, from)),
    working: (s) => all.every((at) => s.participants.get(at) !== "working" || !hasVoted(s, at)),
    committed: (s) => all.every((at) => s.participants.get(at) !== "committed" || s.manager === "committed"),
    aborted: (s) =>
      all.every((at) => s.participants.get(at) !== "aborted" || s.manager === "aborted" || !hasVoted(s, at)),
  };
}
