/**
 * Lets commands take turns at a file. A command puts a claim beside the file, and then lists the folder. Of two that do so at once, at
 * least one sees the other's claim, withdraws its own, and tries again. Each claim has a name of its own, so whoever removes that of a
 * killed command cannot remove a later one by mistake, as it could with a single lock file.
 */

import { randomInt, randomUUID } from "node:crypto";
import { readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { WriteError, writeFailureOf } from "./write-error.ts";

/** A claim of this age is taken for one that a killed command has left behind. */
const STALE_MILLISECONDS = 30_000;
/** Pauses are random, so that two commands do not keep meeting. */
const MAX_PAUSE_MILLISECONDS = 50;

/**
 * Runs `work` while no other thread or process does so for the same file. It blocks until then, so the work must be brief.
 * @param file a path without links; the file need not exist
 * @throws WriteError if its folder cannot be written to
 */
export function withFileLock<T>(file: string, work: () => T): T {
  const prefix = `.${basename(file)}.lock-`;
  const claim = join(dirname(file), prefix + randomUUID());
  try {
    while (!tryToClaim(file, claim, prefix)) {
      rmSync(claim, { force: true });
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1 + randomInt(MAX_PAUSE_MILLISECONDS));
    }
    return work();
  } finally {
    rmSync(claim, { force: true });
  }
}

/** Writes a claim, and removes the stale ones.  @returns whether it is the only one */
function tryToClaim(file: string, claim: string, prefix: string): boolean {
  const folder = dirname(file);
  try {
    writeFileSync(claim, "");
    // A shared folder may have another clock than this machine.
    const now = statSync(claim).mtimeMs;
    const others = readdirSync(folder).filter((name) => name.startsWith(prefix) && name !== basename(claim));
    for (const name of others) {
      const written = statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? now;
      if (Math.abs(now - written) > STALE_MILLISECONDS) rmSync(join(folder, name), { force: true });
    }
    return others.length === 0;
  } catch (error) {
    throw new WriteError({ ...writeFailureOf(error), file });
  }
}
