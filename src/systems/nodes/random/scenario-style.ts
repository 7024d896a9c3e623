/**
 * Each scenario has a style of its own. A defect needs much of one or two kinds of trouble and little of the others, so runs that
 * differ find more than runs that all have some of each.
 */

import type { Random } from "../../../base/random.ts";

/** Whom a node reaches. A `handover` is a minority with the former leader, or those two. Other groups leave that leader out. */
export type PartitionGroupKind = "all" | "majority" | "minority" | "handover";

/** An election, and the episodes until the next one. */
export interface LeaderTermPlan {
  /** Without one, the leader of the last reign goes on. */
  readonly electorate?: PartitionGroupKind;
  /** How long a chain of messages may get in a campaign. With 2, a pre-vote is won and no vote is asked for. */
  readonly campaignHops?: number;
  readonly reach: PartitionGroupKind;
  readonly episodes: number;
  /** How many episodes the former leader gets afterwards, if it still leads. */
  readonly staleEpisodes?: number;
  /** The episode whose success the leader keeps to itself: it neither sends nor stores anything after it. */
  readonly silentAfter?: "election" | "last episode";
  readonly endsInCrash?: boolean;
}

export interface RandomScenarioParameters {
  readonly reigns: readonly LeaderTermPlan[];
  /** A wild run repeats its reigns until the budgets are used up, and prefers no nodes. */
  readonly isWild: boolean;
  /** The chance that an episode within a reign is a timer and no request, and the chance that it is the same timer as last time. */
  readonly ticking: number;
  readonly repeating: number;
  /** Which of the due messages arrives next. With `latest`, a node hears one answer before the next peer is asked. */
  readonly order: "oldest" | "latest" | "any";
  /** The chance that an episode goes to a node that does not lead. */
  readonly straying: number;
  /** The chance that an episode has another partition than the last one. */
  readonly unrest: number;
  /** The chance that an episode is cut short. */
  readonly haste: number;
  /** The chance that some jobs or restarts wait during the whole run. */
  readonly slowness: number;
  /** The chance that old messages arrive in an episode. */
  readonly lateness: number;
  /** The chance that a message is held back within a partition. */
  readonly loss: number;
  /** The chance of a crash or a resent request after an episode. */
  readonly faultiness: number;
  /** The chances that a call is interrupted, and that a message is copied. */
  readonly tearing: number;
  readonly copying: number;
  /** The chance that a copy of a message to a leader is held back. */
  readonly echo: number;
}

/** What is special about a kind of scenario. */
type Kind = (random: Random) => Partial<RandomScenarioParameters> & Pick<RandomScenarioParameters, "reigns">;

export const PARTITION_GROUP_KINDS: readonly PartitionGroupKind[] = [
  "all",
  "majority",
  "minority",
  "handover",
];

const reign = (reach: PartitionGroupKind, episodes: number): LeaderTermPlan => ({
  electorate: "all",
  reach,
  episodes,
});

const some = <T>(count: number, draw: () => T): T[] => Array.from({ length: count }, draw);

/** Two leaders take turns, and overwrite what the other could not commit. */
const rivalry: Kind = (random) => ({
  reigns: [
    reign("minority", random.pick([1, 2])),
    reign(random.pick([...PARTITION_GROUP_KINDS, "handover"]), random.pick([1, 1, 2])),
    reign(random.pick(["all", "all", "majority", "handover"]), 1),
    ...some(Number(random.oneIn(4)), () => reign("all", 1)),
  ],
});

/** A leader is cut off, and goes on after the others have replaced it. */
const split: Kind = (random) => ({
  reigns: [
    reign("all", random.pick([0, 1, 1, 2])),
    { electorate: "majority", reach: "majority", episodes: 1, staleEpisodes: random.pick([1, 2]) },
  ],
  straying: random.pick([0, 0.5]),
  slowness: 0.5,
});

