/** Everything that comes with Muchado: the catalog, the model for etcd's traces, the harnesses of libraries, and the clients of services. */

import type { CatalogEntry } from "../src/index.ts";
import { loadCatalog as loadModels } from "./catalog.ts";
import { entry } from "./entries.ts";

/** The protocols for which `models/proofs/with-invariant.ts` has an invariant. */
const PROVED = [
  "two-phase-commit",
  "paxos",
  "single-paxos",
  "multi-paxos",
  "cas-paxos",
  "vertical-paxos",
  "raft",
  "chain-replication",
];

function withProof(entry: CatalogEntry): CatalogEntry {
  const { model, mutant, reference } = entry;
  if (!PROVED.includes(mutant?.of ?? model.name)) return entry;
  const module = new URL("./proofs/with-invariant.js", import.meta.url).href;
  // A certificate never replaces a proof, so an invariant needs no revision of its own.
  const identity = `${reference.identity} with its invariant`;
  return { ...entry, proof: { module, export: "withInvariant", argument: model.name, identity } };
}

/** Entries among which `name` is; all of them without one, or if there is none. Harnesses load only where that is needed. */
export async function loadCatalog(name?: string, only?: "pinned"): Promise<readonly CatalogEntry[]> {
  const isSought = ({ model }: CatalogEntry): boolean => model.name === name;
  const models = (await loadModels(name, only)).map(withProof);
  if (only === "pinned" || models.some(isSought)) return models;
  const [{ libraries }, { clients }, { default: raftEtcd }] = await Promise.all([
    import("./libraries.ts"),
    import("./clients.ts"),
    import("./protocols/raft-etcd.ts"),
  ]);
  const others = [entry("protocol", raftEtcd, "protocols/raft-etcd", []), ...libraries, ...clients];
  const isThere = name === undefined || others.some(isSought);
  return [...(isThere ? models : (await loadModels()).map(withProof)), ...others];
}
