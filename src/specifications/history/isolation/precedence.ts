/** Events of which some come before others, as a graph: events are numbers from 0. */
export class PrecedenceGraph {
  readonly events: number;
  /** Where in `successors` those of each event begin; they end where the next one's begin. */
  readonly successorsAt: Int32Array;
  readonly successors: Int32Array;
  readonly predecessorsAt: Int32Array;
  readonly predecessors: Int32Array;

  /** @param pairs an event and one that comes after it, and so on */
  constructor(events: number, pairs: ArrayLike<number>) {
    this.events = events;
    [this.successorsAt, this.successors] = groupPairs(events, pairs, 0);
    [this.predecessorsAt, this.predecessors] = groupPairs(events, pairs, 1);
  }
}

/** The other ends of the pairs, by the event at `side` of them. */
function groupPairs(events: number, pairs: ArrayLike<number>, side: 0 | 1): [Int32Array, Int32Array] {
  const from = new Int32Array(events + 1);
  for (let i = side; i < pairs.length; i += 2) from[pairs[i]! + 1]!++;
  for (let event = 0; event < events; event++) from[event + 1]! += from[event]!;
  const next = from.slice();
  const others = new Int32Array(pairs.length / 2);
  for (let i = 0; i < pairs.length; i += 2) others[next[pairs[i + side]!]!++] = pairs[i + 1 - side]!;
  return [from, others];
}

/** All events in an order that keeps the precedence, and otherwise is near to that of `wanted`, which may leave some
 *  out; `undefined` if there is none, since some events come before themselves. */
export function topologicalOrder(graph: PrecedenceGraph, wanted: Iterable<number>): Int32Array | undefined {
  const { events, predecessorsAt, predecessors } = graph;
  const order = new Int32Array(events);
  let length = 0;
  // How many predecessors have been looked at, from 1; -1 for an event that has its place.
  const state = new Int32Array(events);
  const path: number[] = [];
  const place = (first: number): boolean => {
    if (state[first] !== 0) return true;
    state[first] = 1;
    path.push(first);
    while (path.length > 0) {
      const event = path.at(-1)!;
      const at = predecessorsAt[event]! + state[event]! - 1;
      if (at === predecessorsAt[event + 1]) {
        state[event] = -1;
        order[length++] = event;
        path.pop();
        continue;
      }
      state[event]!++;
      const before = predecessors[at]!;
      if (state[before]! > 0) return false;
      if (state[before] === 0) {
        state[before] = 1;
        path.push(before);
      }
    }
    return true;
  };
  for (const event of wanted) if (!place(event)) return undefined;
  for (let event = 0; event < events; event++) if (!place(event)) return undefined;
  return order;
}

/** The strong components of more than one event: in each, every event comes before every other one (Tarjan 1972). */
export function strongComponents({ events, successorsAt, successors }: PrecedenceGraph): number[][] {
  const found = new Int32Array(events);
  const lowest = new Int32Array(events);
  const next = successorsAt.slice(0, events);
  const isOpen = new Uint8Array(events);
  const open: number[] = [];
  const path: number[] = [];
  const components: number[][] = [];
  let count = 0;
  const enter = (event: number): void => {
    found[event] = lowest[event] = ++count;
    isOpen[event] = 1;
    open.push(event);
    path.push(event);
  };
  for (let first = 0; first < events; first++) {
    if (found[first] !== 0) continue;
    enter(first);
    while (path.length > 0) {
      const event = path.at(-1)!;
      if (next[event]! < successorsAt[event + 1]!) {
        const successor = successors[next[event]!++]!;
        if (found[successor] === 0) enter(successor);
        else if (isOpen[successor]) lowest[event] = Math.min(lowest[event]!, found[successor]!);
        continue;
      }
      path.pop();
      const caller = path.at(-1);
      if (caller !== undefined) lowest[caller] = Math.min(lowest[caller]!, lowest[event]!);
      if (lowest[event] !== found[event]) continue;
      const component = open.splice(open.lastIndexOf(event));
      for (const member of component) isOpen[member] = 0;
      if (component.length > 1) components.push(component);
    }
  }
  return components;
}
