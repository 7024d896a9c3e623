/**
 * Fetches the paths to violations and witnesses from all partitions. At each level it takes the least predecessor, as
 * one machine does. It puts these few states into a memory, where the usual code finds the same paths again.
 */

import { compareStates, type Instance } from "../../modelling/model/instance.ts";
import { reserveSearchMemory, type SearchMemory, STATES_PER_BLOCK } from "../explore/kernel/search-memory.ts";
import type { PartitionFindings } from "./messages.ts";

/** Predecessors of `targets` at a depth, each with the position of its target; `undefined` if time is up. */
type FindPredecessors = (
  depth: number,
  targets: readonly Int32Array[],
) => Promise<readonly (readonly [number, Int32Array])[] | undefined>;

export async function gatherPathsFromPartitions(
  instance: Instance,
  { violations, witnesses, fault }: PartitionFindings,
  findPredecessors: FindPredecessors,
): Promise<SearchMemory> {
  // A fault is in a state that was being expanded, or in one of its successors.
  const faulty = fault === undefined ? [] : [fault, { ...fault, depth: fault.depth + 1 }];
  const goals = [...violations, ...witnesses, ...faulty];
  const deepest = goals.reduce((most, { depth }) => Math.max(most, depth), 0);
  const levels = Array.from({ length: deepest + 1 }, (): Int32Array[] => []);
  for (let depth = deepest; depth > 0; depth--) {
    const starting = goals.filter((goal) => goal.depth === depth).map(({ state }) => state);
    const found = await findPredecessors(depth - 1, [...levels[depth]!, ...starting]);
    if (found === undefined) break;
    const least = new Map(found.toSorted(([, a], [, b]) => compareStates(instance, b, a)));
    levels[depth - 1] = [...new Map([...least.values()].map((state) => [state.join(), state])).values()];
  }
  return memoryOf(instance, levels);
}

/** A memory with some states of each level, unfolded. */
function memoryOf(instance: Instance, levels: readonly (readonly Int32Array[])[]): SearchMemory {
  const { words } = instance;
  const starts = new Int32Array(levels.length + 1);
  for (const [depth, { length }] of levels.entries())
    starts[depth + 1] = starts[depth]! + Math.ceil(length / STATES_PER_BLOCK);
  const fill = new Int32Array(starts.at(-1)!);
  const arena = new Int32Array(fill.length * STATES_PER_BLOCK * words);
  for (const [depth, states] of levels.entries()) {
    for (const [i, state] of states.entries()) {
      const index = starts[depth]! * STATES_PER_BLOCK + i;
      arena.set(state, index * words);
      fill[Math.floor(index / STATES_PER_BLOCK)]!++;
    }
  }
  return { ...reserveSearchMemory(instance, 0, 1), kept: words, tuples: [], levels: starts, fill, arena };
}
