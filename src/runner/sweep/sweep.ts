/** Carries out a sweep: searches one choice of bounds after another on each core, until one is violated or the time is up. */

import { randomInt } from "node:crypto";
import { Random } from "../../explore/steps/random.ts";
import { blackBoxOf } from "../../model/black-box.ts";
import { foreignCodeIn } from "../../model/foreign-code.ts";
import { propertiesNamed } from "../../model/instance.ts";
import { isOfProgress } from "../../model/property.ts";
import { MAX_SEED } from "../../simulate/shared.ts";
import { assignmentsOf, type Choice, isRestricted, type Switches, type Usage } from "../../sweep/axes.ts";
import { Frontier } from "../../sweep/frontier.ts";
import { randomTurns } from "../../sweep/random-choices.ts";
import { spotChecks } from "../../sweep/spot-checks.ts";
import { hasSurveys, Surveys, withoutIdle } from "../../sweep/surveys.ts";
import { answers, MIN_SHARE_SECONDS, type Report, type Turn } from "../../sweep/turn.ts";
import { brokerAddress } from "../../toolchain/processes/broker.ts";
import { blankRun, type Circumstances } from "../../verdict/blank-run.ts";
import { brokenRun } from "../../verdict/broken-run.ts";
import { holdsFully, type Run } from "../../verdict/run.ts";
import type { PlannedRun, SweepPlan, SweepPurpose } from "../plan/plan.ts";
import { fixedValues } from "../plan/sweep-plan.ts";
import { nextTurn } from "../process/next-turn.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { startClock } from "../run/clock.ts";
import type { Resources, RunSettings } from "../run/run-context.ts";
import { type Entry, KeptResults, type Result } from "./kept-results.ts";
import { Narrowing } from "./narrowing.ts";
import { Searches } from "./searches.ts";
import { Shares } from "./shares.ts";
import { switchesOf } from "./switches.ts";
import { type CheckCost, type Scouted, SweepTable } from "./table.ts";

/** While other searches wait, a check must be worth this part of the largest row of its size. */
const MIN_WORTH = 1 / 20;
/** With a longer share, a model gets a check at once. That is then as quick as a scout, and quicker with reductions. */
const MAX_SCOUT_SECONDS = 8;
/** A false symmetry can feign a violation, so the check of such a find has a limit: this many times the time of a further scout. */
const REDUCED_PATIENCE = 10;
/** A skim gets further than any check, so the check of its find ends this long after the time is up. */
const SKIM_OVERTIME_SECONDS = 120;
/** A model that fails at so many choices, and holds at none, is taken to be wrong at all. */
const MAX_FAILURES = 5;
/** A library's harness is tested with thousands of further calls. */
const LIBRARY_CHECK: CheckCost = { seconds: 5, timesScout: 5 };
const MODEL_CHECK: CheckCost = { seconds: 0.5, timesScout: 1.5 };
const PROGRESS_MILLISECONDS = 200;

/** @returns the check that is violated or has failed, or else an inconclusive run; either has `sweep`  @throws UsageError */
export async function sweep(plan: PlannedRun, settings: RunSettings, resources: Resources): Promise<Run> {
  // Other bounds may need a compiler when the searches have reserved too much memory for this process to start one.
  if (foreignCodeIn(plan.instance.root).length > 0) brokerAddress();
  const { folder } = plan.sweep!;
  const kept = folder === undefined ? undefined : await KeptResults.open(folder, plan);
  return new Sweeper(plan, { settings, resources, kept }).run();
}

/** Scouts try no symmetry if the user has chosen reductions, or foreign code keeps the ids. */
const allowsSymmetry = ({ instance, reductions, isChosen }: PlannedRun): boolean =>
  reductions.length === 0 &&
  !isChosen &&
  blackBoxOf(instance) === undefined &&
  foreignCodeIn(instance.root).length === 0;

const lacksTrace = ({ properties }: Run): boolean =>
  properties.some(({ verdict, trace }) => verdict === "violated" && trace === null);

interface Means {
  readonly settings: RunSettings;
  readonly resources: Resources;
  readonly kept: KeptResults | undefined;
}

