/** Guesses the cost of a search from those of smaller ones. */

import type { Axis, Choice } from "./axes.ts";

export interface Cost {
  readonly states: number;
  readonly seconds: number;
}

/** By how much the states are taken to grow along an axis that has not been measured. */
const UNKNOWN_FACTOR = 5;
/** A search of few states takes mostly the time to start, which does not grow. */
const MAX_SECONDS_PER_STATE = 0.001;

export class Growth {
  readonly #axes: readonly Axis[];
  readonly #measured = new Map<string, { readonly states: number; readonly isVacuous: boolean }>();
  /** The latest factor by which a step along an axis has multiplied the states, by each of its {@link #keysOf}. */
  readonly #factors = new Map<string, number>();

  constructor(axes: readonly Axis[]) {
    this.#axes = axes;
  }

  /** Learns from a complete search.  @returns whether its states differ from those of all choices one step smaller */
  measure(choice: Choice, states: number, isVacuous: boolean): boolean {
    this.#measured.set(choice.join(), { states, isVacuous });
    const below = choice.map((value, i) => this.#measured.get(choice.with(i, value - 1).join()));
    for (const [i, smaller] of below.entries()) {
      // Where nothing happens, no step seems to cost anything.
      if (!smaller?.states || (smaller.isVacuous && isVacuous)) continue;
      for (const key of this.#keysOf(choice, i)) this.#factors.set(key, states / smaller.states);
    }
    return below.every((smaller) => smaller?.states !== states);
  }

  /** The cost of `choice`, if it costs `smaller` with one less on an axis. */
  guess(choice: Choice, axis: number, smaller: Cost): Cost {
    const known = this.#keysOf(choice, axis).map((key) => this.#factors.get(key));
    const factor = known.find((one) => one !== undefined) ?? UNKNOWN_FACTOR;
    const seconds = Math.min(smaller.seconds, smaller.states * MAX_SECONDS_PER_STATE);
    return { states: factor * smaller.states, seconds: factor * seconds };
  }

  /** Descriptions of the step that leads to a choice, the closest first. */
  #keysOf(choice: Choice, axis: number): string[] {
    const sizes = choice.filter((_, i) => this.#axes[i]!.kind === "size");
    return [`${axis} ${choice[axis]} ${sizes}`, `${axis} ${choice[axis]}`, `${axis}`];
  }
}
