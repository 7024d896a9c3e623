/** Carries out a sweep: searches one choice of bounds after another on each core, until it finds a new violation or time is up. */

import { randomInt } from "node:crypto";
import { setTimeout as wait } from "node:timers/promises";
import { runAssumptionFields } from "../../../base/explanations/assumptions.ts";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { processBrokerAddress } from "../../../base/toolchain/processes/broker.ts";
import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import { runsClientCode } from "../../../modelling/model/generated-parts.ts";
import { MAX_SEED } from "../../../search/simulate/shared.ts";
import { blankRunResult, type Circumstances } from "../../../verdicts/judge/blank-run.ts";
import { runEndedByError } from "../../../verdicts/judge/broken-run.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import {
  assignmentsOfSweepPoint,
  isRestrictedSweepPoint,
  type SweepPoint,
} from "../../../verdicts/sweep/axes.ts";
import { SweepScheduler } from "../../../verdicts/sweep/scheduler.ts";
import {
  isCompleteUnreducedSearch,
  makesSweepTaskRedundant,
  REFUSED_BOUNDS_REPORT,
  type SweepSearchTask,
} from "../../../verdicts/sweep/turn.ts";
import type { PlannedRun, SweepPlan, SweepRunOverrides } from "../plan/plan.ts";
import { fixedAxisValues } from "../plan/sweep-plan.ts";
import { yieldToEventLoop } from "../process/event-loop.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { startDeadlineTimer } from "../run/clock.ts";
import type { RunResources, RunSettings } from "../run/run-context.ts";
import { slowCallsOf } from "./call-times.ts";
import { SweepFindings } from "./findings.ts";
import { type SweepCacheEntry, type SweepChoiceResult, SweepResultCache } from "./kept-results.ts";
import { unresolvedViolationWarning } from "./kept-violations.ts";
import { recheckEarlierViolations } from "./recheck.ts";
import { type DistributedSweepOptions, LocalSweepScoutPool } from "./scouts.ts";
import { type SweepResources, SweepSearches } from "./searches.ts";
import { STEP_COST_SECONDS_BY_METHOD } from "./slice.ts";
import { sweepSpaceOf } from "./space.ts";
import { type ScoutedSweepChoice, type SweepCheckCostEstimate, SweepTable } from "./table.ts";
import { type ActiveSweepContext, SweepVerdicts } from "./verdicts.ts";

/** With a longer slice, a model gets a check at once, unless other machines help. That is then as quick as a scout, and quicker with reductions. */
const MAX_SCOUT_WORK = 4;
/** The limit of such a check is in states, of which each has about so many steps. */
const STEPS_PER_STATE = 5;
/** A library's harness is tested with thousands of further calls. */
const LIBRARY_CHECK: SweepCheckCostEstimate = { fixed: 3, timesScout: 4 };
const MODEL_CHECK: SweepCheckCostEstimate = { fixed: 0.5, timesScout: 1.5 };
/** A model that fails in so many exhaustive searches, and holds in none, is taken to be wrong at all bounds. */
const MAX_FAILURES = 5;
const PROGRESS_MILLISECONDS = 200;

/** @returns the check that is violated or has failed, or else an inconclusive run; either has `sweep`  @throws UsageError */
export async function runSweep(
  plan: PlannedRun,
  settings: RunSettings & DistributedSweepOptions,
  resources: RunResources,
): Promise<Run> {
  // Other bounds may need a compiler when the searches have reserved too much memory for this process to start one.
  if (foreignCodeDigestsIn(plan.instance.root).length > 0) processBrokerAddress();
  const { folder } = plan.sweep!;
  const kept = folder === undefined ? undefined : await SweepResultCache.open(folder, plan);
  const local = new LocalSweepScoutPool(settings.workers, settings.stepSeconds);
  const scouts = (await settings.shareScouts?.(local)) ?? local;
  try {
    return await new Sweeper(plan, { settings, resources, scouts, local, kept }).run();
  } finally {
    await scouts.close();
  }
}

interface SweepMeans extends SweepResources {
  /** The scouts of this machine. */
  readonly local: LocalSweepScoutPool;
  readonly kept: SweepResultCache | undefined;
}

