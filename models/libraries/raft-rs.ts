import { nodeModel, rustProgram } from "../../src/nodes/nodes.ts";

export default nodeModel({
  name: "raft-rs",
  about: "the crate raft 0.7.0, unmodified, replicating a register",
  host: rustProgram({ folder: new URL("raft-rs", import.meta.url) }),
  nodes: { default: 3, simulated: 5 },
  timers: {
    election: { default: 2, simulated: 4 },
    heartbeat: { default: 0, simulated: 4 },
    snapshot: { default: 0, simulated: 4 },
  },
  request: { default: 1, simulated: 3 },
  requests: (id) => [["swap", 10 * id]],
  // `swap` writes its argument, and returns the previous value.
  object: { initial: null, apply: (old, _swap, [value]) => [value, old], key: String },
  faults: { crash: 1 },
  symmetric: true,
});
