/** Harnesses of published libraries. Each needs its library and its toolchain. */

import type { CatalogEntry } from "../src/index.ts";

const entries: readonly CatalogEntry[] = [];

export const libraries = entries.map((entry) => ({ ...entry, needsCompiler: true }));
