/**
 * Where a run can stay for ever: the strongly connected components of the violating part of the graph that are fair, and the
 * states in which it may come to rest.
 *
 * The components are found depth first, as Tarjan (1972) does, and what is known of their fairness grows with them, after
 * Couvreur (1999): one pass, in which each state is expanded once. Only where strong fairness is not met are the states without
 * which it would not be due left out, and the rest is searched again (Emerson and Lei, 1987).
 */

import type { Breakable } from "../explore/paths/breakable.ts";
import { FairnessRows } from "./fairness-rows.ts";
import type { Pursuit } from "./pursuit.ts";
import { Stack } from "./stack.ts";
import type { StateGraph } from "./state-graph.ts";

/** What becomes of a state. While its component grows, it has its place among the states in hand, counted from 1. */
export const Mark = {
  unseen: 0,
  /** No violating run stays here. */
  left: -1,
  /** No violating run comes here. */
  outside: -2,
  /** A violating run ends here: no action changes the state. */
  end: -3,
  /** A violating run may rest here: no fair action changes the state. */
  rest: -4,
  /** That of the first fair component; each further one has a lesser mark. */
  component: -5,
} as const;

/** Beside the index of a state in hand. */
const IS_END = 1 << 30;
const IS_REST = 1 << 31;
const INDEX = IS_END - 1;
/** A component of one state has no step in it: those that change nothing are no steps. */
const NO_LOOP = { weak: true, strong: undefined };
/** States between two moments at which the search can be broken off. */
const SLICE = 256;

export class FairComponents {
  /** What became of each state, by its index. */
  readonly marks: Int32Array;
  /** Marks that are there, of states where a violating run can stay. */
  readonly found = new Set<number>();
  readonly #graph: StateGraph;
  readonly #pursuit: Pursuit;
  readonly #rows: FairnessRows;
  readonly #enabled: Int32Array;
  /** Whether what is enabled in a state is not to be relied on. */
  readonly #isCutOff: ((state: Int32Array) => boolean) | undefined;
  /** States whose components are not complete. */
  readonly #inHand = new Stack();
  /** The place of the first state of each component that grows, and the constraint that the step to it met. */
  readonly #roots = new Stack();
  readonly #entries = new Stack();
  /** Steps to states that were unseen: the constraint, then the index. Below those of a state, the complement of its place. */
  readonly #ahead = new Stack();
  #nextComponent: number = Mark.component;
  #expanded = 0;

  constructor(graph: StateGraph, pursuit: Pursuit, isCutOff?: (state: Int32Array) => boolean) {
    this.#graph = graph;
    this.#pursuit = pursuit;
    this.#isCutOff = isCutOff;
    this.#rows = new FairnessRows(graph.fairness);
    this.#enabled = new Int32Array(this.#rows.words);
    this.marks = new Int32Array(graph.size);
  }

  /** Marks all states. */
  *search(): Breakable<void> {
    const { starts, isStart, isInside } = this.#pursuit;
    for (const index of this.#graph.indices(starts === "first states" ? 0 : undefined)) {
      if (this.marks[index] !== Mark.unseen) continue;
      const state = this.#graph.look(index);
      if (!isInside(state)) this.marks[index] = Mark.outside;
      else if (isStart(state)) yield* this.#from(index);
    }
  }

  *#from(start: number): Breakable<void> {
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
      else if (mark === Mark.unseen) this.#visit(next, met);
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
    const place = this.#inHand.length + 1;
    marks[index] = place;
    this.#inHand.push(index | this.#restIn(index));
    this.#rows.push(this.#enabled);
    this.#roots.push(place);
    this.#entries.push(entry);
    this.#ahead.push(~place);
    if (this.#pursuit.isWanted?.(this.#graph.look(index))) this.#rows.meet(this.#rows.wanted);
    for (let i = 0; i < count; i++) {
      const target = targets[i]!;
      const mark = marks[target]!;
      if (mark > 0) this.#join(mark, constraints[i]!);
      else if (mark === Mark.unseen) {
        if (this.#pursuit.isInside(this.#graph.look(target))) {
          this.#ahead.push(constraints[i]!);
          this.#ahead.push(target);
        } else marks[target] = Mark.outside;
      }
    }
  }

  /** Notes what is enabled in the state that was expanded, and tells whether a violating run can stay in it. */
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
    const { isWanted } = this.#pursuit;
    if (isWanted) enabled[this.#rows.wanted >>> 5]! |= 1 << this.#rows.wanted;
    if (!isRest || isWanted?.(this.#graph.look(index)) === false) return 0;
    if (this.#isCutOff?.(this.#graph.look(index))) return 0;
    return hasAction ? IS_REST : IS_END;
  }

  /** A step leads from the component on top back to a state in hand: all components from there on are one. */
  #join(place: number, met: number): void {
    while (this.#roots.top > place) {
      this.#roots.pop();
      this.#rows.join();
      this.#rows.meet(this.#entries.pop());
    }
    this.#rows.meet(met);
  }

  /** The component on top, whose first state has that place, has all its states. */
  *#complete(place: number): Breakable<void> {
    const { marks } = this;
    const { items, length } = this.#inHand;
    const isLoop = length > place;
    const { weak, strong } = isLoop ? this.#rows.missing : NO_LOOP;
    this.#inHand.length = place - 1;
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
    for (const member of members) marks[member & INDEX] = Mark.unseen;
    for (const member of out) this.#leave(member);
    for (const member of members)
      if (marks[member & INDEX] === Mark.unseen) yield* this.#from(member & INDEX);
  }

  /** No run goes round through a state; but it may come to rest there. */
  #leave(member: number): void {
    const mark = member & IS_END ? Mark.end : member & IS_REST ? Mark.rest : Mark.left;
    this.marks[member & INDEX] = mark;
    if (mark !== Mark.left) this.found.add(mark);
  }

  /** Whether one of some constraints is enabled in a state. */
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
