/** Provides the package's name and version. */

import { readFileSync } from "node:fs";

export interface ToolVersion {
  readonly name: string;
  readonly version: string;
}

export function readToolVersion(): ToolVersion {
  const manifest = readFileSync(new URL("../../../../../package.json", import.meta.url), "utf8");
  const { name, version } = JSON.parse(manifest) as ToolVersion;
  return { name, version };
}
