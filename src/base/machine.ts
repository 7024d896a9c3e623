/**
 * The memory and the cores that this process can use. Node's own figures mislead: on macOS they may count only the pages that hold
 * nothing, in a container they count the page cache as used, and Node 20 ignores CPU quotas.
 */

import { readFileSync } from "node:fs";
import { availableParallelism, freemem, totalmem } from "node:os";
import { cpuQuotaCores, type ReadFile, readCgroupMemoryLimits } from "./control-groups.ts";

/** What a system reports of the whole machine. */
export interface MachineResources {
  readonly platform: NodeJS.Platform;
  totalBytes(): number;
  /** On Linux and Windows, this includes the caches that the system can drop. */
  freeBytes(): number;
  cores(): number;
  readonly read: ReadFile;
}

const THIS_MACHINE: MachineResources = {
  platform: process.platform,
  totalBytes: totalmem,
  freeBytes: freemem,
  cores: availableParallelism,
  read(path) {
    try {
      return process.platform === "linux" ? readFileSync(path, "utf8") : "";
    } catch {
      return "";
    }
  },
};

/** macOS fills idle memory with caches, and compresses or swaps other programs' pages on demand. So this part always counts as free. */
const LEAST_FREE_PART_ON_MACOS = 1 / 2;

/** The memory that this process can still take. */
export function availableBytes(machine = THIS_MACHINE): number {
  const least = machine.platform === "darwin" ? machine.totalBytes() * LEAST_FREE_PART_ON_MACOS : 0;
  const left = readCgroupMemoryLimits(machine.read).map(({ leftBytes }) => leftBytes);
  return Math.min(Math.max(least, machine.freeBytes()), ...left);
}

/** The most memory that this process could have: the machine's, or its container's. */
export function allowedMemoryBytes(machine = THIS_MACHINE): number {
  return Math.min(
    machine.totalBytes(),
    ...readCgroupMemoryLimits(machine.read).map(({ limitBytes }) => limitBytes),
  );
}

/** The memory of the whole machine, even in a container. */
export const installedMemoryBytes = (): number => THIS_MACHINE.totalBytes();

/** The number of threads that can run at full speed. A quota is rounded down, since workers wait for one that is throttled. */
export function availableCores(machine = THIS_MACHINE): number {
  return Math.max(1, Math.min(machine.cores(), Math.floor(cpuQuotaCores(machine.read))));
}
