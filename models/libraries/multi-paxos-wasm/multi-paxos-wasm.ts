/** The bundled Multi-Paxos in C as a black box: `harness.c` is all that Muchado knows of it. */

import type { Model } from "../../../src/index.ts";
import type { Replacement } from "../../../src/systems/compiled/compiled-system.ts";
import { nodeModel, type Observation, webassembly } from "../../../src/systems/nodes/nodes.ts";

const files = ["harness.c", "../../implementations/multi-paxos.c"].map(
  (file) => new URL(file, import.meta.url),
);

/** The code as it stands, or with some of its text replaced. */
export function multiPaxosWasm(name: string, about: string, replace: readonly Replacement[] = []): Model {
  return nodeModel({
    name,
    about,
    theorem: "this C code refines the atomic distributed object, and its answers are linearizable",
    host({ nodes, ballots, request }) {
      // Each leader but the first may append a no-op.
      const defines = {
        NODES: nodes!,
        BALLOT_MAX: ballots!,
        LOG_CAPACITY: Math.max(1, request! + ballots! - 1),
      };
      return webassembly({ code: { files, defines, replace } });
    },
    bounds: { ballots: { default: 2, min: 1, max: 16, about: "ballots, dealt out to the servers in turn" } },
    // This network repeats any message, so a heartbeat matters only after a crash has cut a broadcast short.
    network: "messages",
    timers: { election: 2, heartbeat: { default: 0, simulated: 2 } },
    request: 2,
    requests: (id) => [["append", id]],
    object: {
      initial: [],
      apply: (list, _method, [command]) => [
        [...list, command],
        [...list, command],
      ],
      key: (list) => list.join(),
    },
    faults: { crash: 1, resend: 1 },
    properties: ({ always }) => ({
      "commits-own-entry": always((s) => {
        const isSafe = ({ term, log = [], committed = 0 }: Observation) =>
          committed === 0 || log[committed - 1]?.term === term;
        return s.nodes.values().every(isSafe) || "a leader commits adopted entries without one of its own";
      }),
    }),
  });
}

export default multiPaxosWasm(
  "multi-paxos-wasm",
  "Multi-Paxos in C as a black box, through the WebAssembly host",
);