class Sweeper {
  readonly #plan: PlannedRun;
  readonly #sweep: SweepPlan;
  readonly #means: Means;
  readonly #frontier: Frontier;
  readonly #table: SweepTable;
  readonly #searches: Searches;
  readonly #narrowing: Narrowing;
  readonly #start = performance.now();
  readonly #clock;
  /** Aborted once the answer is known. */
  readonly #answered = new AbortController();
  /** Aborted by an answer or an interrupt, and the second also by the time limit. */
  readonly #cancel: AbortSignal;
  readonly #ending: AbortSignal;
  readonly #failures: Run[] = [];
  #violation: Run | undefined;
  /** How many findings of scouts are being checked. No other search begins meanwhile. */
  #suspects = 0;
  /** The commands of such checks that a limit has stopped. */
  readonly #unconfirmed = new Set<string>();
  #refusal: string | undefined;
  /** The choices that have been searched to their end. */
  readonly #searched = new Set<string>();
  readonly #shares: Shares;
  readonly #randomTurns = this.#drawRandomTurns();
  #randomRuns = 0;
  /** These are made on first use, since that may build a harness. */
  #knownSwitches: Switches | undefined;
  #surveys: Surveys | undefined;
  #spotChecks: Turn[] | undefined;

  constructor(plan: PlannedRun, means: Means) {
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
    this.#searches = new Searches(means.settings, means.resources);
    this.#clock = startClock(means.settings.limits);
    this.#cancel = AbortSignal.any([means.resources.signal, this.#answered.signal]);
    this.#ending = AbortSignal.any([this.#cancel, this.#clock.signal]);
    this.#narrowing = new Narrowing(this.#sweep.axes, (turn) => this.#isSuspect(turn));
  }

  get #seconds(): number {
    return (performance.now() - this.#start) / 1000;
  }

  /** The seconds until the sweep ends. */
  get #left(): number {
    return (this.#means.settings.limits.maxSeconds ?? Infinity) - this.#seconds;
  }

  async run(): Promise<Run> {
    const { settings, resources } = this.#means;
    const show = (): void => resources.line.showCount(this.#searched.size, "choice", this.#seconds);
    const progress = setInterval(show, PROGRESS_MILLISECONDS);
    const running = new Set<Promise<void>>();
    try {
      for (;;) {
        while (running.size < settings.workers && !this.#ending.aborted && this.#suspects === 0) {
          const task: Promise<void> | undefined = this.#nextTask(running.size === 0)?.then(
            () => void running.delete(task!),
          );
          if (task === undefined) break;
          running.add(task);
        }
        if (running.size === 0) return this.#result();
        await Promise.race(running);
        // Short searches must not keep timers and signals waiting.
        await nextTurn();
      }
    } finally {
      this.#answered.abort();
      clearInterval(progress);
      this.#clock.stop();
      await Promise.allSettled(running);
      await this.#searches.close();
    }
  }

