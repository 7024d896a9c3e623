/** Everything that comes with Muchado: the catalog, and the harnesses of libraries. */

import type { CatalogEntry } from "../src/index.ts";
import { loadCatalog as loadModels } from "./catalog.ts";

/** Entries among which `name` is; all of them without one, or if there is none. Harnesses load only where that is needed. */
export async function loadCatalog(name?: string, only?: "pinned"): Promise<readonly CatalogEntry[]> {
  const models = await loadModels(name, only);
  if (only === "pinned" || models.some(({ model }) => model.name === name)) return models;
  const { libraries } = await import("./libraries.ts");
  return [...models, ...libraries];
}
