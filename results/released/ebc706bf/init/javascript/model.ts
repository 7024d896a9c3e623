/** The model says how much can happen in one execution. Check it with `npx muchado check model.ts`. */

import { javascript, nodeModel } from "muchado/nodes";

export default nodeModel({
  name: "replicated-log",
  about: "a register on a small Raft",
  host: javascript(new URL("./harness.ts", import.meta.url)),
  nodes: 3,
  // How often each timer fires, at all nodes together.
  timers: { election: 2, heartbeat: 0 },
  // How many requests clients make, and what each may ask.
  request: 1,
  requests: (id) => [["write", id], ["read"]],
  // The answers must be those of a single register.
  object: "register",
});
