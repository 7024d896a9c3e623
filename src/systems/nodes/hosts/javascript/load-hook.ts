/** The hook of Node's module loader that gives ES modules outside the bundle the code of `insert-introspection.ts`. It runs on a thread of its own. */

import type { LoadHook } from "node:module";
import { fileURLToPath } from "node:url";
import { isEngineFile } from "../../../../modelling/model/stack.ts";
import { GLOBAL_NAME } from "./graph/introspection.ts";
import { portableName, type RevealedFiles, revealFile } from "./reveal-file.ts";
import { bundleOf } from "./setup.ts";

let files: RevealedFiles;

export function initialize(given: RevealedFiles): void {
  files = given;
}

export const load: LoadHook = async (url, context, nextLoad) => {
  const loaded = await nextLoad(url, context);
  if (!url.startsWith("file:") || loaded.format !== "module") return loaded;
  const file = fileURLToPath(url);
  if (isEngineFile(file) || file === bundleOf(files)) return loaded;
  const code = typeof loaded.source === "string" ? loaded.source : new TextDecoder().decode(loaded.source);
  // Each query loads the file anew.
  const name = portableName(file, files) + url.replace(/^[^?#]*/, "");
  const [quoted, self] = [name, url].map((text) => JSON.stringify(text));
  const note = `\n;import * as ${GLOBAL_NAME}Self from ${self};${GLOBAL_NAME}.noteExports(${quoted},${GLOBAL_NAME}Self);`;
  return { ...loaded, source: revealFile(code, name, files) + note };
};
