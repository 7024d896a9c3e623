/** Multi-Paxos in C, every step of which is to be one of the ADO. */

import { type Model, model } from "../../src/index.ts";
import type { Replacement } from "../../src/systems/compiled/compiled-system.ts";
import { multiPaxosSystem } from "./multi-paxos-system.ts";

/** The code as it stands, or with some of its text replaced. */
export function multiPaxosC(name: string, about: string, replace: readonly Replacement[] = []): Model {
  return model({
    name,
    about,
    theorem: "this C code refines the atomic distributed object",
    composes: "protocol",
    bounds: {
      nodes: { default: 3, min: 2, max: 5, about: "servers that run the code" },
      ballots: { default: 2, min: 1, max: 4, about: "ballots, dealt out to the servers in turn" },
      clients: { default: 2, min: 1, max: 3, about: "clients, each with one request" },
    },
    // Each leader but the first may append an entry that is nobody's.
    system: (bounds) =>
      multiPaxosSystem({ ...bounds, requests: 1, capacity: bounds.clients + bounds.ballots - 1 }, replace),
  });
}

export default multiPaxosC(
  "multi-paxos-c",
  "Multi-Paxos in C as servers run it: elections, retransmission, client sessions, crashes at every point",
);
