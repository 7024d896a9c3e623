import { defineConfig } from "muchado";

// `muchado ci` passes if each of these checks holds.
export default defineConfig({
  runs: [
    // A second leader takes over, and a node crashes.
    { target: "model.ts" },
    // One leader orders two requests, while a node crashes and a message is repeated.
    { target: "model.ts", bounds: { election: 1, request: 2 }, faults: { crash: 1, duplicate: 1 } },
  ],
});
