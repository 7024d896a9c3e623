/** Carries out a sweep: searches one choice of bounds after another on each core, until it finds a new violation or time is up. */

import { randomInt } from "node:crypto";
import { setTimeout as wait } from "node:timers/promises";
import { entry } from "../../base/entry.ts";
import { Random } from "../../base/random.ts";
import { restingOn } from "../../explain/assumptions.ts";
import { blackBoxOf } from "../../model/black-box.ts";
import { foreignCodeIn } from "../../model/foreign-code.ts";
import { propertiesNamed } from "../../model/instance.ts";
import { isOfProgress } from "../../model/property.ts";
import { MAX_SEED } from "../../simulate/shared.ts";
import { assignmentsOf, type Choice, isRestricted, type Switches } from "../../sweep/axes.ts";
import { Frontier } from "../../sweep/frontier.ts";
import { randomTurns } from "../../sweep/random-choices.ts";
import { spotChecks } from "../../sweep/spot-checks.ts";
import { hasSurveys, Surveys, withoutIdle } from "../../sweep/surveys.ts";
import { answers, MIN_SHARE_SECONDS, type Report, type Turn } from "../../sweep/turn.ts";
import { brokerAddress } from "../../toolchain/processes/broker.ts";
import { blankRun, type Circumstances } from "../../verdict/blank-run.ts";
import { brokenRun } from "../../verdict/broken-run.ts";
import type { Run } from "../../verdict/run.ts";
import type { Departure, PlannedRun, SweepPlan } from "../plan/plan.ts";
import { fixedValues } from "../plan/sweep-plan.ts";
import { yieldToEventLoop } from "../process/event-loop.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { startClock } from "../run/clock.ts";
import type { Resources, RunSettings } from "../run/run-context.ts";
import { Findings } from "./findings.ts";
import { type Entry, KeptResults, type Result } from "./kept-results.ts";
import { warningOf } from "./kept-violations.ts";
import { recheck } from "./recheck.ts";
import { LocalScouts, type Sharing } from "./scouts.ts";
import { type Means, Searches } from "./searches.ts";
import { Shares } from "./shares.ts";
import { switchesOf } from "./switches.ts";
import { type CheckCost, type Scouted, SweepTable } from "./table.ts";
import { type SweepUnderWay, Verdicts } from "./verdicts.ts";

/** While other searches wait, a check must be worth this part of the largest row of its size. */
const MIN_WORTH = 1 / 20;
/** With a longer share, a model gets a check at once, unless other machines help. That is then as quick as a scout, and quicker with reductions. */
const MAX_SCOUT_SECONDS = 8;
/** A library's harness is tested with thousands of further calls. */
const LIBRARY_CHECK: CheckCost = { seconds: 5, timesScout: 5 };
const MODEL_CHECK: CheckCost = { seconds: 0.5, timesScout: 1.5 };
const PROGRESS_MILLISECONDS = 200;

/** @returns the check that is violated or has failed, or else an inconclusive run; either has `sweep`  @throws UsageError */
export async function sweep(
  plan: PlannedRun,
  settings: RunSettings & Sharing,
  resources: Resources,
): Promise<Run> {
  // Other bounds may need a compiler when the searches have reserved too much memory for this process to start one.
  if (foreignCodeIn(plan.instance.root).length > 0) brokerAddress();
  const { folder } = plan.sweep!;
  const kept = folder === undefined ? undefined : await KeptResults.open(folder, plan);
  const local = new LocalScouts(settings.workers, settings.stepSeconds);
  const scouts = (await settings.shareScouts?.(local)) ?? local;
  try {
    return await new Sweeper(plan, { settings, resources, scouts, kept }).run();
  } finally {
    await scouts.close();
  }
}

/** Scouts try no symmetry if the user has chosen reductions, or foreign code keeps the ids. */
const allowsSymmetry = ({ instance, reductions, isChosen }: PlannedRun): boolean =>
  reductions.length === 0 &&
  !isChosen &&
  blackBoxOf(instance) === undefined &&
  foreignCodeIn(instance.root).length === 0;

interface SweepMeans extends Means {
  readonly kept: KeptResults | undefined;
}

