import { defineConfig } from "muchado";

// `npx muchado ci` makes these checks, and fails unless all of them hold.
export default defineConfig({
  runs: [
    { target: "model.ts" },
    // A third election, with no crash so that the check stays short.
    { target: "model.ts", bounds: { terms: 3 }, faults: { crash: 0 } },
  ],
});