class Sweeper {
  readonly #plan: PlannedRun;
  readonly #sweep: SweepPlan;
  readonly #means: SweepMeans;
  readonly #isLibrary: boolean;
  readonly #seed: number;
  readonly #scheduler: SweepScheduler;
  readonly #table: SweepTable;
  readonly #findings: SweepFindings;
  readonly #searches: SweepSearches;
  readonly #underWay: ActiveSweepContext;
  readonly #verdicts: SweepVerdicts;
  readonly #start: number;
  readonly #clock;
  #refusal: string | undefined;
  /** The choices that have been searched to their end. */
  readonly #searched = new Map<string, { readonly isRecalled: boolean; readonly isVacuous: boolean }>();
  #randomRuns = 0;
  #failures = 0;

  constructor(plan: PlannedRun, means: SweepMeans) {
    this.#plan = plan;
    this.#sweep = plan.sweep!;
    this.#means = means;
    this.#findings = new SweepFindings(plan.known, means.settings.limits.pastViolations === true);
    const space = sweepSpaceOf(plan, this.#sweep.axes, (choice) => this.#planAt(choice, { isRandom: true }));
    this.#isLibrary = space.isLibrary;
    this.#seed = this.#sweep.seed ?? randomInt(MAX_SEED);
    this.#scheduler = new SweepScheduler(space, this.#seed);
    this.#table = new SweepTable(space, space.isLibrary ? LIBRARY_CHECK : MODEL_CHECK);
    this.#searches = new SweepSearches(means, this.#findings);
    // The time starts only now, since it may take minutes to build the harness with each feature.
    this.#start = performance.now();
    this.#clock = startDeadlineTimer(means.settings.limits);
    this.#underWay = {
      axes: this.#sweep.axes,
      reductions: this.#sweep.reductions,
      searches: this.#searches,
      findings: this.#findings,
      kept: means.kept?.violations,
      interrupt: means.resources.signal,
      timeUp: this.#clock.signal,
      planAt: (choice, departure) => this.#planAt(choice, departure),
      secondsLeft: () => this.#left,
    };
    this.#verdicts = new SweepVerdicts(this.#underWay);
  }

  get #seconds(): number {
    return (performance.now() - this.#start) / 1000;
  }

  /** The seconds until the sweep ends. */
  get #left(): number {
    return (this.#means.settings.limits.maxSeconds ?? Infinity) - this.#seconds;
  }

  /** With `--all` it has the seed even if that was drawn, so that the same command with `--accept` meets the same violations. */
  get #repeat(): string {
    const isGiven = this.#sweep.seed !== undefined;
    if (!isGiven && !this.#findings.isAll) return this.#plan.repeat;
    const seed = isGiven ? "" : ` --seed ${this.#seed}`;
    return `${this.#plan.repeat}${seed}${this.#means.settings.workers === 1 ? " --workers 1" : ""}`;
  }

  async run(): Promise<Run> {
    const { resources, scouts } = this.#means;
    const verdicts = this.#verdicts;
    const show = (): void => resources.line.showCount(this.#searched.size, "choice", this.#seconds);
    const progress = setInterval(show, PROGRESS_MILLISECONDS);
    const running = new Set<Promise<void>>();
    try {
      await recheckEarlierViolations(this.#underWay, verdicts, (choice, row) => this.#table.add(choice, row));
      for (;;) {
        while (running.size < scouts.threads && !verdicts.ending.aborted && !verdicts.isPending) {
          const task: Promise<void> | undefined = this.#nextTask(running.size === 0)?.then(
            () => void running.delete(task!),
          );
          if (task === undefined) break;
          running.add(task);
        }
        if (running.size === 0)
          return this.#findings.settle(this.#asOfWholeSweep(this.#result()), this.#sweep.axes);
        // Threads of other machines may come while all turns are long.
        await Promise.race([...running, wait(1000, undefined, { ref: false })]);
        // Short searches must not keep timers and signals waiting.
        await yieldToEventLoop();
      }
    } finally {
      verdicts.close();
      clearInterval(progress);
      this.#clock.stop();
      await Promise.allSettled(running);
    }
  }

  /** Starts a search, if there is one to start. */
  #nextTask(isIdle: boolean): Promise<void> | undefined {
    const hasRoom = this.#searches.checksUnderWay < this.#means.settings.workers;
    const { threads } = this.#means.scouts;
    const progress = {
      work: this.#scheduler.spent,
      seconds: this.#seconds,
      secondsLeft: this.#left,
      threads,
    };
    const due = hasRoom ? this.#table.due(progress) : undefined;
    if (due !== undefined) return this.#confirm(due);
    const turn = this.#scheduler.next(this.#findings.costlyIn(this.#plan.instance));
    if (turn !== undefined) return turn.method === "random" ? this.#runAtRandom(turn) : this.#take(turn);
    const last = isIdle ? this.#table.bestScouted(Infinity) : undefined;
    return last && this.#confirm(last);
  }

