/** Mistakes in the use of hashicorp/raft. Each changes the harness, and none the library. */

import type { Mutant } from "../../../src/index.ts";
import type { Replacement } from "../../../src/systems/compiled/compiled-system.ts";
import { goProgram, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { at } from "../features.ts";
import { harness, options } from "./hashicorp-raft.ts";

const mutant = mutantsOf("hashicorp-raft", (name, about, replace: readonly Replacement[]) =>
  nodeModel({ ...options, name, about, host: goProgram({ ...harness, replace }) }),
);

export const mutants: readonly Mutant[] = [
  mutant(
    "vote-not-stored",
    "the stable store keeps the term on disk, and the vote in memory",
    [{ text: "case isChanged:", by: "case isChanged && key == currentTerm:" }],
    { at: at(2, 0, 1), survivesAt: [at(1, 0, 1)] },
  ),
  mutant(
    "log-written-late",
    "the log store returns before the last entry is on disk",
    [{ text: '{"log": lines}', by: '{"log": lines[:len(lines)-1]}' }],
    { at: at(1, 0, 1), survivesAt: [at(1, 0, 0)] },
  ),
  mutant(
    "lost-leadership-ignored",
    "a write counts as done although Apply has returned ErrLeadershipLost",
    [
      {
        text: "s.host.Answer(id, future.Response())",
        by: `s.host.Answer(id, future.Response())
		} else if future.Error() == raft.ErrLeadershipLost {
			s.host.Answer(id, s.machine.register())`,
      },
    ],
    { at: at(2, 2, 0), survivesAt: [at(1, 2, 0)] },
  ),
];
