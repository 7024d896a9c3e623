/**
 * `explore` visits the reachable states of an instance breadth first, until all are seen, a property is violated, or a limit is reached.
 * `plain-search.ts` is the same search in twenty lines.
 *
 * This file reserves the shared memory (`kernel/search-memory.ts`), runs the search on this thread or on workers (`threads/`), and merges their
 * reports into an {@link Exploration}. Each worker runs the loop of `breadth-first/search.ts`. The loop hands each state to generated code
 * (`kernel/kernel.ts`), which computes the successors and looks them up in the visited table. `properties/property-checks.ts` evaluates the
 * properties. The search records no paths: `paths/find-paths.ts` rebuilds them afterwards.
 *
 * No worker begins a level before all have finished the previous one (`breadth-first/barrier.ts`), so a state is first found at its least
 * depth. A search may rest on guesses: how bodies use their drafts, which values are dead (`dead/`), and which steps are independent
 * (`reduce/`). It checks them as it goes, and starts again with a corrected guess if one is wrong.
 */

import { runWithPatchedBuiltIns } from "../../modelling/model/audit/audit.ts";
import { warnOfUnknownProperties } from "../../modelling/model/chosen-properties.ts";
import { type Instance, internedTypes } from "../../modelling/model/instance.ts";
import type { Progress } from "./breadth-first/progress.ts";
import { mergeSearchReports, type SearchReport, splitEventCounts } from "./breadth-first/report.ts";
import { SearchWorker } from "./breadth-first/search.ts";
import type { SharedSearchOptions } from "./breadth-first/search-options.ts";
import { type SearchSnapshot, takeSnapshot } from "./checkpoints/snapshot.ts";
import { SnapshotSchedule } from "./checkpoints/snapshot-schedule.ts";
import { type DeadValues, reviseDeadValueRules } from "./dead/rules.ts";
import { stateBitLayoutOf } from "./dead/state-map.ts";
import { SPECULATIVE_RUN_MILLISECONDS } from "./dead/watched-call.ts";
import {
  countStates,
  hasNextLevel,
  reserveSearchMemory,
  SearchControlIndex,
  type SearchMemory,
  StopReason,
  searchMemoryBytesUsed,
  stopSearch,
} from "./kernel/search-memory.ts";
import type { ExploreHereOptions, ExploreOptions, ParallelOptions } from "./options.ts";
import { type Interruptible, runToCompletion } from "./paths/interruptible.ts";
import type { Finding } from "./properties/finding.ts";
import type { IndependenceObservations } from "./reduce/stubborn.ts";
import type { IdGroup } from "./reduce/symmetry.ts";
import { RunningSearchMonitor, SEARCH_POLLS_PER_SECOND } from "./search-watch.ts";
import type { ModelError } from "./steps/model-error.ts";
import { TimedOut } from "./steps/within-time.ts";
import { DeadValueHangWatch } from "./threads/dead-value-hang-watch.ts";
import { modelRebuildRecipeOf } from "./threads/model-task.ts";
import { leaseFreshThreads } from "./threads/spare-threads.ts";
import { WorkerGroup } from "./threads/worker-group.ts";

export type { ExploreHereOptions, ExploreOptions, ParallelOptions, Progress };

/** Why a search ended: it saw everything, or the reason it did not. */
export type SearchEndReason =
  "complete" | "violation" | "states" | "depth" | "time" | "memory" | "interrupted" | "fault";

/** Endings that leave nothing to resume. */
const FINISHED: readonly SearchEndReason[] = ["complete", "violation", "fault"];

