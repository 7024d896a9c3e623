/** The hook of Node's module loader that gives ES modules outside the bundle the code of `insert-introspection.ts`. It runs on a thread of its own. */

import type { LoadHook } from "node:module";
import { fileURLToPath } from "node:url";
import { isEngineFile } from "../../../../modelling/model/stack.ts";
import { INTROSPECTION_GLOBAL } from "./graph/introspection.ts";
import { harnessRelativePath, type InstrumentationSetup, instrumentFile } from "./reveal-file.ts";
import { harnessBundlePath } from "./setup.ts";

let files: InstrumentationSetup;

export function initialize(given: InstrumentationSetup): void {
  files = given;
}

export const load: LoadHook = async (url, context, nextLoad) => {
  const loaded = await nextLoad(url, context);
  if (!url.startsWith("file:") || loaded.format !== "module") return loaded;
  const file = fileURLToPath(url);
  if (isEngineFile(file) || file === harnessBundlePath(files)) return loaded;
  const code = typeof loaded.source === "string" ? loaded.source : new TextDecoder().decode(loaded.source);
  // Each query loads the file anew.
  const name = harnessRelativePath(file, files) + url.replace(/^[^?#]*/, "");
  const [quoted, self] = [name, url].map((text) => JSON.stringify(text));
  const note = `\n;import * as ${INTROSPECTION_GLOBAL}Self from ${self};${INTROSPECTION_GLOBAL}.noteExports(${quoted},${INTROSPECTION_GLOBAL}Self);`;
  return { ...loaded, source: instrumentFile(code, name, files) + note };
};
