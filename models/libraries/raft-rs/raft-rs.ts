import { type NodeOptions, nodeModel, rustProgram } from "../../../src/systems/nodes/nodes.ts";
import { budget, sourceFolderOf } from "../features.ts";

/** The crate `raft`, unmodified, behind the harness in `src/main.rs`. `deployed.ts` adds features to it. */
export const basic = {
  name: "raft-rs",
  about: "a register on the crate raft 0.7.0; needs Rust",
  theorem: "raft-rs refines the ADO, and a register on it is linearizable",
  host: rustProgram({ folder: sourceFolderOf(import.meta.url) }),
  nodes: budget(3, 5),
  timers: { election: budget(2, 4), heartbeat: budget(0, 4), snapshot: budget(0, 4) },
  request: budget(1, 3),
  requests: (id) => [["swap", 10 * id]],
  object: { initial: null, apply: (held, _swap, [value]) => [value, held], key: String },
  faults: { crash: 1 },
  symmetric: true,
} satisfies NodeOptions;

export default nodeModel(basic);
