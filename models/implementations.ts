/** Implementations: models whose nodes run compiled code. */

import type { CatalogEntry, Over } from "../src/index.ts";
import { entry, mutantsOf } from "./catalog.ts";
import multiPaxosC from "./implementations/multi-paxos-c.ts";
import { mutants } from "./implementations/mutants.ts";
import { overMultiPaxosC } from "./implementations/over-multi-paxos-c.ts";

const over: Over = {
  kind: "implementation",
  implementation: overMultiPaxosC,
  reference: {
    module: new URL("./implementations/over-multi-paxos-c.js", import.meta.url).href,
    export: "overMultiPaxosC",
  },
};

export const implementations: readonly CatalogEntry[] = [
  entry("protocol", multiPaxosC, "implementations/multi-paxos-c", [], over),
  ...mutantsOf(mutants, "implementations/mutants"),
].map((made) => ({ ...made, needsCompiler: true }));
