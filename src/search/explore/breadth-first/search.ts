/** One worker's loop of the breadth-first search, level by level. All workers share a {@link SearchMemory}. */

import { runWithPatchedBuiltIns, unguardedNowMilliseconds } from "../../../modelling/model/audit/audit.ts";
import { type Instance, internedTypes, propertiesNamed } from "../../../modelling/model/instance.ts";
import {
  type AccessPatterns,
  supportsAccessPatterns,
} from "../../../modelling/schema/drafts/replaced-parts.ts";
import { evictHashConsedIfFull } from "../../../modelling/schema/plain/hash-consing.ts";
import type { InternedType } from "../../../modelling/schema/types/interned.ts";
import { DeadValueProof } from "../dead/proof.ts";
import { BlockQueue } from "../kernel/block-queue.ts";
import {
  compileKernel,
  edgeReportingModeFor,
  type KernelListener,
  type SearchKernel,
} from "../kernel/kernel.ts";
import type { PartitionRouter } from "../kernel/partition-router.ts";
import {
  allocateStateBlock,
  countStates,
  isSearchLevelLarge,
  SearchControlIndex,
  type SearchMemory,
  STATES_PER_BLOCK,
  StopReason,
  searchMemoryBytesUsed,
  stopSearch,
  transitionCountIndex,
} from "../kernel/search-memory.ts";
import { type Interruptible, runToCompletion } from "../paths/interruptible.ts";
import { PropertyChecks } from "../properties/property-checks.ts";
import { StubbornSteps } from "../reduce/stubborn.ts";
import { SymmetryAssumptionMonitor } from "../reduce/symmetry-watch.ts";
import { throwContractBreach } from "../steps/contract.ts";
import { WorkerActivity } from "../steps/worker-activity.ts";
import { Barrier } from "./barrier.ts";
import { HeapExhaustionGuard } from "./heap.ts";
import type { SearchLimits } from "./limits.ts";
import { ModelExceptionGuard } from "./model-code-guard.ts";
import { makeDeadlineTest, makePropertyAbortTest } from "./out-of-time.ts";
import { isKernelOutdated } from "./recompile.ts";
import type { SearchReport } from "./report.ts";
import { ResumePointTracker } from "./resume-point.ts";
import { SearchAudit } from "./search-audit.ts";
import type { SearchOptions } from "./search-options.ts";
import { SearchTimeSlicer } from "./time-slices.ts";

/** How many early states, over all workers, have their steps run twice to check that bodies are deterministic. */
const AUDITED_STATES = 4096;

/** One worker's part of a search. The generated kernel expands the states, and calls back the methods of {@link KernelListener}. */
export class SearchWorker implements KernelListener {
  readonly #instance: Instance;
  readonly #memory: SearchMemory;
  readonly #limits: SearchLimits;
  readonly #isOverdue: (steps: number) => boolean;
  readonly #worker: number;
  readonly #queue: BlockQueue;
  readonly #barrier: Barrier;
  readonly #router: PartitionRouter | undefined;
  readonly #kernel: SearchKernel;
  readonly #checks: PropertyChecks;
  readonly #audit: SearchAudit;
  readonly #activity: WorkerActivity;
  readonly #interned: readonly InternedType<unknown>[];
  readonly #heap: HeapExhaustionGuard;
  readonly #onPause: SearchOptions["onPause"];
  readonly #resumePoint: ResumePointTracker;
  readonly #symmetry: SymmetryAssumptionMonitor | undefined;
  readonly #stubborn: StubbornSteps | undefined;
  readonly #proof: DeadValueProof | undefined;
  /** Bits that properties have read, except for stable invariants. */
  readonly #visible: Int32Array;
  /** The access patterns that the kernel was compiled for. */
  readonly #accessPatterns: AccessPatterns;
  readonly #slices = new SearchTimeSlicer();
  readonly #guard: ModelExceptionGuard;
  /** How many more states this worker expands twice. */
  #statesToAudit: number;
  /** The depth of the successors that are being found, which is one more than that of the states being expanded. */
  #newDepth = 0;

