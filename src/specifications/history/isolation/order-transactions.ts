/** Finds an order of transactions that explains their reads, or shows that none exists. */

import { buildPrecedenceGraph, numberTransactionEvents, type TransactionEventNumbering } from "./events.ts";
import type { IsolationRequirements } from "./isolation-level.ts";
import { TotalOrderSolver } from "./order-search.ts";
import { type PrecedenceGraph, strongComponents, topologicalOrder } from "./precedence.ts";
import { LazyOrderConstraints } from "./requirements.ts";
import type { Subhistory } from "./restrict.ts";
import type { Transaction } from "./transaction.ts";

/** Whether some order of the transactions explains what all of them read. */
export type TransactionOrderResult =
  | {
      readonly kind: "ordered";
      /** All transactions, in the order in which their writes are seen. */
      readonly order: readonly number[];
      readonly steps: number;
    }
  /** Each of the groups cannot be put in order. */
  | { readonly kind: "impossible"; readonly groups: readonly (readonly number[])[]; readonly steps: number }
  | { readonly kind: "cut"; readonly steps: number };

/** Puts transactions in an order; `keepGoing` is asked after each step of a search, and told how many there were. */
export function orderTransactions(
  part: Subhistory,
  demands: IsolationRequirements,
  keepGoing: (steps: number) => boolean,
): TransactionOrderResult {
  const moments = numberTransactionEvents(part.transactions.length, demands.isSplit);
  const graph = buildPrecedenceGraph(part, moments, demands);
  const byTime = topologicalOrder(graph, inTime(part.transactions, moments));
  if (byTime === undefined) return { kind: "impossible", groups: cyclesIn(graph, moments), steps: 0 };
  // Most systems keep time even where they need not, and then there is little to search for.
  const steps = STEPS_IN_TIME * part.transactions.length;
  const inTimeToo = { ...demands, keepsTime: true };
  const timed = demands.keepsTime ? undefined : buildPrecedenceGraph(part, moments, inTimeToo);
  const timedOrder = timed && topologicalOrder(timed, byTime);
  if (timed !== undefined && timedOrder !== undefined) {
    const ordering = searchOrder(
      part,
      inTimeToo,
      moments,
      new TotalOrderSolver(timed, timedOrder),
      (taken) => taken < steps && keepGoing(taken),
    );
    if (ordering.kind === "ordered") return ordering;
  }
  return searchOrder(part, demands, moments, new TotalOrderSolver(graph, byTime), keepGoing);
}

/** How many steps for each transaction the search for an order that keeps time may take, where none has to. */
const STEPS_IN_TIME = 4;

function searchOrder(
  { transactions, versions }: Subhistory,
  demands: IsolationRequirements,
  moments: TransactionEventNumbering,
  search: TotalOrderSolver,
  keepGoing: (steps: number) => boolean,
): TransactionOrderResult {
  const requirements = new LazyOrderConstraints(transactions.length, versions, moments, demands);
  for (;;) {
    const answer = search.solve(() => keepGoing(search.steps));
    const { steps } = search;
    if (answer === undefined) return { kind: "cut", steps };
    if (!answer) return { kind: "impossible", groups: [transactionsIn(search.obstacles, moments)], steps };
    const clauses = requirements.unmet(search);
    if (clauses.length === 0)
      return { kind: "ordered", order: orderOf(search, moments, transactions), steps };
    for (const clause of clauses) search.add(clause);
    search.steps++;
    if (!keepGoing(search.steps)) return { kind: "cut", steps: search.steps };
  }
}

/** Events by when transactions returned, each transaction as if it were alone. Pending ones come when somebody has seen
 *  them, or last. */
function* inTime(transactions: readonly Transaction[], moments: TransactionEventNumbering): Iterable<number> {
  const committed = [...transactions.keys()].filter((index) => transactions[index]!.returned < Infinity);
  for (const index of committed.sort((a, b) => transactions[a]!.returned - transactions[b]!.returned)) {
    yield moments.see(index);
    yield moments.change(index);
  }
}

function orderOf(
  { order }: TotalOrderSolver,
  moments: TransactionEventNumbering,
  transactions: readonly Transaction[],
): number[] {
  const placeOf = (transaction: number): number => order.rank[moments.change(transaction)]!;
  return [...transactions.keys()].sort((a, b) => placeOf(a) - placeOf(b));
}

function transactionsIn(events: Iterable<number>, moments: TransactionEventNumbering): number[] {
  const transactions = new Set<number>();
  for (const event of events) {
    const transaction = moments.transactionOf(event);
    if (transaction !== undefined) transactions.add(transaction);
  }
  return [...transactions];
}

/** For each strong component, the transactions of a short cycle; the shortest ones first. */
function cyclesIn(graph: PrecedenceGraph, moments: TransactionEventNumbering): number[][] {
  return strongComponents(graph)
    .map((component) => transactionsIn(shortCycle(graph, component, moments), moments))
    .sort((a, b) => a.length - b.length);
}

/** How many edges are followed in looking for a shorter cycle. */
const MAX_EDGES = 1_000_000;

/** A cycle with few transactions in a strongly connected component. It has the fewest unless the component is large. */
function shortCycle(
  graph: PrecedenceGraph,
  component: readonly number[],
  moments: TransactionEventNumbering,
): readonly number[] {
  const members = new Set(component);
  const lengthOf = (events: readonly number[]): number => transactionsIn(events, moments).length;
  let best = component;
  let edges = 0;
  for (const start of component) {
    if (moments.transactionOf(start) === undefined) continue;
    if (edges > MAX_EDGES) break;
    const { cameFrom, followed } = searchRound(start, best.length, { graph, members, moments });
    edges += followed;
    if (!cameFrom.has(start)) continue;
    const cycle = [start];
    for (let event = cameFrom.get(start)!; event !== start; event = cameFrom.get(event)!) cycle.push(event);
    if (best === component || lengthOf(cycle) < lengthOf(best)) best = cycle;
  }
  return best;
}

/**
 * Searches by levels for a way from an event back to itself, of fewer steps than `limit`. Only events of transactions cost a step.
 * @returns the predecessor of each event that it has reached, and how many edges it has followed
 */
function searchRound(
  start: number,
  limit: number,
  {
    graph,
    members,
    moments,
  }: { graph: PrecedenceGraph; members: ReadonlySet<number>; moments: TransactionEventNumbering },
): { cameFrom: ReadonlyMap<number, number>; followed: number } {
  const cameFrom = new Map<number, number>();
  let current = [start];
  let followed = 0;
  for (let length = 1; current.length > 0 && length < limit && !cameFrom.has(start); length++) {
    const next: number[] = [];
    for (const event of current) {
      for (let at = graph.successorsAt[event]!; at < graph.successorsAt[event + 1]!; at++) {
        const successor = graph.successors[at]!;
        followed++;
        if (!members.has(successor) || cameFrom.has(successor)) continue;
        cameFrom.set(successor, event);
        (moments.transactionOf(successor) === undefined ? current : next).push(successor);
      }
    }
    current = next;
  }
  return { cameFrom, followed };
}
