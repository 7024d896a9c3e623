/** MicroRaft, unmodified, behind the harness in `Server.java`. */

import { javaProgram, type NodeOptions, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { budget, sourceFolderOf } from "../features.ts";

export const harness = {
  folder: sourceFolderOf(import.meta.url),
  main: "Server",
  assumptions: [
    "changes of the log reach the disk when MicroRaft flushes them, and all at once",
    "a follower's timeout passes before each of its inputs, and a leader's only with the timers checkQuorum and slowHeartbeat",
  ],
};

export const options: NodeOptions = {
  name: "microraft",
  about: "a register on io.microraft:microraft 0.9; needs a JDK and Maven",
  theorem: "MicroRaft refines the ADO, and a register on it is linearizable",
  host: javaProgram(harness),
  nodes: budget(3, 5),
  timers: { election: budget(2, 4), heartbeat: budget(0, 6) },
  request: budget(1, 4),
  requests: (id) => [["swap", `v${id}`]],
  object: { initial: "", apply: (held, _swap, [value]) => [value, held], key: String },
  // Half of an even number of voters commit, since an election needs more than half.
  quorum: (voters) => (voters === 2 ? 2 : Math.ceil(voters / 2)),
  symmetric: true,
};

export default nodeModel(options);
