/** One attempt to recover: leaders keep alive and get a request, and the others time out in a given order. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { observedMembershipOf } from "../../../specifications/refine/members.ts";
import { committedCount, logLength } from "../../../specifications/refine/observation.ts";
import type { LocalState } from "../calls/values.ts";
import type { RecoveryStartState } from "./calm-cluster.ts";
import {
  FaultFreeRun,
  HEARTBEATS_PER_ROUND,
  type RecoveryContext,
  type StimulusWithEnsuingInputs,
} from "./calm-run.ts";
import { mayConfigurationDecide } from "./spared-nodes.ts";

/** A leader that all its members hear gets so many rounds in a row. */
const MAX_STEADY = 20;

/** The requests that a leader has taken in its term. One that leaves no trace does not count. */
interface Asked {
  /** The leader before the first. */
  readonly before: LocalState;
  readonly ids: number[];
}

/**
 * The last rounds of an attempt, if they end as they began. The same dumps, inputs under way and requests lead to the same rounds
 * again, and no node times out in them, so they repeat for ever.
 *
 * Rounds that are alike except for a growing number are no cycle: a term may catch up with another, and a count may reach its limit.
 */
export interface RecoveryLivelock {
  /** The index of its first round. */
  readonly from: number;
  /** The key of the cluster before that round. */
  readonly key: string;
}

export class RecoveryAttempt extends FaultFreeRun {
  cycle: RecoveryLivelock | undefined;
  /** A member that is still in a joint configuration, if nothing else has kept the latest round from succeeding. */
  stillJoint: number | undefined;
  /** How many rounds in a row have had a leader that all its members hear. */
  #steady = 0;
  /** For the situation after each of those rounds, how many rounds there had been. */
  readonly #situations = new Map<string, number>();
  readonly #asked = new Map<string, Asked>();
  #nextId: number;

  constructor(test: RecoveryContext, start: RecoveryStartState) {
    super(test, start);
    this.#nextId = test.plan.firstId;
  }

  /** Whether no other order of timeouts can excuse this attempt: a node has failed, or a leader stays and gets nothing done. */
  get isFinal(): boolean {
    return this.cluster.failed !== undefined || this.cycle !== undefined || this.#steady === MAX_STEADY;
  }

