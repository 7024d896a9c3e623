/** One attempt to recover: leaders keep alive and get a request, and the others time out in a given order. */

import { isQuorum, type Members, membersOf, votersOf } from "../../refine/members.ts";
import { committedCount } from "../../refine/observation.ts";
import { entry } from "../../schema/plain/entry.ts";
import type { Delivery, Local } from "../calls/values.ts";
import { CalmCluster, type Given, type Start } from "./calm-cluster.ts";
import type { Plan } from "./plan.ts";
import type { TrialNodes } from "./trial-nodes.ts";

/** How often a leader's timers fire before another node times out. */
const BEATS = 3;

/** The timers and requests of the test, each as one object. */
export interface Stimuli {
  readonly elects: readonly Delivery[];
  readonly keepsAlive: readonly Delivery[];
  request(id: number): Delivery;
}

/** The requests that a leader has got in its term. */
interface Asked {
  /** The length of its log before the first. */
  readonly after: number;
  readonly ids: number[];
}

export class Attempt {
  readonly cluster: CalmCluster;
  /** By round, each timer or request with the inputs that followed from it. */
  readonly rounds: Given[][][] = [];
  readonly #plan: Plan;
  readonly #stimuli: Stimuli;
  readonly #asked = new Map<string, Asked>();
  readonly #everyone: Members;
  #nextId: number;

  constructor(test: { known: TrialNodes; plan: Plan; stimuli: Stimuli }, start: Start) {
    this.cluster = new CalmCluster(test.known, start);
    this.#plan = test.plan;
    this.#stimuli = test.stimuli;
    this.#everyone = { voters: [...start.nodes.keys()] };
    this.#nextId = test.plan.firstId;
  }

  /**
   * @param timeouts for each round, the node that times out at its end unless it has heard a leader
   * @returns whether the cluster recovers, or need not because too many voters are down
   */
  succeeds(timeouts: readonly number[]): boolean {
    const { cluster } = this;
    if (this.#lacksQuorum()) return true;
    cluster.settle();
    for (const next of timeouts) {
      this.rounds.push([]);
      cluster.led.clear();
      for (let beat = 0; beat < BEATS; beat++) if (cluster.up.some((at) => this.#serves(at))) return true;
      if (!cluster.led.has(next))
        for (const timer of this.#stimuli.elects) if (!cluster.localOf(next).leads) this.#give(next, timer);
      if (cluster.failed !== undefined) return false;
      // A change that was under way may have made a node that is down indispensable.
      if (this.#lacksQuorum()) return true;
    }
    return false;
  }

  /** Whether the configuration of a voter, or of a node that has committed most, cannot spare the nodes that are down. */
  #lacksQuorum(): boolean {
    const { cluster } = this;
    if (cluster.up.length === this.#everyone.voters.length) return false;
    const running = cluster.up.filter((at) => cluster.localOf(at)._host.identity !== undefined);
    const most = Math.max(...running.map((at) => committedCount(cluster.localOf(at))));
    const views = running.flatMap((at) => {
      const members = this.#membersAt(at);
      // A removed node may be the only one that is up and knows the latest voters.
      const isLatest = members.voters.length > 0 && committedCount(cluster.localOf(at)) === most;
      return isLatest || votersOf(members).includes(at) ? members : [];
    });
    if (views.length === 0) return running.length === cluster.up.length;
    return views.some((members) => !isQuorum(members, (at) => cluster.up.includes(at), this.#plan.needed));
  }

  #membersAt(at: number): Members {
    return membersOf(this.cluster.localOf(at)) ?? this.#everyone;
  }

  /** Lets a leader keep alive and take a request.  @returns whether that request has now reached all members that are up */
  #serves(at: number): boolean {
    const { cluster } = this;
    for (const timer of this.#stimuli.keepsAlive) if (cluster.localOf(at).leads) this.#give(at, timer);
    const leader = cluster.localOf(at);
    if (!leader.leads) return false;
    const asked = entry(this.#asked, `${at} ${leader.term}`, () => ({ after: lengthOf(leader), ids: [] }));
    if (this.#indexOf(leader, asked) === undefined) this.#ask(at, asked);
    const now = cluster.localOf(at);
    const index = now.term === leader.term ? this.#indexOf(now, asked) : undefined;
    if (index === undefined || cluster.failed !== undefined) return false;
    const members = this.#membersAt(at);
    const isMember = (node: number) => votersOf(members).includes(node) || members.learners?.includes(node);
    return cluster.up.every(
      (node) => !(node === at || isMember(node)) || hasReached(cluster.localOf(node), index, now),
    );
  }

  #ask(at: number, asked: Asked): void {
    const [before, id] = [this.cluster.localOf(at), this.#nextId];
    const given = this.#give(at, this.#stimuli.request(id));
    if (given.length === 1 && this.cluster.localOf(at) === before) return;
    asked.ids.push(id);
    this.#nextId++;
  }

  /** Where a leader has appended one of these requests. One without a log shows that only by its answer. */
  #indexOf({ log, compacted = 0, committed = 0 }: Local, { after, ids }: Asked): number | undefined {
    if (log === undefined) return ids.some((id) => this.cluster.answered.has(id)) ? committed : undefined;
    if (compacted > after) return compacted;
    const found = log.findIndex(({ value = null }, i) => value !== null && compacted + i >= after);
    return found < 0 ? undefined : compacted + found + 1;
  }

  #give(at: number, input: Delivery): Given[] {
    const given = this.cluster.settle({ at, input });
    this.rounds.at(-1)!.push(given);
    return given;
  }
}

const lengthOf = ({ log = [], compacted = 0 }: Local): number => compacted + log.length;

/** Whether a node has committed and applied the entry at an index, as far as its observation tells. */
function hasReached({ committed, applied }: Local, index: number, leader: Local): boolean {
  // A count that the leader shows and this node does not is 0.
  const absent = (ofLeader: unknown): number => (ofLeader === undefined ? index : 0);
  if ((committed ?? absent(leader.committed)) < index) return false;
  if (typeof applied !== "object") return (applied ?? absent(leader.applied)) >= index;
  const { log = [], compacted = 0 } = leader;
  const values = log.slice(0, index - compacted).filter(({ value = null }) => value !== null);
  return applied.length >= Math.max(values.length, Array.isArray(leader.applied) ? leader.applied.length : 0);
}
