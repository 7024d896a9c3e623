/** Compares the names that a harness fires with the timers that its library sets, over a whole search. */

import type { FiredAndSetTimerNames } from "../hosts/host.ts";

export class TimerNameTracker {
  readonly #fired = new Set<string>();
  readonly #set = new Set<string>();

  has({ fired, set }: FiredAndSetTimerNames): boolean {
    return fired.every((name) => this.#fired.has(name)) && set.every((timer) => this.#set.has(timer));
  }

  add({ fired, set }: FiredAndSetTimerNames): void {
    for (const name of fired) this.#fired.add(name);
    for (const timer of set) this.#set.add(timer);
  }

  /** A reason why the search is vacuous for each name that matches no timer. */
  unmatched(): string[] {
    const timers = [...this.#set].sort();
    const places = timers.flatMap((timer) => timer.split(" in "));
    const advice = "Write one of these functions, with or without its line";
    const known = timers.length === 0 ? "they set none" : `they set ${timers.join(", ")}. ${advice}`;
    return [...this.#fired]
      .filter((name) => !places.some((place) => matches(name, place)))
      .sort()
      .map(
        (name) => `the harness fires ${name}, which matches no timer of the nodes at these bounds: ${known}`,
      );
  }
}

/** A name may leave out the line of a place, and what comes before a dot. */
const matches = (name: string, place: string): boolean =>
  [place, place.replace(/:\d+$/, "")].some((text) => `.${text}`.endsWith(`.${name}`));
