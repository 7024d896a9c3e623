/** The modules of the engine that model files can import. */

import { relative, sep } from "node:path";
import { engineFolders } from "../stack.ts";

/** The modules that a model in any folder can import by the package's name. */
const modules: ReadonlyMap<string, string> = new Map([
  ["muchado", "index.js"],
  ["muchado/language", "systems/language/load.js"],
  ["muchado/compiled", "systems/compiled/compiled-system.js"],
  ["muchado/nodes", "systems/nodes/nodes.js"],
  ["muchado/clients", "systems/clients/clients.js"],
]);

/** The URLs of those modules. */
export const engineModuleUrls: ReadonlyMap<string, URL> = new Map(
  [...modules].map(([name, module]) => [name, new URL(`../../../${module}`, import.meta.url)]),
);

/** The name by which models import a file of the package, built or as a source, if there is one. */
export function engineImportNameOf(file: string): string | undefined {
  const folder = engineFolders.find((folder) => file.startsWith(folder + sep));
  if (folder === undefined) return undefined;
  const module = relative(folder, file).replaceAll(sep, "/").replace(/\.ts$/, ".js");
  return [...modules.keys()].find((name) => modules.get(name) === module);
}

/** In a bundle and its source map, an import of Muchado is the file `engine:NAME`. */
export const ENGINE_NAMESPACE = "engine";
