/**
 * Watches whether a cluster keeps a leader. In an attempt to recover, one node may time out many times in a row, and so overtake a
 * term that deposes every leader. Here all timers run equally fast: the node that has waited longest times out next.
 */

import { FaultFreeRun, HEARTBEATS_PER_ROUND } from "./calm-run.ts";

/** So many lost leaders are a violation, unless they are catching up with the highest term. */
const MAX_LOST = 10;
/** The watch ends without an objection after so many, however they catch up. */
const MAX_CATCHING_UP = 100;
/** It also does after so many timeouts for each node in which no leader is lost. Equal timers may well elect nobody. */
const PATIENCE = 20;

export class LeaderStabilityRun extends FaultFreeRun {
  /** The nodes that are up, the one that has waited longest first. */
  #waiting: readonly number[] = [];

  /**
   * @param order in which the nodes' timers are due at first
   * @returns false if the cluster loses leader after leader, or a node fails
   */
  passes(order: readonly number[]): boolean {
    if (this.lacksQuorum()) return true;
    this.#waiting = order;
    this.opening.push(...this.cluster.settle());
    return !this.#losesEveryLeader() && this.cluster.failed === undefined;
  }

  #losesEveryLeader(): boolean {
    const { cluster } = this;
    const gaps: number[] = [];
    for (let idle = 0; idle < PATIENCE * cluster.up.length && gaps.length < MAX_CATCHING_UP; idle++) {
      const lostBefore = cluster.deposed.length;
      const hasLost = (): boolean => cluster.deposed.length > lostBefore;
      this.rounds.push([]);
      cluster.reached.clear();
      for (let beat = 0; beat < HEARTBEATS_PER_ROUND; beat++) for (const at of cluster.up) this.keepAlive(at);
      if (!hasLost() && cluster.up.some((at) => this.#staysInOffice(at))) return false;
      this.#timeOutNext();
      if (cluster.failed !== undefined || this.lacksQuorum()) return false;
      if (!hasLost()) continue;
      idle = 0;
      gaps.push(this.#gap());
      if (gaps.length >= MAX_LOST && gaps.at(-1)! >= gaps.at(-MAX_LOST / 2)!) return true;
    }
    return false;
  }

  /** A leader whose timers reach nobody passes too: the harness may have no heartbeats, and then nothing tells who would time out. */
  #staysInOffice(at: number): boolean {
    const { cluster } = this;
    if (!cluster.localOf(at).leads) return false;
    return cluster.reached.size === 0 || this.followersOf(at).every((node) => cluster.reached.has(node));
  }

  /** While there is a leader, only those of its members time out that it does not reach. A removed node counts as shut down. */
  #timeOutNext(): void {
    const { cluster } = this;
    const leaders = cluster.up.filter((at) => cluster.localOf(at).leads);
    const unreached = leaders.flatMap((at) => this.followersOf(at)).filter((at) => !cluster.reached.has(at));
    this.#restartTimers([...cluster.reached, ...leaders]);
    const next = this.#waiting.find((at) => leaders.length === 0 || unreached.includes(at));
    if (next === undefined) return;
    cluster.reached.clear();
    this.timeOut(next);
    this.#restartTimers([next, ...cluster.reached]);
  }

  #restartTimers(nodes: readonly number[]): void {
    this.#waiting = [...this.#waiting.filter((at) => !nodes.includes(at)), ...new Set(nodes)];
  }

  /** How far the highest term is ahead of that of the leader that was lost last. */
  #gap(): number {
    const { cluster } = this;
    return Math.max(...cluster.up.map((at) => cluster.localOf(at).term ?? 1)) - cluster.deposed.at(-1)!.term;
  }
}
