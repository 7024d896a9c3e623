/** Breadth-first search, level by level, by one worker of several that share a {@link Memory}. */

import { guarded, now, watching } from "../../model/audit/audit.ts";
import { type Instance, internedTypes, propertiesNamed } from "../../model/instance.ts";
import { initialStates, steps } from "../../model/plain.ts";
import { areProvidedFor, type Habits, Unforeseen } from "../../schema/drafts/replaced.ts";
import { evictIfFull } from "../../schema/plain/hash-consing.ts";
import { DictionaryFull, type InternedType } from "../../schema/types/interned.ts";
import { BlockQueue } from "../kernel/block-queue.ts";
import type { Border } from "../kernel/border.ts";
import { compileKernel, edgesFor, type Kernel, type Listener } from "../kernel/kernel.ts";
import {
  BLOCK,
  bytesUsed,
  Control,
  countOf,
  countStates,
  levelInHand,
  type Memory,
  Stop,
  stop,
  takeBlock,
} from "../kernel/memory.ts";
import { Checks } from "../properties/checks.ts";
import { type Independence, StubbornSteps } from "../reduce/stubborn.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import { SymmetryWatch } from "../reduce/symmetry-watch.ts";
import { Activity } from "../steps/activity.ts";
import { breach } from "../steps/contract.ts";
import { type Fault, faultOf } from "../steps/fault.ts";
import { Barrier } from "./barrier.ts";
import { HeapWatch } from "./heap.ts";
import type { SearchReport } from "./report.ts";
import { SearchAudit } from "./search-audit.ts";
import { Settling } from "./settling.ts";

export interface Limits {
  /** Stop soon after more states than these are known: those of a batch or two come on top. */
  readonly maxStates: number;
  /** Stop before steps from states this deep are taken. */
  readonly maxDepth: number;
  /** Of states and table; the heaps of the engine come on top. */
  readonly maxBytes: number;
  /** Whether to go on after a violation, until all is seen; without it, the search ends with the level of the first one. */
  readonly pastViolations: boolean;
}

export interface SearchOptions {
  readonly memory: Memory;
  readonly limits: Limits;
  /** Names of the properties to check. */
  readonly properties: readonly string[];
  /** Which of how many workers this is. */
  readonly worker: number;
  /** When to stop, on the clock of this thread. */
  readonly until?: number;
  /** Blocks whose steps are to be taken before all else, where a search goes on that was stopped in the middle of them. */
  readonly unsettled?: readonly number[];
  /** Called when the search comes to rest for a snapshot; without it, it cannot. */
  readonly onRest?: (report: SearchReport) => void;
  /** Ids that are taken for interchangeable. */
  readonly groups: readonly IdGroup[];
  /** What is known of how steps depend on each other, if not all orders of them are to be searched. */
  readonly order: Independence | undefined;
  /** All states are audited if that takes at most this much work; see `model/audit/audit.ts`. */
  readonly auditWork?: number | undefined;
  /** Set if this machine keeps only a partition of the states. */
  readonly border?: Border | undefined;
}

/** States whose steps are taken twice at first, shared out among the workers, to see whether bodies are functions of the state. */
const AUDITED_STATES = 4096;
/** A search of so many states may be over before the kernel is compiled anew; one of so many is too large to begin again. */
const [FEW_STATES, MANY_STATES] = [4096, 65_536];
/** Blocks of a level for each that it may leave unfilled, for that to be little. */
const WIDTH = 8;

export class Search implements Listener {
  readonly #instance: Instance;
  readonly #memory: Memory;
  readonly #limits: Limits;
  readonly #until: number;
  readonly #worker: number;
  readonly #queue: BlockQueue;
  readonly #barrier: Barrier;
  readonly #border: Border | undefined;
  readonly #kernel: Kernel;
  readonly #checks: Checks;
  readonly #audit: SearchAudit;
  readonly #activity: Activity;
  readonly #interned: readonly InternedType<unknown>[];
  readonly #heap: HeapWatch;
  readonly #onRest: SearchOptions["onRest"];
  readonly #settling: Settling;
  readonly #symmetry: SymmetryWatch | undefined;
  readonly #stubborn: StubbornSteps | undefined;
  /** Bits that properties looked at whose violations may pass. */
  readonly #passing: Int32Array;
  /** What is provided for. */
  readonly #habits: Habits;
  #fault: Fault | undefined;
  /** States whose steps were taken. */
  #expanded = 0;
  /** Depth of the states that `state` reports. */
  #newDepth = 0;

