/** Finds the folder of an installed package, and reads its `package.json`. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** As for Node, the file may be absent, or begin with a byte order mark. */
export function readPackageManifest(
  folder: string,
): { readonly name?: string; readonly version?: string; readonly dependencies?: object } | undefined {
  const file = join(folder, "package.json");
  return existsSync(file) ? JSON.parse(new TextDecoder().decode(readFileSync(file))) : undefined;
}

/** The folder of the innermost installed package that a file lies in, if any. */
export const packageFolderOf = (file: string): string | undefined =>
  /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0];
