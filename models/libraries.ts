/** Harnesses of published libraries. Each needs its library and its toolchain. */

import type { CatalogEntry } from "../src/index.ts";
import { entry } from "./catalog.ts";
import raftRs from "./libraries/raft-rs.ts";

const entries: readonly CatalogEntry[] = [entry("protocol", raftRs, "libraries/raft-rs", [])];

export const libraries = entries.map((entry) => ({ ...entry, needsCompiler: true }));
