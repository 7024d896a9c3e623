/** Shares out a sweep's time among surveys, random runs and checks for the table. The frontier's searches get the rest. */

/** Surveys get this part before the rest is shared out, and less if a library has few features. */
const [SURVEY_PART, MANY_SWITCHES] = [0.5, 8];
/** The part for random runs, which find more in a library. */
const RANDOM_PARTS = { library: 0.5, model: 0.25 };
/** The part for checks of what scouts have finished. Most of it waits for the end, since a violation makes the table needless. */
const [CHECKED_PART, EARLY_CHECKED_PART] = [0.2, 0.05];
/** Random runs and surveys begin when the least choices have had their time. */
const DELAY_SECONDS = 3;

type Use = "surveys" | "random" | "checks";

export class Shares {
  readonly #workers: number;
  readonly #randomPart: number;
  readonly #now: () => number;
  /** The seconds of all workers together. */
  readonly #used = { surveys: 0, random: 0, checks: 0 };
  #excludedSeconds = 0;
  #borrowedSeconds = 0;

  /** @param now the seconds since the sweep began */
  constructor(workers: number, target: keyof typeof RANDOM_PARTS, now: () => number) {
    this.#workers = workers;
    this.#randomPart = RANDOM_PARTS[target];
    this.#now = now;
  }

  /** @param switches counts the features of the library, which may take long */
  isSurveyDue(switches: () => number): boolean {
    const seconds = this.#shared - this.#workers * DELAY_SECONDS;
    return (
      seconds > 0 && this.#used.surveys < SURVEY_PART * Math.min(1, switches() / MANY_SWITCHES) * seconds
    );
  }

  get isRandomDue(): boolean {
    return this.#used.random < this.#randomPart * (this.#rest - this.#workers * DELAY_SECONDS);
  }

  /** The time that is saved up for checks, now or after some more seconds. */
  savedForChecks(later = 0): number {
    return CHECKED_PART * (this.#rest + this.#workers * later) - this.#used.checks;
  }

  /** Whether a check of so many seconds should begin. Its time must be saved up, unless it would then be too late. */
  isCheckDue(
    seconds: number,
    { left, isFirst }: { readonly left: number; readonly isFirst: boolean },
  ): boolean {
    const isNearEnd = this.#workers * left <= 2 * this.savedForChecks(left);
    const part = isFirst || isNearEnd ? CHECKED_PART : EARLY_CHECKED_PART;
    return seconds <= part * this.#rest - this.#used.checks || 2 * seconds >= left;
  }

  /** Adds time that threads of other machines have given. */
  borrow(seconds: number): void {
    this.#borrowedSeconds += seconds;
  }

  charge(use: Use, seconds: number): void {
    this.#used[use] += seconds;
  }

  /** Charges a guess while some work is under way, and its real time afterwards. */
  async during<T>(use: Use, guess: number, work: () => Promise<T>): Promise<T> {
    const start = this.#now();
    this.charge(use, guess);
    const result = await work();
    const beyond = this.#now() - start - guess;
    // Random runs end early at a fault of the model, and more of them would not help.
    this.charge(use, use === "random" ? Math.max(0, beyond) : beyond);
    return result;
  }

  /** Runs code whose time is not shared out. */
  excluding<T>(code: () => T): T {
    const start = this.#now();
    try {
      return code();
    } finally {
      this.#excludedSeconds += this.#now() - start;
    }
  }

  get #shared(): number {
    return this.#workers * (this.#now() - this.#excludedSeconds) + this.#borrowedSeconds;
  }

  get #rest(): number {
    return this.#shared - this.#used.surveys;
  }
}
