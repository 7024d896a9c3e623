/** An incremental topological order with cycle detection and backtracking. */

import type { PrecedenceGraph } from "./precedence.ts";

const NONE = -1;

/** A total order of events that keeps a precedence, to which pairs are added and taken away again, last in first out.
 *  Only events between the two of a pair are moved (Pearce & Kelly 2006). */
export class IncrementalTopologicalOrder {
  /** By event, its place. */
  readonly rank: Int32Array;
  readonly #eventAt: Int32Array;
  readonly #graph: PrecedenceGraph;
  readonly #successors: Added;
  readonly #predecessors: Added;
  /** By event, from which the search came to it, and over which pair; valid where `#seen` is the number of the search. */
  readonly #cameFrom: Int32Array;
  readonly #cameOver: Int32Array;
  readonly #seen: Int32Array;
  #searches = 0;

  /** @param order keeps the precedence */
  constructor(graph: PrecedenceGraph, order: Int32Array) {
    this.#graph = graph;
    this.#eventAt = order.slice();
    this.rank = new Int32Array(graph.events);
    for (const [place, event] of order.entries()) this.rank[event] = place;
    this.#successors = new Added(graph.events);
    this.#predecessors = new Added(graph.events);
    this.#cameFrom = new Int32Array(graph.events);
    this.#cameOver = new Int32Array(graph.events);
    this.#seen = new Int32Array(graph.events);
  }

  /** Puts `before` before `after`. If that cannot be, nothing changes, and the answer is the way on which `after`
   *  comes before `before`. */
  add(before: number, after: number, label: number): PrecedencePath | undefined {
    const { rank } = this;
    if (rank[before]! > rank[after]!) {
      const later = this.#reach(after, before);
      if (later === undefined) return this.#wayTo(before);
      this.#move(this.#reachBack(before, rank[after]!), later);
    }
    this.#successors.push(before, after, label);
    this.#predecessors.push(after, before, label);
    return undefined;
  }

  /** Takes away the pair that was added last. */
  removeLast(): void {
    this.#successors.pop();
    this.#predecessors.pop();
  }

  /** The events that follow `first` and are not ranked after `last`; `undefined` if `last` follows `first`. */
  #reach(first: number, last: number): number[] | undefined {
    const { successorsAt, successors } = this.#graph;
    const latest = this.rank[last]!;
    const reached = this.#begin(first);
    for (const event of reached) {
      for (let at = successorsAt[event]!; at < successorsAt[event + 1]!; at++)
        this.#visit(successors[at]!, event, NONE, reached, latest);
      for (let at = this.#successors.first[event]!; at !== NONE; at = this.#successors.next[at]!)
        this.#visit(this.#successors.other[at]!, event, this.#successors.label[at]!, reached, latest);
      if (this.#seen[last] === this.#searches) return undefined;
    }
    return reached;
  }

  #visit(event: number, from: number, over: number, reached: number[], latest: number): void {
    if (this.#seen[event] === this.#searches || this.rank[event]! > latest) return;
    this.#seen[event] = this.#searches;
    this.#cameFrom[event] = from;
    this.#cameOver[event] = over;
    reached.push(event);
  }

  /** The events that precede `last` and are not ranked before `earliest`. */
  #reachBack(last: number, earliest: number): number[] {
    const { predecessorsAt, predecessors } = this.#graph;
    const reached = this.#begin(last);
    const visit = (event: number): void => {
      if (this.#seen[event] === this.#searches || this.rank[event]! < earliest) return;
      this.#seen[event] = this.#searches;
      reached.push(event);
    };
    for (const event of reached) {
      for (let at = predecessorsAt[event]!; at < predecessorsAt[event + 1]!; at++) visit(predecessors[at]!);
      for (let at = this.#predecessors.first[event]!; at !== NONE; at = this.#predecessors.next[at]!)
        visit(this.#predecessors.other[at]!);
    }
    return reached;
  }

  #begin(event: number): number[] {
    this.#searches++;
    this.#seen[event] = this.#searches;
    this.#cameFrom[event] = NONE;
    return [event];
  }

  /** Gives the places that all of them have to the earlier ones first. */
  #move(earlier: number[], later: number[]): void {
    const { rank } = this;
    const eventAt = this.#eventAt;
    const places = new Int32Array(earlier.concat(later)).map((event) => rank[event]!);
    places.subarray(0, earlier.length).sort();
    places.subarray(earlier.length).sort();
    const events = places.map((place) => eventAt[place]!);
    places.sort();
    for (let i = 0; i < events.length; i++) {
      rank[events[i]!] = places[i]!;
      eventAt[places[i]!] = events[i]!;
    }
  }

  #wayTo(last: number): PrecedencePath {
    const way = { events: [last], labels: [] as number[] };
    for (let event = last; this.#cameFrom[event] !== NONE; event = this.#cameFrom[event]!) {
      way.events.push(this.#cameFrom[event]!);
      if (this.#cameOver[event] !== NONE) way.labels.push(this.#cameOver[event]!);
    }
    return way;
  }
}

/** Events each of which comes before the last one, and the labels of the pairs among them that were added. */
export interface PrecedencePath {
  readonly events: readonly number[];
  readonly labels: readonly number[];
}

/** Pairs by one of their events, as linked lists. */
class Added {
  readonly first: Int32Array;
  readonly next: number[] = [];
  readonly other: number[] = [];
  readonly label: number[] = [];
  readonly #owner: number[] = [];

  constructor(events: number) {
    this.first = new Int32Array(events).fill(NONE);
  }

  push(event: number, other: number, label: number): void {
    this.next.push(this.first[event]!);
    this.other.push(other);
    this.label.push(label);
    this.#owner.push(event);
    this.first[event] = this.next.length - 1;
  }

  pop(): void {
    this.other.pop();
    this.label.pop();
    this.first[this.#owner.pop()!] = this.next.pop()!;
  }
}
