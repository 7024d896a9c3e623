/** Provides the package's name and version. */

import { readFileSync } from "node:fs";

export interface Tool {
  readonly name: string;
  readonly version: string;
}

export function readTool(): Tool {
  const manifest = readFileSync(new URL("../../../../../package.json", import.meta.url), "utf8");
  const { name, version } = JSON.parse(manifest) as Tool;
  return { name, version };
}
