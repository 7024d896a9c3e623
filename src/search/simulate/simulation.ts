/** Runs the random walks of one thread, until a property is violated or the budget is spent. */

import { Abandoned } from "../../modelling/model/abandoned.ts";
import { runWithPatchedBuiltIns, runWithPurityGuards } from "../../modelling/model/audit/audit.ts";
import type { FailureBlame } from "../../modelling/model/blame.ts";
import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { enabledSteps } from "../../modelling/model/plain.ts";
import { witnessNamesOf } from "../../modelling/model/property.ts";
import { runDiscardingModelReports } from "../../modelling/schema/drafts/alarm.ts";
import { splitEventCounts } from "../explore/breadth-first/report.ts";
import { modelErrorOf } from "../explore/steps/model-error.ts";
import { WorkerActivity } from "../explore/steps/worker-activity.ts";
import { AllSuccessorsWalker } from "./eager-walker.ts";
import { ChosenStepOnlyWalker } from "./lazy-walker.ts";
import { minimizeWalkFinding, type WalkMinimizationOptions } from "./minimize.ts";
import { PropertyMonitor } from "./property-monitor.ts";
import { randomsOfRuns } from "./randoms.ts";
import {
  RUNS_PER_BATCH,
  SimulationControlIndex,
  SimulationCounterIndex,
  type SimulationSharedBuffers,
} from "./shared.ts";
import type { StrategyName } from "./strategy.ts";
import { DrawnWalk, runWalk, type WalkFinding } from "./walk.ts";
import type { StateSpaceWalker } from "./walker.ts";

/** Which random runs to do. */
export interface SimulationOptions {
  /** Names of the properties to check. */
  readonly properties: readonly string[];
  readonly strategy: StrategyName;
  /** The maximum length of a run. */
  readonly steps: number;
  readonly seed: number;
  /** The runs to do, by number; the end may be Infinity. */
  readonly from: number;
  readonly to: number;
  /** Whether to skip shrinking. */
  readonly isRaw?: boolean;
  /** @internal The last run is the first before which this is true. It gets the number of states that the runs have had. */
  readonly isSpent?: (steps: number) => boolean;
  /** @internal Further invariants, which are asked only about the last state of each run. It needs `isRaw`. */
  readonly askedLast?: readonly string[];
  /** @internal Witnesses that earlier runs have found. */
  readonly witnessed?: readonly string[];
}

/** The findings of one thread, as data that can be sent between threads. */
export interface SimulationReport {
  readonly fired: readonly number[];
  readonly events: { readonly [event: string]: number };
  readonly violation: FoundPath | undefined;
  /** The first witness of each `sometimes` property, and of each event as `property/event`. */
  readonly witnesses: readonly FoundPath[];
  readonly fault: SimulationModelError | undefined;
}

/** The path to a finding, as plain data. */
export interface FoundPath {
  readonly property: string;
  /** The run that found it. */
  readonly run: number;
  readonly states: readonly object[];
  /** The names of the actions between the states. */
  readonly actions: readonly string[];
  /** Its length before shrinking. */
  readonly stepsBefore: number;
}

/** A broken model: a body or property that threw, or a body that broke its contract. */
export interface SimulationModelError {
  readonly message: string;
  readonly blame: FailureBlame | undefined;
  /** The label of the step, if known. */
  readonly step: string | null;
  readonly state: object;
  readonly run: number;
}

/** The number of walks to try when shrinking a violation or a witness. */
const ATTEMPTS = { violation: 20_000, witness: 2_000 };
const BLACK_BOX_ATTEMPTS = { violation: 2_000, witness: 100 };

export class Simulation {
  readonly #instance: Instance;
  readonly #options: SimulationOptions;
  readonly #shared: SimulationSharedBuffers;
  readonly #activity: WorkerActivity;
  readonly #walker: StateSpaceWalker;
  /** A second walker, so that shrinking does not affect the step counts. */
  readonly #shrinker: StateSpaceWalker;
  readonly #lastMonitor: PropertyMonitor;
  readonly #attempts: typeof ATTEMPTS;
  /** The names of the wanted witnesses. */
  readonly #wanted: ReadonlySet<string>;
  readonly #witnesses = new Map<string, FoundPath>();
  #violation: FoundPath | undefined;
  #fault: SimulationModelError | undefined;
  #isBroken = false;

