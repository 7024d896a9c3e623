/** The barrier at which the workers of a search meet and decide how to continue. */

import { growVisitedTableShare } from "../kernel/grow-table.ts";
import type { PartitionRouter } from "../kernel/partition-router.ts";
import {
  MAX_SEARCH_DEPTH,
  SearchControlIndex,
  type SearchMemory,
  StopReason,
  searchMemoryBytesUsed,
  stopSearch,
} from "../kernel/search-memory.ts";
import { DiskSpiller } from "../kernel/spill.ts";
import {
  advanceVisitedTableSize,
  canGrowVisitedTable,
  isAnyHashTableCrowded,
  isTableCrowded,
} from "../kernel/table-capacity.ts";
import { growTupleSlots, isTupleDictionaryCrowded } from "../kernel/tuple-dictionary.ts";
import { CACHE_LINE_WORDS } from "../steps/words.ts";
import type { WorkerActivity } from "../steps/worker-activity.ts";
import type { SearchLimits } from "./limits.ts";

export interface BarrierOptions {
  readonly memory: SearchMemory;
  /** The index of this worker. */
  readonly worker: number;
  readonly limits: SearchLimits;
  /** Waiting successors are dropped once the reason to stop is at least this `StopReason`. */
  readonly dropsFrom: number;
  readonly activity: WorkerActivity;
  /** Set in a distributed search, where the coordinator says when a level and the search are over. */
  readonly router?: PartitionRouter | undefined;
}

/** How long a worker sleeps when all its parcels for another worker are in flight. */
const ROOM_MILLISECONDS = 0.1;
/** The timeout after which a waiting worker checks its condition again. */
const PATIENCE_MILLISECONDS = 1000;

/** Makes the workers of a search sleep after their current batch, or lets them go on. */
export function setWorkersPaused({ control }: SearchMemory, isHeld: boolean): void {
  Atomics.store(control, SearchControlIndex.held, Number(isHeld));
  if (!isHeld) Atomics.notify(control, SearchControlIndex.held);
}

/** One worker's side of the barrier. */
export class Barrier {
  readonly #options: BarrierOptions;
  readonly #spill: DiskSpiller | undefined;

  constructor(options: BarrierOptions) {
    this.#options = options;
    const { memory } = options;
    this.#spill = memory.disk && new DiskSpiller(memory, memory.disk);
  }

  /** Whether the workers have to meet before this one looks up another batch. */
  get isDue(): boolean {
    const { memory, limits } = this.#options;
    return isAnyHashTableCrowded(memory) || this.#spill?.isDue(limits.maxStates) === true;
  }

