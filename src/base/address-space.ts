/** The limit on the address space of this process, `ulimit -v`, and what is left of it. Only Linux tells. */

import { readFileSync } from "node:fs";
import { availableCores } from "./machine.ts";

const GIBIBYTE = 2 ** 30;
/** What stays free for this thread's heap and the small parts of a search. */
const SPARE_BYTES = GIBIBYTE;
/** What stays free for each thread that is yet to start. */
const THREAD_BYTES = 0.75 * GIBIBYTE;
/** A search reserves its states, their table and its dictionaries whole: up to this many times the memory that it may use. */
const RESERVED_PER_BYTE = 4;
const MIN_BYTES = 2 ** 24;

let limit: number | undefined;

/** The limit in bytes; infinite if there is none. */
export function addressSpaceLimit(): number {
  limit ??= figureIn("limits", /^Max address space +(\d+)/m) ?? Infinity;
  return limit;
}

export const isAddressSpaceLimited = (): boolean => addressSpaceLimit() < Infinity;

/** The most memory for which a search can reserve room now. */
export function reservableBytes(): number {
  if (!isAddressSpaceLimited()) return Infinity;
  const free = addressSpaceLimit() - 1024 * (figureIn("status", /^VmSize:\s+(\d+)/m) ?? 0);
  const left = Math.max(
    free / 8,
    free - SPARE_BYTES - Math.min(availableCores(), maxThreadsInAddressSpace()) * THREAD_BYTES,
  );
  return Math.max(MIN_BYTES, Math.floor(left / RESERVED_PER_BYTE));
}

/** The most threads that have room beside a search. */
export const maxThreadsInAddressSpace = (): number =>
  Math.max(1, Math.floor(addressSpaceLimit() / 3 / THREAD_BYTES));

function figureIn(file: string, pattern: RegExp): number | undefined {
  try {
    const [, digits] = pattern.exec(readFileSync(`/proc/self/${file}`, "utf8")) ?? [];
    return digits === undefined ? undefined : Number(digits);
  } catch {
    return undefined;
  }
}
