/** What the stages of one run share: its plan, its settings, its part of the machine, and its clock. */

import type { CoordinatorOptions } from "../../../search/distribute/coordinator.ts";
import type { Exploration, Progress } from "../../../search/explore/explore.ts";
import { BRIEF_SEARCH_SECONDS } from "../../../search/explore/explore-briefly.ts";
import type { Interruptible } from "../../../search/explore/paths/interruptible.ts";
import { runUntilAborted } from "../../../search/explore/paths/interruptible.ts";
import type { IdGroup } from "../../../search/explore/reduce/symmetry.ts";
import type { SpareThreads } from "../../../search/explore/threads/spare-threads.ts";
import type { Circumstances } from "../../../verdicts/judge/blank-run.ts";
import type { RunCheckpoints } from "../checkpoints/checkpoints.ts";
import { StateSpillFile } from "../files/disk-file.ts";
import type { RunPlan } from "../plan/plan-model.ts";
import type { CheckSettings } from "../plan/settings.ts";
import type { RunDeadlineTimer } from "./clock.ts";
import { delayAbort, startDeadlineTimer, startTraceBuildingTimer } from "./clock.ts";
import { finishInTimeSlices } from "./in-slices.ts";
import type { ProgressLine } from "./progress.ts";

export interface RunSettings extends Pick<CheckSettings, "workers" | "limits" | "stepSeconds" | "isFresh"> {
  /** Whether a very short search may do without workers; by default it may. */
  readonly canBeBrief?: boolean;
  /** Whether the limit of depth only ends a search for violations, so that the run claims nothing about the runs up to it. */
  readonly seeksViolations?: boolean;
  readonly checkpoints?: RunCheckpoints | undefined;
  readonly machines?: DistributedSearchRunner;
}

/** Searches on several machines, in place of this one's threads. */
export type DistributedSearchRunner = (
  options: Omit<CoordinatorOptions, "link" | "partitions"> & { readonly groups: readonly IdGroup[] },
) => Promise<Exploration>;

/** The part of the machine that the scheduler gives to a run. */
export interface RunResources {
  /** Aborted by an interrupt. */
  readonly signal: AbortSignal;
  /** Resolves when the workers after the first may start. Without it they start at once. */
  readonly others: Promise<void> | undefined;
  /** The run's share of the memory. A run that exhausts its share is repeated alone. */
  readonly maxBytes: number;
  readonly line: ProgressLine;
  /**
   * A search on this machine's threads calls this now and then. While it returns `true`, the workers wait and leave their cores to
   * another search.
   */
  readonly isHeld?: () => boolean;
  /** Threads that earlier runs have left. */
  readonly spare?: SpareThreads;
}

/** The resources of a run that has the machine to itself. */
export function wholeMachineResources(signal: AbortSignal, line: ProgressLine): RunResources {
  return { signal, others: undefined, maxBytes: Infinity, line };
}

export class RunContext {
  readonly plan: RunPlan;
  readonly settings: RunSettings;
  readonly resources: RunResources;
  /** Aborted by the time limit or an interrupt. */
  readonly ending: AbortSignal;
  readonly disk: StateSpillFile | undefined;
  /** How far the search has come, for the result of a run that breaks. */
  progress: Progress | undefined;
  readonly #start = performance.now();
  readonly #clock: RunDeadlineTimer;
  #grace: AbortSignal | undefined;

  /** @throws UsageError if the file for `--disk` cannot be made */
  constructor(plan: RunPlan, settings: RunSettings, resources: RunResources) {
    this.plan = plan;
    this.settings = settings;
    this.resources = resources;
    this.disk = settings.limits.disk && new StateSpillFile(settings.limits.disk);
    this.#clock = startDeadlineTimer(settings.limits);
    this.ending = AbortSignal.any([resources.signal, this.#clock.signal]);
  }

  get seconds(): number {
    return (performance.now() - this.#start) / 1000;
  }

  /** When the time limit is reached, on the clock of `performance.now()`. */
  get deadline(): number {
    return this.#start + 1000 * (this.settings.limits.maxSeconds ?? Infinity);
  }

  /**
   * The signal that ends the building of traces. It is aborted a moment after {@link ending}, and no sooner than a moment after its
   * first use, so that a run which has reached its limit still gets most of its traces.
   */
  get grace(): AbortSignal {
    this.#grace ??= delayAbort(this.ending);
    return this.#grace;
  }

  /** Whether there is time for a brief search, which blocks this thread, so that no timer or signal can end it early. */
  get hasTimeForBriefSearch(): boolean {
    return (this.settings.limits.maxSeconds ?? Infinity) >= BRIEF_SEARCH_SECONDS && !this.ending.aborted;
  }

  /** Does interruptible work, and breaks it off once `signal` is aborted, unless the model is in hand. */
  finish<T>(work: Interruptible<T>, signal: AbortSignal): Promise<T> {
    if (this.plan.reference !== undefined) return runUntilAborted(work, signal);
    return finishInTimeSlices(work, this.settings.limits, () => this.seconds);
  }

  /** Builds the traces of a search. If it has found a violation, they get much longer than {@link grace} after the time limit. */
  async finishTraces<T>(work: Interruptible<T>, { violations }: Exploration): Promise<T> {
    // The coordinator of several machines stops fetching paths when the grace is over.
    if (violations.length === 0 || this.settings.machines !== undefined) return this.finish(work, this.grace);
    const clock = startTraceBuildingTimer([this.ending, this.resources.signal], this.settings.limits);
    return this.finish(work, clock.signal).finally(clock.stop);
  }

  showProgress(progress: Progress): void {
    this.progress = progress;
    this.resources.line.show(progress, this.seconds);
  }

  /** What a result says about how its run was made. */
  circumstances(workers = this.settings.workers): Circumstances {
    const { target, repeat, properties } = this.plan;
    return { target, repeat, properties, workers, seconds: this.seconds };
  }

  close(): void {
    this.#clock.stop();
    this.disk?.close();
  }
}
