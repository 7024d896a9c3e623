/** The hook of Node's module loader that gives ES modules of packages the code of `reveal.ts`. It runs on a thread of its own. */

import type { LoadHook } from "node:module";
import { fileURLToPath } from "node:url";
import { isEngineFile } from "../../../model/stack.ts";
import { PROBE } from "./graph/probe.ts";
import { portableName, type RevealedFiles, revealFile } from "./reveal-file.ts";

let files: RevealedFiles;

export function initialize(given: RevealedFiles): void {
  files = given;
}

export const load: LoadHook = async (url, context, nextLoad) => {
  const loaded = await nextLoad(url, context);
  const isPackage =
    url.includes("/node_modules/") && url.startsWith("file:") && !isEngineFile(fileURLToPath(url));
  if (!isPackage || loaded.format !== "module") return loaded;
  const code = typeof loaded.source === "string" ? loaded.source : new TextDecoder().decode(loaded.source);
  // Each query loads the file anew.
  const name = portableName(fileURLToPath(url), files) + url.replace(/^[^?#]*/, "");
  const [quoted, self] = [name, url].map((text) => JSON.stringify(text));
  const note = `\n;import * as ${PROBE}Self from ${self};${PROBE}.noteExports(${quoted},${PROBE}Self);`;
  return { ...loaded, source: revealFile(code, name, files) + note };
};
