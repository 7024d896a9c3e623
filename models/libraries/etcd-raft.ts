/** etcd's raft, unmodified, behind the harness in `etcd-raft/main.go`. */

import { goProgram, type NodeOptions, nodeModel } from "../../src/nodes/nodes.ts";

export const folder = new URL("etcd-raft", import.meta.url);

export const options: NodeOptions = {
  name: "etcd-raft",
  about: "a register on go.etcd.io/raft/v3 v3.7.0; needs Go",
  theorem: "etcd's raft refines the ADO, and a register on it is linearizable",
  host: goProgram({ folder }),
  nodes: { default: 3, simulated: 5 },
  timers: {
    election: { default: 2, simulated: 4 },
    heartbeat: { default: 0, simulated: 6 },
    snapshot: { default: 0, simulated: 4 },
  },
  request: { default: 1, simulated: 4 },
  requests: (id) => [["swap", `v${id}`]],
  object: { initial: "", apply: (held, _swap, [value]) => [value, held], key: String },
  faults: { crash: 1 },
  symmetric: true,
};

export default nodeModel(options);
