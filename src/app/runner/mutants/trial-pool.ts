/**
 * Shares the trials of mutants among threads. Each search has one thread, since most end within a second.
 *
 * A thread gets a small batch of trials, which are built just before, and ends with it. So memory does not grow with the number of
 * mutants, although a thread can never unload a module.
 */

import { rmSync } from "node:fs";
import { runTaskInThread } from "../process/task-thread.ts";
import type { MutantTrial, MutantTrialLimits, MutantTrialResult } from "./trial.ts";

/** Builds a trial. The bundle of a script is removed after the trial. */
export type MutantTrialFactory = () => Promise<MutantTrial>;

/** Runs trials, and shows their progress as so many of `what`. */
export type MutantTrialRunner = (
  trials: readonly MutantTrialFactory[],
  what: string,
) => ReturnType<typeof runMutantTrials>;

export interface MutantTrialTask {
  readonly trials: readonly MutantTrial[];
  readonly limits: MutantTrialLimits;
}

/** A thread has started, or has the result of its next trial. */
export interface MutantTrialReply {
  readonly result?: MutantTrialResult;
}

export interface MutantTrialPoolOptions extends MutantTrialLimits {
  readonly workers: number;
  /** Its abort ends the threads at once. */
  readonly signal: AbortSignal;
  onProgress(done: number): void;
}

/** A trial stops an endless step by itself, and on a busy machine it waits longer for that. */
const SPARE_SECONDS = 20;

/** Far more than a trial takes, and little enough for many threads to reserve. */
const MAX_BYTES_PER_WORKER = 2 ** 30;

/** Starting a thread costs about as much as a few quick trials. */
const MAX_BATCH = 24;

/** The result of each trial; `undefined` for those that the signal has cut off. */
export async function runMutantTrials(
  planned: readonly MutantTrialFactory[],
  { workers, signal, onProgress, maxBytes, stepSeconds }: MutantTrialPoolOptions,
): Promise<(MutantTrialResult | undefined)[]> {
  const threads = Math.min(workers, planned.length);
  const limits = { maxBytes: Math.min(maxBytes, workers * MAX_BYTES_PER_WORKER) / threads, stepSeconds };
  const results = new Map<number, MutantTrialResult>();
  let taken = 0;
  const work = async (): Promise<void> => {
    while (!signal.aborted && taken < planned.length) {
      let next = taken;
      // Batches shrink towards the end, so that the threads finish together.
      taken += Math.min(MAX_BATCH, Math.ceil((planned.length - taken) / (2 * threads - 1)));
      const trials: MutantTrial[] = [];
      for (const build of planned.slice(next, taken)) if (!signal.aborted) trials.push(await build());
      await runBatch({ trials, limits }, signal, (result) => onProgress(results.set(next++, result).size));
      for (const { variant } of trials) if ("module" in variant) rmSync(new URL(variant.module));
    }
  };
  await Promise.all(Array.from({ length: threads }, work));
  return planned.map((_, trial) => results.get(trial));
}

/** @param onResult gets the results in the order of the trials */
async function runBatch(
  { trials, limits }: MutantTrialTask,
  signal: AbortSignal,
  onResult: (result: MutantTrialResult) => void,
): Promise<void> {
  let done = 0;
  while (!signal.aborted && done < trials.length) {
    const ended = new AbortController();
    const hear = ({ result }: MutantTrialReply): void => {
      if (result === undefined || ended.signal.aborted) return;
      done++;
      onResult(result);
    };
    const script = new URL("./trial-worker.js", import.meta.url);
    const task: MutantTrialTask = { trials: trials.slice(done), limits };
    const cancel = AbortSignal.any([signal, ended.signal]);
    const { replies, fault } = await runTaskInThread(script, task, {
      hear,
      cancel,
      spareSeconds: SPARE_SECONDS,
    });
    if (fault !== undefined && replies.length === 0) throw new Error(fault);
    // The mutant has ended its thread, by using up the memory for instance.
    if (fault !== undefined && done < trials.length)
      hear({ result: { kind: "passed", cutOff: trials[done]!.searches.map((_, search) => ({ search })) } });
    ended.abort();
  }
}
