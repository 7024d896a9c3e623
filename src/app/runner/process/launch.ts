/** Starts a script of `bin` as a child process, and collects its output. */

import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { releaseMemory } from "./release-memory.ts";

const BIN = new URL("../../../../../bin/", import.meta.url);

/** The file descriptor on which a child replies. */
export const REPLY_PIPE = 3;
/** The one on which it reports its progress, a line at a time. */
export const PROGRESS_PIPE = 4;

export interface LaunchOptions {
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((line: string) => void) | undefined;
}

/** How long a child may take to end by itself. */
const PATIENCE_MILLISECONDS = 3000;

export interface ChildOutcome {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** What it wrote to {@link REPLY_PIPE}. */
  readonly reply: string;
}

/** Children must not outlive this process. */
const going = new Set<ChildProcess>();
const endAll = (): void => {
  for (const child of going) child.kill();
};

/** @throws the reason of `signal` once that is aborted */
export async function launchChild(
  script: string,
  words: readonly string[],
  { signal, onProgress }: LaunchOptions = {},
): Promise<ChildOutcome> {
  signal?.throwIfAborted();
  const child = await start([fileURLToPath(new URL(script, BIN)), ...words]);
  const read = (pipe: number): Promise<string> => text(child.stdio[pipe] as Readable);
  const closed = new Promise<number | null>((resolve, reject) => {
    child.on("close", resolve);
    child.on("error", reject);
  });
  createInterface(child.stdio[PROGRESS_PIPE] as Readable).on("line", (line) => onProgress?.(line));
  const end = (): void => {
    child.kill();
    setTimeout(() => child.kill("SIGKILL"), PATIENCE_MILLISECONDS).unref();
  };
  if (signal?.aborted) end();
  signal?.addEventListener("abort", end);
  if (going.size === 0) process.on("exit", endAll);
  going.add(child);
  try {
    const [stdout, stderr, reply, exitCode] = await Promise.all([read(1), read(2), read(REPLY_PIPE), closed]);
    signal?.throwIfAborted();
    return { exitCode, stdout, stderr, reply };
  } finally {
    going.delete(child);
    if (going.size === 0) process.off("exit", endAll);
    signal?.removeEventListener("abort", end);
  }
}

async function start(words: readonly string[]): Promise<ChildProcess> {
  const attempt = (): ChildProcess =>
    spawn(process.execPath, words, { stdio: ["ignore", "pipe", "pipe", "pipe", "pipe"] });
  try {
    return attempt();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOMEM") throw error;
    // Linux refuses to fork a process that has reserved too much, and earlier searches may still hold their reservations.
    await releaseMemory();
    return attempt();
  }
}
