/** One attempt to recover: leaders keep alive and get a request, and the others time out in a given order. */

import { entry } from "../../base/entry.ts";
import { membersOf, votersOf } from "../../refine/members.ts";
import { committedCount, lengthOf } from "../../refine/observation.ts";
import { isSame } from "../../schema/plain/same.ts";
import { type Delivery, type Local, observationOf } from "../calls/values.ts";
import { CalmCluster, type CalmInput, type Start } from "./calm-cluster.ts";
import type { Plan } from "./plan.ts";
import { canSpare, mayDecide } from "./spared-nodes.ts";
import type { TrialNodes } from "./trial-nodes.ts";

/** How often a leader's timers fire before another node times out. */
const BEATS = 3;
/** A leader that all its members hear gets so many rounds in a row. */
const MAX_STEADY = 20;

/** The timers and requests of the test, each as one object. */
export interface Stimuli {
  readonly elects: readonly Delivery[];
  readonly keepsAlive: readonly Delivery[];
  request(id: number): Delivery;
}

/** The requests that a leader has taken in its term. One that leaves no trace does not count. */
interface Asked {
  /** The leader before the first. */
  readonly before: Local;
  readonly ids: number[];
}

/** A timer or a request, and all inputs that the nodes got until the next one. Among them is the stimulus itself. */
export interface Turn {
  readonly stimulus: CalmInput;
  readonly given: readonly CalmInput[];
}

/**
 * The last rounds of an attempt, if they end as they began. The same dumps, inputs under way and requests lead to the same rounds
 * again, and no node times out in them, so they repeat for ever.
 *
 * Rounds that are alike except for a growing number are no cycle: a term may catch up with another, and a count may reach its limit.
 */
export interface Cycle {
  /** The index of its first round. */
  readonly from: number;
  /** The key of the cluster before that round. */
  readonly key: string;
}

export class RecoveryAttempt {
  readonly cluster: CalmCluster;
  /** The inputs that were due at the start, and those that followed from them. */
  readonly opening: CalmInput[] = [];
  readonly rounds: Turn[][] = [];
  cycle: Cycle | undefined;
  /** How many rounds in a row have had a leader that all its members hear. */
  #steady = 0;
  /** For the situation after each of those rounds, how many rounds there had been. */
  readonly #situations = new Map<string, number>();
  readonly #plan: Plan;
  readonly #stimuli: Stimuli;
  readonly #asked = new Map<string, Asked>();
  #nextId: number;

