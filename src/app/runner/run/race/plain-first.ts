/**
 * For `--reduce all`: races a search without reductions against their preparation and a search with them.
 *
 * The plain search has a head start, so a short one pays nothing. Then the other side gets as much time, and after that both run
 * at once until one has a result. So reductions that save nothing cost about as much as the plain search. Both searches go level
 * by level, so a reduced one that is deeper has done more in the same time, and the plain one gives way for as long as that lasts.
 */

import type { Progress } from "../../../../search/explore/explore.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { releaseMemory } from "../../process/release-memory.ts";
import { SILENT_PROGRESS_DISPLAY } from "../progress.ts";
import type { RunResources } from "../run-context.ts";

/** The processor time that the plain search has alone. Preparing the reductions of a small protocol takes about as long. */
export const UNREDUCED_HEAD_START_SECONDS = 5;
/** A plain search that gives way still works in one of so many time slices, since it may be nearer to a violation. */
export const SLICES_PER_UNREDUCED_TURN = 10;

export interface SearchRaceOptions {
  searchPlainly(resources: RunResources): Promise<Run>;
  /** Prepares the reductions and searches.  @returns `undefined` if none suits the run, or if it is stopped before the search */
  searchReduced(resources: RunResources): Promise<Run | undefined>;
  readonly resources: RunResources;
  /** The memory for both searches together. */
  readonly maxBytes: number;
  /** The processor time since the race began. */
  spentSeconds(): number;
  /** Hears the progress of the search that is ahead. */
  onProgress(progress: Progress): void;
}

/** The result of the search that ends first, unless that has run out of states or memory. Both have ended when it resolves. */
export function raceSearches(options: SearchRaceOptions): Promise<Run> {
  return new Race(options).run();
}

/** One of the two searches. */
interface Side {
  readonly stopped: AbortController;
  /** Set while it searches. */
  progress?: Progress | undefined;
}

class Race {
  readonly #options: SearchRaceOptions;
  readonly #plain: Side = { stopped: new AbortController() };
  readonly #reduced: Side = { stopped: new AbortController() };
  #startReduced = (): void => {};
  #slices = 0;
  /** Whether the reductions are being prepared, or searched with. */
  #isReducedRunning = false;
  /** Whether the preparation has ended without a reduction. */
  #isInVain = false;
  /** The first result that settles the run. */
  #winner: Run | undefined;

  constructor(options: SearchRaceOptions) {
    this.#options = options;
  }

  async run(): Promise<Run> {
    const isDue = new Promise<void>((resolve) => {
      this.#startReduced = resolve;
    });
    const both = [
      this.#searchPlainly().finally(this.#startReduced),
      isDue.then(() => this.#searchReduced()),
    ] as const;
    try {
      const [plain, reduced] = await Promise.all(both);
      const run = this.#winner ?? (reduced === undefined ? plain : this.#further(plain, reduced));
      if (run !== plain || run.failure !== null) return run;
      return { ...run, reductionAdvice: `not reduced: ${this.#whyUnreduced()}` };
    } finally {
      this.#stopBoth();
      await Promise.allSettled(both);
    }
  }

  /** The better of two results that were cut off. A plain search that has made room was not stopped by any limit of its own. */
  #further(plain: Run, reduced: Run): Run {
    const violated = [reduced, plain].find(({ verdict }) => verdict === "violated");
    return violated ?? (plain.depth > reduced.depth && !this.#plain.stopped.signal.aborted ? plain : reduced);
  }

  #whyUnreduced(): string {
    if (this.#isInVain) return "no reduction suits this run";
    return this.#winner
      ? "that would take longer than this search"
      : "the run ended before a reduced search came further";
  }

  async #searchPlainly(): Promise<Run> {
    const own = this.#resourcesOf(this.#plain);
    const isHeld = (): boolean => this.#givesWay && ++this.#slices % SLICES_PER_UNREDUCED_TURN !== 0;
    const run = await this.#options.searchPlainly({ ...own, isHeld });
    this.#finish(this.#plain, run);
    const goesOn = this.#winner === undefined && !this.#options.resources.signal.aborted;
    if (goesOn) await releaseMemory();
    return run;
  }

  async #searchReduced(): Promise<Run | undefined> {
    const resources = this.#resourcesOf(this.#reduced);
    if (resources.signal.aborted) return undefined;
    this.#isReducedRunning = true;
    const run = await this.#options.searchReduced(resources);
    this.#isReducedRunning = false;
    if (run === undefined) this.#isInVain = !resources.signal.aborted;
    else this.#finish(this.#reduced, run);
    return run;
  }

  #resourcesOf(side: Side): RunResources {
    const { resources } = this.#options;
    return {
      ...resources,
      signal: AbortSignal.any([resources.signal, side.stopped.signal]),
      line: { ...SILENT_PROGRESS_DISPLAY.begin(""), show: (progress) => this.#look(side, progress) },
    };
  }

  #look(side: Side, progress: Progress): void {
    const { spentSeconds, maxBytes, onProgress } = this.#options;
    side.progress = progress;
    if (spentSeconds() >= UNREDUCED_HEAD_START_SECONDS) this.#startReduced();
    const [plain, reduced] = [this.#plain.progress, this.#reduced.progress];
    if (plain && reduced && plain.bytes + reduced.bytes > maxBytes) this.#plain.stopped.abort();
    if (side === (this.#isReducedAhead ? this.#reduced : this.#plain)) onProgress(progress);
  }

  /** Whether the plain search should leave the processor to the other side. */
  get #givesWay(): boolean {
    const isMakingUp =
      this.#isReducedRunning && this.#options.spentSeconds() < 2 * UNREDUCED_HEAD_START_SECONDS;
    return isMakingUp || this.#isReducedAhead;
  }

  get #isReducedAhead(): boolean {
    return (this.#reduced.progress?.depth ?? -1) > (this.#plain.progress?.depth ?? -1);
  }

  #finish(side: Side, run: Run): void {
    side.progress = undefined;
    if (side.stopped.signal.aborted || isCutOff(run)) return;
    this.#winner = run;
    this.#stopBoth();
  }

  #stopBoth(): void {
    this.#plain.stopped.abort();
    this.#reduced.stopped.abort();
  }
}

/** Whether a limit has stopped a search that the other one may outlast. Both would stop at the same depth. */
const isCutOff = ({ limit, failure }: Run): boolean =>
  failure === null && limit !== null && limit !== "depth";
