/**
 * Finds where a violating run can stay for ever: in a fair strongly connected component of the violating part of the
 * graph, or in a state where it may stutter.
 *
 * The search is Tarjan's (1972) depth-first search. Following Couvreur (1999), it tracks the fairness of components as
 * they grow, so one pass expands each state once. If a component fails only strong fairness, the search removes the
 * states that enable the unmet constraints and searches the rest again (Emerson and Lei, 1987).
 */

import type { Interruptible } from "../explore/paths/interruptible.ts";
import { SccFairnessStack } from "./fairness-rows.ts";
import { IntStack } from "./int-stack.ts";
import type { StateGraph } from "./state-graph.ts";
import type { LivenessViolationPattern } from "./violation-pattern.ts";

/** The classification of a state. While its component is open, its mark is its position on the stack, from 1. */
export const SccStateMark = {
  unseen: 0,
  /** A violating run can pass through this state, but cannot stay. */
  transient: -1,
  /** The state is outside the violating part of the graph. */
  outside: -2,
  /** A violating run ends here: no action changes the state. */
  end: -3,
  /** A violating run may stutter here: no fair action changes the state. */
  rest: -4,
  /** The mark of the first fair component. Further components count down from it. */
  component: -5,
} as const;

/** Flags that share a word with a state's index on the stack. */
const IS_END = 1 << 30;
const IS_REST = 1 << 31;
const INDEX = IS_END - 1;
/** A component of one state has no loop, because the graph omits steps that change nothing. */
const NO_LOOP = { weak: true, strong: undefined };
/** How many states are expanded between two chances to interrupt the search. */
const SLICE = 256;

export class FairSccFinder {
  /** The {@link SccStateMark} of each state, by index. */
  readonly marks: Int32Array;
  /** The marks given to states in which a violating run can stay. */
  readonly found = new Set<number>();
  readonly #graph: StateGraph;
  readonly #pattern: LivenessViolationPattern;
  readonly #rows: SccFairnessStack;
  readonly #enabled: Int32Array;
  /** Whether a bound disables actions in a state, so that its enabled set is unreliable. */
  readonly #isCutOff: ((state: Int32Array) => boolean) | undefined;
  /** Tarjan's stack: the states whose components are still open. */
  readonly #open = new IntStack();
  /** For each open component, the position of its root, and the constraint that the step into the root met. */
  readonly #roots = new IntStack();
  readonly #entries = new IntStack();
  /**
   * The depth-first stack: steps to unseen states, each as a constraint and then an index. Below the steps of a state
   * lies the complement of its position.
   */
  readonly #ahead = new IntStack();
  #nextComponent: number = SccStateMark.component;
  #expanded = 0;

  constructor(
    graph: StateGraph,
    pattern: LivenessViolationPattern,
    isCutOff?: (state: Int32Array) => boolean,
  ) {
    this.#graph = graph;
    this.#pattern = pattern;
    this.#isCutOff = isCutOff;
    this.#rows = new SccFairnessStack(graph.fairness);
    this.#enabled = new Int32Array(this.#rows.words);
    this.marks = new Int32Array(graph.size);
  }

  /** Marks all states. */
  *search(): Interruptible<void> {
    const { starts, isStart, isInside } = this.#pattern;
    for (const index of this.#graph.indices(starts === "first states" ? 0 : undefined)) {
      if (this.marks[index] !== SccStateMark.unseen) continue;
      const state = this.#graph.look(index);
      if (!isInside(state)) this.marks[index] = SccStateMark.outside;
      else if (isStart(state)) yield* this.#from(index);
    }
  }

  *#from(start: number): Interruptible<void> {
    const bottom = this.#ahead.length;
    this.#visit(start, -1);
    while (this.#ahead.length > bottom) {
      const next = this.#ahead.pop();
      if (next < 0) {
        if (this.#roots.top === ~next) yield* this.#complete(~next);
        continue;
      }
      const met = this.#ahead.pop();
      const mark = this.marks[next]!;
      if (mark > 0) this.#join(mark, met);
      else if (mark === SccStateMark.unseen) this.#visit(next, met);
      if (this.#expanded > SLICE) {
        this.#expanded = 0;
        yield;
      }
    }
  }

