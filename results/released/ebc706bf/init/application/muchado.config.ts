import { defineConfig } from "muchado";

// `npx muchado ci` checks every theorem of the file, within the bounds that the theorem gives.
export default defineConfig({
  runs: [{ target: "store.ado" }],
});
