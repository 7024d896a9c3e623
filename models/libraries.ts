/** Harnesses of published libraries. Each needs its library and its toolchain. */

import type { CatalogEntry } from "../src/index.ts";
import { entry, mutantsOf } from "./catalog.ts";
import etcdRaft from "./libraries/etcd-raft.ts";
import { mutants as etcdRaftMutants } from "./libraries/etcd-raft-mutants.ts";
import liferaft from "./libraries/liferaft.ts";

const entries: readonly CatalogEntry[] = [
  entry("protocol", liferaft, "libraries/liferaft", []),
  entry("protocol", etcdRaft, "libraries/etcd-raft", []),
  ...mutantsOf(etcdRaftMutants, "libraries/etcd-raft-mutants"),
];

export const libraries = entries.map((entry) => ({ ...entry, needsCompiler: true }));
