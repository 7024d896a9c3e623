/** Finds the stem of a lasso: the shortest path of a violating run to a state where it can stay. */

import { compareStates, type Instance } from "../../modelling/model/instance.ts";
import type { Interruptible } from "../explore/paths/interruptible.ts";
import { SccStateMark } from "./fair-components.ts";
import { IntStack } from "./int-stack.ts";
import type { StateGraph } from "./state-graph.ts";
import type { LivenessViolationPattern } from "./violation-pattern.ts";

/** The marks of all states, and the marks at which the stem may end. */
export interface LassoStemTargets {
  readonly marks: Int32Array;
  readonly sought: ReadonlySet<number>;
}

/** How many states are expanded between two chances to interrupt the search. */
const SLICE = 256;

/**
 * A breadth-first search from the start states, through states inside, to a state with a sought mark. It minimizes the
 * distance from an initial state. Ties go to the least states, compared from the end, so the result does not depend on
 * the number of workers.
 */
export class ShortestLassoStemSearch {
  readonly #instance: Instance;
  readonly #graph: StateGraph;
  readonly #pattern: LivenessViolationPattern;
  readonly #marked: LassoStemTargets;
  readonly #arrived: Uint8Array;
  /** The visited states, by the length of their path from an initial state. */
  readonly #levels: IntStack[] = [];

  constructor(
    instance: Instance,
    graph: StateGraph,
    pattern: LivenessViolationPattern,
    marked: LassoStemTargets,
  ) {
    this.#instance = instance;
    this.#graph = graph;
    this.#pattern = pattern;
    this.#marked = marked;
    this.#arrived = new Uint8Array(graph.size);
  }

  *find(): Interruptible<readonly number[]> {
    const { marks, sought } = this.#marked;
    for (;;) {
      const level = yield* this.#nextLevel();
      const ends = this.#least(level, (index) => sought.has(marks[index]!));
      if (ends !== undefined) return yield* this.#back(ends);
    }
  }

  *#nextLevel(): Interruptible<IntStack> {
    const level = new IntStack();
    const depth = this.#levels.length;
    const { starts } = this.#pattern;
    const before = starts === "all" ? undefined : this.#levels.at(-1);
    for (let i = 0; i < (before?.length ?? 0); i++) {
      if (i % SLICE === 0) yield;
      this.#graph.expand(before!.items[i]!);
      const { count, targets } = this.#graph;
      for (let step = 0; step < count; step++) this.#arrive(targets[step]!, level);
    }
    if (depth <= this.#graph.depth && (depth === 0 || starts !== "first states"))
      for (const index of this.#graph.indices(depth)) if (this.#isStart(index)) this.#arrive(index, level);
    this.#levels.push(level);
    return level;
  }

  #arrive(index: number, level: IntStack): void {
    const isInside = ![SccStateMark.unseen, SccStateMark.outside].includes(this.#marked.marks[index] as 0);
    if (!isInside || this.#arrived[index] === 1) return;
    this.#arrived[index] = 1;
    level.push(index);
  }

  #isStart(index: number): boolean {
    const { isInside, isStart, starts } = this.#pattern;
    if (starts === "first states" && this.#graph.depthOf(index) > 0) return false;
    const state = this.#graph.look(index);
    return isInside(state) && isStart(state);
  }

  /** Reconstructs the path backwards from `end`, and returns it in forward order. */
  *#back(end: number): Interruptible<readonly number[]> {
    const stem = [end];
    for (let depth = this.#levels.length - 1; ; depth--) {
      const [last] = stem.slice(-1);
      if (this.#graph.depthOf(last!) === depth && this.#isStart(last!)) return stem.reverse();
      yield;
      stem.push(this.#least(this.#levels[depth - 1]!, (index) => this.#leadsTo(index, last!))!);
    }
  }

  #leadsTo(index: number, next: number): boolean {
    this.#graph.expand(index);
    return this.#graph.targets.subarray(0, this.#graph.count).includes(next);
  }

  /** The least state that passes the test. */
  #least({ items, length }: IntStack, passes: (index: number) => boolean): number | undefined {
    let least: number | undefined;
    let state: Int32Array | undefined;
    for (let i = 0; i < length; i++) {
      const index = items[i]!;
      if (!passes(index)) continue;
      const other = this.#graph.look(index);
      if (state !== undefined && compareStates(this.#instance, other, state) >= 0) continue;
      least = index;
      state = other.slice();
    }
    return least;
  }
}
