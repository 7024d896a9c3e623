/**
 * The property `recovers`: once faults stop, and with any nodes down that the voters can spare, a new request is committed and reaches
 * all members that are up, a change of members ends, and the cluster keeps a leader. The answer depends only on the nodes that are up,
 * so most states find it remembered.
 *
 * `attempt.ts` tries one order of timeouts on the fault-free cluster of `calm-cluster.ts`, whose calls `trial-nodes.ts` remembers. If
 * one succeeds, `leader-watch.ts` starts from the same state with equal timers. The real nodes repeat a run that fails, and
 * `stuck-text.ts` tells what they keep doing.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Answer } from "../../../modelling/model/property.ts";
import type { NodeCallCache } from "../calls/node-calls.ts";
import type { AddressedInput } from "../calls/values.ts";
import { HostError } from "../hosts/host.ts";
import type { ClusterDraft } from "../steps/state.ts";
import { RecoveryAttempt, reportsCommitProgress } from "./attempt.ts";
import type { FaultFreeCluster, RecoveryStartState } from "./calm-cluster.ts";
import type { FaultFreeRun, RecoveryStimuli, StimulusWithEnsuingInputs } from "./calm-run.ts";
import { LeaderStabilityRun } from "./leader-watch.ts";
import type { RecoveryCheckSettings } from "./plan.ts";
import { deposedLeadersText, recoveryNodeFailureText, stuckRecoveryText } from "./stuck-text.ts";
import { RecoveryCallCache } from "./trial-nodes.ts";

/** When so many local states or answers are remembered, all are dropped. */
const [MAX_NODES, MAX_ANSWERS] = [2 ** 18, 2 ** 22];

export class ClusterRecoveryChecker {
  readonly #calls: () => NodeCallCache;
  readonly #plan: RecoveryCheckSettings;
  #memory: Memory | undefined;

  constructor(calls: () => NodeCallCache, plan: RecoveryCheckSettings) {
    this.#calls = calls;
    this.#plan = plan;
  }

  answerFor(state: ClusterDraft): Answer {
    const calls = this.#calls();
    if (this.#memory?.calls !== calls || this.#memory.isFull) this.#memory = new Memory(calls, this.#plan);
    const { locals } = calls.nodes;
    const numbers = state.nodes.values().map((local) => locals.numberOf(local));
    return this.#memory.answerFor(
      numbers,
      this.#plan.keepsMessages ? state.network.values().flat() : undefined,
    );
  }
}

class Memory {
  readonly calls: NodeCallCache;
  readonly known: RecoveryCallCache;
  readonly plan: RecoveryCheckSettings;
  readonly stimuli: RecoveryStimuli;
  /** The sets of nodes that may be down, the small ones first. */
  readonly #downs: readonly (readonly number[])[];
  /** By the local states, with a gap for each node that is down. */
  readonly #answers = new Map<string, Answer>();
  /** The keys of the cycles that the real nodes have gone round at length. */
  readonly #confirmedCycles = new Set<string>();

  constructor(calls: NodeCallCache, plan: RecoveryCheckSettings) {
    const known = new RecoveryCallCache(calls);
    const timer = (name: string): AddressedInput => known.inputOf({ kind: "timer", name });
    const requests = new Map<number, AddressedInput>();
    this.calls = calls;
    this.known = known;
    this.plan = plan;
    this.stimuli = {
      elects: plan.elects.map(timer),
      keepsAlive: plan.keepsAlive.map(timer),
      leavesJoint: plan.leavesJoint?.map(timer),
      request: (id) => getOrCreate(requests, id, () => ({ kind: "request", id, request: plan.request(id) })),
    };
    this.#downs = properSubsets(calls.nodes.count);
  }

  get isFull(): boolean {
    return this.known.size > MAX_NODES || this.#answers.size > MAX_ANSWERS;
  }

  answerFor(locals: readonly number[], messages: readonly AddressedInput[] | undefined): Answer {
    const network = messages?.map((message) => this.calls.nodes.inputs.numberOf(message)).join() ?? "";
    return getOrCreate(this.#answers, `all ${locals.join()} ${network}`, () => {
      const all = locals.map((local) => this.known.nodeOf(local));
      const failed = all.flatMap(({ local }, at) => (local._host.failure === undefined ? [] : at));
      for (const down of this.#downs) {
        if (!failed.every((at) => down.includes(at))) continue;
        const nodes = all.map((node, at) => (down.includes(at) ? undefined : node));
        const key = `${nodes.map((node) => node?.id).join()} ${network}`;
        const answer = getOrCreate(this.#answers, key, () => this.#test({ nodes, messages }, down));
        if (answer !== true) return answer;
      }
      return true;
    });
  }