  /**
   * @param timeouts for each round without a steady leader, the node that times out at its end unless it has heard a leader
   * @param first where the turns of the leaders begin
   * @returns whether the cluster recovers, or need not because too many voters are down
   */
  succeeds(timeouts: readonly number[], first: number): boolean {
    const { cluster } = this;
    const inTurn = [...cluster.up.filter((at) => at >= first), ...cluster.up.filter((at) => at < first)];
    if (this.lacksQuorum()) return true;
    this.opening.push(...cluster.settle());
    for (let timeout = 0; timeout < timeouts.length && !this.isFinal;) {
      this.rounds.push([]);
      cluster.led.clear();
      this.stillJoint = undefined;
      for (let beat = 0; beat < HEARTBEATS_PER_ROUND; beat++)
        if (inTurn.some((at) => this.#serves(at))) return true;
      this.#steady = cluster.up.some((at) => this.#isHeardByAll(at)) ? this.#steady + 1 : 0;
      if (this.#steady === 0) this.#timeOutUnlessLed(timeouts[timeout++]!);
      else this.#lookForCycle();
      // A change that was under way may have made a node that is down indispensable.
      if (this.lacksQuorum()) return true;
    }
    return false;
  }

  /** The rounds that would have followed along the cycle, had it not ended the attempt. */
  get savedRounds(): StimulusWithEnsuingInputs[][] {
    const lap = this.cycle ? this.rounds.slice(this.cycle.from) : [];
    return Array.from({ length: this.cycle ? MAX_STEADY - this.#steady : 0 }, (_, i) => lap[i % lap.length]!);
  }

  #lookForCycle(): void {
    if (this.#steady === 1) this.#situations.clear();
    const { key } = this.cluster;
    const from = getOrCreate(this.#situations, `${this.#nextId} ${key}`, () => this.rounds.length);
    if (from < this.rounds.length) this.cycle = { from, key };
  }

  #isHeardByAll(at: number): boolean {
    const { cluster } = this;
    if (!cluster.localOf(at).leads || !this.followersOf(at).every((node) => cluster.led.has(node)))
      return false;
    // A stale leader may lack a member that is ahead of it, and that will time out.
    return (
      this.followersOf(at).length === cluster.up.length - 1 || mayConfigurationDecide(cluster.locals, at)
    );
  }

  #timeOutUnlessLed(at: number): void {
    if (!this.cluster.led.has(at)) this.timeOut(at);
  }

  /** Lets a leader keep alive and take a request.  @returns whether the cluster has now recovered */
  #serves(at: number): boolean {
    const { cluster } = this;
    this.keepAlive(at);
    const leader = cluster.localOf(at);
    if (!leader.leads) return false;
    const reign = `${at} ${leader.term}`;
    if (this.#indexOf(leader, this.#asked.get(reign)) === undefined) this.#ask(at, reign);
    const now = cluster.localOf(at);
    const asked = this.#asked.get(reign);
    const index = now.term === leader.term ? this.#indexOf(now, asked) : undefined;
    if (index === undefined || cluster.failed !== undefined) return false;
    const goal = { index, leader: now, appliedBefore: appliedListLength(asked!.before) };
    const isThere = (node: number): boolean => hasReached(cluster.localOf(node), goal);
    const followers = this.followersOf(at);
    if (![at, ...followers].every(isThere)) return false;
    // Followers that have come so far know the members as well as the leader, which may have lost one.
    const isAtAll = followers.every(
      (node) => !observedMembershipOf(cluster.localOf(node)) || this.followersOf(node).every(isThere),
    );
    return isAtAll && this.#hasChangeEnded(at);
  }

  /** Whether a leader and its members are past any joint configuration, or need not be. If the leader is not, it is told to leave. */
  #hasChangeEnded(at: number): boolean {
    const { leavesJoint } = this.stimuli;
    if (leavesJoint === undefined) return true;
    const isJoint = (node: number): boolean =>
      observedMembershipOf(this.cluster.localOf(node))?.outgoing !== undefined;
    this.stillJoint = [at, ...this.followersOf(at)].find(isJoint);
    for (const timer of leavesJoint) if (isJoint(at)) this.give(at, timer);
    return this.stillJoint === undefined;
  }

  #ask(at: number, reign: string): void {
    const before = this.cluster.localOf(at);
    const id = this.#nextId;
    const given = this.give(at, this.stimuli.request(id));
    if (given.length === 1 && this.cluster.localOf(at) === before) return;
    getOrCreate(this.#asked, reign, () => ({ before, ids: [] })).ids.push(id);
    this.#nextId++;
  }

  /** Where a leader has appended one of these requests. One without a log shows that only by its answer and its counts. */
  #indexOf(leader: LocalState, asked: Asked | undefined): number | undefined {
    if (asked === undefined) return undefined;
    const { log, compacted = 0, committed = 0 } = leader;
    const { before, ids } = asked;
    if (log === undefined) {
      // An answer may be a refusal. Go shows `committed: 0` for a node that counts nothing.
      const counts = reportedCount(before) > 0 || typeof before.applied === "number";
      const isStalled = counts && reportedCount(leader) <= reportedCount(before);
      return !isStalled && ids.some((id) => this.cluster.answered.has(id)) ? committed : undefined;
    }
    const after = logLength(before);
    if (compacted > after) return compacted;
    const found = log.findIndex(({ value = null }, i) => value !== null && compacted + i >= after);
    return found < 0 ? undefined : compacted + found + 1;
  }
}

export const reportsCommitProgress = ({ committed, applied }: LocalState): boolean =>
  (committed ?? applied) !== undefined;

const appliedListLength = ({ applied }: LocalState): number => (Array.isArray(applied) ? applied.length : 0);

const reportedCount = ({ committed = 0, applied }: LocalState): number =>
  Math.max(committed, typeof applied === "number" ? applied : 0);

/** Whether a node lacks the entry that its leader has at an index, as far as both show it. */
function lacksEntry({ log, compacted = 0 }: LocalState, { leader, index }: Goal): boolean {
  const wanted = leader.log?.[index - 1 - (leader.compacted ?? 0)];
  if (log === undefined || wanted === undefined || compacted >= index) return false;
  return !hasSameJsonText(log[index - 1 - compacted], wanted);
}

/** A request in a leader's log. */
interface Goal {
  readonly leader: LocalState;
  readonly index: number;
  /** How many applied values the leader listed before it got the request. */
  readonly appliedBefore: number;
}

/** Whether a node has committed and applied a request, as far as its observation tells. */
function hasReached(node: LocalState, goal: Goal): boolean {
  const { leader, index, appliedBefore } = goal;
  if (lacksEntry(node, goal)) return false;
  if (!reportsCommitProgress(leader)) return committedCount(node) >= index;
  const { committed, applied } = node;
  // A count that the leader shows and this node does not is 0.
  if ((committed ?? (leader.committed === undefined ? index : 0)) < index) return false;
  const least = leader.log === undefined ? reportedCount(leader) : index;
  if (applied === undefined) return leader.applied === undefined;
  if (typeof applied === "number") return applied >= least;
  const { log = [], compacted = 0 } = leader;
  const values = log.slice(0, index - compacted).filter(({ value = null }) => value !== null);
  // A snapshot hides how many values came before, so the list must also have grown, and hold the last one.
  const isLong = applied.length >= Math.max(values.length, appliedListLength(leader), appliedBefore + 1);
  return isLong && values.slice(-1).every(({ value }) => applied.some((one) => hasSameJsonText(one, value)));
}
