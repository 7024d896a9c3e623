/** etcd's raft, unmodified, behind the harness in `main.go`. */

import { goProgram, type NodeOptions, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { budget, sourceFolderOf } from "../features.ts";

export const folder = sourceFolderOf(import.meta.url);

export const options: NodeOptions = {
  name: "etcd-raft",
  about: "a register on go.etcd.io/raft/v3 v3.7.0; needs Go",
  theorem: "etcd's raft refines the ADO, and a register on it is linearizable",
  host: goProgram({ folder }),
  nodes: budget(3, 5),
  timers: {
    election: budget(2, 4),
    heartbeat: budget(0, 6),
    snapshot: budget(0, 4),
  },
  request: budget(1, 4),
  requests: (id) => [["swap", `v${id}`]],
  object: { initial: "", apply: (held, _swap, [value]) => [value, held], key: String },
  faults: { crash: 1 },
  symmetric: true,
};

export default nodeModel(options);
