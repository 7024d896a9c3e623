/**
 * Draws the episodes of a scenario. It assumes that the model's first timer starts an election; if that is wrong, the runs are still
 * valid, and only less likely to find a defect.
 */

import type { Random } from "../../../base/random.ts";
import { majorityOf } from "../../../specifications/refine/members.ts";
import type { Cluster } from "../steps/cluster.ts";
import { RESTART } from "../steps/cluster-rules.ts";
import {
  type LeaderTermPlan,
  PARTITION_GROUP_KINDS,
  type PartitionGroupKind,
  type RandomScenarioParameters,
} from "./scenario-style.ts";

/** An input that a node can get now. */
export interface AvailableInput {
  readonly at: number;
  readonly kind: number;
  readonly input: number;
}

/** What gets through in an episode. */
export interface NetworkPartition {
  /** The nodes that hear each other. */
  readonly group: readonly number[];
  /** Whether a node's restart, or its jobs of one queue, must wait. */
  readonly waits: (at: number, kind: number) => boolean;
}

export interface ScenarioEpisode {
  readonly offer: AvailableInput;
  readonly partition: NetworkPartition;
  /** The partition from the moment at which the node is elected or commits. */
  readonly afterSuccess: NetworkPartition;
  /** How long a chain of messages may get. With 1, no answer arrives. */
  readonly hops: number;
  readonly endsInCrash?: boolean;
}

export const ELECTION_TIMER_KIND = 0;
const SILENCE: NetworkPartition = { group: [], waits: (_at, kind) => kind !== RESTART };
const MAX_CAMPAIGNS = 3;
const SHORT_CHAINS = [0, 1, 1, 1, 2, 3];
/** An ignored request may have to be used up, since the next one is different. */
const IGNORED_ONCE_IN = 32;
/** A run may pass over a node that it prefers. */
const OTHER_NODE_ONCE_IN = 8;
const ANY_CHOICE_ONCE_IN = 4;

export class EpisodeGenerator {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #style: RandomScenarioParameters;
  readonly #nodes: readonly number[];
  /** The kind of requests, if there are any, and the kinds of the timers but the first, in the order of preference. */
  readonly #requests: readonly number[];
  #timers: readonly number[];
  #waits: NetworkPartition["waits"];
  /** The latest candidate, and that of the reign before. */
  #leader: number | undefined;
  #former: number | undefined;
  #taken = 0;
  /** By kind, the position of the latest input among those that were offered. */
  readonly #lastChoices = new Map<number, number>();

  constructor(cluster: Cluster, random: Random, style: RandomScenarioParameters) {
    this.#cluster = cluster;
    this.#random = random;
    this.#style = style;
    this.#nodes = [...cluster.locals.keys()];
    const { budgets } = cluster.rules;
    this.#requests = budgets.flatMap(([name], kind) => (name === "request" ? kind : []));
    this.#timers = random.order(
      [...budgets.keys()].slice(1).filter((kind) => !this.#requests.includes(kind)),
    );
    this.#waits = this.#drawWaits();
  }

  /** The caller plays each episode before it asks for the next. */
  *all(): Generator<ScenarioEpisode> {
    const { reigns, isWild } = this.#style;
    let before: number;
    do {
      before = this.#taken;
      for (const reign of reigns) yield* this.#reign(reign);
      if (isWild) yield* this.#work(this.#leader ?? 0, this.#partition(0, "all"), 1);
    } while (isWild && this.#taken > before);
  }

  *#reign(reign: LeaderTermPlan): Generator<ScenarioEpisode> {
    const { episodes, staleEpisodes = 0, silentAfter, endsInCrash = false } = reign;
    const former = this.#leader;
    this.#former = former;
    if (this.#style.isWild) this.#waits = this.#drawWaits();
    const partition = yield* this.#elect(reign);
    const last = { endsInCrash, ...(silentAfter === "last episode" && { afterSuccess: SILENCE }) };
    yield* this.#work(this.#leader ?? 0, partition, episodes, last);
    if (former === undefined || !this.#cluster.leads(former)) return;
    const group = this.#nodes.filter((at) => at === former || !partition.group.includes(at));
    yield* this.#work(former, { group, waits: this.#waits }, staleEpisodes);
  }

  /** @returns the partition of the reign */
  *#elect({
    electorate,
    campaignHops,
    reach,
    silentAfter,
  }: LeaderTermPlan): Generator<ScenarioEpisode, NetworkPartition> {
    for (let campaign = 0; electorate !== undefined && campaign < MAX_CAMPAIGNS; campaign++) {
      const offer = this.#offer(
        [ELECTION_TIMER_KIND],
        this.#candidates(campaignHops === undefined ? campaign : 0),
      );
      if (offer === undefined) break;
      this.#leader = offer.at;
      const partition = this.#partition(offer.at, reach);
      const afterSuccess = silentAfter === "election" ? SILENCE : partition;
      const episode = this.#episode(offer, this.#partition(offer.at, electorate), afterSuccess);
      yield { ...episode, hops: campaignHops ?? episode.hops };
      if (this.#cluster.leads(offer.at)) return partition;
    }
    return this.#partition(this.#leader ?? 0, reach);
  }

