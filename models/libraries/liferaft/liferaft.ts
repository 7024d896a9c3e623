/** The npm package `@markwylde/liferaft`, with its own log. `node.ts` is the harness. */

import { javascript, nodeModel } from "../../../src/systems/nodes/nodes.ts";

export default nodeModel({
  name: "liferaft",
  about: "@markwylde/liferaft 1.4.0, a Raft library in JavaScript",
  // The library draws only its timeouts at random.
  host: javascript(new URL("./node.js", import.meta.url), { random: 0.5 }),
  timers: { election: 2, heartbeat: 0 },
  request: 2,
  symmetric: true,
});
