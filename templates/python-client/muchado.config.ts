/** What `npx muchado ci` checks. Each entry raises other bounds, since raising all at once multiplies the states. */

import { defineConfig } from "muchado";

export default defineConfig({
  runs: [
    // Three clients compete for two units.
    { target: "model.ts", bounds: { clients: 3 }, faults: { late: 0 } },
    // An outage outlasts the SDK's retries, and a client crashes.
    { target: "model.ts", faults: { outage: 1, crash: 1, late: 0 } },
  ],
});
