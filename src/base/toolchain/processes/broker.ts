/** Starts the process of `broker-process.ts`. Worker threads that begin later share it. */

import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { HostError } from "../host-error.ts";

const KEY = "muchado:broker";
/** The path of a socket has at most 103 bytes on macOS, and the broker's names take the rest. */
const LONGEST_FOLDER_BYTES = 70;
/** The path of a scratch folder that the broker has made, in memory or in its private folder. */
const SCRATCH_PATH = /(?:[\\/][\w.~-]+)*[\\/]muchado-\w{6}[\\/]scratch-\d+/g;

/** Where the broker listens, or soon will: a socket in a private folder, or a named pipe. */
export function processBrokerAddress(): string {
  if (getEnvironmentData(KEY) === undefined) setEnvironmentData(KEY, startBroker());
  return getEnvironmentData(KEY) as string;
}

/** A text with a fixed name in place of each scratch folder, whose path differs from one process to the next. */
export const withoutScratchPaths = (text: string): string =>
  text.replaceAll(SCRATCH_PATH, () => "$MUCHADO_SCRATCH");

function startBroker(): string {
  const isWindows = process.platform === "win32";
  const fits = isWindows || Buffer.byteLength(tmpdir()) <= LONGEST_FOLDER_BYTES;
  const folder = mkdtempSync(join(fits ? tmpdir() : "/tmp", "muchado-"));
  const address = isWindows ? `\\\\.\\pipe\\${basename(folder)}` : join(folder, "s");
  const script = fileURLToPath(new URL("./broker-process.js", import.meta.url));
  try {
    // Detached, it does not get the Ctrl-C of the terminal, and neither do its programs.
    const broker = spawn(process.execPath, [script, folder, address], {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
      env: { ...process.env, NODE_OPTIONS: undefined, NODE_EXTRA_CA_CERTS: undefined },
      windowsHide: true,
    });
    const forget = (): void => setEnvironmentData(KEY, undefined as never);
    broker.on("error", forget).on("exit", forget).unref();
    (broker.stdin as Socket).unref();
    return address;
  } catch (error) {
    rmSync(folder, { recursive: true, force: true });
    throw new HostError(`no process can be started: ${(error as Error).message}`);
  }
}