  /** @param last what is special about the last episode */
  *#work(
    leader: number,
    first: NetworkPartition,
    episodes: number,
    last?: Partial<ScenarioEpisode>,
  ): Generator<ScenarioEpisode> {
    const random = this.#random;
    const { straying, unrest } = this.#style;
    let partition = first;
    for (let episode = 1; episode <= episodes; episode++) {
      if (random.chance(unrest)) partition = this.#partition(leader, random.pick(PARTITION_GROUP_KINDS));
      const others = partition.group.filter((at) => at !== leader);
      const nodes = random.chance(straying) ? [...others, leader] : [leader, ...others];
      const offer = this.#offer(this.#kindsOfWork(), nodes);
      if (offer !== undefined)
        yield { ...this.#episode(offer, partition, partition), ...(episode === episodes && last) };
    }
  }

  #kindsOfWork(): number[] {
    const random = this.#random;
    const { ticking, repeating } = this.#style;
    if (!random.chance(ticking)) return [...this.#requests, ...this.#timers];
    if (!random.chance(repeating)) this.#timers = random.order(this.#timers);
    return [...this.#timers, ...this.#requests];
  }

  #episode(
    offer: AvailableInput,
    partition: NetworkPartition,
    afterSuccess: NetworkPartition,
  ): ScenarioEpisode {
    const whole = { offer, partition, afterSuccess, hops: Infinity };
    this.#taken++;
    if (!this.#random.chance(this.#style.haste)) return whole;
    if (this.#random.oneIn(3)) return { ...whole, hops: this.#random.pick(SHORT_CHAINS) };
    return { ...whole, afterSuccess: SILENCE };
  }

  /** The first and the last node are rivals, so that runs share their calls. One that has lost may give way to its neighbour. */
  #candidates(campaign: number): readonly number[] {
    const nodes = this.#nodes;
    const former = this.#former;
    const isAny = former !== undefined && this.#random.oneIn(OTHER_NODE_ONCE_IN);
    if (isAny || this.#style.isWild) return this.#random.order(nodes);
    const inOrder = former === 0 ? nodes.toReversed() : nodes;
    const passed = this.#random.below(campaign + 1);
    return [...inOrder.slice(passed), ...inOrder.slice(0, passed)];
  }

  /** The first input that a node does not ignore. */
  #offer(kinds: readonly number[], nodes: readonly number[]): AvailableInput | undefined {
    const cluster = this.#cluster;
    const random = this.#random;
    for (const kind of kinds.filter((kind) => kind < cluster.rules.budgets.length))
      for (const at of nodes) {
        const inputs = cluster.offers(at, kind);
        for (const choice of this.#orderOfChoices(kind, inputs)) {
          const input = inputs[choice]!;
          if (cluster.moveFor(at, kind, input) === undefined) continue;
          const { isIgnored } = cluster.moves.of(cluster.locals[at]!, input);
          if (isIgnored && !random.oneIn(IGNORED_ONCE_IN)) continue;
          this.#lastChoices.set(kind, choice);
          return { at, kind, input };
        }
      }
    return undefined;
  }

  /** The last choice mostly comes last: it takes a read to show what has become of a write. */
  #orderOfChoices(kind: number, inputs: readonly number[]): number[] {
    const choices = this.#random.order([...inputs.keys()]);
    const last = this.#lastChoices.get(kind);
    if (choices.length < 2 || this.#random.oneIn(ANY_CHOICE_ONCE_IN)) return choices;
    return choices.toSorted((a, b) => Number(a === last) - Number(b === last));
  }

  #partition(at: number, reach: PartitionGroupKind): NetworkPartition {
    const all = this.#nodes.length;
    const majority = majorityOf(this.#nodes.length);
    const size = { all, majority, minority: Math.max(1, majority - 1), handover: Math.max(2, majority - 1) }[
      reach
    ];
    const distanceOf = (peer: number): number =>
      peer !== this.#former ? Math.abs(peer - at) : reach === "handover" ? 0 : all;
    const peers = this.#nodes.toSpliced(at, 1);
    const inOrder = this.#style.isWild
      ? this.#random.order(peers)
      : peers.sort((a, b) => distanceOf(a) - distanceOf(b));
    return { group: [at, ...inOrder].slice(0, size), waits: this.#waits };
  }

  /** Slows one queue, or else restarts: at the first node, at all others, or at some. */
  #drawWaits(): NetworkPartition["waits"] {
    const random = this.#random;
    const nodes = this.#nodes;
    const { queues } = this.#cluster.rules;
    if (!random.chance(this.#style.slowness)) return () => false;
    const slowKind = queues.length === 0 ? RESTART : RESTART - 1 - random.below(queues.length);
    const slow = random.pick([[0], nodes.slice(1), nodes.filter(() => random.oneIn(2))]);
    return (at, kind) => kind === slowKind && slow.includes(at);
  }
}