  async #take(turn: SweepSearchTask): Promise<void> {
    const plan = this.#planAt(turn.choice);
    if (plan === undefined) return this.#scheduler.settle(turn, REFUSED_BOUNDS_REPORT);
    const passed = this.#findings.passing?.signatures ?? [];
    const kept = await this.#means.kept?.entryFor(plan, turn.method === "novelty", passed);
    const earlier = kept?.result;
    const isKnown = earlier !== undefined && makesSweepTaskRedundant(earlier, turn);
    const result = isKnown ? earlier : await this.#searchPastFinds(plan, turn);
    const isVacuous = result.ending === "vacuous";
    if (isCompleteUnreducedSearch(result))
      getOrCreate(this.#searched, turn.choice.join(), () => ({ isRecalled: isKnown, isVacuous }));
    // An earlier sweep may have run in another folder.
    if (result.row !== undefined) this.#table.add(turn.choice, { ...result.row, repeat: plan.repeat });
    else if (result.ending === "complete" && !result.isChecked && !result.isReduced)
      this.#table.addScouted(turn.choice, result);
    // A result holds only for the violations that its search has gone past.
    if (!isKnown && passed.length === (this.#findings.passing?.signatures.length ?? 0))
      this.#keep(kept, result);
    this.#scheduler.settle(turn, result, isKnown);
    // A novelty search has many features on, and fails if one of them does.
    if (turn.method !== "novelty") this.#giveUpIfHopeless(result);
  }

  async #runAtRandom(turn: SweepSearchTask): Promise<void> {
    const plan = this.#planAt(turn.choice, { isRandom: true });
    if (plan === undefined) return this.#scheduler.settle(turn, REFUSED_BOUNDS_REPORT);
    const { runs, work, violating, usage } = await this.#searches.runAtRandom(
      plan,
      turn,
      this.#verdicts.ending,
    );
    this.#randomRuns += runs;
    this.#scheduler.settle(turn, { ending: "cut", states: 0, work });
    if (violating !== undefined) await this.#verdicts.ofRandomRun(plan, turn.choice, violating, { usage });
  }

