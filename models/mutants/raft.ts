/** Raft with one defect each, of those that implementations have had. */

import { forget, type Mutant, type PinnedRun } from "../../src/index.ts";
import { raft } from "../protocols/raft.ts";
import { mutantsOf } from "./mutants-of.ts";

const at = (terms: number, entries: number, crash = 0): PinnedRun => ({
  bounds: { terms, entries },
  faults: { crash },
});

const mutant = mutantsOf("raft", raft);

export const mutants: readonly Mutant[] = [
  mutant(
    "commits-earlier-term",
    "a leader commits entries of earlier terms too once a majority has them",
    (rules) => ({ ...rules, countsCopies: () => true }),
    { at: at(3, 1), survivesAt: [at(2, 2)] },
  ),
  mutant(
    "votes-for-any-log",
    "a server votes for a candidate without comparing their logs",
    (rules) => ({ ...rules, votesFor: () => true }),
    { at: at(2, 1) },
  ),
  mutant(
    "forgets-vote",
    "a server that restarts does not know for whom it has voted",
    (rules) => ({
      ...rules,
      crash(server) {
        if (server.votedFor === null) return false;
        forget(server);
        server.votedFor = null;
      },
    }),
    { at: at(2, 1, 1), survivesAt: [at(2, 2)] },
  ),
  mutant(
    "truncates-on-stale-message",
    "a server drops what follows an entry that it is sent, also where it has that entry already",
    (rules) => ({ ...rules, store: (log, before, entry) => [...log.slice(0, before), entry] }),
    { at: at(2, 2), survivesAt: [at(2, 1)] },
  ),
  mutant(
    "keeps-tail-of-conflict",
    "a server replaces an entry that conflicts with a leader's, and keeps those behind it",
    (rules) => ({
      ...rules,
      store: (log, before, entry) => [...log.slice(0, before), entry, ...log.slice(before + 1)],
    }),
    { at: at(2, 2), survivesAt: [at(2, 1), at(3, 1)] },
  ),
  mutant(
    "answers-before-writing",
    "a server says that it has an entry before that is on its disk, and loses it in a crash",
    (rules) => ({
      ...rules,
      crash(server) {
        if (server.log.length === 0) return rules.crash(server);
        forget(server);
        server.log = server.log.slice(0, -1);
      },
    }),
    { at: at(2, 1, 1), survivesAt: [at(2, 2)] },
  ),
];
