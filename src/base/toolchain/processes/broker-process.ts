/**
 * A small process that starts programs for all threads of a run, and kills them when the run ends. Muchado cannot do either
 * itself: it may have reserved too much memory to fork, and it may be killed. The broker learns of that when its stdin closes.
 */

import { type ChildProcess, type IOType, spawn, spawnSync } from "node:child_process";
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { PipePaths } from "./pipes.ts";

/** The first line on a connection to the broker. Once the program runs, another line or the end of the connection kills it. */
export interface LaunchRequest {
  readonly command: readonly string[];
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
  /** A tool gets no input, and its stdout comes with its ending. */
  readonly isTool?: boolean;
  /** A pipe is quicker, but takes less at once than a socket. That cuts off the long replies of a program that ignores a partial write. */
  readonly needsSocket?: boolean;
  /** The variables of its environment that name its scratch folder. That is empty at its start, and is removed at its end. */
  readonly scratchVariables?: readonly string[];
}

/**
 * The broker's first line tells where the program's stdin and stdout are, unless that is a tool. The program starts on a connection
 * to the socket, or on a line which says that the pipes are open. An ending is the broker's last line.
 */
export type ProcessBrokerMessage =
  | { readonly kind: "listening"; readonly address: string }
  | { readonly kind: "piped"; readonly paths: PipePaths }
  | { readonly kind: "started"; readonly processId: number }
  | ProcessExit;

export interface ProcessExit {
  readonly kind: "ended";
  /** "exited with code 1" */
  readonly how: string;
  readonly isSuccess: boolean;
  readonly stdout: string;
  /** The end of what it has written there. */
  readonly stderr: string;
}

const KEPT_CHARACTERS = 65_536;
/** A descendant that has left the process group can keep the output open for ever. */
const LAST_OUTPUT_MILLISECONDS = 500;

const [privateFolder, address] = process.argv.slice(2) as [string, string];
const isWindows = process.platform === "win32";
const running = new Set<ChildProcess>();
let launches = 0;
/** It holds the scratch folders of all programs, and is made for the first. */
let scratchRoot: string | undefined;
let scratchFolders = 0;

function serve(control: Socket): void {
  const notify = (notice: ProcessBrokerMessage): void => void control.write(`${JSON.stringify(notice)}\n`);
  const lines = createInterface({ input: control }).on("error", () => control.destroy());
  const supervise = (child: ChildProcess, launch: LaunchRequest): void => {
    follow(child, launch, notify);
    if (!launch.isTool && child.pid !== undefined) notify({ kind: "started", processId: child.pid });
    lines.once("line", () => kill(child));
    control.once("close", () => kill(child));
  };
  lines.once("line", (line) => {
    const launch: LaunchRequest = JSON.parse(line);
    if (launch.isTool) return supervise(start(launch, "ignore", "pipe"), launch);
    const own = `${address}-${++launches}`;
    const paths = launch.needsSocket ? undefined : makePipes(own);
    if (paths !== undefined) {
      lines.once("line", () => supervise(startOnPipes(paths, launch), launch));
      return notify({ kind: "piped", paths });
    }
    const server = createServer({ pauseOnConnect: true }, (stdio) => {
      server.close();
      supervise(startOn(stdio, launch), launch);
    });
    control.once("close", () => server.close());
    server.listen(own, () => notify({ kind: "listening", address: own }));
  });
}

function start(
  { command, folder, env, scratchVariables = [] }: LaunchRequest,
  ...stdio: (IOType | Socket | number)[]
): ChildProcess {
  const scratch = scratchVariables.length > 0 ? makeScratchFolder() : undefined;
  const named = Object.fromEntries(scratchVariables.map((name) => [name, scratch]));
  const options = { cwd: folder, env: { ...env, ...named }, detached: !isWindows, windowsHide: true };
  const child = spawn(command[0]!, command.slice(1), { ...options, stdio: [...stdio, "pipe"] });
  return child.on("close", () => removeScratchFolder(scratch));
}