  /** Starts a search, if there is one to start. */
  #nextTask(isIdle: boolean): Promise<void> | undefined {
    const [shares, { hasCandidates }] = [this.#shares, this.#frontier];
    const left = this.#left;
    const allowed = this.#table.isEmpty ? left : shares.savedForChecks(left);
    const best = this.#table.bestScouted(Math.min(left, allowed), MIN_WORTH);
    if (best !== undefined && shares.isCheckDue(best.seconds, { left, isFirst: this.#table.isEmpty }))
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
    this.#knownSwitches ??= switchesOf(this.#sweep.axes, (choice) => this.#planAt(choice, "simulate"));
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
    const entry = await this.#means.kept?.entryFor(plan, turn.isSkim);
    const earlier = entry?.result;
    const isKnown = earlier !== undefined && answers(earlier, turn);
    const result = isKnown ? earlier : await this.#search(plan, turn);
    const hasEnded = result.ending === "complete" || result.ending === "vacuous";
    if (hasEnded && !result.isReduced) this.#searched.add(turn.choice.join());
    if (result.row !== undefined) this.#table.add(turn.choice, result.row);
    else if (result.ending === "complete" && !result.isChecked && !result.isReduced)
      this.#table.addScouted(turn.choice, result);
    if (!isKnown) this.#keep(entry, result);
    return result;
  }

  *#drawRandomTurns(): Generator<Turn, never> {
    return yield* randomTurns(this.#sweep.axes, this.#switches, new Random(randomInt(MAX_SEED)));
  }

  async #runAtRandom({ choice, seconds }: Turn): Promise<void> {
    const plan = this.#planAt(choice, "simulate");
    // A refusal takes no time, and must not be drawn without end.
    if (plan === undefined) return this.#shares.charge("random", seconds / 10);
    const { runs, repeat } = await this.#shares.during("random", seconds, () =>
      this.#searches.runAtRandom(plan, Math.min(seconds, 0.9 * this.#left), this.#ending),
    );
    this.#randomRuns += runs;
    if (repeat === undefined) return;
    this.#suspects++;
    const run = await repeat(this.#cancel);
    // A search would give a shortest trace.
    const fitted = await this.#narrowing.ofRun(run, choice);
    if (fitted !== undefined) await this.#checkSuspect(fitted);
    if (run.verdict === "violated" || run.failure !== null) this.#fail(run);
    this.#suspects--;
  }

  async #isSuspect({ choice, seconds, isSkim = false }: Turn): Promise<boolean> {
    // A skim's find must be narrowed even if the time runs out, since no check gets through its survey.
    const signal = isSkim && this.#left > -SKIM_OVERTIME_SECONDS / 2 ? this.#cancel : this.#ending;
    const plan = signal.aborted ? undefined : this.#planAt(choice);
    const report = plan && (await this.#searches.scout(plan, { seconds, isSkim }, signal));
    return report?.ending === "suspect";
  }

  /** Checks a choice that a scout has finished. */
  async #confirm(scouted: Scouted): Promise<void> {
    const { choice, seconds } = scouted;
    this.#table.dropScouted(scouted);
    const plan = this.#planAt(choice);
    // The model may refuse a survey without its idle inputs.
    if (plan === undefined) return;
    const result = await this.#shares.during("checks", seconds, () =>
      this.#check(plan, Infinity, this.#ending),
    );
    if (result.row !== undefined) this.#table.add(choice, result.row);
    // A later sweep must guess from the scout's cost, as this one has.
    const entry = await this.#means.kept?.entryFor(plan);
    if (result.ending !== "cut")
      this.#keep(entry, { ...result, seconds: entry?.result?.seconds ?? result.seconds });
  }

  #keep(entry: Entry | undefined, result: Result): void {
    // A later sweep must meet an unconfirmed violation again.
    const isBrokenOff = result.ending === "cut" && (this.#ending.aborted || this.#unconfirmed.size > 0);
    if (result.ending !== "failed" && !isBrokenOff) entry?.keep(result);
  }