  /** Checks a choice that a scout has finished. */
  async #confirm(scouted: ScoutedSweepChoice): Promise<void> {
    const { choice } = scouted;
    this.#table.dropScouted(scouted);
    const plan = this.#planAt(choice);
    if (plan === undefined) return;
    const result = await this.#verdicts.check(plan, {});
    if (result.row !== undefined) this.#table.add(choice, result.row);
    // A later sweep must guess from the scout's cost, as this one has.
    const kept = await this.#means.kept?.entryFor(plan, false, this.#findings.passing?.signatures);
    if (result.ending !== "cut") this.#keep(kept, { ...result, work: kept?.result?.work ?? result.work });
    this.#giveUpIfHopeless(result);
  }

  #giveUpIfHopeless({ ending }: SweepChoiceResult): void {
    if (
      ending === "failed" &&
      !this.#findings.hasNew &&
      ++this.#failures >= MAX_FAILURES &&
      this.#table.isEmpty
    )
      this.#verdicts.close();
  }

  #keep(kept: SweepCacheEntry | undefined, result: SweepChoiceResult): void {
    const { ending, unconfirmed } = this.#verdicts;
    // A later sweep must meet an unconfirmed violation again.
    const isBrokenOff = result.ending === "cut" && (ending.aborted || unconfirmed.size > 0);
    if (result.ending !== "failed" && !isBrokenOff) kept?.keep(result);
  }

  /** `undefined` if the model refuses these bounds. */
  #planAt(choice: SweepPoint, departure?: SweepRunOverrides): PlannedRun | undefined {
    const skip = departure?.isRandom ? this.#findings.unfitForRandomRuns : [];
    try {
      return this.#sweep.planAt(choice, { ...departure, skip });
    } catch (error) {
      // A harness that cannot be built is no refusal.
      if (!(error instanceof UsageError) || error instanceof ProgramError) throw error;
      // Few models are made for the bounds of random runs.
      if (departure?.isRandom) return undefined;
      const isMistake = error.cause instanceof TypeError || error.cause instanceof ReferenceError;
      if (isMistake) {
        const broken = runEndedByError(this.#plan.instance, error.message, undefined, this.#circumstances());
        this.#verdicts.fail({ ...broken, ...assignmentsOfSweepPoint(this.#sweep.axes, choice) });
      } else if (!isRestrictedSweepPoint(this.#sweep.axes, choice)) this.#refusal ??= error.message;
      return undefined;
    }
  }

  /** Repeats a search for as long as it stops at something that the next one can go past. */
  async #searchPastFinds(plan: PlannedRun, turn: SweepSearchTask): Promise<SweepChoiceResult> {
    for (;;) {
      const passed = this.#findings.unsuspected.length;
      const result = await this.#search(plan, turn);
      const isStopped = result.ending === "failed" || (result.ending === "cut" && result.isChecked);
      if (!isStopped || this.#verdicts.ending.aborted || this.#findings.unsuspected.length === passed)
        return result;
    }
  }

  async #search(plan: PlannedRun, turn: SweepSearchTask): Promise<SweepChoiceResult> {
    const verdicts = this.#verdicts;
    const isAlone = this.#means.scouts.threads === this.#means.settings.workers;
    const hasQuickSteps = !this.#isLibrary && !runsClientCode(plan.instance);
    if (hasQuickSteps && isAlone && turn.method === "exhaustive" && turn.work > MAX_SCOUT_WORK) {
      const states = Math.ceil(turn.work / (STEPS_PER_STATE * STEP_COST_SECONDS_BY_METHOD.exhaustive));
      const result = await verdicts.check(plan, { states });
      return result.ending === "cut" ? { ...result, work: turn.work } : result;
    }
    const report = await this.#searches.scout(plan, turn, verdicts.ending);
    // The check has the time to find an endless step.
    if (report.ending === "broken")
      return verdicts.check(
        plan,
        { seconds: turn.work + 2 * this.#means.settings.stepSeconds },
        verdicts.cancel,
      );
    if (report.ending !== "suspect") return { ...report, isChecked: false };
    return verdicts.ofScout(turn, report);
  }

  #circumstances(): Circumstances {
    const { target, properties } = this.#plan;
    const repeat = this.#repeat;
    return { target, repeat, properties, seconds: this.#seconds, workers: this.#means.settings.workers };
  }

  /** The result of one check may have skipped more than the user has, and its command repeats only its own violations. */
  #asOfWholeSweep({ skipped: _, ...run }: Run): Run {
    const { skipped } = this.#plan;
    const repeat = this.#repeat;
    const isOfSeveral = this.#findings.isAll && run.failure === null;
    return { ...run, ...(skipped && { skipped }), ...(isOfSeveral && { repeat }) };
  }

  #result(): Run {
    const { rows } = this.#table;
    const { unconfirmed, worst } = this.#verdicts;
    const seconds = this.#seconds;
    const searched = [...this.#searched.values()];
    const refusal = this.#refusal;
    const { movedDefaults } = this.#sweep;
    const { uncoveredFeatures } = this.#scheduler;
    const slowCalls = slowCallsOf(this.#means.local.callTimes, seconds);
    const sweep = {
      held: rows.map(({ assumptions: _, ...held }) => held),
      searched: searched.length,
      recalled: searched.filter(({ isRecalled }) => isRecalled).length,
      vacuous: searched.filter(({ isVacuous }) => isVacuous).length,
      randomRuns: this.#randomRuns,
      seconds,
      seed: this.#seed,
      hasCompletedDefaults: this.#scheduler.hasCompletedDefaults,
      ...(Object.keys(movedDefaults).length > 0 && { movedDefaults }),
      ...(uncoveredFeatures && { uncoveredFeatures }),
      ...(slowCalls && { slowCalls }),
      ...(refusal && { refusal }),
      ...(unconfirmed.size > 0 && { unconfirmed: [...unconfirmed] }),
    };
    if (worst !== undefined) return { ...worst, sweep };
    const { resources, kept } = this.#means;
    const unsettled = kept?.violations.all.filter(({ property }) => !this.#findings.hasNewOf(property)) ?? [];
    const blank = blankRunResult(this.#plan.instance, this.#circumstances());
    const warnings = [...(blank.warnings ?? []), ...unsettled.map(unresolvedViolationWarning)];
    const assumptions = [...new Set(rows.flatMap((row) => row.assumptions))];
    return {
      ...blank,
      ...(warnings.length > 0 && { warnings }),
      ...fixedAxisValues(this.#sweep.axes),
      theorem: null,
      limit: resources.signal.aborted ? "interrupted" : this.#clock.signal.aborted ? "time" : null,
      ...runAssumptionFields(assumptions),
      sweep: { ...sweep, ...(unsettled.length > 0 && { unsettled: unsettled.map(({ repeat }) => repeat) }) },
    };
  }
}