class Sweeper {
  readonly #plan: PlannedRun;
  readonly #sweep: SweepPlan;
  readonly #means: SweepMeans;
  readonly #frontier: Frontier;
  readonly #table: SweepTable;
  readonly #findings: Findings;
  readonly #searches: Searches;
  readonly #underWay: SweepUnderWay;
  readonly #verdicts: Verdicts;
  readonly #start = performance.now();
  readonly #clock;
  #refusal: string | undefined;
  /** The choices that have been searched to their end. */
  readonly #searched = new Map<string, { readonly isRecalled: boolean; readonly isVacuous: boolean }>();
  readonly #shares: Shares;
  readonly #randomTurns = this.#drawRandomTurns();
  #randomRuns = 0;
  /** These are made on first use, since that may build a harness. */
  #knownSwitches: Switches | undefined;
  #surveys: Surveys | undefined;
  #spotChecks: Turn[] | undefined;

  constructor(plan: PlannedRun, means: SweepMeans) {
    this.#plan = plan;
    this.#sweep = plan.sweep!;
    this.#means = means;
    const isAboutProgress = propertiesNamed(plan.instance, plan.properties).some(([, one]) =>
      isOfProgress(one),
    );
    this.#frontier = new Frontier(this.#sweep.axes, !isAboutProgress);
    const isLibrary = blackBoxOf(plan.instance) !== undefined;
    this.#table = new SweepTable(this.#sweep.axes, isLibrary ? LIBRARY_CHECK : MODEL_CHECK);
    this.#shares = new Shares(means.settings.workers, isLibrary ? "library" : "model", () => this.#seconds);
    this.#findings = new Findings(plan.known, means.settings.limits.pastViolations === true);
    this.#searches = new Searches(means, this.#findings);
    this.#clock = startClock(means.settings.limits);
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
      hasRows: () => !this.#table.isEmpty,
    };
    this.#verdicts = new Verdicts(this.#underWay);
  }

  get #seconds(): number {
    return (performance.now() - this.#start) / 1000;
  }

  /** The seconds until the sweep ends. */
  get #left(): number {
    return (this.#means.settings.limits.maxSeconds ?? Infinity) - this.#seconds;
  }

  async run(): Promise<Run> {
    const [{ settings, resources, scouts }, verdicts] = [this.#means, this.#verdicts];
    const progress = setInterval(() => {
      resources.line.showCount(this.#searched.size, "choice", this.#seconds);
      this.#shares.borrow(((scouts.threads - settings.workers) * PROGRESS_MILLISECONDS) / 1000);
    }, PROGRESS_MILLISECONDS);
    const running = new Set<Promise<void>>();
    try {
      await recheck(this.#underWay, verdicts, (choice, row) => this.#table.add(choice, row));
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
    const [shares, { hasCandidates }] = [this.#shares, this.#frontier];
    const left = this.#left;
    const allowed = this.#table.isEmpty ? left : shares.savedForChecks(left);
    const best = this.#table.bestScouted(Math.min(left, allowed), MIN_WORTH);
    const hasRoom = this.#searches.checksUnderWay < this.#means.settings.workers;
    if (
      best !== undefined &&
      hasRoom &&
      shares.isCheckDue(best.seconds, { left, isFirst: this.#table.isEmpty })
    )
      return this.#confirm(best);
    const survey = hasCandidates ? this.#dueSurvey() : undefined;
    if (survey !== undefined) return this.#survey(survey);
    if (hasCandidates && shares.isRandomDue) return this.#runAtRandom(this.#randomTurns.next().value);
    const spotCheck = hasCandidates ? this.#spotChecks?.shift() : undefined;
    if (spotCheck !== undefined)
      return this.#take(spotCheck).then((result) => this.#frontier.settleSpotCheck(spotCheck, result));
    const turn = this.#frontier.next();
    if (turn !== undefined) return this.#take(turn).then((result) => this.#frontier.settle(turn, result));
    const last = isIdle ? this.#table.bestScouted(Infinity) : undefined;
    return last && this.#confirm(last);
  }

  get #switches(): Switches {
    this.#knownSwitches ??= switchesOf(this.#sweep.axes, (choice) =>
      this.#planAt(choice, { isRandom: true }),
    );
    return this.#knownSwitches;
  }

  #dueSurvey(): Turn | undefined {
    const { axes } = this.#sweep;
    const countSwitches = (): number => Object.values(this.#switches).flat().length;
    if (!hasSurveys(axes) || !this.#shares.isSurveyDue(countSwitches)) return undefined;
    this.#surveys ??= new Surveys(axes, this.#switches);
    // They wait until now, since they too need to know the features.
    this.#spotChecks ??= spotChecks(axes, this.#switches);
    return this.#surveys.next();
  }

  async #survey(turn: Turn): Promise<void> {
    const result = await this.#shares.during("surveys", turn.seconds, () => this.#take(turn));
    this.#surveys!.settle(turn, result);
    if (result.lacksOnlyActions)
      this.#table.addScouted(withoutIdle(this.#sweep.axes, turn.choice, result.happened!), result);
  }

  async #take(turn: Turn): Promise<Report> {
    const plan = this.#planAt(turn.choice);
    if (plan === undefined) return { ending: "refused", states: 0, seconds: 0 };
    const passed = this.#findings.passing?.signatures ?? [];
    const kept = await this.#means.kept?.entryFor(plan, turn.isSkim, passed);
    const earlier = kept?.result;
    const isKnown = earlier !== undefined && answers(earlier, turn);
    const result = isKnown ? earlier : await this.#searchPastFinds(plan, turn);
    const isVacuous = result.ending === "vacuous";
    if ((result.ending === "complete" || isVacuous) && !result.isReduced)
      entry(this.#searched, turn.choice.join(), () => ({ isRecalled: isKnown, isVacuous }));
    // An earlier sweep may have run in another folder.
    if (result.row !== undefined) this.#table.add(turn.choice, { ...result.row, repeat: plan.repeat });
    else if (result.ending === "complete" && !result.isChecked && !result.isReduced)
      this.#table.addScouted(turn.choice, result);
    // A result holds only for the violations that its search has gone past.
    if (!isKnown && passed.length === (this.#findings.passing?.signatures.length ?? 0))
      this.#keep(kept, result);
    return result;
  }

  *#drawRandomTurns(): Generator<Turn, never> {
    return yield* randomTurns(this.#sweep.axes, this.#switches, new Random(randomInt(MAX_SEED)));
  }

  async #runAtRandom({ choice, seconds }: Turn): Promise<void> {
    const plan = this.#planAt(choice, { isRandom: true });
    // A refusal takes no time, and must not be drawn without end.
    if (plan === undefined) return this.#shares.charge("random", seconds / 10);
    const { runs, violating } = await this.#shares.during("random", seconds, () =>
      this.#searches.runAtRandom(plan, Math.min(seconds, 0.9 * this.#left), this.#verdicts.ending),
    );
    this.#randomRuns += runs;
    if (violating !== undefined) await this.#verdicts.ofRandomRun(plan, choice, violating);
  }

  /** Checks a choice that a scout has finished. */
  async #confirm(scouted: Scouted): Promise<void> {
    const { choice, seconds } = scouted;
    this.#table.dropScouted(scouted);
    const plan = this.#planAt(choice);
    // The model may refuse a survey without its idle inputs.
    if (plan === undefined) return;
    const result = await this.#shares.during("checks", seconds, () => this.#verdicts.check(plan, {}));
    if (result.row !== undefined) this.#table.add(choice, result.row);
    // A later sweep must guess from the scout's cost, as this one has.
    const kept = await this.#means.kept?.entryFor(plan, false, this.#findings.passing?.signatures);
    if (result.ending !== "cut")
      this.#keep(kept, { ...result, seconds: kept?.result?.seconds ?? result.seconds });
  }

  #keep(kept: Entry | undefined, result: Result): void {
    const { ending, unconfirmed } = this.#verdicts;
    // A later sweep must meet an unconfirmed violation again.
    const isBrokenOff = result.ending === "cut" && (ending.aborted || unconfirmed.size > 0);
    if (result.ending !== "failed" && !isBrokenOff) kept?.keep(result);
  }

  /** `undefined` if the model refuses these bounds. */
  #planAt(choice: Choice, departure?: Departure): PlannedRun | undefined {
    const skip = departure?.isRandom ? this.#findings.unfitForRandomRuns : [];
    try {
      // It may build a harness, which takes minutes.
      return this.#shares.excluding(() => this.#sweep.planAt(choice, { ...departure, skip }));
    } catch (error) {
      // A harness that cannot be built is no refusal.
      if (!(error instanceof UsageError) || error instanceof ProgramError) throw error;
      // Few models are made for the bounds of random runs.
      if (departure?.isRandom) return undefined;
      const isMistake = error.cause instanceof TypeError || error.cause instanceof ReferenceError;
      if (isMistake) {
        const broken = brokenRun(this.#plan.instance, error.message, undefined, this.#circumstances());
        this.#verdicts.fail({ ...broken, ...assignmentsOf(this.#sweep.axes, choice) });
      } else if (!isRestricted(this.#sweep.axes, choice)) this.#refusal ??= error.message;
      return undefined;
    }
  }

  /** Repeats a search for as long as it stops at something that the next one can go past. */
  async #searchPastFinds(plan: PlannedRun, turn: Turn): Promise<Result> {
    for (;;) {
      const passed = this.#findings.unsuspected.length;
      const result = await this.#search(plan, turn);
      const isStopped = result.ending === "failed" || (result.ending === "cut" && result.isChecked);
      if (!isStopped || this.#verdicts.ending.aborted || this.#findings.unsuspected.length === passed)
        return result;
    }
  }

  async #search(plan: PlannedRun, turn: Turn): Promise<Result> {
    const { choice, seconds, isSkim = false } = turn;
    const verdicts = this.#verdicts;
    const mayReduce = turn.mayReduce === true && allowsSymmetry(plan);
    const isAlone = this.#means.scouts.threads === this.#means.settings.workers;
    if (blackBoxOf(plan.instance) === undefined && seconds > MAX_SCOUT_SECONDS && !mayReduce && isAlone)
      return verdicts.check(plan, { seconds });
    const start = this.#seconds;
    const report = await this.#searches.scout(plan, { seconds, mayReduce, isSkim }, verdicts.ending);
    // The check has the time to find an endless step.
    if (report.ending === "broken")
      return verdicts.check(
        plan,
        { seconds: seconds + 2 * this.#means.settings.stepSeconds },
        verdicts.cancel,
      );
    if (report.ending !== "suspect") return { ...report, isChecked: false };
    const patience = Math.max(MIN_SHARE_SECONDS, 2 * (this.#seconds - start));
    return verdicts.ofScout({ choice, seconds: patience, isSkim }, report);
  }

  #circumstances(): Circumstances {
    const { target, repeat, properties } = this.#plan;
    return { target, repeat, properties, seconds: this.#seconds, workers: this.#means.settings.workers };
  }

  /** The result of one check may have skipped more than the user has, and its command repeats only its own violations. */
  #asOfWholeSweep({ skipped: _, ...run }: Run): Run {
    const { skipped, repeat } = this.#plan;
    const isOfSeveral = this.#findings.isAll && run.failure === null;
    return { ...run, ...(skipped && { skipped }), ...(isOfSeveral && { repeat }) };
  }

  #result(): Run {
    const [{ rows }, { unconfirmed, worst }] = [this.#table, this.#verdicts];
    const [seconds, searched, refusal] = [this.#seconds, [...this.#searched.values()], this.#refusal];
    const sweep = {
      held: rows.map(({ assumptions: _, ...held }) => held),
      searched: searched.length,
      recalled: searched.filter(({ isRecalled }) => isRecalled).length,
      vacuous: searched.filter(({ isVacuous }) => isVacuous).length,
      randomRuns: this.#randomRuns,
      seconds,
      ...(refusal && { refusal }),
      ...(unconfirmed.size > 0 && { unconfirmed: [...unconfirmed] }),
    };
    if (worst !== undefined) return { ...worst, sweep };
    const { resources, kept } = this.#means;
    const unsettled = kept?.violations.all.filter(({ property }) => !this.#findings.hasNewOf(property)) ?? [];
    const blank = blankRun(this.#plan.instance, this.#circumstances());
    const warnings = [...(blank.warnings ?? []), ...unsettled.map(warningOf)];
    const assumptions = [...new Set(rows.flatMap((row) => row.assumptions))];
    return {
      ...blank,
      ...(warnings.length > 0 && { warnings }),
      ...fixedValues(this.#sweep.axes),
      theorem: null,
      limit: resources.signal.aborted ? "interrupted" : this.#clock.signal.aborted ? "time" : null,
      ...restingOn(assumptions),
      sweep: { ...sweep, ...(unsettled.length > 0 && { unsettled: unsettled.map(({ repeat }) => repeat) }) },
    };
  }
}
