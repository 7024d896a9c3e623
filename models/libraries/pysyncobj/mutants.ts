/** Defects that are planted in PySyncObj as it loads, and a mistake in its use. */

import type { Mutant } from "../../../src/index.ts";
import type { Replacement } from "../../../src/systems/compiled/compiled-system.ts";
import { nodeModel, python } from "../../../src/systems/nodes/nodes.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { at } from "../features.ts";
import { harness, options } from "./pysyncobj.ts";

const mutant = mutantsOf("pysyncobj", (name, about, replace: readonly Replacement[]) =>
  nodeModel({ ...options(), name, about, host: python({ ...harness, replace }) }),
);

export const mutants: readonly Mutant[] = [
  mutant(
    "no-journal",
    "a node has no journal file, and forgets its log in a crash",
    [{ text: 'host.load("log", [])', by: "[]" }],
    { at: at(1, 0, 1, { heartbeat: 0 }), survivesAt: [at(1, 0, 0, { heartbeat: 0 })] },
  ),
  mutant(
    "vote-not-restored",
    "a node forgets its vote in a crash",
    [{ text: "self.__raftLog.getVotedForNodeId()", by: "None" }],
    { at: at(2, 0, 1, { heartbeat: 0 }), survivesAt: [at(1, 0, 1, { heartbeat: 0 })] },
  ),
  mutant(
    "commit-alone",
    "a leader counts a follower that lacks an entry towards its commit",
    [
      {
        text: "self.__raftMatchIndex[node] >= commitIdx",
        by: "self.__raftMatchIndex[node] >= commitIdx - 1",
      },
    ],
    { at: at(1, 1, 0, { heartbeat: 0 }), survivesAt: [at(1, 0, 0, { heartbeat: 0 })] },
  ),
];
