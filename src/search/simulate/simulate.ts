/**
 * `simulate` looks for violations on random runs, or *walks*. This file runs a simulation on one or several threads, and merges their
 * findings. On each thread, `simulation.ts` has fast-check draw the walks (`walk.ts`). A walker (`walker.ts`) holds the current state
 * and offers its steps, a strategy (`strategy.ts`) chooses one, and `property-monitor.ts` checks the properties. `minimize.ts` shrinks
 * the path to a finding.
 *
 * A simulation can show a violation, but never that there is none. Unless it is stopped early, the seed determines which violation is
 * reported, whatever the number of threads.
 */

import { warnOfUnknownProperties } from "../../modelling/model/chosen-properties.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { ModelReference } from "../../modelling/model/load.ts";
import { sumEventCounts } from "../explore/breadth-first/report.ts";
import { WorkerActivity } from "../explore/steps/worker-activity.ts";
import { ModelHangWatch } from "../explore/threads/endless.ts";
import { type ModelRebuildRecipe, modelRebuildRecipeOf } from "../explore/threads/model-task.ts";
import { workerPool } from "../explore/threads/worker-pool.ts";
import { type IdleSimulationThreads, SIMULATION_WORKER_URL } from "./idle-threads.ts";
import {
  newSimulationControlBlock,
  newThreadBuffers,
  SimulationControlIndex,
  SimulationCounterIndex,
  type SimulationSharedBuffers,
} from "./shared.ts";
import type { FoundPath, SimulationModelError, SimulationOptions, SimulationReport } from "./simulation.ts";

export interface ParallelSimulationOptions extends SimulationOptions {
  readonly workers: number;
  readonly reference: ModelReference;
  /** The time limit for one step or property evaluation. Exceeding it is an error in the model. */
  readonly stepSeconds: number;
  /** Supplies a reusable thread if there is one worker. Otherwise each simulation starts its own threads. */
  readonly idleThreads?: IdleSimulationThreads;
  /** Called periodically. */
  readonly onProgress?: (progress: SimulationProgress) => void;
  /** Aborting ends the simulation. The reason `"time"` means the time limit, and any other an interrupt. */
  readonly signal?: AbortSignal;
}

export interface SimulationProgress {
  /** The number of finished runs. */
  readonly runs: number;
  /** The total number of their steps. */
  readonly taken: number;
  /** The length of the longest run. */
  readonly longest: number;
}

/** The result of a simulation. Unless time ran out, the seed alone determines which violation is reported. */
export interface SimulationResult extends SimulationProgress {
  readonly ending: "runs" | "violation" | "time" | "interrupted" | "fault";
  /** The number of checked steps, by transition. */
  readonly fired: readonly number[];
  readonly events: { readonly [event: string]: number };
  readonly violation: FoundPath | undefined;
  readonly witnesses: readonly FoundPath[];
  readonly fault: SimulationModelError | undefined;
}

/** The task of one worker thread. */
export interface SimulationTask extends ModelRebuildRecipe {
  readonly options: SimulationOptions;
  readonly shared: SimulationSharedBuffers;
}

/** Values of {@link SimulationControlIndex.stop}. */
const STOP = { time: 2, interrupted: 3 } as const;
const PROGRESS_MILLISECONDS = 100;
const LOOKS_PER_SECOND = 1000 / PROGRESS_MILLISECONDS;

// The runner and fast-check load on demand, because every model imports the whole engine and does not need them.

/** Simulates on this thread without yielding. */
export async function simulate(instance: Instance, options: SimulationOptions): Promise<SimulationResult> {
  warnOfUnknownProperties(instance, options.properties);
  const { Simulation } = await import("./simulation.ts");
  const shared = { control: newSimulationControlBlock(options.from), ...newThreadBuffers(instance.words) };
  return summarize([new Simulation(instance, options, shared).work()], shared.control, [shared.counts]);
}

