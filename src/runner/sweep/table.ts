/** The table of a sweep: the largest choices that hold, and those that a scout has finished and that still need their check. */

import { type Axis, type Choice, isAtLeast } from "../../sweep/axes.ts";
import type { Cost } from "../../sweep/growth.ts";
import type { HeldChoice } from "../../sweep/summary.ts";

/** A choice that holds, and what its check has assumed. */
export interface Row extends HeldChoice {
  readonly assumptions: readonly string[];
}

/** How long the check of a choice takes: some seconds, and a multiple of its scout's time. */
export interface CheckCost {
  readonly seconds: number;
  readonly timesScout: number;
}

export interface Scouted {
  readonly choice: Choice;
  readonly states: number;
  /** A guess of the time for its check. */
  readonly seconds: number;
}

const NEW_VALUE_WORTH = 10;

export class SweepTable {
  readonly #axes: readonly Axis[];
  readonly #checkCost: CheckCost;
  #rows: { readonly choice: Choice; readonly row: Row }[] = [];
  #scouted: Scouted[] = [];

  constructor(axes: readonly Axis[], checkCost: CheckCost) {
    this.#checkCost = checkCost;
    this.#axes = axes;
  }

  get isEmpty(): boolean {
    return this.#rows.length === 0;
  }

  /** With the most states first. */
  get rows(): Row[] {
    return this.#rows.map(({ row }) => row).sort((a, b) => b.states - a.states);
  }

  add(choice: Choice, row: Row): void {
    if (this.#hasAtLeast(choice)) return;
    const isLeft = (other: { readonly choice: Choice }): boolean =>
      !isAtLeast(this.#axes, choice, other.choice);
    this.#rows = [...this.#rows.filter(isLeft), { choice, row }];
    this.#scouted = this.#scouted.filter(isLeft);
  }

  addScouted(choice: Choice, { states, seconds }: Cost): void {
    const cost = this.#checkCost;
    if (!this.#hasAtLeast(choice))
      this.#scouted.push({ choice, states, seconds: cost.seconds + cost.timesScout * seconds });
  }

  /**
   * The scouted choice that would add most to the table, among those whose check fits into the time: that with the most states,
   * but each value above all rows counts too.
   * @param minWorth leaves out those that are worth less than this part of the largest row
   */
  bestScouted(seconds: number, minWorth = 0): Scouted | undefined {
    const highest = this.#axes.map((_, i) =>
      this.#rows.reduce((most, { choice }) => Math.max(most, choice[i]!), 0),
    );
    const worthOf = ({ choice, states }: Scouted): number =>
      states * Math.max(1, NEW_VALUE_WORTH * choice.filter((value, i) => value > highest[i]!).length);
    let best: Scouted | undefined;
    for (const one of this.#scouted)
      if (one.seconds <= seconds && (!best || worthOf(one) > worthOf(best))) best = one;
    return best && worthOf(best) >= minWorth * (this.rows[0]?.states ?? 0) ? best : undefined;
  }

  /** Its check has begun. */
  dropScouted(scouted: Scouted): void {
    this.#scouted = this.#scouted.filter((other) => other !== scouted);
  }

  #hasAtLeast(choice: Choice): boolean {
    return this.#rows.some((other) => isAtLeast(this.#axes, other.choice, choice));
  }
}
