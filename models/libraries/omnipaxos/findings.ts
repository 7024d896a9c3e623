/** Defects of the crate omnipaxos 0.2.4, as docs/findings.md describes them. */

import { targetsOf } from "../findings.ts";
import { optionsOf } from "./omnipaxos.ts";

export const findings = targetsOf<"complete-snapshots">(
  {
    "delta-snapshot": {
      about: "a follower that catches up by a delta snapshot loses the entries that it has decided",
      lacks: "complete-snapshots",
      needs: { nodes: 3, request: 2, reconnect: 1 },
    },
  },
  optionsOf,
);
