/** What `npx muchado ci` checks. Each entry raises other bounds, since raising all at once multiplies the states. */

import { defineConfig } from "muchado";

export default defineConfig({
  runs: [
    // Two elections, with a crash at any moment.
    { target: "model.ts", bounds: { request: 0 }, faults: { crash: 1 } },
    // Two clients and a change of leader. With `prepared`, every execution begins with the election of n1.
    { target: "model.ts", bounds: { request: 2, prepared: 1 } },
  ],
});
