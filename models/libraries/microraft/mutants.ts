/** Mistakes in the use of MicroRaft. Each changes the harness, and none the library. */

import type { Mutant } from "../../../src/index.ts";
import type { Replacement } from "../../../src/systems/compiled/compiled-system.ts";
import { javaProgram, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { at } from "../features.ts";
import { harness, options } from "./microraft.ts";

const mutant = mutantsOf("microraft", (name, about, replace: readonly Replacement[]) =>
  nodeModel({ ...options, name, about, host: javaProgram({ ...harness, replace }) }),
);

export const mutants: readonly Mutant[] = [
  mutant(
    "vote-not-stored",
    "a node stores its term, and not its vote",
    [
      {
        text: 'host.store("term", term);',
        by: 'host.store("term", MODELS.createRaftTermPersistentStateBuilder().setTerm(term.getTerm()).build());',
      },
    ],
    { at: at(2, 0, 1), survivesAt: [at(1, 0, 1)] },
  ),
  mutant(
    "log-not-flushed",
    "a node leaves its log in a buffer when MicroRaft flushes",
    [{ text: "host.store(log);", by: "" }],
    { at: at(1, 0, 1), survivesAt: [at(1, 0, 0)] },
  ),
  mutant(
    "entries-not-truncated",
    "a node's storage keeps the entries that a new leader replaces",
    [{ text: "entries.removeIf(entry -> entry.getIndex() >= index);", by: "" }],
    { at: at(2, 0, 1), survivesAt: [at(1, 0, 1)] },
  ),
];