  constructor(test: { known: TrialNodes; plan: Plan; stimuli: Stimuli }, start: Start) {
    this.cluster = new CalmCluster(test.known, start);
    this.#plan = test.plan;
    this.#stimuli = test.stimuli;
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
    if (this.#lacksQuorum()) return true;
    this.opening.push(...cluster.settle());
    for (let timeout = 0; timeout < timeouts.length && !this.isFinal; ) {
      this.rounds.push([]);
      cluster.led.clear();
      for (let beat = 0; beat < BEATS; beat++) if (inTurn.some((at) => this.#serves(at))) return true;
      this.#steady = cluster.up.some((at) => this.#isHeardByAll(at)) ? this.#steady + 1 : 0;
      if (this.#steady === 0) this.#timeOut(timeouts[timeout++]!);
      else this.#lookForCycle();
      // A change that was under way may have made a node that is down indispensable.
      if (this.#lacksQuorum()) return true;
    }
    return false;
  }

  /** All inputs that a node has got, and those of so many further rounds along the cycle. */
  inputsOf(node: number, furtherRounds: number): Delivery[] {
    const lap = this.rounds.slice(this.cycle?.from);
    const further = Array.from({ length: furtherRounds }, (_, i) => lap[i % lap.length]!);
    const later = [...this.rounds, ...further].flat().flatMap(({ given }) => given);
    return [...this.opening, ...later].flatMap(({ at, input }) => (at === node ? input : []));
  }

  /** How many rounds the cycle has saved. */
  get roundsSaved(): number {
    return this.cycle === undefined ? 0 : MAX_STEADY - this.#steady;
  }

  #lookForCycle(): void {
    if (this.#steady === 1) this.#situations.clear();
    const { key } = this.cluster;
    const from = entry(this.#situations, `${this.#nextId} ${key}`, () => this.rounds.length);
    if (from < this.rounds.length) this.cycle = { from, key };
  }

  /** A node shows its voters only once it has started. */
  #lacksQuorum(): boolean {
    const { locals } = this.cluster;
    if (!locals.includes(undefined) || locals.some((local) => local && !observationOf(local))) return false;
    return !canSpare(locals, this.#plan.needed);
  }

  /** The members that are up, as a node sees them. */
  #followersOf(at: number): number[] {
    const members = membersOf(this.cluster.localOf(at));
    const all = members && [...votersOf(members), ...(members.learners ?? [])];
    return this.cluster.up.filter((node) => node !== at && (all?.includes(node) ?? true));
  }

  #isHeardByAll(at: number): boolean {
    const { cluster } = this;
    if (!cluster.localOf(at).leads || !this.#followersOf(at).every((node) => cluster.led.has(node)))
      return false;
    // A stale leader may lack a member that is ahead of it, and that will time out.
    return this.#followersOf(at).length === cluster.up.length - 1 || mayDecide(cluster.locals, at);
  }

  #timeOut(at: number): void {
    if (this.cluster.led.has(at)) return;
    for (const timer of this.#stimuli.elects) if (!this.cluster.localOf(at).leads) this.#give(at, timer);
  }

  /** Lets a leader keep alive and take a request.  @returns whether that request has now reached all members that are up */
  #serves(at: number): boolean {
    const { cluster } = this;
    for (const timer of this.#stimuli.keepsAlive) if (cluster.localOf(at).leads) this.#give(at, timer);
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
    const followers = this.#followersOf(at);
    if (![at, ...followers].every(isThere)) return false;
    // Followers that have come so far know the members as well as the leader, which may have lost one.
    return followers.every(
      (node) => !membersOf(cluster.localOf(node)) || this.#followersOf(node).every(isThere),
    );
  }

  #ask(at: number, reign: string): void {
    const [before, id] = [this.cluster.localOf(at), this.#nextId];
    const given = this.#give(at, this.#stimuli.request(id));
    if (given.length === 1 && this.cluster.localOf(at) === before) return;
    entry(this.#asked, reign, () => ({ before, ids: [] })).ids.push(id);
    this.#nextId++;
  }

  /** Where a leader has appended one of these requests. One without a log shows that only by its answer and its counts. */
  #indexOf(leader: Local, asked: Asked | undefined): number | undefined {
    if (asked === undefined) return undefined;
    const { log, compacted = 0, committed = 0 } = leader;
    const { before, ids } = asked;
    if (log === undefined) {
      // An answer may be a refusal. Go shows `committed: 0` for a node that counts nothing.
      const counts = reportedCount(before) > 0 || typeof before.applied === "number";
      const isStalled = counts && reportedCount(leader) <= reportedCount(before);
      return !isStalled && ids.some((id) => this.cluster.answered.has(id)) ? committed : undefined;
    }
    const after = lengthOf(before);
    if (compacted > after) return compacted;
    const found = log.findIndex(({ value = null }, i) => value !== null && compacted + i >= after);
    return found < 0 ? undefined : compacted + found + 1;
  }

  #give(at: number, input: Delivery): CalmInput[] {
    const stimulus = { at, input };
    const given = this.cluster.settle(stimulus);
    if (given.length > 0) this.rounds.at(-1)!.push({ stimulus, given });
    return given;
  }
}

export const showsCommits = ({ committed, applied }: Local): boolean => (committed ?? applied) !== undefined;

const appliedListLength = ({ applied }: Local): number => (Array.isArray(applied) ? applied.length : 0);

const reportedCount = ({ committed = 0, applied }: Local): number =>
  Math.max(committed, typeof applied === "number" ? applied : 0);

/** Whether a node lacks the entry that its leader has at an index, as far as both show it. */
function lacksEntry({ log, compacted = 0 }: Local, { leader, index }: Goal): boolean {
  const wanted = leader.log?.[index - 1 - (leader.compacted ?? 0)];
  if (log === undefined || wanted === undefined || compacted >= index) return false;
  return !isSame(log[index - 1 - compacted], wanted);
}

/** A request in a leader's log. */
interface Goal {
  readonly leader: Local;
  readonly index: number;
  /** How many applied values the leader listed before it got the request. */
  readonly appliedBefore: number;
}

/** Whether a node has committed and applied a request, as far as its observation tells. */
function hasReached(node: Local, goal: Goal): boolean {
  const { leader, index, appliedBefore } = goal;
  if (lacksEntry(node, goal)) return false;
  if (!showsCommits(leader)) return committedCount(node) >= index;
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
  return isLong && values.slice(-1).every(({ value }) => applied.some((one) => isSame(one, value)));
}
