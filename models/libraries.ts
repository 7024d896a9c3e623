/** Harnesses of published libraries. Each needs its library and its toolchain. */

import type { CatalogEntry } from "../src/index.ts";
import { entry } from "./catalog.ts";
import liferaft from "./libraries/liferaft/model.ts";

const entries: readonly CatalogEntry[] = [entry("protocol", liferaft, "libraries/liferaft/model", [])];

export const libraries = entries.map((entry) => ({ ...entry, needsCompiler: true }));
