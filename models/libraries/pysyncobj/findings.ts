/** The defect of PySyncObj 0.3.17, as docs/findings.md describes it. */

import { type Finding, targetsOf } from "../findings.ts";
import { options, type Precaution } from "./pysyncobj.ts";

const FINDINGS: { readonly [name: string]: Finding<Precaution> } = {
  "repeated-append": {
    about: "a follower that gets an entry again deletes it, although it is committed",
    lacks: "skipsHeldEntries",
    needs: { nodes: 2, heartbeat: 2, request: 1, crash: 1 },
  },
};

export const findings = targetsOf(FINDINGS, options);
