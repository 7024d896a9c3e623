/** The limit on the address space of this process: `ulimit -v`. */

import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";

const GIBIBYTE = 2 ** 30;
/** What Node reserves for itself, and for each thread. */
const [PROCESS_BYTES, THREAD_BYTES] = [1.5 * GIBIBYTE, 0.75 * GIBIBYTE];
/** A search reserves its states and their table whole, at most this many times the memory that it may use. */
const RESERVED_PER_BYTE = 3;
const LEAST_BYTES = 2 ** 24;

let limit: number | undefined;

/** The limit in bytes; infinite if there is none, or if the system does not say, as only Linux does. */
export function addressSpace(): number {
  try {
    limit ??= Number(
      /^Max address space +(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8"))?.[1] ?? Infinity,
    );
  } catch {
    limit = Infinity;
  }
  return limit;
}

/** The most memory for which searches can reserve room together. */
export function reservableBytes(): number {
  const left = addressSpace() - PROCESS_BYTES - availableParallelism() * THREAD_BYTES;
  return Math.max(LEAST_BYTES, Math.floor(Math.max(left, addressSpace() / 8) / RESERVED_PER_BYTE));
}
