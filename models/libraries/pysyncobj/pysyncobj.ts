/** PySyncObj, unmodified, behind the harness in `main.py`. */

import { type NodeOptions, nodeModel, type PythonOptions, python } from "../../../src/systems/nodes/nodes.ts";
import { budget, featureBounds, sourceFolderOf } from "../features.ts";

/** How the harness avoids the defect in docs/findings.md. */
export type Precaution = "skipsHeldEntries";

export const harness = {
  folder: sourceFolderOf(import.meta.url),
  requirements: "requirements.txt",
  assumptions: [
    "each change of the journal reaches the disk at once, apart from the commit index",
    "no time passes, so a leader never gives up on its followers, and no log is compacted",
  ],
} satisfies PythonOptions;

/** @param lacking a precaution that the harness does without */
export function options(lacking?: Precaution): NodeOptions {
  const precautions =
    lacking === undefined ? ["the application takes the precautions in docs/findings.md"] : [];
  return {
    name: "pysyncobj",
    about: "a register on PySyncObj 0.3.17; needs Python and pip",
    theorem: "PySyncObj refines the ADO, and a register on it is linearizable",
    host: python({ ...harness, assumptions: [...harness.assumptions, ...precautions] }),
    nodes: budget(3, 5),
    timers: { election: budget(1, 4), heartbeat: budget(1, 6) },
    request: budget(1, 4),
    requests: (id) => [["swap", `v${id}`]],
    object: { initial: "", apply: (held, _swap, [value]) => [value, held], key: String },
    // PySyncObj speaks TCP, and counts a vote twice if it arrives twice.
    network: "channels",
    bounds: { forward: featureBounds.forward },
    settings: ({ forward }) => ({ forwards: forward === 1, skipsHeldEntries: lacking === undefined }),
  };
}

export default nodeModel(options());
