/**
 * A quick look whether a violating run can stay anywhere, before its loops are searched: where steps only lead from one depth to the
 * next, as in most models whose messages and ballots only grow, there are no loops, and one pass in the order of the search suffices.
 */

import type { Breakable } from "../explore/paths/breakable.ts";
import type { Pursuit } from "./pursuit.ts";
import type { StateGraph } from "./state-graph.ts";

/** States between two moments at which the pass can be broken off. */
const SLICE = 256;

/** Whether it is certain that no violating run stays anywhere: no step of one leads back, and none can come to rest. */
export function* nothingStays(graph: StateGraph, pursuit: Pursuit): Breakable<boolean> {
  const { starts, isStart, isInside, isWanted } = pursuit;
  const reached = new Uint8Array(graph.size);
  let expanded = 0;
  for (let depth = 0; depth <= graph.depth; depth++) {
    const next = graph.firstOf(depth + 1);
    const mayStart = starts !== "first states" || depth === 0;
    for (const index of graph.indices(depth)) {
      if (reached[index] === 0 && !mayStart) continue;
      const state = graph.look(index);
      if (!isInside(state) || (reached[index] === 0 && !isStart(state))) continue;
      const rests = isWanted?.(state) !== false;
      graph.expand(index);
      const { count, targets, constraints } = graph;
      let isMoved = false;
      for (let i = 0; i < count; i++) {
        const target = targets[i]!;
        if (target < next && isInside(graph.look(target))) return false;
        reached[target] = 1;
        if (constraints[i]! >= 0) isMoved = true;
      }
      if (rests && !isMoved) return false;
      if (++expanded % SLICE === 0) yield;
    }
  }
  return true;
}