  /**
   * Waits for all workers. The last to arrive decides what they do next: spill, grow the table, begin the next level,
   * pause, finish, or continue with what is left of this level.
   * @param isBusy whether this worker arrives in the middle of a block.
   * @returns whether all successors of the started blocks have been looked up, except for blocks that a stop
   * interrupted.
   */
  wait(isBusy: boolean): boolean {
    const { memory } = this.#options;
    const { control } = memory;
    if (control[SearchControlIndex.finished] === 1) return false;
    if (isBusy) Atomics.store(control, SearchControlIndex.busy, 1);
    this.#meet(() => this.#decide());
    if (this.#spill?.isUnderWay) {
      this.#takePartIn(this.#spill);
      return false;
    }
    if (control[SearchControlIndex.growing] === 0) return control[SearchControlIndex.settled] === 1;
    for (const share of this.#sharesServed()) growVisitedTableShare(memory, share);
    this.#meet(() => {
      advanceVisitedTableSize(memory);
      control[SearchControlIndex.growing] = 0;
    });
    return false;
  }

  #takePartIn(spill: DiskSpiller): void {
    const { memory, worker, dropsFrom, activity } = this.#options;
    const isGivenUp = (): boolean => Atomics.load(memory.control, SearchControlIndex.stop) >= dropsFrom;
    // A long pass over the file must not look like a step that never ends.
    activity.suspend();
    spill.markDuplicates(worker, isGivenUp);
    activity.resume();
    this.#meet(() => {
      if (!isGivenUp()) spill.store();
      spill.isUnderWay = false;
    });
  }

  /**
   * Waits for all workers, so that the dictionaries grow. Others may fill them again before this one wakes up; then it asks again.
   * @returns `false` only if the search has stopped, since the caller then drops its states.
   */
  makeRoom(): boolean {
    const { memory, dropsFrom } = this.#options;
    this.wait(true);
    return Atomics.load(memory.control, SearchControlIndex.stop) < dropsFrom;
  }

  /** Waits until this worker is admitted to the search. */
  join(): void {
    const { memory, worker } = this.#options;
    const { control } = memory;
    while (worker >= Atomics.load(control, SearchControlIndex.awake))
      Atomics.wait(control, SearchControlIndex.awake, 1, PATIENCE_MILLISECONDS);
  }

  /** Admits the other workers, once they have all loaded the model. */
  admitOthers(): void {
    const { control, workers } = this.#options.memory;
    if (control[SearchControlIndex.awake] === workers || control[SearchControlIndex.loaded]! < workers)
      return;
    // They would look up a batch before they notice that there is no room for it.
    if (this.isDue) return;
    Atomics.store(control, SearchControlIndex.awake, workers);
    Atomics.notify(control, SearchControlIndex.awake);
  }

  /** The shares of the table that this worker serves: its own, and those of workers that are not admitted yet. */
  #sharesServed(): number[] {
    const { memory, worker } = this.#options;
    const all = Array.from({ length: memory.workers }, (_, share) => share);
    return all.filter((share) => share === worker || share >= memory.control[SearchControlIndex.awake]!);
  }

  /** Sleeps while the search is held. */
  waitWhileHeld(): void {
    const { memory, activity } = this.#options;
    const { control } = memory;
    if (control[SearchControlIndex.held] === 0) return;
    activity.suspend();
    while (
      Atomics.load(control, SearchControlIndex.held) === 1 &&
      Atomics.load(control, SearchControlIndex.stop) === StopReason.none
    )
      Atomics.wait(control, SearchControlIndex.held, 1, PATIENCE_MILLISECONDS);
    activity.resume();
  }

  /** Waits briefly for another worker to process the parcels sent to it. */
  waitForRoom(): void {
    const { memory, activity } = this.#options;
    this.waitWhileHeld();
    // A worker at the barrier processes no parcels until all have arrived.
    if (Atomics.load(memory.control, SearchControlIndex.arrived) > 0) {
      this.wait(true);
      return;
    }
    activity.suspend();
    Atomics.wait(memory.control, SearchControlIndex.arrived, 0, ROOM_MILLISECONDS);
    activity.resume();
  }

  /** After a decision to pause, waits until the main thread has taken its snapshot. */
  pause(): void {
    const { control } = this.#options.memory;
    this.#meet(() => {
      while (Atomics.load(control, SearchControlIndex.pause) === 1)
        Atomics.wait(control, SearchControlIndex.pause, 1, PATIENCE_MILLISECONDS);
      control[SearchControlIndex.paused] = 0;
    });
  }

  /** Waits for all workers. The last to arrive runs `alone` before any continues. */
  #meet(alone: () => void): void {
    const { memory, activity } = this.#options;
    const { control } = memory;
    const generation = Atomics.load(control, SearchControlIndex.generation);
    activity.suspend();
    if (Atomics.add(control, SearchControlIndex.arrived, 1) + 1 < control[SearchControlIndex.awake]!) {
      while (Atomics.load(control, SearchControlIndex.generation) === generation) {
        Atomics.wait(control, SearchControlIndex.generation, generation, PATIENCE_MILLISECONDS);
      }
    } else {
      alone();
      Atomics.store(control, SearchControlIndex.arrived, 0);
      Atomics.add(control, SearchControlIndex.generation, 1);
      Atomics.notify(control, SearchControlIndex.generation);
    }
    activity.resume();
  }

  /** Decides what all workers do next. It runs while the others wait. */
  #decide(): void {
    const { memory, dropsFrom, limits } = this.#options;
    const { control } = memory;
    const isBusy = Atomics.exchange(control, SearchControlIndex.busy, 0) === 1;
    control[SearchControlIndex.settled] = 0;
    if (control[SearchControlIndex.stop]! < dropsFrom) this.#growDictionaries();
    const drops = control[SearchControlIndex.stop]! >= dropsFrom;
    const isQuiet = !isBusy && !this.#isMailLeft();
    const spill = this.#spill;
    if (spill) {
      // This also ends a spill that a worker left with an error.
      spill.isUnderWay = !drops && (isQuiet ? spill.pending > 0 : spill.isDue(limits.maxStates));
      if (spill.isUnderWay) return;
    }
    if (!drops && isTableCrowded(memory)) {
      if (canGrowVisitedTable(memory, limits.maxBytes)) {
        control[SearchControlIndex.growing] = 1;
        return;
      }
      stopSearch(memory, StopReason.memory);
    } else if (!drops) {
      if (!isQuiet) return;
      this.#settle();
    }
    if (control[SearchControlIndex.stop] !== StopReason.none)
      Atomics.store(control, SearchControlIndex.finished, 1);
  }

  #growDictionaries(): void {
    const { memory, limits } = this.#options;
    for (const store of memory.tuples)
      if (
        isTupleDictionaryCrowded(store) &&
        !growTupleSlots(store, limits.maxBytes - searchMemoryBytesUsed(memory))
      )
        stopSearch(memory, StopReason.memory);
  }

  /** Call this when no successor waits to be looked up. The workers then pause, or begin the next level. */
  #settle(): void {
    const { memory, router } = this.#options;
    const { control } = memory;
    control[SearchControlIndex.settled] = 1;
    if (control[SearchControlIndex.stop] !== StopReason.none) return;
    if (control[SearchControlIndex.pause] === 1) control[SearchControlIndex.paused] = 1;
    else if (router?.mayAdvance() ?? true) this.#nextLevel();
  }

  #isMailLeft(): boolean {
    const { posted } = this.#options.memory;
    for (let at = 0; at < posted.length; at += CACHE_LINE_WORDS) if (posted[at] !== 0) return true;
    return false;
  }

  #nextLevel(): void {
    const { memory, limits, router } = this.#options;
    const { control, levels } = memory;
    const start = control[SearchControlIndex.levelEnd]!;
    const end = control[SearchControlIndex.blocks]!;
    control[SearchControlIndex.taken] = 0;
    if (control[SearchControlIndex.refuted] === 1) {
      stopSearch(memory, StopReason.restart);
      return;
    }
    const isDecided = control[SearchControlIndex.violated] === 1 && !limits.pastViolations;
    if (router === undefined && (isDecided || end === start)) {
      stopSearch(memory, isDecided ? StopReason.violation : StopReason.complete);
      return;
    }
    const depth = ++control[SearchControlIndex.depth]!;
    levels[depth + 1] = control[SearchControlIndex.levelEnd] = end;
    if (depth >= Math.min(limits.maxDepth, MAX_SEARCH_DEPTH)) stopSearch(memory, StopReason.depth);
  }
}