/** The folder is in memory where the system has such a place, so that a sync costs nothing. `undefined` if there is no room for it. */
function makeScratchFolder(): string | undefined {
  try {
    scratchRoot ??= makeFolderInMemory() ?? privateFolder;
    const folder = join(scratchRoot, `scratch-${++scratchFolders}`);
    mkdirSync(folder);
    return folder;
  } catch {
    // Most programs write no files, and must still start.
    return undefined;
  }
}

function makeFolderInMemory(): string | undefined {
  try {
    return process.platform === "linux" ? mkdtempSync("/dev/shm/muchado-") : undefined;
  } catch {
    return undefined;
  }
}

function removeScratchFolder(folder: string | undefined): void {
  try {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true, maxRetries: 2 });
  } catch {
    // A program may have protected its files. The other programs still need the broker.
  }
}

/** Only Linux says what it means to open a named pipe for both reading and writing. */
function makePipes(prefix: string): PipePaths | undefined {
  const [stdin, stdout] = [`${prefix}.in`, `${prefix}.out`];
  const areMade = process.platform === "linux" && spawnSync("mkfifo", [stdin, stdout]).status === 0;
  return areMade ? { stdin, stdout } : undefined;
}

function startOnPipes({ stdin, stdout }: PipePaths, launch: LaunchRequest): ChildProcess {
  // Without these two, opening would block if the caller has closed its ends meanwhile.
  const spares = [openSync(stdin, "r+"), openSync(stdout, "r+")];
  const ends = [openSync(stdin, "r"), openSync(stdout, "w")];
  const child = start(launch, ...ends);
  for (const descriptor of [...spares, ...ends]) closeSync(descriptor);
  for (const path of [stdin, stdout]) rmSync(path);
  return child;
}

/** The program gets the socket itself, so calls do not pass through this process. Windows cannot hand it over. */
function startOn(stdio: Socket, launch: LaunchRequest): ChildProcess {
  const given = isWindows ? "pipe" : stdio;
  const child = start(launch, given, given);
  if (isWindows) {
    stdio.on("error", () => kill(child)).pipe(child.stdin!.on("error", () => kill(child)));
    child.stdout!.pipe(stdio);
  } else stdio.destroy();
  return child;
}

function follow(child: ChildProcess, { isTool }: LaunchRequest, notify: (ending: ProcessExit) => void): void {
  running.add(child);
  let stdout = "";
  let stderr = "";
  let failure: string | undefined;
  if (isTool)
    child.stdout?.setEncoding("utf8").on("data", (text) => {
      stdout += text;
    });
  child.stderr?.setEncoding("utf8").on("data", (text) => {
    stderr = (stderr + text).slice(-KEPT_CHARACTERS);
  });
  child.on("error", ({ code }: NodeJS.ErrnoException) => {
    failure = code === "ENOENT" ? "was not found" : `could not be started (${code})`;
  });
  child.on("exit", () => {
    kill(child);
    for (const output of [child.stdout, child.stderr])
      setTimeout(() => output?.destroy(), LAST_OUTPUT_MILLISECONDS);
  });
  child.on("close", (code, signal) => {
    running.delete(child);
    const how = failure ?? (signal === null ? `exited with code ${code}` : `was ended by ${signal}`);
    notify({ kind: "ended", how, isSuccess: code === 0, stdout, stderr });
  });
}

/** Kills a program and its descendants. */
function kill(child: ChildProcess): void {
  if (!running.delete(child) || child.pid === undefined) return;
  try {
    if (!isWindows) process.kill(-child.pid, "SIGKILL");
    else if (child.exitCode === null)
      spawnSync("taskkill", ["/pid", String(child.pid), "/t", "/f"], { windowsHide: true });
  } catch {
    // All of them have ended already.
  }
}

process.on("exit", () => {
  for (const child of running) kill(child);
  removeScratchFolder(scratchRoot);
  rmSync(privateFolder, { recursive: true, force: true });
});
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit());
process.stdin.on("close", () => process.exit()).resume();
createServer(serve).listen(address);
