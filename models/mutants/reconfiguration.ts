/** Reconfiguration with one defect each, in Adore and in Raft. */

import type { Mutant, PinnedRun } from "../../src/index.ts";
import { adore } from "../ado/adore.ts";
import { raftReconfiguration } from "../protocols/raft-reconfiguration.ts";
import { mutantsOf } from "./mutants-of.ts";

const mutant = mutantsOf("adore", adore);
const raftMutant = mutantsOf("raft-reconfiguration", raftReconfiguration);

/** With one method a round, the owner's first one is a change. */
const adoreAt = (nodes: number, rounds: number, methods = 1): PinnedRun => ({
  bounds: { nodes, rounds, methods },
});
const raftAt = (servers: number, terms: number): PinnedRun => ({
  bounds: { servers, terms, entries: 1 },
  faults: { crash: 0 },
  reduce: "symmetry",
});

export const mutants: readonly Mutant[] = [
  mutant(
    "changes-at-once",
    "an owner changes the configuration before it has committed a method of its own",
    { mayChange: () => true },
    { at: adoreAt(4, 3), survivesAt: [adoreAt(3, 3), adoreAt(4, 2)] },
  ),
  mutant(
    "changes-two-at-once",
    "a configuration may differ from the one before in any number of nodes",
    { mayFollow: (now, to) => now.join() !== to.join() },
    { at: adoreAt(3, 2, 2), survivesAt: [adoreAt(2, 2, 2), adoreAt(3, 2)] },
  ),
  // The known defect of the first rule for single servers (Ongaro, "bug in single-server membership changes", raft-dev, 2015).
  raftMutant(
    "changes-at-once",
    "a leader changes the configuration before it has committed an entry of its own term",
    (rules) => ({ ...rules, mayChange: () => true }),
    { at: raftAt(4, 3), survivesAt: [raftAt(3, 3), raftAt(4, 2)] },
  ),
];
