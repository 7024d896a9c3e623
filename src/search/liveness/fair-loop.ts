/** Builds a short loop through a fair component that satisfies every fairness constraint. */

import type { Interruptible } from "../explore/paths/interruptible.ts";
import { IntStack } from "./int-stack.ts";
import type { StateGraph } from "./state-graph.ts";
import type { LivenessViolationPattern } from "./violation-pattern.ts";

/** A step to a state, with the constraint it meets. */
export interface GraphStep {
  readonly to: number;
  readonly constraint: number;
}

const SLICE = 256;

/**
 * Walks greedily to the nearest open obligation: a step that meets a constraint, a state that disables a weak one, or
 * an accepting state. When none is left, it returns to its start. The result depends only on the order of steps.
 */
export class FairCycleBuilder {
  readonly #graph: StateGraph;
  readonly #pattern: LivenessViolationPattern;
  readonly #marks: Int32Array;
  /** Unmet constraints: weak ones that were enabled in every state so far, and strong ones that were enabled in some. */
  #weak = new Set<number>();
  readonly #strong = new Set<number>();
  readonly #met = new Set<number>();
  #lacksAccepting: boolean;
  /** For each visited state, its predecessor's index plus one, and the constraint that the step from there met. */
  readonly #cameFrom: Int32Array;
  readonly #cameBy: Int32Array;

  constructor(graph: StateGraph, pattern: LivenessViolationPattern, marks: Int32Array) {
    this.#graph = graph;
    this.#pattern = pattern;
    this.#marks = marks;
    this.#lacksAccepting = pattern.isAccepting !== undefined;
    this.#cameFrom = new Int32Array(graph.size);
    this.#cameBy = new Int32Array(graph.size);
  }

  *from(start: number): Interruptible<readonly GraphStep[]> {
    const loop: GraphStep[] = [];
    const enabled = this.#enabledIn(start);
    this.#weak = new Set(enabled.filter((constraint) => this.#kindOf(constraint) === "weak"));
    this.#pass(start);
    while (loop.length === 0 || loop.at(-1)!.to !== start || this.#isOwed()) {
      const part = yield* this.#nearest(loop.at(-1)?.to ?? start, start);
      for (const step of part) {
        if (step.constraint >= 0) this.#meet(step.constraint);
        this.#pass(step.to);
      }
      loop.push(...part);
    }
    return loop;
  }

  #kindOf(constraint: number): string {
    return this.#graph.fairness.all[constraint]!.kind;
  }

  #isOwed(): boolean {
    return this.#weak.size + this.#strong.size > 0 || this.#lacksAccepting;
  }

  #meet(constraint: number): void {
    this.#met.add(constraint);
    this.#weak.delete(constraint);
    this.#strong.delete(constraint);
  }

  /** Updates the obligations for a state that the loop passes through. */
  #pass(index: number): void {
    const enabled = this.#enabledIn(index);
    for (const constraint of this.#weak) if (!enabled.includes(constraint)) this.#weak.delete(constraint);
    for (const constraint of enabled)
      if (this.#kindOf(constraint) === "strong" && !this.#met.has(constraint)) this.#strong.add(constraint);
    if (this.#pattern.isAccepting?.(this.#graph.look(index))) this.#lacksAccepting = false;
  }

  #enabledIn(index: number): readonly number[] {
    this.#graph.expand(index);
    const { constraints, count } = this.#graph;
    return [...new Set(constraints.subarray(0, count))].filter((constraint) => constraint >= 0);
  }

  /** The shortest path within the component that discharges an obligation, or to `start` if none is left. */
  *#nearest(from: number, start: number): Interruptible<readonly GraphStep[]> {
    const component = this.#marks[from]!;
    const queue = new IntStack();
    this.#cameFrom.fill(0);
    queue.push(from);
    for (let i = 0; i < queue.length; i++) {
      if (i % SLICE === 0) yield;
      const index = queue.items[i]!;
      this.#graph.expand(index);
      const { targets, constraints, count } = this.#graph;
      for (let step = 0; step < count; step++) {
        const [to, constraint] = [targets[step]!, constraints[step]!];
        if (this.#marks[to] !== component) continue;
        const isSought = this.#isOwed()
          ? this.#weak.has(constraint) || this.#strong.has(constraint)
          : to === start;
        if (isSought) return [...this.#wayTo(index, from), { to, constraint }];
        if (this.#cameFrom[to] !== 0 || to === from) continue;
        this.#cameFrom[to] = index + 1;
        this.#cameBy[to] = constraint;
        queue.push(to);
      }
      if (i > 0 && this.#discharges(index)) return this.#wayTo(index, from);
    }
    throw new RangeError("a fair component has no fair loop");
  }

  #wayTo(end: number, from: number): GraphStep[] {
    const way: GraphStep[] = [];
    for (let to = end; to !== from; to = this.#cameFrom[to]! - 1)
      way.push({ to, constraint: this.#cameBy[to]! });
    return way.reverse();
  }

  /** Whether visiting the state just expanded discharges an obligation. */
  #discharges(index: number): boolean {
    const { constraints, count } = this.#graph;
    const enabled = constraints.subarray(0, count);
    for (const constraint of this.#weak) if (!enabled.includes(constraint)) return true;
    return this.#lacksAccepting && this.#pattern.isAccepting!(this.#graph.look(index));
  }
}
