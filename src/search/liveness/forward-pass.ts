/**
 * A quick test that often makes the search for components unnecessary. In most models messages and ballots only grow,
 * so every step leads to the next depth. There are then no loops, and one pass in search order proves it.
 */

import type { Interruptible } from "../explore/paths/interruptible.ts";
import type { StateGraph } from "./state-graph.ts";
import type { LivenessViolationPattern } from "./violation-pattern.ts";

/** How many states are expanded between two chances to interrupt the pass. */
const SLICE = 256;

/** Whether the pass proves the property: no step of a violating run leads back, and no such run can stutter. */
export function* provesLivenessInOnePass(
  graph: StateGraph,
  pattern: LivenessViolationPattern,
): Interruptible<boolean> {
  const { starts, isStart, isInside, isAccepting } = pattern;
  const reached = new Uint8Array(graph.size);
  let expanded = 0;
  for (let depth = 0; depth <= graph.depth; depth++) {
    const next = graph.firstOf(depth + 1);
    const mayStart = starts !== "first states" || depth === 0;
    for (const index of graph.indices(depth)) {
      if (reached[index] === 0 && !mayStart) continue;
      const state = graph.look(index);
      if (!isInside(state) || (reached[index] === 0 && !isStart(state))) continue;
      const rests = isAccepting?.(state) !== false;
      graph.expand(index);
      for (let i = 0; i < graph.count; i++) {
        const target = graph.targets[i]!;
        if (target < next && isInside(graph.look(target))) return false;
        reached[target] = 1;
      }
      if (rests && !hasFairStep(graph)) return false;
      if (++expanded % SLICE === 0) yield;
    }
  }
  return true;
}

/** Whether fairness makes a run leave the state that was expanded last. */
function hasFairStep({ count, constraints }: StateGraph): boolean {
  for (let i = 0; i < count; i++) if (constraints[i]! >= 0) return true;
  return false;
}