/** The result of a search, before its traces are rebuilt. */
export interface Exploration {
  readonly ending: SearchEndReason;
  /** Threads that took part. */
  readonly workers: number;
  readonly states: number;
  /** If the search had to begin again, the most states that an earlier attempt reached. */
  readonly earlierStates?: number;
  readonly transitions: number;
  /** The depth of the deepest state that was found. */
  readonly depth: number;
  readonly bytes: number;
  /** The number of steps that each transition took, in the order of `instance.transitions`. */
  readonly fired: readonly number[];
  readonly violations: readonly Finding[];
  readonly witnesses: readonly Finding[];
  /** How many steps showed each event, as `property/event`. */
  readonly events: { readonly [event: string]: number };
  /** For each `atEnd` property, the number of terminal states on which it was evaluated. */
  readonly ends: { readonly [property: string]: number };
  /** How many steps reported each detail. The empty detail marks steps that were not counted. */
  readonly told: { readonly [what: string]: number };
  /** Whether a checked property has compared a node's log or a client's answer with the view of a refinement. */
  readonly hasCompared: boolean;
  readonly fault: ModelError | undefined;
  /** The states seen, for rebuilding traces. */
  readonly memory: SearchMemory;
  /** Set if the search is resumable and a limit or an interrupt stopped it. */
  readonly snapshot: SearchSnapshot | undefined;
  /** The ids that were treated as interchangeable. */
  readonly groups: readonly IdGroup[];
  /** The rules by which dead values were reset, if that reduction was on. They were proved in every expanded state. */
  readonly dead?: DeadValues | undefined;
  /** The dependence between steps that partial-order reduction used, if it was on. */
  readonly order: IndependenceObservations | undefined;
}

/** A search that has ended, and the instance that it searched. */
export interface FinishedSearch {
  readonly instance: Instance;
  readonly exploration: Exploration;
}

const GIBIBYTE = 2 ** 30;
/**
 * The memory limit of a search whose caller sets none. It is modest because the caller may be another program, and a process that has
 * reserved most of the memory cannot start other processes.
 */
export const DEFAULT_SEARCH_MEMORY_BYTES = 4 * GIBIBYTE;
/** The bounds for a worker's heap limit. */
const MIN_HEAP_BYTES = GIBIBYTE / 2;
const MAX_HEAP_BYTES = 4 * GIBIBYTE;

/**
 * Explores synchronously on this thread: for small models and for tests.
 * @throws RangeError if there is no memory, or `order` was observed for other groups
 */
export function explore(instance: Instance, options: ExploreHereOptions = {}): Exploration {
  return runWithPatchedBuiltIns(() => runToCompletion(exploreInterruptibly(instance, options)));
}

/** The form of {@link explore} that yields now and then. */
export function* exploreInterruptibly(
  instance: Instance,
  options: ExploreHereOptions,
): Interruptible<Exploration> {
  const { until = Infinity, isSpent, auditWork, isTrusting } = options;
  let earlierStates = 0;
  for (let attempt = options, patience = SPECULATIVE_RUN_MILLISECONDS; ;) {
    const setting = prepareSearch(instance, attempt, 1);
    const search = new SearchWorker(instance, {
      ...setting,
      worker: 0,
      until,
      isSpent,
      auditWork,
      isTrusting,
    });
    let found: SearchReport;
    try {
      found = mergeSearchReports(instance, [
        yield* search.runInSlices(setting.dead?.rules.length ? patience : Infinity),
      ]);
    } catch (error) {
      if (!(error instanceof TimedOut)) throw error;
      const blamed = new DeadValueHangWatch(instance, setting).blame();
      // If no dead-value rule is to blame for the timeout, the model may just be slow, so the next attempt gets more time.
      patience *= blamed === undefined ? 8 : 1;
      earlierStates = Math.max(earlierStates, countStates(setting.memory));
      if (blamed === undefined) continue;
      found = { ...mergeSearchReports(instance, []), ...blamed };
    }
    if (!mustRestart(setting))
      return withEarlierAttemptStateCount(summarize(instance, setting, found), earlierStates);
    earlierStates = Math.max(earlierStates, countStates(setting.memory));
    attempt = { ...options, ...revisedReductions(instance, setting, found) };
  }
}

/**
 * Explores on a pool of worker threads that each build the model again; this thread only watches.
 * @throws RangeError like {@link explore}, and if `order` is combined with snapshots; Error if a thread dies
 */