  constructor(instance: Instance, options: SearchOptions) {
    const { memory, limits, until = Infinity, properties, worker, groups, order } = options;
    const { unsettled = [], onRest, border } = options;
    this.#instance = instance;
    // Where arrays are opened, all of their elements count as read: fewer steps could be left out.
    if (order !== undefined) instance.habits.readsElements = false;
    this.#habits = { ...instance.habits };
    this.#memory = memory;
    this.#limits = limits;
    this.#until = until;
    this.#worker = worker;
    this.#border = border;
    this.#stubborn = order && new StubbornSteps(instance, order);
    this.#passing = new Int32Array(instance.words);
    // What was found is worth looking up only where a search can go on from there.
    const dropsFrom = onRest === undefined ? Stop.complete : Stop.memory;
    this.#kernel = compileKernel(instance, {
      memory,
      listener: this,
      edges: edgesFor(propertiesNamed(instance, properties)),
      border,
      worker,
      dropsFrom,
      groups,
      stubborn: this.#stubborn,
    });
    if (groups.length > 0)
      this.#symmetry = new SymmetryWatch(instance, groups, properties, this.#kernel.fired);
    this.#activity = new Activity(memory.activity, worker, instance.words);
    this.#audit = new SearchAudit(instance, options, this.#kernel.fired, ({ state, depth }) => {
      this.#kernel.before.set(state);
      this.#newDepth = depth + 1;
      this.#activity.takeStepsOf(state);
    });
    this.#queue = new BlockQueue(memory, worker);
    this.#barrier = new Barrier({ memory, worker, limits, dropsFrom, activity: this.#activity, border });
    this.#checks = new Checks(
      instance,
      properties,
      { ...this.#kernel, passing: this.#passing },
      this.#activity,
    );
    this.#interned = internedTypes(instance);
    this.#heap = new HeapWatch(() => {
      this.#checks.forget();
      for (const type of this.#interned) type.forget();
    });
    this.#onRest = onRest;
    this.#settling = new Settling(unsettled, onRest !== undefined, () => ({
      fired: [...this.#kernel.fired],
      events: this.#checks.events,
    }));
  }

  /** What any worker's properties read decides for all which new states are looked at; levels are the time to tell. */
  #shareStateMask(): void {
    const { stateMask } = this.#kernel;
    for (const i of stateMask.keys()) stateMask[i]! |= Atomics.or(this.#memory.stateMask, i, stateMask[i]!);
  }

  /** Takes part in the search until it ends for all workers. */
  run(): SearchReport {
    return guarded(() => this.#run());
  }

  #run(): SearchReport {
    const { control } = this.#memory;
    const { root, address } = this.#instance;
    const begun = now();
    const onPlain = (): unknown => [...steps(this.#instance, root.load(this.#kernel.before, address))];
    this.#barrier.join();
    if (this.#worker === 0 && control[Control.depth]! < 0) {
      this.#activity.makeFirstStates();
      this.#guard(
        () => this.#kernel.start(),
        () => initialStates(this.#instance),
        true,
      );
    }
    do {
      this.#guard(() => this.#level(), onPlain);
      this.#shareStateMask();
      if (this.#barrier.wait(false)) this.#settling.settle();
      if (control[Control.resting] === 1) {
        this.#guard(() => this.#kernel.audit(), onPlain);
        // A search that goes on from the snapshot does not come to these states again.
        const depth = this.#newDepth;
        this.#guard(() => this.#audit.beforeSnapshot(), onPlain);
        this.#newDepth = depth;
        this.#onRest!(this.#report());
        this.#barrier.rest();
      }
    } while (Atomics.load(control, Control.finished) === 0);
    this.#guard(() => this.#kernel.audit(), onPlain);
    if (!areProvidedFor(this.#instance.habits, this.#habits)) {
      Atomics.store(control, Control.stop, Stop.surprise);
    } else if (control[Control.stop] !== Stop.fault && control[Control.stop] !== Stop.surprise) {
      this.#guard(() => this.#audit.finish(now() - begun), onPlain);
      // Nobody looks any more whether to stop.
      if (this.#fault !== undefined) Atomics.store(control, Control.stop, Stop.fault);
    }
    return this.#report();
  }

  #report(): SearchReport {
    const { findings } = this.#checks;
    const order = this.#stubborn?.order;
    return {
      habits: { ...this.#instance.habits },
      fired: [...this.#kernel.fired],
      findings,
      fault: this.#fault,
      order,
      settled: this.#settling.report,
    };
  }

  edge(action: number): void {
    const { before, after } = this.#kernel;
    this.#checks.edge(action, before, after, this.#newDepth - 1);
    this.#heedViolation();
  }

  state(): void {
    this.#checks.state(this.#kernel.after, this.#newDepth);
    this.#heedViolation();
  }

  #heedViolation(): void {
    if (this.#checks.hasViolation) this.#memory.control[Control.violated] = 1;
  }

  nextBlock(): number {
    const block = takeBlock(this.#memory, this.#limits.maxBytes, this.#interned);
    if (block < 0) this.#stop(Stop.memory);
    return block;
  }

  batchDone(): void {
    const { disk, transitions } = this.#memory;
    let steps = 0;
    for (const count of this.#kernel.fired) steps += count;
    transitions[countOf(this.#worker)] = steps;
    if (countStates(this.#memory) > this.#limits.maxStates) this.#stop(Stop.states);
    else if (this.#isWorthBeginningAgain()) this.#stop(Stop.surprise);
    if (now() > this.#until) this.#stop(Stop.time);
    // Other searches look at this limit when they take a block.
    if (disk && bytesUsed(this.#memory, this.#interned) > this.#limits.maxBytes) this.#stop(Stop.memory);
    if (this.#barrier.isDue) this.#barrier.wait(true);
    this.#barrier.admitOthers();
  }

  /** Whether bodies replace records, for which nobody looked; or index arrays, bodies or properties, which is fast where it is
   *  provided for, while little would be done twice. */
  #isWorthBeginningAgain(): boolean {
    const { indexesArrays, readsElements, replacesRecords } = this.#instance.habits;
    if (replacesRecords && !this.#habits.replacesRecords) return true;
    const isFaster =
      (indexesArrays && !this.#habits.indexesArrays) ||
      (readsElements && !this.#habits.readsElements && this.#stubborn === undefined);
    if (!isFaster) return false;
    const states = this.#memory.control[Control.states]!;
    return states > FEW_STATES && states < MANY_STATES;
  }

  makeRoom(): boolean {
    return this.#barrier.makeRoom();
  }

  waitForRoom(): void {
    this.#barrier.waitForRoom();
  }

  taken(action: number): void {
    this.#audit.determinism?.note(action, this.#kernel.after);
  }

  told(told: readonly string[]): void {
    for (const what of told) this.#checks.told(what);
  }

  breach(action: number, what: string, than?: Int32Array): void {
    breach(this.#instance, action, what, than, this.#kernel.after);
  }

  /** Takes part in a level until there is nothing left for this worker to do, for now. */
  #level(): void {
    const depth = this.#memory.control[Control.depth]! + 1;
    if (depth > this.#newDepth) this.#kernel.endLevel(this.#isWide());
    this.#newDepth = depth;
    this.#shareStateMask();
    this.#takeBlocks();
    this.#kernel.clear();
    this.#audit.afterQuestions(depth - 1);
    this.#border?.flush();
    this.#heedSurprise();
  }

  /** Whether the blocks that a level can leave unfilled, one for each pair of workers, are few beside all of its blocks. */
  #isWide(): boolean {
    const [start, end] = levelInHand(this.#memory);
    return end - start > WIDTH * this.#memory.workers ** 2;
  }

  #takeBlocks(): void {
    const { control, fill } = this.#memory;
    const asks = this.#checks.asksAboutSteps;
    while (control[Control.stop] === Stop.none && control[Control.pause] === 0) {
      if (this.#border?.takeIn(this.#kernel.accept) === false) {
        // The network is behind, and other workers may need this one meanwhile.
        this.#activity.rest();
        this.#kernel.clear();
        this.waitForRoom();
        continue;
      }
      const block = this.#settling.next() ?? this.#queue.take();
      if (block < 0) return;
      this.#settling.begin(block);
      // Between blocks nobody holds a value of a state.
      evictIfFull();
      if (!this.#heap.hasRoom(this.#activity.questions)) this.#stop(Stop.memory);
      for (let index = block * BLOCK, end = index + fill[block]!; index < end; index++) {
        if (control[Control.stop] !== Stop.none) return;
        this.#activity.takeSteps(index);
        this.#kernel.load(index);
        if (asks) this.#checks.source(this.#kernel.before);
        const isEarly = this.#expanded++ < AUDITED_STATES / this.#memory.workers;
        if (isEarly && !this.#instance.isPure) this.#expandTwice();
        else this.#kernel.expand();
        if (asks) this.#left();
        this.#audit.afterSteps(this.#kernel.before, this.#newDepth - 1);
        this.#symmetry?.left(index, isEarly, this.#kernel.before);
      }
      this.#heedSurprise();
      this.#settling.end();
    }
  }

  #expandTwice(): void {
    this.#audit.determinism?.begin(this.#kernel.before, this.#newDepth - 1);
    this.#kernel.expandAudited();
  }

  /** All steps of the state in `before` are known. */
  #left(): void {
    this.#checks.left(this.#kernel.before, this.#newDepth - 1);
    this.#heedViolation();
  }

  /** A reduction that relied on what is not so must not go on. */
  #heedSurprise(): void {
    this.#stubborn?.show(this.#passing);
    if (this.#stubborn?.isSurprised) this.#stop(Stop.surprise);
  }

  #stop(reason: number): void {
    stop(this.#memory, reason);
  }

  /** Runs model code; what it throws ends the run for everyone, as the model's fault. `onPlain` runs it again. */
  #guard(code: () => void, onPlain: () => unknown, isFirst = false): void {
    try {
      watching(code);
    } catch (error) {
      if (error instanceof Unforeseen) {
        this.#instance.habits[error.habit] = true;
        this.#stop(Stop.surprise);
        return;
      }
      if (error instanceof DictionaryFull) {
        this.#stop(Stop.memory);
        return;
      }
      const question = this.#checks.openQuestion;
      const state = this.#kernel.before;
      const depth = Math.max(0, this.#newDepth - 1);
      this.#fault ??= faultOf(error, this.#instance, { question, state, depth, isFirst, onPlain });
      this.#stop(Stop.fault);
    } finally {
      this.#activity.rest();
    }
  }
}
