/**
 * The additional shared memory of a search that keeps its states in a file.
 *
 * The file has the blocks that the arena has in other searches, and a state's index is its position there. The arena
 * and the table only *hold* the latest states, in one list for each owner. A held state is *pending* until a spill has
 * either written it to the file or found it there: see `spill.ts`.
 */

import { getSystemErrorMap } from "node:util";
import { allocateSharedWords, CACHE_LINE_WORDS } from "../steps/words.ts";

export interface SpillFileOptions {
  /** The descriptor of a file that is open for reading and writing. The caller closes it when nobody needs the states any more. */
  readonly file: number;
  /** How long the file may get. */
  readonly maxBytes: number;
  /** How many states memory holds; by default as many as its limit allows. */
  readonly maxHeld?: number;
}

export interface SpillFile extends Pick<SpillFileOptions, "file" | "maxBytes"> {
  /** The length at which an owner's list counts as full, and its capacity, which is one batch more. */
  readonly listLimit: number;
  readonly listRoom: number;
  /** For each owner, {@link CACHE_LINE_WORDS} words apart: see {@link SpillListFieldOffset}. */
  readonly lists: Int32Array;
  /** A bit for each place in the arena, set where a spill has found that state in the file. */
  readonly duplicates: Int32Array;
  /** See {@link SpillControlIndex}. */
  readonly control: Int32Array;
}

export const SpillListFieldOffset = {
  held: 0,
  /** The first state that is pending. */
  pendingFrom: 1,
} as const;

export const SpillControlIndex = {
  /** States in the file. */
  stored: 0,
  /** Blocks at the start of the file whose states the table has forgotten. */
  forgotten: 1,
  /** Set while the workers spill. */
  spilling: 2,
  /** Why the file takes no more states: the system's `errno`, which is negative, or {@link SPILL_FILE_AT_LIMIT}. */
  failure: 3,
  /** The most states that memory has held before it was emptied. Their pages stay resident. */
  peakHeld: 4,
  length: 5,
} as const;

export const SPILL_FILE_AT_LIMIT = 1;

export function reserveSpillFile(
  { file, maxBytes, maxHeld }: Required<SpillFileOptions>,
  workers: number,
  batch: number,
): SpillFile {
  const listLimit = Math.ceil(maxHeld / workers);
  const listRoom = listLimit + batch;
  return {
    file,
    maxBytes,
    listLimit,
    listRoom,
    lists: allocateSharedWords(workers * CACHE_LINE_WORDS),
    duplicates: allocateSharedWords(Math.ceil((workers * listRoom) / 32)),
    control: allocateSharedWords(SpillControlIndex.length),
  };
}

export function countStatesHeldInMemory({ lists }: SpillFile): number {
  let held = 0;
  for (let at = SpillListFieldOffset.held; at < lists.length; at += CACHE_LINE_WORDS) held += lists[at]!;
  return held;
}

export function hasFullSpillList({ lists, listLimit }: SpillFile): boolean {
  for (let at = SpillListFieldOffset.held; at < lists.length; at += CACHE_LINE_WORDS)
    if (lists[at]! >= listLimit) return true;
  return false;
}

/** Why the file took no more states, if that happened. */
export function whySpillFileIsFull({ control }: SpillFile): "limit" | { readonly error: string } | undefined {
  const failure = control[SpillControlIndex.failure]!;
  if (failure === 0) return undefined;
  if (failure === SPILL_FILE_AT_LIMIT) return "limit";
  return { error: getSystemErrorMap().get(failure)?.join(": ") ?? `error ${-failure}` };
}
