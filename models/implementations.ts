/** Implementations: models whose nodes run compiled code. */

import type { CatalogEntry } from "../src/index.ts";
import { entry, mutantsOf, over } from "./entries.ts";
import multiPaxosC from "./implementations/multi-paxos-c.ts";
import { mutants } from "./implementations/mutants.ts";
import { overMultiPaxosC } from "./implementations/over-multi-paxos-c.ts";

export const implementations: readonly CatalogEntry[] = [
  entry(
    "protocol",
    multiPaxosC,
    "implementations/multi-paxos-c",
    [],
    over(multiPaxosC, "implementations/over-multi-paxos-c", { overMultiPaxosC }),
  ),
  ...mutantsOf(mutants, "implementations/mutants"),
].map((made) => ({ ...made, needsCompiler: true }));
