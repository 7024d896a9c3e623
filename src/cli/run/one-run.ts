/** One planned run: searched, within its time limit and until interrupted, and judged. */

import { setTimeout as wait } from "node:timers/promises";
import type { CoordinatorOptions } from "../../distribute/coordinator.ts";
import {
  type Exploration,
  type ExploreOptions,
  exploreParallel,
  type Progress,
} from "../../explore/explore.ts";
import {
  BRIEF_SECONDS,
  type BriefExploration,
  exploreBriefly,
  exploreKeeping,
} from "../../explore/explore-briefly.ts";
import { finishUnless } from "../../explore/paths/breakable.ts";
import { findSymmetry, NoSymmetry } from "../../explore/reduce/interchangeable.ts";
import type { IdGroup } from "../../explore/reduce/symmetry.ts";
import { isProgram } from "../../model/packed-steps.ts";
import { type Circumstances, withTheorem } from "../../verdict/blank-run.ts";
import { brokenRun, unbegunRun } from "../../verdict/broken-run.ts";
import { judging } from "../../verdict/judge.ts";
import { bareFailure, type Limit, type Run } from "../../verdict/run.ts";
import { DiskFile } from "../files/disk-file.ts";
import type { CheckOptions } from "../options/check-options.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { UsageError } from "../process/usage-error.ts";
import type { RunCheckpoints } from "./checkpoints.ts";
import { startClock, withGrace } from "./clock.ts";
import type { Turn } from "./side-by-side.ts";

interface SearchOptions extends Pick<CheckOptions, "workers" | "limits" | "stepSeconds"> {
  /** Whether this thread may do it, if that takes next to no time: some want to have several workers. */
  readonly canBeBrief?: boolean;
  readonly shared?: SharedSearch;
}

/** Searches on several machines, in place of this one's threads. */
export type SharedSearch = (
  options: Omit<CoordinatorOptions, "link" | "partitions"> & { readonly groups: readonly IdGroup[] },
) => Promise<Exploration>;

/** Each worker fills the tables of a program's steps for itself, which is most of a short search: so one begins alone. */
const ALONE_MILLISECONDS = 1000;

/** What breaks is the run's failure.  @throws UsageError if the run cannot go on from its checkpoint. */
export async function carryOut(
  plan: PlannedRun,
  { workers, limits, stepSeconds, canBeBrief = true, shared }: SearchOptions,
  { signal, others, maxBytes, line, spare }: Turn,
  checkpoints?: RunCheckpoints,
): Promise<Run> {
  const { instance, reference, properties, groups, order } = plan;
  const disk = limits.disk && new DiskFile(limits.disk);
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const clock = startClock(limits);
  const ending = AbortSignal.any([signal, clock.signal]);
  let seen: Progress | undefined;
  let circumstances: Circumstances | undefined;
  const searched = (): Circumstances => {
    const { target, repeat } = plan;
    circumstances ??= { target, repeat, properties, workers, seconds: elapsed() };
    return circumstances;
  };
  let run: Run;
  try {
    const options: ExploreOptions = {
      properties,
      groups,
      order,
      maxBytes: Math.min(limits.maxBytes, maxBytes),
      ...(limits.maxStates !== undefined && { maxStates: limits.maxStates }),
      ...(limits.maxDepth !== undefined && { maxDepth: limits.maxDepth }),
      pastViolations: limits.pastViolations ?? false,
    };
    // A moment may be longer than the time there is.
    const hasTime = (limits.maxSeconds ?? Infinity) >= BRIEF_SECONDS && !ending.aborted;
    const keeping = hasTime ? exploreKeeping(instance) : undefined;
    if (keeping !== undefined) return await judged(keeping, searched(), withGrace(ending));
    const found = plan.canReduce && checkpoints === undefined ? symmetryOf(plan) : groups;
    const canWait = limits.maxSeconds === undefined && checkpoints === undefined;
    // Where there are checkpoints, it only finds out what bodies do.
    const brief =
      canBeBrief && hasTime ? exploreBriefly(instance, { ...options, groups: found }, canWait) : undefined;
    if (brief !== undefined && checkpoints === undefined) {
      const told = { ...searched(), workers: 1 };
      return withTheorem(await judged(brief, told, withGrace(ending)), instance, properties);
    }
    const beginsAlone = canBeBrief && isProgram(instance);
    const aloneFor = Math.max(0, ALONE_MILLISECONDS - 1000 * elapsed());
    const onProgress = (progress: Progress): void => {
      seen = progress;
      line.show(progress, elapsed());
    };
    // A shared search fetches its paths itself, and the traces must give up when it does.
    const patience = shared && withGrace(ending);
    const search = (groups: readonly IdGroup[]): Promise<Exploration> =>
      shared?.({ ...options, groups, signal: ending, patience: patience!, onProgress }) ??
      exploreParallel(instance, {
        ...options,
        groups,
        ...{ workers, reference, stepSeconds, disk },
        others: beginsAlone ? Promise.all([others, wait(aloneFor, null, { ref: false })]) : others,
        // A model file may keep something of one run in its variables.
        spare: isProgram(instance) || plan.file === undefined ? spare : undefined,
        ...checkpoints?.options,
        signal: ending,
        onProgress,
      });
    let exploration = await search(found);
    // What nobody asked for must not be what a run fails by.
    if (exploration.fault !== undefined && found !== groups) exploration = await search(groups);
    const told = { ...searched(), workers: exploration.workers };
    run = await judged({ instance, exploration }, told, patience ?? withGrace(ending));
    const problems = [disk?.failureOf(exploration.memory), await checkpoints?.conclude(exploration)];
    const message = problems.filter((problem) => problem !== undefined).join("; ");
    if (message !== "") run = { ...run, failure: run.failure ?? bareFailure(message) };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const message = `the search broke off: ${error instanceof Error ? error.message : String(error)}`;
    run = brokenRun(instance, message, seen, searched());
  } finally {
    clock.stop();
    disk?.close();
  }
  return withTheorem(run, instance, properties);
}

/** The ids that a search may take for interchangeable, if there are any. */
function symmetryOf({ instance, properties }: PlannedRun): readonly IdGroup[] {
  try {
    return findSymmetry(instance, properties);
  } catch (error) {
    if (error instanceof NoSymmetry) return [];
    throw error;
  }
}

/** The answer of a search, as far as there is time for the ways to what it found. */
function judged(
  { instance, exploration }: BriefExploration,
  circumstances: Circumstances,
  patience: AbortSignal,
): Promise<Run> {
  return finishUnless(judging(instance, exploration, circumstances), patience);
}

/** A planned run that cannot begin any more. */
export function notBegun(
  { instance, target, repeat, properties }: PlannedRun,
  limit: Limit,
  workers: number,
): Run {
  return unbegunRun(instance, limit, { target, repeat, properties, workers, seconds: 0 });
}