/** A leader fails right after a commit, and the next one may get work before it has caught up. */
const failover: Kind = (random) => ({
  reigns: [
    { ...reign("all", random.pick([1, 1, 2])), silentAfter: "last episode", endsInCrash: random.oneIn(2) },
    { ...reign("all", random.pick([1, 2])), ...(!random.oneIn(3) && { silentAfter: "election" }) },
  ],
  lateness: random.pick([0, 0, 0.5]),
});

/** Episodes end halfway, nodes crash, and messages come twice. */
const interruption: Kind = (random) => ({
  reigns: some(random.pick([2, 2, 3]), () => reign(random.pick(["all", "majority"]), random.pick([1, 1, 2]))),
  haste: 0.5,
  lateness: random.pick([0, 0, 0.5]),
  faultiness: random.pick([0, 0.4]),
  tearing: random.pick([0, 0, 0.2]),
  copying: random.pick([0, 0, 0.5]),
});

/** A leader gets timers, such as snapshots and changes of members, while some nodes lag. Then it reaches them. */
const catchingUp: Kind = (random) => ({
  reigns: [
    reign(random.pick(["all", "majority", "majority"]), random.pick([1, 2, 3])),
    { reach: "all", episodes: random.pick([1, 2, 3]) },
  ],
  ticking: 0.8,
  repeating: 0,
});

/** A node campaigns in vain while the leader goes on, so one has the later term and the other the longer log. */
const disruption: Kind = (random) => ({
  reigns: [
    reign("all", random.pick([0, 1])),
    { ...reign("minority", 0), campaignHops: random.pick([0, 2]), staleEpisodes: 1 },
    ...some(Number(random.oneIn(3)), () => reign("all", 1)),
  ],
  lateness: 0,
  faultiness: random.pick([0, 0.6]),
});

/** A minority hears a candidate or a leader, and its answers come twice. The majority then elects another. */
const repetition: Kind = (random) => ({
  reigns: [
    { electorate: random.pick(["minority", "all"]), reach: "minority", episodes: 1 },
    { electorate: "majority", reach: "majority", episodes: 1 },
  ],
  copying: 0.5,
});

/** A new leader reaches the former one, which has entries of its own. Then it loses most nodes, and goes on. */
const desertion: Kind = () => ({
  reigns: [
    reign("minority", 2),
    { electorate: "majority", reach: "all", episodes: 1 },
    { reach: "minority", episodes: 2 },
  ],
  ticking: 0.5,
});

const wild: Kind = (random) => {
  const trouble = (): number => random.pick([0, 0, 0.1, 0.3]);
  return {
    reigns: some(4, () => ({
      electorate: random.pick(["all", "majority"]),
      reach: random.pick(["all", ...PARTITION_GROUP_KINDS]),
      episodes: random.below(5),
      staleEpisodes: random.below(2),
    })),
    isWild: true,
    order: random.pick(["oldest", "latest", "any"]),
    ticking: random.pick([0.25, 0.75]),
    straying: 0.2,
    unrest: random.pick([0, 0.5]),
    haste: trouble(),
    lateness: random.pick([0, 0.5, 1]),
    loss: random.pick([0, 0.1]),
    faultiness: trouble(),
    tearing: trouble(),
    copying: trouble(),
  };
};

/** The other runs are short, and so alike that most of their calls are remembered. A wild run costs as much as several of them. */
const WILD_ONCE_IN = 6;

export function pickScenarioParameters(random: Random): RandomScenarioParameters {
  const rare = random.oneIn(4) ? random.pick([repetition, desertion]) : disruption;
  const kind = random.oneIn(WILD_ONCE_IN)
    ? wild
    : random.pick([rivalry, split, failover, interruption, catchingUp, rare]);
  const hasOldMessages = random.oneIn(2);
  return {
    isWild: false,
    ticking: random.pick([0, 0.5]),
    repeating: 0.5,
    order: "latest",
    straying: 0,
    unrest: 0,
    haste: 0,
    slowness: 0.2,
    lateness: Number(hasOldMessages),
    loss: 0,
    faultiness: 0,
    tearing: 0,
    copying: 0,
    echo: Number(hasOldMessages),
    ...kind(random),
  };
}
