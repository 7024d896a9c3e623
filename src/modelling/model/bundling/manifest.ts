/** Reads the `package.json` of an installed package. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** As for Node, the file may be absent, or begin with a byte order mark. */
export function readPackageManifest(
  folder: string,
): { readonly name?: string; readonly version?: string; readonly dependencies?: object } | undefined {
  const file = join(folder, "package.json");
  return existsSync(file) ? JSON.parse(new TextDecoder().decode(readFileSync(file))) : undefined;
}