export async function exploreParallel(instance: Instance, options: ParallelOptions): Promise<Exploration> {
  for (let attempt = options, earlierStates = 0; ;) {
    const explored = await runSearchAttempt(instance, attempt);
    if ("ending" in explored) return withEarlierAttemptStateCount(explored, earlierStates);
    earlierStates = Math.max(earlierStates, explored.states);
    Object.assign(instance.accessPatterns, explored.accessPatterns);
    // A restart does not resume the snapshot: its states rest on the guess that was wrong, and it may have been overwritten since.
    const { resume: _, ...anew } = options;
    attempt = { ...anew, order: explored.order, dead: explored.dead };
  }
}

/** Notes in an exploration that an earlier attempt has reached so many states. */
export function withEarlierAttemptStateCount(exploration: Exploration, states: number): Exploration {
  return states > (exploration.earlierStates ?? 0) ? { ...exploration, earlierStates: states } : exploration;
}

/** Makes one attempt at a search. If it must restart, the result is a report with what the next attempt needs to know. */
export async function runSearchAttempt(
  instance: Instance,
  options: ParallelOptions,
): Promise<Exploration | (SearchReport & RevisedReductions & Pick<Exploration, "states">)> {
  const { workers, others, snapshots, partition } = options;
  if (options.order !== undefined && (snapshots ?? options.resume) !== undefined)
    throw new RangeError(
      "partial-order reduction may restart the search, so it cannot be combined with snapshots",
    );
  const setting = prepareSearch(instance, options, workers);
  const { limits, memory } = setting;
  const { control } = memory;
  const earlier = options.resume?.(instance, memory, limits.maxBytes);
  const unsettled = earlier?.settled.unsettled ?? [];
  const before =
    earlier === undefined ? [] : [{ ...earlier, settled: { ...earlier.settled, unsettled: [] } }];
  if (control[SearchControlIndex.depth]! >= limits.maxDepth) stopSearch(memory, StopReason.depth);
  const task = modelRebuildRecipeOf(instance, options.reference);
  const heapBytes = Math.min(MAX_HEAP_BYTES, Math.max(MIN_HEAP_BYTES, limits.maxBytes / (2 * workers)));
  const workerGroup = await WorkerGroup.start(task, {
    heapBytes,
    ...setting,
    unsettled,
    others,
    lease: (wanted) => options.spare?.lease(wanted, instance) ?? leaseFreshThreads(wanted),
    canPause: partition?.canPause ?? snapshots !== undefined,
    routers: partition?.routers,
  });
  const uniteReports = (reports: readonly SearchReport[]): SearchReport =>
    mergeSearchReports(instance, [...before, ...reports]);
  const schedule =
    snapshots &&
    new SnapshotSchedule(snapshots, workerGroup, SEARCH_POLLS_PER_SECOND, (found) =>
      mustRestart(setting) ? undefined : takeSnapshot(instance, setting, uniteReports(found)),
    );
  partition?.onStart({
    memory,
    snapshot: () =>
      new Promise((resolve) =>
        workerGroup.pause((found) => {
          if (control[SearchControlIndex.stop] === StopReason.none)
            resolve(takeSnapshot(instance, setting, uniteReports(found)));
        }),
      ),
  });
  const watch = new RunningSearchMonitor(instance, options, {
    setting,
    task,
    workerGroup,
    schedule,
    earlier,
  });
  try {
    const ended = await watch.during(workerGroup.run());
    if (ended === "given up") {
      // The workers may have finished the search and been in their last audit. Their findings are lost with them, so the search counts as
      // stopped by the limit.
      if (["complete", "violation"].includes(endingOf(control)))
        Atomics.store(control, SearchControlIndex.stop, watch.abortReason);
      return summarize(instance, setting, uniteReports([]));
    }
    if ("worker" in ended) {
      stopSearch(memory, StopReason.fault);
      return summarize(instance, setting, { ...uniteReports([]), fault: ended.fault });
    }
    const found = Array.isArray(ended) ? uniteReports(ended) : { ...uniteReports([]), ...ended };
    if (mustRestart(setting))
      return { ...found, ...revisedReductions(instance, setting, found), states: countStates(memory) };
    const isCut = !FINISHED.includes(endingOf(control));
    return summarize(
      instance,
      setting,
      found,
      isCut && snapshots ? takeSnapshot(instance, setting, found) : undefined,
    );
  } finally {
    await watch.end();
    await workerGroup.end(searchMemoryBytesUsed(memory, internedTypes(instance)));
    await schedule?.done();
  }
}