  /** `undefined` if the model refuses these bounds. */
  #planAt(choice: Choice, purpose?: SweepPurpose): PlannedRun | undefined {
    try {
      // It may build a harness, which takes minutes.
      return this.#shares.excluding(() => this.#sweep.planAt(choice, purpose));
    } catch (error) {
      // A harness that cannot be built is no refusal.
      if (!(error instanceof UsageError) || error instanceof ProgramError) throw error;
      // Few models are made for the bounds of random runs.
      if (purpose === "simulate") return undefined;
      const isMistake = error.cause instanceof TypeError || error.cause instanceof ReferenceError;
      if (isMistake) {
        const broken = brokenRun(this.#plan.instance, error.message, undefined, this.#circumstances());
        this.#fail({ ...broken, ...assignmentsOf(this.#sweep.axes, choice) });
      } else if (!isRestricted(this.#sweep.axes, choice)) this.#refusal ??= error.message;
      return undefined;
    }
  }

  async #search(plan: PlannedRun, turn: Turn): Promise<Result> {
    const { choice, seconds, isSkim = false } = turn;
    const mayReduce = turn.mayReduce === true && allowsSymmetry(plan);
    if (blackBoxOf(plan.instance) === undefined && seconds > MAX_SCOUT_SECONDS && !mayReduce)
      return this.#check(plan, seconds, this.#ending);
    const start = this.#seconds;
    const report = await this.#searches.scout(plan, { seconds, mayReduce, isSkim }, this.#ending);
    // The check has the time to find an endless step.
    if (report.ending === "broken")
      return this.#check(plan, seconds + 2 * this.#means.settings.stepSeconds, this.#cancel);
    if (report.ending !== "suspect") return { ...report, isChecked: false };
    const patience = Math.max(MIN_SHARE_SECONDS, 2 * (this.#seconds - start));
    this.#suspects++;
    const checked = report.isReduced
      ? this.#checkReduced(this.#planAt(choice, "reduced") ?? plan, REDUCED_PATIENCE * patience)
      : this.#checkSuspect({ choice, seconds: patience, isSkim }, report.usage);
    return checked.finally(() => this.#suspects--);
  }

  /** Checks what a scout has found, even if the time runs out meanwhile. */
  async #checkSuspect(suspect: Turn, usage?: Usage): Promise<Result> {
    const least = await this.#narrowing.leastChoice(suspect, usage);
    const checkAt = async (choice: Choice): Promise<Result> => {
      const plan = this.#planAt(choice)!;
      const share = suspect.isSkim
        ? Math.max(MIN_SHARE_SECONDS, this.#left + SKIM_OVERTIME_SECONDS)
        : Infinity;
      const result = await this.#check(plan, share, this.#cancel);
      if (result.ending === "cut" && !this.#answered.signal.aborted) this.#unconfirmed.add(plan.repeat);
      return result;
    };
    const result = await checkAt(least);
    const isLast = least === suspect.choice || result.ending === "failed" || result.ending === "cut";
    return isLast ? result : checkAt(suspect.choice);
  }

  /** Checks what a scout has found with symmetry. The user has not vouched for that, so only a violation with its trace counts. */
  async #checkReduced(plan: PlannedRun, share: number): Promise<Result> {
    const run = await this.#searches.check(plan, share, this.#cancel);
    const result = { states: run.states, seconds: run.seconds, isChecked: false, isReduced: true };
    if (run.failure !== null || run.verdict !== "violated" || lacksTrace(run))
      return { ...result, ending: run.limit === null ? "complete" : "cut" };
    this.#fail(run);
    return { ...result, ending: "failed" };
  }

  async #check(plan: PlannedRun, share: number, signal: AbortSignal): Promise<Result> {
    const run = await this.#searches.check(plan, share, signal);
    if (lacksTrace(run) && run.limit === "time") {
      const whole = await this.#searches.check(plan, Infinity, this.#cancel);
      if (whole.verdict === "violated") this.#fail(whole);
    }
    const { bounds, faults, states, seconds, repeat, assumptions = [] } = run;
    const cost = { states, seconds, isChecked: true };
    if (run.failure !== null || run.verdict === "violated") {
      this.#fail(run);
      return { ...cost, ending: "failed" };
    }
    if (!holdsFully(run)) return { ...cost, ending: run.limit === null ? "vacuous" : "cut" };
    return { ...cost, ending: "complete", row: { bounds, faults, states, seconds, repeat, assumptions } };
  }

  /** Notes a run that is violated or has failed. */
  #fail(run: Run): void {
    if (run.failure !== null) this.#failures.push(run);
    else this.#violation ??= run;
    const isHopeless = this.#failures.length >= MAX_FAILURES && this.#table.isEmpty;
    if (this.#violation !== undefined || isHopeless) this.#answered.abort();
  }

  #circumstances(): Circumstances {
    const { target, repeat, properties } = this.#plan;
    return { target, repeat, properties, seconds: this.#seconds, workers: this.#means.settings.workers };
  }

  #result(): Run {
    const { rows } = this.#table;
    const [seconds, searched, refusal] = [this.#seconds, this.#searched.size, this.#refusal];
    const sweep = {
      held: rows.map(({ assumptions: _, ...held }) => held),
      searched,
      randomRuns: this.#randomRuns,
      seconds,
      ...(refusal && { refusal }),
      ...(this.#unconfirmed.size > 0 && { unconfirmed: [...this.#unconfirmed] }),
    };
    const found = this.#violation ?? this.#failures[0];
    if (found !== undefined) return { ...found, sweep };
    const { resources } = this.#means;
    const assumptions = [...new Set(rows.flatMap((row) => row.assumptions))];
    return {
      ...blankRun(this.#plan.instance, this.#circumstances()),
      ...fixedValues(this.#sweep.axes),
      theorem: null,
      limit: resources.signal.aborted ? "interrupted" : this.#clock.signal.aborted ? "time" : null,
      ...(assumptions.length > 0 && { assumptions }),
      sweep,
    };
  }
}
