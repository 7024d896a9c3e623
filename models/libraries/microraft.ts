/** MicroRaft, unmodified, behind the harness in `microraft/Server.java`. */

import { javaProgram, type NodeOptions, nodeModel } from "../../src/nodes/nodes.ts";

export const harness = {
  folder: new URL("microraft", import.meta.url),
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
  nodes: { default: 3, simulated: 5 },
  timers: { election: { default: 2, simulated: 4 }, heartbeat: { default: 0, simulated: 6 } },
  request: { default: 1, simulated: 4 },
  requests: (id) => [["swap", `v${id}`]],
  object: { initial: "", apply: (held, _swap, [value]) => [value, held], key: String },
  // Half of an even number of voters commit, since an election needs more than half.
  quorum: (voters) => (voters === 2 ? 2 : Math.ceil(voters / 2)),
  symmetric: true,
};

export default nodeModel(options);
