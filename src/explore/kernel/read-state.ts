/** Reads states that were found, for all but the hot loop. */

import { unfold } from "./folding.ts";
import type { Memory } from "./memory.ts";

/** Puts the words of the state at `index` into `state`, which is a new one unless given. */
export function readState(
  memory: Memory,
  index: number,
  state: Int32Array = new Int32Array(memory.words),
): Int32Array {
  const { arena, kept, tuples } = memory;
  const at = index * kept;
  if (tuples.length > 0) unfold(tuples, [arena[at]!, arena[at + 1]!], state);
  else for (let i = 0; i < kept; i++) state[i] = arena[at + i]!;
  return state;
}
