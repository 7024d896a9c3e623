/** Mistakes in the use of etcd's raft. Each changes the harness, and none the library. */

import type { Mutant } from "../../../src/index.ts";
import type { Replacement } from "../../../src/systems/compiled/compiled-system.ts";
import { goProgram, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { at } from "../features.ts";
import { folder, options } from "./etcd-raft.ts";

const mutant = mutantsOf("etcd-raft", (name, about, replace: readonly Replacement[]) =>
  nodeModel({ ...options, name, about, host: goProgram({ folder, replace }) }),
);

const after = (text: string, added: string): Replacement => ({ text, by: `${text}; ${added}` });
const READY = "ready := s.raft.Ready()";

export const mutants: readonly Mutant[] = [
  mutant(
    "sends-before-storing",
    "a node sends its messages before it has stored the entries and the vote",
    [
      after(
        READY,
        "for _, m := range ready.Messages { s.host.Send(int(m.GetTo()-1), m) }; ready.Messages = nil",
      ),
    ],
    { at: at(1, 0, 1), survivesAt: [at(1, 0, 0)] },
  ),
  mutant(
    "vote-not-stored",
    "a node stores its term and its commit index, and not its vote",
    [
      {
        text: '"state": ready.HardState',
        by: '"state": &pb.HardState{Term: ready.HardState.Term, Commit: ready.HardState.Commit}',
      },
    ],
    { at: at(2, 0, 1), survivesAt: [at(1, 0, 1), at(2, 0, 0)] },
  ),
  mutant(
    "entries-lost-at-restart",
    "a node that restarts reads its log only as far as it knows it to be committed",
    [
      {
        text: "storage.Append(entries)",
        by: "storage.Append(entries[:state.GetCommit()-snapshot.Metadata.GetIndex()])",
      },
    ],
    { at: at(1, 0, 1), survivesAt: [at(1, 0, 0)] },
  ),
  mutant(
    "commit-stored-first",
    "a node stores the commit index before the entries that it covers",
    [
      after(
        READY,
        'if !raft.IsEmptyHardState(ready.HardState) { s.host.Store(node.Values{"state": ready.HardState}) }',
      ),
    ],
    { at: at(1, 1, 1), survivesAt: [at(1, 0, 1), at(1, 1, 0)] },
  ),
  mutant(
    "snapshot-not-applied",
    "a follower hands a snapshot to its log, and not to its register",
    [{ text: "s.register = string(ready.Snapshot.Data)", by: "" }],
    { at: at(1, 2, 0, { snapshot: 1 }), survivesAt: [at(1, 1, 0, { snapshot: 1 })] },
  ),
];
