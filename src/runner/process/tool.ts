/** What is running: the package's own name and version, and where its engine is found by model files. */

import { readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { engineFolders } from "../../model/stack.ts";

export interface Tool {
  readonly name: string;
  readonly version: string;
}

export function readTool(): Tool {
  const manifest = readFileSync(new URL("../../../../package.json", import.meta.url), "utf8");
  const { name, version } = JSON.parse(manifest) as Tool;
  return { name, version };
}

/** What models import by the package's name, whatever folder they are in: the modules behind those names. */
const modules: ReadonlyMap<string, string> = new Map([
  ["muchado", "index.js"],
  ["muchado/language", "language/load.js"],
  ["muchado/compiled", "compiled/compiled-system.js"],
]);

/** Their files. */
export const engineFiles: ReadonlyMap<string, URL> = new Map(
  [...modules].map(([name, module]) => [name, new URL(`../../${module}`, import.meta.url)]),
);

/** The name by which models import a file of the package, built or as a source, if there is one. */
export function engineNameOf(file: string): string | undefined {
  const folder = engineFolders.find((folder) => file.startsWith(folder + sep));
  if (folder === undefined) return undefined;
  const module = relative(folder, file).replaceAll(sep, "/").replace(/\.ts$/, ".js");
  return [...modules.keys()].find((name) => modules.get(name) === module);
}