  /** Of several leaders, each beats first in one test. */
  #test(start: RecoveryStartState, down: readonly number[]): Answer {
    const leaders = start.nodes.flatMap((node, at) => (node?.local.leads ? at : []));
    for (const first of [0, ...leaders.slice(1)]) {
      const answer = this.#testFrom(first, start, down);
      if (answer !== true) return answer;
    }
    return this.#watchLeaders(start, down);
  }

  /** The cluster passes if it keeps a leader with any node's timer due first. */
  #watchLeaders(start: RecoveryStartState, down: readonly number[]): Answer {
    let shown: LeaderStabilityRun | undefined;
    for (const order of rotationsOf(upIn(start))) {
      const watch = new LeaderStabilityRun(this, start);
      if (watch.passes(order)) return true;
      shown = watch;
      if (watch.cluster.failed !== undefined) break;
    }
    this.#confirm(shown!, start, []);
    return recoveryNodeFailureText(shown!, down) ?? deposedLeadersText(shown!, down);
  }

  #testFrom(first: number, start: RecoveryStartState, down: readonly number[]): Answer {
    const failures: RecoveryAttempt[] = [];
    for (const timeouts of timeoutOrders(upIn(start))) {
      const attempt = new RecoveryAttempt(this, start);
      if (attempt.succeeds(timeouts, first)) return true;
      failures.push(attempt);
      if (attempt.isFinal) break;
    }
    const shown = failures.find(({ isFinal }) => isFinal) ?? failures[0]!;
    const { cycle } = shown;
    // A count that the dump leaves out could end a cycle, so the real nodes go round each at length once.
    this.#confirm(shown, start, cycle && !this.#confirmedCycles.has(cycle.key) ? shown.savedRounds : []);
    if (cycle) this.#confirmedCycles.add(cycle.key);
    requireCommitsShown(shown.cluster);
    return recoveryNodeFailureText(shown, down) ?? stuckRecoveryText(shown, down);
  }

  /** Repeats a run on the real nodes. */
  #confirm(
    run: FaultFreeRun,
    { nodes }: RecoveryStartState,
    further: readonly StimulusWithEnsuingInputs[][],
  ): void {
    for (const at of run.cluster.up) this.known.confirm(nodes[at]!, run.inputsOf(at, further));
  }
}

/** @throws HostError if the nodes may seem stuck only because they show their logs, and not what is committed */
function requireCommitsShown(cluster: FaultFreeCluster): void {
  const locals = cluster.up.map((at) => cluster.localOf(at));
  if (
    cluster.failed === undefined &&
    locals.some(({ log }) => log?.length) &&
    !locals.some(reportsCommitProgress)
  )
    throw new HostError(
      "recovers cannot tell whether a request is committed: observe `committed` or `applied`, also while it is 0",
    );
}

const upIn = ({ nodes }: RecoveryStartState): number[] => nodes.flatMap((node, at) => (node ? at : []));

const rotationsOf = (nodes: readonly number[]): number[][] =>
  nodes.map((_, i) => [...nodes.slice(i), ...nodes.slice(0, i)]);

function properSubsets(count: number): number[][] {
  const nodes = Array.from({ length: count }, (_, at) => at);
  const subsets = Array.from({ length: 2 ** count - 1 }, (_, bits) => nodes.filter((at) => (bits >> at) & 1));
  return subsets.sort((a, b) => a.length - b.length);
}

/** So many timeouts in a row, for a node whose timer is a tick and that counts to its election. */
const LONG_TURN = 20;

/**
 * The orders in which nodes time out. Each turn is one timeout longer than the last, since equal turns can keep two candidates
 * in one term for ever.
 */
function* timeoutOrders(up: readonly number[]): Generator<number[]> {
  const turns = (order: readonly number[], first: number): number[] =>
    [...order, ...order, ...order].flatMap((node, turn) => Array<number>(first + turn).fill(node));
  for (const order of rotationsOf(up)) yield turns(order, 1);
  yield turns(up.toReversed(), 1);
  yield turns(up, LONG_TURN);
}