  #visit(index: number, entry: number): void {
    const { marks } = this;
    this.#expanded++;
    this.#graph.expand(index);
    const { count, targets, constraints } = this.#graph;
    const place = this.#open.length + 1;
    marks[index] = place;
    this.#open.push(index | this.#restIn(index));
    this.#rows.push(this.#enabled);
    this.#roots.push(place);
    this.#entries.push(entry);
    this.#ahead.push(~place);
    if (this.#pattern.isAccepting?.(this.#graph.look(index))) this.#rows.meet(this.#rows.accepting);
    for (let i = 0; i < count; i++) {
      const target = targets[i]!;
      const mark = marks[target]!;
      if (mark > 0) this.#join(mark, constraints[i]!);
      else if (mark === SccStateMark.unseen) {
        if (this.#pattern.isInside(this.#graph.look(target))) {
          this.#ahead.push(constraints[i]!);
          this.#ahead.push(target);
        } else marks[target] = SccStateMark.outside;
      }
    }
  }

  /**
   * Records the constraints enabled in the state just expanded. Returns a flag if a violating run can stutter there,
   * else 0.
   */
  #restIn(index: number): number {
    const { count, constraints, hasAction } = this.#graph;
    const enabled = this.#enabled.fill(0);
    let isRest = true;
    for (let i = 0; i < count; i++) {
      const constraint = constraints[i]!;
      if (constraint < 0) continue;
      enabled[constraint >>> 5]! |= 1 << constraint;
      isRest = false;
    }
    const { isAccepting } = this.#pattern;
    if (isAccepting) enabled[this.#rows.accepting >>> 5]! |= 1 << this.#rows.accepting;
    if (!isRest || isAccepting?.(this.#graph.look(index)) === false) return 0;
    if (this.#isCutOff?.(this.#graph.look(index))) return 0;
    return hasAction ? IS_REST : IS_END;
  }

  /** Handles a step back to an open state: merges all components from that state's to the top one. */
  #join(place: number, met: number): void {
    while (this.#roots.top > place) {
      this.#roots.pop();
      this.#rows.join();
      this.#rows.meet(this.#entries.pop());
    }
    this.#rows.meet(met);
  }

  /** Closes the top component, whose root is at `place`: marks it as fair, discards it, or searches a part of it again. */
  *#complete(place: number): Interruptible<void> {
    const { marks } = this;
    const { items, length } = this.#open;
    const isLoop = length > place;
    const { weak, strong } = isLoop ? this.#rows.missing : NO_LOOP;
    this.#open.length = place - 1;
    this.#roots.pop();
    this.#entries.pop();
    this.#rows.pop();
    if (weak) {
      for (let at = place - 1; at < length; at++) this.#leave(items[at]!);
      return;
    }
    const members = items.slice(place - 1, length);
    const out: number[] = [];
    for (const [i, member] of members.entries()) {
      if (i % SLICE === 0) yield;
      const index = member & INDEX;
      const isOut = (strong && this.#enables(index, strong)) || this.#isCutOff?.(this.#graph.look(index));
      if (isOut) out.push(member);
    }
    if (out.length === 0) {
      const component = this.#nextComponent--;
      this.found.add(component);
      for (const member of members) marks[member & INDEX] = component;
      return;
    }
    for (const member of members) marks[member & INDEX] = SccStateMark.unseen;
    for (const member of out) this.#leave(member);
    for (const member of members)
      if (marks[member & INDEX] === SccStateMark.unseen) yield* this.#from(member & INDEX);
  }

  /** Marks a state that lies on no fair loop. A run may still stutter there. */
  #leave(member: number): void {
    const mark =
      member & IS_END ? SccStateMark.end : member & IS_REST ? SccStateMark.rest : SccStateMark.transient;
    this.marks[member & INDEX] = mark;
    if (mark !== SccStateMark.transient) this.found.add(mark);
  }

  /** Whether a state enables any constraint of the bit set `some`. */
  #enables(index: number, some: Int32Array): boolean {
    const { expand } = this.#graph;
    expand(index);
    const { count, constraints } = this.#graph;
    for (let i = 0; i < count; i++) {
      const constraint = constraints[i]!;
      if (constraint >= 0 && ((some[constraint >>> 5]! >>> constraint) & 1) === 1) return true;
    }
    return false;
  }
}
