/** Gives the copy of a project its Git history, which plugins read for a version or the id of a commit. */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { HostError } from "../host.ts";
import { runTool } from "../process/toolchain.ts";

/** The nearest folder with a `.git`, from this one upwards. */
export function workTreeOf(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return folder === dirname(folder) ? undefined : workTreeOf(dirname(folder));
}

/** Git sets these for its hooks, and they would lead every command back to the user's repository. */
export const ENV_WITHOUT_GIT_HOOK: NodeJS.ProcessEnv = {
  GIT_DIR: undefined,
  GIT_COMMON_DIR: undefined,
  GIT_INDEX_FILE: undefined,
  GIT_WORK_TREE: undefined,
};

/**
 * Makes an empty folder a clone without files, which borrows the objects of the work tree's repository. A link to that repository
 * would let a plugin install hooks there that name the copy.
 */
export function cloneGitHistory(workTree: string, folder: string): void {
  const git = (...words: string[]) =>
    runTool({ command: ["git", ...words], folder, env: ENV_WITHOUT_GIT_HOOK });
  try {
    git("clone", "--quiet", "--shared", "--no-checkout", workTree, ".");
    git("read-tree", "HEAD");
  } catch (error) {
    // Git may be missing, or there is no commit yet. Most builds need neither, and the others say so themselves.
    if (!(error instanceof HostError)) throw error;
  }
}
