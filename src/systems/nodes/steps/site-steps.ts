/**
 * What a node can do depends only on its *site*, which is its local state and its inbox, and on the budgets that are left. These
 * steps are worked out once and kept as a flat list of numbers, so most states need no offer, call or inbox operation.
 */

import { growWords } from "../../../search/explore/steps/words.ts";
import type { PointFault } from "../hosts/host.ts";
import { type Cluster, type ConsumedInput, LOCALS } from "./cluster.ts";
import { actionInputKinds, type ClusterEnvironment, RESTART } from "./cluster-rules.ts";
import { MemoTable } from "./memo-table.ts";
import type { NodeMove } from "./node-moves.ts";

/** The lists are only a cache. To limit its memory, all are dropped when they hold more numbers than this. */
const MAX_NUMBERS = 2 ** 25;

export class NodeStepListCache {
  /**
   * All lists, one after another. A list is the number of its steps, and then for each: the kind of its input; the node's next local
   * state and inbox; the number of sends to other nodes, each a receiver and a message; the sight; the input; the answers; and the
   * index of its fault in {@link nodeFaultsOf}, or -1.
   */
  numbers = new Int32Array(1024);
  #length = 0;
  readonly #cluster: Cluster;
  #starts = this.#noStarts();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /**
   * Where the list of a node's steps begins in {@link numbers}. The cluster must hold a state with this site.
   * @param budgets {@link Cluster.budgetsLeft}, followed by a bit for each of {@link nodeFaultsOf} that is left; the lowest is for the first
   */
  startOf(local: number, inbox: number, budgets: number): number {
    if (this.#length > MAX_NUMBERS) [this.#length, this.#starts] = [0, this.#noStarts()];
    return this.#starts.at(local, inbox, budgets);
  }

  #noStarts(): MemoTable {
    return new MemoTable((local, _inbox, budgets) => {
      const { node } = this.#cluster.calls.nodes.locals.decode(local)._host;
      const faults = nodeFaultsOf(this.#cluster.rules).filter((_, bit) => (budgets >> bit) & 1);
      return this.#append(listOf(this.#cluster, node, faults));
    });
  }

  #append(numbers: readonly number[]): number {
    const start = this.#length;
    this.#length += numbers.length;
    if (this.#length > this.numbers.length) this.numbers = growWords(this.numbers, 2 * this.#length);
    this.numbers.set(numbers, start);
    return start;
  }
}

function listOf(cluster: Cluster, at: number, faults: readonly NodeFault[]): number[] {
  const inbox = cluster.state[cluster.inboxes + at]!;
  const kinds = actionInputKinds(cluster.rules).map(([, kind]) => kind);
  const steps = enabledStepsAtNode(cluster, at, kinds, faults);
  const numbers = [steps.length];
  for (const step of steps) {
    const { kind, input, move, fault } = step;
    const sends = numbers.push(kind, move.local, cluster.inboxAfter(at, inbox, step), 0) - 1;
    for (const { to, message } of move.sends) if (to !== at) numbers.push(to, message);
    numbers[sends] = (numbers.length - 1 - sends) / 2;
    numbers.push(move.sight, input, move.answers, fault ? nodeFaultsOf(cluster.rules).indexOf(fault) : -1);
  }
  return numbers;
}

/** A fault in which a node moves. */
export type NodeFault = "crash" | PointFault;

export const nodeFaultsOf = ({ pointFaults }: ClusterEnvironment): NodeFault[] => ["crash", ...pointFaults];

interface SiteStep extends ConsumedInput {
  readonly fault?: NodeFault;
}

/** Each input of some kinds that a node can get, each of these faults within each call, and a crash between calls. */
export function enabledStepsAtNode(
  cluster: Cluster,
  at: number,
  kinds: readonly number[],
  faults: readonly NodeFault[],
): SiteStep[] {
  const steps: SiteStep[] = [];
  for (const kind of kinds) {
    for (const input of cluster.offers(at, kind)) {
      const move = cluster.moveFor(at, kind, input);
      if (move !== undefined) steps.push({ kind, input, move });
      for (const fault of faults)
        for (const move of movesWithMidCallFault(cluster, at, input, fault))
          steps.push({ kind, input, move, fault });
    }
  }
  const between = faults.includes("crash") ? cluster.crashesAt(at) : [];
  for (const move of between) steps.push({ kind: RESTART, input: 0, move, fault: "crash" });
  return steps;
}

/** The moves of a node that gets an input, and has a fault within that call. */
export function movesWithMidCallFault(
  { moves, state }: Cluster,
  at: number,
  input: number,
  fault: NodeFault,
): NodeMove[] {
  const options = moves.of(state[LOCALS + at]!, input);
  if (fault === "crash") return options.cuts.map((_, cut) => moves.crashWithin(options, cut));
  return (options.call.points?.[fault] ?? []).map((point) => moves.withFault(options, fault, point));
}
