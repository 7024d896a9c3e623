/**
 * Each scenario has a style of its own. A defect needs much of one or two kinds of trouble and little of the others, so runs that
 * differ find more than runs that all have some of each.
 */

import type { Random } from "../../explore/steps/random.ts";

export interface Style {
  readonly turns: number;
  /** The power to which the odds of nodes are raised. */
  readonly strictness: number;
  /** The nodes that stand for election most often. */
  readonly rivals: readonly number[];
  /** The odds of each timer and of requests. */
  readonly odds: readonly number[];
  /** Which of the due messages arrives next. With `latest`, a node hears one answer before the next peer is asked. */
  readonly order: "oldest" | "latest" | "any";
  /** The chance that a turn has another partition than the last one. */
  readonly unrest: number;
  /** The chance that a turn is cut short. */
  readonly haste: number;
  /** The chance that old messages arrive in a turn. */
  readonly lateness: number;
  /** The chance that a message is held back within a partition. */
  readonly loss: number;
  /** The chance of a crash or a resent request after a turn. */
  readonly faultiness: number;
  /** The chances that a call is interrupted, and that a message is copied. */
  readonly tearing: number;
  readonly copying: number;
  /** The chance that a copy of a message to a leader is held back. */
  readonly echo: number;
}

/** The other runs are *tame*: short, and so alike that most of their calls are remembered. A wild run costs as much as many of them. */
const WILD_ONCE_IN = 12;

export function drawStyle(random: Random, nodes: readonly number[], budgets: number): Style {
  const isWild = random.oneIn(WILD_ONCE_IN);
  const trouble = (...chances: number[]): number =>
    random.oneIn(isWild ? 2 : 12) ? random.pick(chances) : 0;
  const hasOldMessages = !random.oneIn(3);
  return {
    turns: isWild ? Infinity : 6 + random.below(3),
    strictness: isWild ? 1 : 4,
    rivals: isWild && random.oneIn(2) ? nodes : [0, nodes.length - 1],
    odds: Array.from({ length: budgets }, () => random.pick([1, 1, 4])),
    order: isWild ? random.pick(["oldest", "latest", "any"]) : "latest",
    unrest: random.pick([0, 0, 0.5]),
    haste: random.pick([0, 0.15, 0.3]),
    lateness: hasOldMessages ? random.pick([0.5, 1]) : 0,
    loss: isWild ? trouble(0.1) : 0,
    faultiness: trouble(0.1, 0.3),
    tearing: trouble(0.1, 0.3),
    copying: trouble(0.1, 0.3),
    echo: hasOldMessages ? random.pick([0, 0.5, 1]) : 0,
  };
}
