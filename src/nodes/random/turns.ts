/** Draws the turns of a scenario. It takes the first timer for the one that starts an election; if that is wrong, only the odds suffer. */

import type { Random } from "../../explore/steps/random.ts";
import { majorityOf } from "../../refine/members.ts";
import { type Cluster, RESTART } from "../steps/cluster.ts";
import type { Style } from "./style.ts";

/** An input that a node can get now. */
export interface Offer {
  readonly at: number;
  readonly kind: number;
  readonly input: number;
}

/** What gets through in a turn. */
export interface Partition {
  /** The nodes that hear each other. */
  readonly group: readonly number[];
  /** Restarts, or the jobs of one queue, that wait at some nodes. */
  readonly slow?: { readonly kind: number; readonly nodes: readonly number[] };
}

export interface Turn {
  readonly offer: Offer;
  readonly partition: Partition;
  /** How long a chain of messages may get. With 1, no answer arrives. */
  readonly hops: number;
}

const ELECTION = 0;
/** The odds of an election against all other inputs: without a leader, and by the number of turns since the last one. */
const ELECTION_ODDS = { leaderless: 8, after: [0.2, 0.7, 1.2, 2] };
/** The odds of a node to get an input, against 1 for any other. */
const NODE_ODDS = { first: 64, rival: 16, latestLeader: 12, oldLeader: 8 };
/** A node is this many times as likely to be in a group as the next one further away, so that the same groups recur. */
const NEARNESS = 3;
const SHORT_CHAINS = [0, 1, 1, 1, 2, 2, 3, 4];
/** An ignored request may have to be used up, since the next one is different. */
const IGNORED_ONCE_IN = 32;

export class Turns {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #style: Style;
  readonly #nodes: readonly number[];
  #partition: Partition | undefined;
  #taken = 0;
  #sinceElection = 0;

  constructor(cluster: Cluster, random: Random, style: Style) {
    this.#cluster = cluster;
    this.#random = random;
    this.#style = style;
    this.#nodes = [...cluster.locals.keys()];
  }

  /** `undefined` after the last, or if the nodes ignore all timers and requests that are left. */
  next(): Turn | undefined {
    const offer = this.#taken++ < this.#style.turns ? this.#nextOffer() : undefined;
    if (offer === undefined) return undefined;
    this.#sinceElection = offer.kind === ELECTION ? 0 : this.#sinceElection + 1;
    const lasts = this.#sinceElection > 1 && !this.#random.chance(this.#style.unrest);
    if (!lasts || !this.#partition?.group.includes(offer.at)) this.#partition = this.#partitionFor(offer);
    const isShort = this.#random.chance(this.#style.haste);
    const hops = isShort ? this.#random.pick(SHORT_CHAINS) + Number(offer.kind === ELECTION) : Infinity;
    return { offer, partition: this.#partition, hops };
  }

  #nextOffer(): Offer | undefined {
    const [cluster, random] = [this.#cluster, this.#random];
    const ledTerms = this.#nodes.map((at) => {
      const { leads, term = 1 } = cluster.calls.nodes.locals.decode(cluster.locals[at]!);
      return leads ? term : 0;
    });
    for (const kind of this.#kindsInOrder(ledTerms.some((term) => term > 0)))
      for (const at of random.order(
        this.#nodes,
        (at) => this.#oddsOfNode(at, kind, ledTerms) ** this.#style.strictness,
      ))
        for (const input of random.order(cluster.offers(at, kind))) {
          if (cluster.moveFor(at, kind, input) === undefined) continue;
          const { isIgnored } = cluster.moves.of(cluster.locals[at]!, input);
          if (!isIgnored || random.oneIn(IGNORED_ONCE_IN)) return { at, kind, input };
        }
    return undefined;
  }

  /** The more is left of a budget, the likelier its input is. */
  #kindsInOrder(hasLeader: boolean): number[] {
    const { world, state, used } = this.#cluster;
    const odds = world.budgets.map(
      ([, most], kind) => (most - state[used + kind]!) * this.#style.odds[kind]!,
    );
    const ofOthers = odds.reduce((sum, one, kind) => (kind === ELECTION ? sum : sum + one), 0);
    const { leaderless, after } = ELECTION_ODDS;
    const factor = hasLeader ? (after[this.#sinceElection] ?? after.at(-1)!) : leaderless;
    return this.#random.order([...odds.keys()], (kind) =>
      kind === ELECTION ? factor * (ofOthers || 1) : odds[kind]!,
    );
  }

  #oddsOfNode(at: number, kind: number, ledTerms: readonly number[]): number {
    if (this.#partition === undefined) return at === 0 ? NODE_ODDS.first : 1;
    if (kind === ELECTION) return this.#style.rivals.includes(at) ? NODE_ODDS.rival : 1;
    if (ledTerms[at] === 0) return 1;
    return ledTerms[at] === Math.max(...ledTerms) ? NODE_ODDS.latestLeader : NODE_ODDS.oldLeader;
  }

  #partitionFor({ at, kind }: Offer): Partition {
    const [random, nodes] = [this.#random, this.#nodes];
    const [all, majority] = [nodes.length, majorityOf(nodes.length)];
    const size = random.pick(
      kind === ELECTION ? [all, majority] : [all, all, majority, majority - 1, majority - 1],
    );
    const peers = random.order(
      nodes.toSpliced(at, 1),
      (peer) => NEARNESS ** (-Math.abs(peer - at) * this.#style.strictness),
    );
    const queues = this.#cluster.world.queues.length;
    return {
      group: [at, ...peers].slice(0, Math.max(1, size)),
      ...(random.oneIn(2) && {
        slow: { kind: RESTART - random.below(1 + queues), nodes: nodes.filter(() => random.oneIn(2)) },
      }),
    };
  }
}