  constructor(instance: Instance, options: SimulationOptions, shared: SimulationSharedBuffers) {
    this.#instance = instance;
    this.#options = options;
    this.#shared = shared;
    this.#activity = new WorkerActivity(shared.activity, 0, instance.words);
    this.#activity.watchForeignCalls();
    const isBlackBox = blackBoxOf(instance) !== undefined;
    const isStopped = (): boolean => Atomics.load(shared.control, SimulationControlIndex.stop) !== 0;
    const walker = (isAudited: boolean): StateSpaceWalker =>
      isBlackBox
        ? new ChosenStepOnlyWalker(instance, options.properties, this.#activity, isStopped)
        : new AllSuccessorsWalker(instance, options.properties, this.#activity, isAudited, isStopped);
    this.#walker = walker(true);
    this.#shrinker = walker(false);
    this.#lastMonitor = new PropertyMonitor(instance, options.askedLast ?? [], this.#activity, isStopped);
    this.#attempts = isBlackBox ? BLACK_BOX_ATTEMPTS : ATTEMPTS;
    const witnesses = instance.properties.flatMap(([name, property]) => witnessNamesOf(name, property));
    this.#wanted = new Set(witnesses.filter((name) => !options.witnessed?.includes(name)));
  }

  /** Takes batches of runs until none is left, or any thread has a finding in an earlier batch. */
  work(): SimulationReport {
    return runWithPatchedBuiltIns(() => this.#work());
  }

  #work(): SimulationReport {
    const { control } = this.#shared;
    while (!this.#isStopped()) {
      const batch = Atomics.add(control, SimulationControlIndex.nextBatch, 1);
      const first = batch * RUNS_PER_BATCH;
      if (first >= Math.min(this.#options.to, this.#leastRun)) break;
      if (first + RUNS_PER_BATCH > this.#options.from) this.#batch(batch);
    }
    if (!this.#isBroken) {
      this.#guard(this.#options.from, () => {
        this.#walker.audit();
        return true;
      });
    }
    this.#activity.idle();
    const fired = [...this.#walker.fired];
    const { events } = this.#walker.monitor;
    return {
      fired,
      events: splitEventCounts(this.#instance, this.#options.properties, { fired, events }).events,
      violation: this.#violation,
      witnesses: [...this.#witnesses.values()],
      fault: this.#fault,
    };
  }

  #batch(batch: number): void {
    const { from, to, seed, steps: longest, strategy, isSpent } = this.#options;
    const { counts } = this.#shared;
    const start = batch * RUNS_PER_BATCH;
    const skipped = Math.max(0, from - start);
    const isStopped = (): boolean => this.#isStopped();
    const fresh = new Map<string, WalkFinding & { readonly run: number }>();
    let run = start + skipped;
    const onWitness = (witness: WalkFinding): void => {
      const { property: name } = witness;
      const isKnown = this.#witnesses.has(name) || fresh.has(name);
      if (!isKnown && this.#wanted.has(name)) fresh.set(name, { ...witness, run });
    };
    const randoms = randomsOfRuns(seedOf(seed, batch)).take(Math.min(RUNS_PER_BATCH, to - start));
    let finding: WalkFinding | undefined;
    for (const random of randoms.drop(skipped)) {
      if (isStopped() || run > this.#leastRun) break;
      const walk = new DrawnWalk(random, { strategy, steps: longest, isStopped });
      if (isSpent?.(counts[SimulationCounterIndex.runs]! + counts[SimulationCounterIndex.taken]!))
        this.#tell(run);
      counts[SimulationCounterIndex.run] = run;
      const isFine = this.#guard(
        run,
        () => runWalk(this.#walker, walk, onWitness) && this.#walker.satisfies(this.#lastMonitor),
      );
      if (!isFine) {
        finding = walk.finding;
        // The violating step counts as the last of its run, even if the walk did not choose it.
        this.#count(finding!.path.actions.length);
        this.#tell(run);
        break;
      }
      this.#count(this.#walker.length);
      run++;
    }
    if (finding !== undefined) {
      this.#violation = this.#shrunk(finding, run, { goal: "violation", attempts: this.#attempts.violation });
    }
    for (const witness of fresh.values()) {
      const goal = { witness: witness.property };
      this.#witnesses.set(
        witness.property,
        this.#shrunk(witness, witness.run, { goal, attempts: this.#attempts.witness }),
      );
    }
  }

  get #leastRun(): number {
    return Atomics.load(this.#shared.control, SimulationControlIndex.leastRun);
  }

  #isStopped(): boolean {
    return this.#isBroken || Atomics.load(this.#shared.control, SimulationControlIndex.stop) !== 0;
  }

  #count(taken: number): void {
    const { counts } = this.#shared;
    counts[SimulationCounterIndex.runs]!++;
    counts[SimulationCounterIndex.taken]! += taken;
    counts[SimulationCounterIndex.longest] = Math.max(counts[SimulationCounterIndex.longest]!, taken);
  }

  /** Tells all threads that later runs need not be done. */
  #tell(run: number): void {
    const { control } = this.#shared;
    for (let least = this.#leastRun; run < least; least = this.#leastRun) {
      Atomics.compareExchange(control, SimulationControlIndex.leastRun, least, run);
    }
  }

  #shrunk(
    found: WalkFinding,
    run: number,
    options: Pick<WalkMinimizationOptions, "goal" | "attempts">,
  ): FoundPath {
    const { root, address, words, transitions } = this.#instance;
    const isStopped = (): boolean => this.#isStopped();
    const { property, path } = this.#options.isRaw
      ? found
      : runDiscardingModelReports(() =>
          minimizeWalkFinding(this.#shrinker, found, { ...options, seed: run, isStopped }),
        );
    return {
      property,
      run,
      states: Array.from({ length: path.actions.length + 1 }, (_, i) =>
        root.load(path.states.subarray(i * words, (i + 1) * words), address),
      ),
      actions: Array.from(path.actions, (action) => transitions[action]!.name),
      stepsBefore: found.path.actions.length,
    };
  }

  /** Runs model code. An exception ends the simulation as an error in the model. */
  #guard(run: number, code: () => boolean): boolean {
    try {
      return runWithPurityGuards(code);
    } catch (error) {
      if (error instanceof Abandoned) return true;
      const { root, address } = this.#instance;
      const { message, blame, step, state } = modelErrorOf(error, this.#instance, {
        call: this.#walker.monitor.openCall,
        state: this.#walker.state,
        depth: this.#walker.length,
        onPlain: () => [...enabledSteps(this.#instance, root.load(this.#walker.state, address))],
      });
      this.#fault ??= { message, blame, step, state: root.load(state, address), run };
      this.#tell(run);
      this.#isBroken = true;
      return true;
    }
  }
}

/** Derives a batch's seed with SplitMix32, so that neighbouring seeds give unrelated runs. */
function seedOf(seed: number, batch: number): number {
  let mixed = Math.imul(seed ^ 0x5bf03635, 0x9e3779b1) + Math.imul(batch + 1, 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x21f0aaad);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
  return mixed ^ (mixed >>> 15);
}