/** Simulates on a pool of worker threads that each build the model again; this thread only watches. */
export async function simulateParallel(
  instance: Instance,
  { workers, reference, stepSeconds, idleThreads, onProgress, signal, ...options }: ParallelSimulationOptions,
): Promise<SimulationResult> {
  const control = newSimulationControlBlock(options.from);
  const threads = Array.from({ length: workers }, () => newThreadBuffers(instance.words));
  const counts = threads.map((thread) => thread.counts);
  const pool = await (idleThreads?.take() ?? workerPool({ module: SIMULATION_WORKER_URL, threads: workers }));
  let isAtRest = false;
  const onAbort = (): void => {
    const reason = signal?.reason === "time" ? STOP.time : STOP.interrupted;
    Atomics.compareExchange(control, SimulationControlIndex.stop, 0, reason);
  };
  signal?.addEventListener("abort", onAbort);
  const model = modelRebuildRecipeOf(instance, reference);
  const endless = new ModelHangWatch(instance, model, {
    seconds: stepSeconds,
    looks: stepSeconds * LOOKS_PER_SECOND,
    activities: threads.map(({ activity }) => new WorkerActivity(activity, 0, instance.words)),
    signal,
  });
  const watch = setInterval(() => {
    onProgress?.(progressOf(counts));
    endless.look();
  }, PROGRESS_MILLISECONDS);
  const cut = (fault?: SimulationModelError): SimulationResult => {
    const fired = instance.transitions.map(() => 0);
    return summarize([{ fired, events: {}, violation: undefined, witnesses: [], fault }], control, counts);
  };
  try {
    if (signal?.aborted) onAbort();
    const tasks = threads.map((thread) => {
      const task: SimulationTask = { ...model, options, shared: { control, ...thread } };
      return pool.run(task) as Promise<SimulationReport>;
    });
    const ended = await Promise.race([Promise.all(tasks), endless.outcome]);
    if (ended === "given up") return cut();
    if (!("fault" in ended)) {
      isAtRest = true;
      return summarize(ended, control, counts);
    }
    const { message, blame, step, state } = ended.fault;
    const run = counts[ended.worker]![SimulationCounterIndex.run]!;
    return cut({ message, blame, step, state: instance.root.load(state, instance.address), run });
  } finally {
    clearInterval(watch);
    signal?.removeEventListener("abort", onAbort);
    await endless.end();
    await (isAtRest && idleThreads ? idleThreads.giveBack(pool) : pool.destroy());
  }
}

function progressOf(counts: readonly Float64Array[]): SimulationProgress {
  const sum = (at: number): number => counts.reduce((total, own) => total + own[at]!, 0);
  const longest = Math.max(...counts.map((own) => own[SimulationCounterIndex.longest]!));
  return { runs: sum(SimulationCounterIndex.runs), taken: sum(SimulationCounterIndex.taken), longest };
}

function summarize(
  reports: readonly SimulationReport[],
  control: Int32Array,
  counts: readonly Float64Array[],
): SimulationResult {
  const least = <T extends { readonly run: number }>(all: readonly T[]): T | undefined =>
    all.reduce<T | undefined>(
      (first, one) => (first === undefined || one.run < first.run ? one : first),
      undefined,
    );
  const first = least(reports.flatMap((report) => [report.fault ?? [], report.violation ?? []].flat()));
  const fault = reports.find((report) => report.fault === first)?.fault;
  const violation = reports.find((report) => report.violation === first)?.violation;
  const witnesses = reports.flatMap((report) => report.witnesses);
  return {
    ...progressOf(counts),
    ending: endingOf(control, { fault, violation }),
    fired: reports[0]!.fired.map((_, i) => reports.reduce((total, { fired }) => total + fired[i]!, 0)),
    events: sumEventCounts(reports.map(({ events }) => events)),
    violation,
    witnesses: [...new Set(witnesses.map(({ property }) => property))].map(
      (name) => least(witnesses.filter(({ property }) => property === name))!,
    ),
    fault,
  };
}

function endingOf(
  control: Int32Array,
  { fault, violation }: Pick<SimulationResult, "fault" | "violation">,
): SimulationResult["ending"] {
  if (fault !== undefined) return "fault";
  if (violation !== undefined) return "violation";
  if (control[SimulationControlIndex.stop] === STOP.time) return "time";
  return control[SimulationControlIndex.stop] === STOP.interrupted ? "interrupted" : "runs";
}