/** Whether the search must start again with what it has learnt. */
function mustRestart({ memory }: SharedSearchOptions): boolean {
  return (
    memory.control[SearchControlIndex.stop] === StopReason.restart ||
    memory.control[SearchControlIndex.refuted] === 1
  );
}

type RevisedReductions = Pick<SharedSearchOptions, "order" | "dead">;

/** The reductions for the next attempt: the dependence that this one has observed, and the dead-value rules as corrected by it. */
function revisedReductions(
  instance: Instance,
  { dead, memory }: SharedSearchOptions,
  { order, refutations = [] }: SearchReport,
): RevisedReductions {
  if (dead === undefined || refutations.length === 0) return { order, dead };
  return {
    order,
    dead: reviseDeadValueRules(dead, refutations, countStates(memory), (rule) =>
      stateBitLayoutOf(instance).familyOf(rule),
    ),
  };
}

function prepareSearch(instance: Instance, options: ExploreOptions, workers: number): SharedSearchOptions {
  const {
    maxStates = Infinity,
    maxDepth = Infinity,
    maxBytes = DEFAULT_SEARCH_MEMORY_BYTES,
    pastViolations = false,
  } = options;
  const properties = options.properties ?? instance.defaultProperties;
  warnOfUnknownProperties(instance, properties);
  const { groups = [], dead, order, disk } = options;
  const onDisk = disk && { ...disk, hasInterned: internedTypes(instance).length > 0 };
  if (order !== undefined && JSON.stringify(order.groups) !== JSON.stringify(groups))
    throw new RangeError("`order` was observed for other interchangeable ids than those of `groups`");
  if (order !== undefined && dead !== undefined)
    throw new RangeError("`order` and `dead` cannot be combined");
  return {
    limits: { maxStates, maxDepth, maxBytes, pastViolations },
    properties,
    memory: reserveSearchMemory({ ...instance, resetsDead: dead !== undefined }, maxBytes, workers, onDisk),
    groups,
    dead,
    order,
  };
}

function summarize(
  instance: Instance,
  { memory, properties, groups, dead, order }: SharedSearchOptions,
  found: SearchReport,
  snapshot?: SearchSnapshot,
): Exploration {
  const { control } = memory;
  const { fault, findings } = found;
  // The search keeps no dead messages, so it misses an action that occurs only for them. If that is known to occur, it counts once.
  const known = control[SearchControlIndex.stop] === StopReason.complete ? dead?.receivers : undefined;
  const fired = found.fired.map((count, action) => (count === 0 && known?.includes(action) ? 1 : count));
  return {
    ending: endingOf(control),
    workers: control[SearchControlIndex.awake]!,
    states: countStates(memory),
    transitions: fired.reduce((sum, count) => sum + count, 0),
    depth: control[SearchControlIndex.depth]! + (hasNextLevel(memory) ? 1 : 0),
    bytes: searchMemoryBytesUsed(memory, internedTypes(instance)),
    fired,
    ...findings,
    ...splitEventCounts(instance, properties, { fired, events: findings.events }),
    fault,
    memory,
    snapshot,
    groups,
    dead,
    order,
  };
}

function endingOf(control: Int32Array): SearchEndReason {
  const [ending] = Object.entries(StopReason).find(([, code]) => code === control[SearchControlIndex.stop])!;
  return ending as SearchEndReason;
}