  constructor(instance: Instance, options: SearchOptions) {
    const { memory, limits, properties, worker, groups, dead, order, onPause, router } = options;
    this.#instance = instance;
    const activity = new WorkerActivity(memory.activity, worker, instance.words);
    this.#activity = activity;
    activity.watchForeignCalls();
    const proof = dead?.rules.length
      ? new DeadValueProof(instance, { ...options, dead }, activity)
      : undefined;
    this.#proof = proof;
    // All elements of an open array count as read, which would weaken these reductions.
    if (order ?? proof) instance.accessPatterns.readsElements = false;
    this.#accessPatterns = { ...instance.accessPatterns };
    this.#memory = memory;
    this.#limits = limits;
    this.#isOverdue = makeDeadlineTest(options);
    this.#statesToAudit = options.isTrusting ? 0 : AUDITED_STATES / memory.workers;
    this.#worker = worker;
    this.#router = router;
    this.#stubborn = order && new StubbornSteps(instance, order);
    this.#visible = new Int32Array(instance.words);
    // After a stop, the successors that are not yet in the visited table are dropped, unless the search can be resumed.
    const dropsFrom = onPause === undefined ? StopReason.complete : StopReason.memory;
    this.#kernel = compileKernel(instance, {
      memory,
      listener: this,
      edges: edgeReportingModeFor(propertiesNamed(instance, properties)),
      router,
      worker,
      dropsFrom,
      groups,
      dead,
      proof,
      stubborn: this.#stubborn,
    });
    this.#audit = new SearchAudit(instance, options, this.#kernel.fired, ({ state, depth }) => {
      this.#kernel.before.set(state);
      this.#newDepth = depth + 1;
      this.#activity.takeStepsOf(state);
    });
    // The watch on symmetry must be made after the audit, whose constructor resets the sensors.
    if (groups.length > 0 && !options.isTrusting)
      this.#symmetry = new SymmetryAssumptionMonitor(instance, options, this.#kernel);
    this.#queue = new BlockQueue(memory, worker);
    this.#barrier = new Barrier({ memory, worker, limits, dropsFrom, activity: this.#activity, router });
    this.#checks = new PropertyChecks(
      instance,
      properties,
      { ...this.#kernel, visible: this.#visible, onRead: proof && ((view) => proof.afterProperty(view)) },
      this.#activity,
      makePropertyAbortTest(options),
    );
    this.#guard = new ModelExceptionGuard(instance, {
      memory,
      kernel: this.#kernel,
      checks: this.#checks,
      activity,
      newDepth: () => this.#newDepth,
    });
    this.#interned = internedTypes(instance);
    this.#heap = new HeapExhaustionGuard(() => {
      this.#checks.forget();
      for (const type of this.#interned) type.forget();
    });
    this.#onPause = onPause;
    this.#resumePoint = new ResumePointTracker(options.unsettled ?? [], onPause !== undefined, () => ({
      fired: [...this.#kernel.fired],
      events: this.#checks.events,
    }));
  }

  /** Merges the workers' masks of the bits that properties read, so that all workers check a new state if it differs in any of them. */
  #shareStateMask(): void {
    const { stateMask } = this.#kernel;
    for (const i of stateMask.keys()) stateMask[i]! |= Atomics.or(this.#memory.stateMask, i, stateMask[i]!);
  }

  /** Takes part in the search until it ends for all workers. */
  run(): SearchReport {
    return runWithPatchedBuiltIns(() => runToCompletion(this.#run()));
  }

  /** @throws TimedOut if expanding a few states takes more than `patience` milliseconds */
  runInSlices(patience: number): Interruptible<SearchReport> {
    this.#slices.patience = patience;
    return this.#slices.run(this.#run());
  }

  *#run(): Interruptible<SearchReport> {
    const { control } = this.#memory;
    const begun = unguardedNowMilliseconds();
    this.#barrier.join();
    if (this.#worker === 0 && control[SearchControlIndex.depth]! < 0) {
      this.#activity.makeFirstStates();
      this.#guard.run(() => this.#kernel.start(), { isFirst: true });
    }
    do {
      this.#guard.run(() => this.#beginLevel());
      while (this.#slices.isOver) {
        yield;
        this.#guard.run(() => this.#continueLevel());
      }
      this.#shareStateMask();
      if (this.#proof?.isRefuted) control[SearchControlIndex.refuted] = 1;
      if (this.#barrier.wait(false)) this.#resumePoint.settle();
      if (control[SearchControlIndex.paused] === 1) {
        this.#guard.run(() => this.#kernel.audit());
        // The audit of the states so far cannot wait, since a search that resumes from the snapshot does not visit them again.
        const depth = this.#newDepth;
        this.#guard.run(() => this.#audit.beforeSnapshot());
        this.#newDepth = depth;
        this.#onPause!(this.#report());
        this.#barrier.pause();
      }
    } while (Atomics.load(control, SearchControlIndex.finished) === 0);
    // The final audit may take long, so it must not be broken off as an endless loop.
    this.#slices.patience = Infinity;
    yield;
    this.#guard.run(() => this.#kernel.audit());
    if (
      !supportsAccessPatterns(this.#instance.accessPatterns, this.#accessPatterns) ||
      control[SearchControlIndex.refuted] === 1
    ) {
      Atomics.store(control, SearchControlIndex.stop, StopReason.restart);
    } else if (
      control[SearchControlIndex.stop] !== StopReason.fault &&
      control[SearchControlIndex.stop] !== StopReason.restart
    ) {
      this.#guard.run(() => this.#audit.finish(unguardedNowMilliseconds() - begun));
      // The workers have left the loop, so it is safe to overwrite the reason for which the search stopped.
      if (this.#guard.fault !== undefined) Atomics.store(control, SearchControlIndex.stop, StopReason.fault);
    }
    return this.#report();
  }

  #report(): SearchReport {
    const { findings } = this.#checks;
    const order = this.#stubborn?.order;
    return {
      accessPatterns: { ...this.#instance.accessPatterns },
      fired: [...this.#kernel.fired],
      findings,
      fault: this.#guard.fault,
      order,
      refutations: this.#proof?.refutations,
      settled: this.#resumePoint.report,
    };
  }

  edge(action: number): void {
    const { before, after } = this.#kernel;
    this.#checks.edge(action, before, after, this.#newDepth - 1);
    this.#symmetry?.afterStep();
    this.#noteViolation();
  }

  state(): void {
    this.#checks.state(this.#kernel.after, this.#newDepth);
    this.#symmetry?.afterNewState();
    this.#noteViolation();
  }

  #noteViolation(): void {
    if (this.#checks.hasViolation) this.#memory.control[SearchControlIndex.violated] = 1;
  }

  nextBlock(): number {
    const block = allocateStateBlock(this.#memory, this.#limits.maxBytes, this.#interned);
    if (block < 0) this.#stop(StopReason.memory);
    return block;
  }

  batchDone(): void {
    const { disk, transitions } = this.#memory;
    let steps = 0;
    for (const count of this.#kernel.fired) steps += count;
    transitions[transitionCountIndex(this.#worker)] = steps;
    const tracksReads = (this.#stubborn ?? this.#proof) !== undefined;
    const states = this.#memory.control[SearchControlIndex.states]!;
    if (countStates(this.#memory) > this.#limits.maxStates) this.#stop(StopReason.states);
    else if (isKernelOutdated(this.#instance, this.#accessPatterns, { states, tracksReads }))
      this.#stop(StopReason.restart);
    if (this.#isOverdue(steps)) this.#stop(StopReason.time);
    // A search in memory checks this limit when it allocates a block.
    if (disk && searchMemoryBytesUsed(this.#memory, this.#interned) > this.#limits.maxBytes)
      this.#stop(StopReason.memory);
    if (this.#barrier.isDue) this.#barrier.wait(true);
    this.#barrier.admitOthers();
    this.#barrier.waitWhileHeld();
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
    throwContractBreach(this.#instance, action, what, than, this.#kernel.after);
  }

  /** Works on the current level until this worker has nothing left to do for now. */
  #beginLevel(): void {
    const depth = this.#memory.control[SearchControlIndex.depth]! + 1;
    if (depth > this.#newDepth) this.#kernel.endLevel(isSearchLevelLarge(this.#memory));
    this.#newDepth = depth;
    this.#shareStateMask();
    this.#continueLevel();
  }

  #continueLevel(): void {
    this.#takeBlocks();
    if (this.#slices.isOver) return;
    this.#kernel.clear();
    this.#audit.afterQuestions(this.#newDepth - 1);
    this.#router?.flush();
    this.#restartIfOutdated();
  }

  #takeBlocks(): void {
    const { control } = this.#memory;
    while (control[SearchControlIndex.stop] === StopReason.none && control[SearchControlIndex.pause] === 0) {
      if (this.#router?.takeIn(this.#kernel.accept) === false) {
        // The network is behind, and other workers may need this one meanwhile.
        this.#activity.idle();
        this.#kernel.clear();
        this.waitForRoom();
        continue;
      }
      if (this.#slices.look()) return;
      const block = this.#resumePoint.next() ?? this.#queue.take();
      if (block < 0) return;
      this.#resumePoint.begin(block);
      // Shared values may be evicted only here, between blocks, where no code holds a value of a state.
      evictHashConsedIfFull();
      if (!this.#heap.hasRoom(this.#activity.propertyCalls)) this.#stop(StopReason.memory);
      if (!this.#expandBlock(block)) return;
      this.#restartIfOutdated();
      this.#resumePoint.end();
    }
  }

  /** @returns `false` if the search has stopped before its last state */
  #expandBlock(block: number): boolean {
    const { control, fill } = this.#memory;
    const asks = this.#checks.asksAboutSteps;
    for (let index = block * STATES_PER_BLOCK, end = index + fill[block]!; index < end; index++) {
      if (control[SearchControlIndex.stop] !== StopReason.none) return false;
      this.#activity.takeSteps(index);
      this.#kernel.load(index);
      if (asks) this.#checks.source(this.#kernel.before);
      const expand =
        this.#statesToAudit-- > 0 && !this.#instance.isPure ? this.#expandTwice : this.#kernel.expand;
      if (this.#proof === undefined) expand();
      else if (!this.#proof.holdsDuring(expand)) continue;
      if (asks) this.#afterSteps();
      this.#audit.afterSteps(this.#kernel.before, this.#newDepth - 1);
      this.#symmetry?.afterSteps();
    }
    return true;
  }

  readonly #expandTwice = (): void => {
    this.#audit.determinism?.begin(this.#kernel.before, this.#newDepth - 1);
    this.#kernel.expandAudited();
  };

  /** Called when all steps of the state in `before` have been reported. */
  #afterSteps(): void {
    this.#checks.afterSteps(this.#kernel.before, this.#newDepth - 1);
    this.#noteViolation();
  }

  /** Restarts the search if partial-order reduction has relied on observations that are now outdated. */
  #restartIfOutdated(): void {
    this.#stubborn?.addVisible(this.#visible);
    if (this.#stubborn?.isOutdated) this.#stop(StopReason.restart);
  }

  #stop(reason: number): void {
    stopSearch(this.#memory, reason);
  }
}
