/** Has npm install the packages of a lock file into the cache. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { buildOnce, digestOfBuildInputs, runTool } from "../../nodes/hosts/process/toolchain.ts";

interface LockFile {
  readonly packages: { readonly "": object };
}

/**
 * Installs the packages unless that has been done. Their scripts do not run.
 * @param lockFile the path of a file in the format of `package-lock.json`
 * @returns the path of their folder `node_modules`
 * @throws HostError if npm is missing or fails
 */
export function installLockedPackages(lockFile: string): string {
  const lock: LockFile = JSON.parse(readFileSync(lockFile, "utf8"));
  const folder = buildOnce(digestOfBuildInputs("", [], lock), (own) => {
    writeAtomically(join(own, "package.json"), JSON.stringify(lock.packages[""]));
    writeAtomically(join(own, "package-lock.json"), JSON.stringify(lock));
    const options = ["--ignore-scripts", "--no-audit", "--no-fund", "--no-bin-links", "--legacy-peer-deps"];
    runTool({ command: ["npm", "ci", ...options], folder: own });
  });
  return join(folder, "node_modules");
}
