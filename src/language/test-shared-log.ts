/** A log in memory that clients lead in turn, whose operations take their time, fail, and are carried out though nobody hears of it. */

import type { LogEntry, ReplicatedLog } from "./replicated-object.ts";

export class SharedLog {
  readonly #random: () => number;
  readonly #entries: LogEntry[] = [];
  #leader = 0;

  constructor(random: () => number) {
    this.#random = random;
  }

  /** The log as one client reaches it. */
  of(me: number): ReplicatedLog {
    return {
      pull: async () => {
        await this.#while();
        if (this.#isOne(8)) return undefined;
        this.#leader = me;
        const log = [...this.#entries];
        await this.#while();
        return this.#isOne(8) ? undefined : log;
      },
      push: async (entries) => {
        await this.#while();
        if (this.#leader !== me || this.#isOne(8)) return undefined;
        const placeOf = (sought: LogEntry): number =>
          this.#entries.findIndex(
            ({ client, number }) => client === sought.client && number === sought.number,
          );
        this.#entries.push(...entries.filter((entry) => placeOf(entry) < 0));
        const log = this.#entries.slice(0, placeOf(entries.at(-1)!) + 1);
        await this.#while();
        return this.#isOne(8) ? undefined : log;
      },
    };
  }

  /** Mostly short, at times long enough for others to do a good deal. */
  async #while(): Promise<void> {
    for (let left = this.#isOne(8) ? 40 : 2; left > 0; left--) await undefined;
  }

  #isOne(of: number): boolean {
    return this.#random() * of < 1;
  }
}

/** Numbers in 0..1; the same for the same seed (Park and Miller 1988). */
export function lehmer(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48271) % (2 ** 31 - 1);
    return state / (2 ** 31 - 1);
  };
}
