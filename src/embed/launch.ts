/** The command line, carried out in a process of its own. */

import { type ChildProcess, spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

const LAUNCHER = fileURLToPath(new URL("../../../bin/muchado.js", import.meta.url));

/** What a command came to. */
export interface Launched {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Commands must not outlive who waits for them. */
const going = new Set<ChildProcess>();
const endAll = (): void => {
  for (const child of going) child.kill();
};

/** Runs `muchado` with `words`.  @throws the reason of `signal` once that is aborted */
export async function launch(words: readonly string[], signal?: AbortSignal): Promise<Launched> {
  signal?.throwIfAborted();
  const child = spawn(process.execPath, [LAUNCHER, ...words], { stdio: ["ignore", "pipe", "pipe"] });
  const closed = new Promise<number | null>((resolve, reject) => {
    child.on("close", resolve);
    child.on("error", reject);
  });
  const end = (): void => {
    child.kill();
  };
  signal?.addEventListener("abort", end);
  if (going.size === 0) process.on("exit", endAll);
  going.add(child);
  try {
    const [stdout, stderr, exitCode] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
    signal?.throwIfAborted();
    return { exitCode, stdout, stderr };
  } finally {
    going.delete(child);
    if (going.size === 0) process.off("exit", endAll);
    signal?.removeEventListener("abort", end);
  }
}
