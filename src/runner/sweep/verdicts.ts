/** Turns what the scouts and random runs of a sweep suspect into verdicts, by ordinary checks, and keeps those that are bad. */

import type { Choice, Usage } from "../../sweep/axes.ts";
import { MIN_SHARE_SECONDS, type Turn } from "../../sweep/turn.ts";
import { holdsFully, type Run } from "../../verdict/run.ts";
import type { Departure, PlannedRun, SweepPlan } from "../plan/plan.ts";
import type { Result } from "./kept-results.ts";
import type { KeptViolations, Way } from "./kept-violations.ts";
import { Narrowing } from "./narrowing.ts";
import type { Suspect } from "./scout-worker.ts";
import type { RandomRun, Searches, Share } from "./searches.ts";

/** A false symmetry can feign a violation, so the check of such a find has a limit: this many times the time of a further scout. */
const REDUCED_PATIENCE = 10;
/** A skim gets further than any check, so the check of its find ends this long after the time is up. */
const SKIM_OVERTIME_SECONDS = 120;
/** A model that fails at so many choices, and holds at none, is taken to be wrong at all. */
const MAX_FAILURES = 5;

export interface SweepUnderWay extends Pick<SweepPlan, "axes" | "reductions"> {
  readonly searches: Searches;
  readonly kept: KeptViolations | undefined;
  readonly interrupt: AbortSignal;
  readonly timeUp: AbortSignal;
  /** `undefined` if the model refuses these bounds. */
  planAt(choice: Choice, departure?: Departure): PlannedRun | undefined;
  secondsLeft(): number;
  hasRows(): boolean;
}

const lacksTrace = ({ properties }: Run): boolean =>
  properties.some(({ verdict, trace }) => verdict === "violated" && trace === null);

export class Verdicts {
  /** Aborted by an answer or an interrupt, and the second also by the time limit. */
  readonly cancel: AbortSignal;
  readonly ending: AbortSignal;
  /** The commands of the checks of suspects that a limit has stopped. */
  readonly unconfirmed = new Set<string>();
  readonly #sweep: SweepUnderWay;
  readonly #narrowing: Narrowing;
  readonly #answered = new AbortController();
  readonly #failures: Run[] = [];
  #violation: Run | undefined;
  #suspects = 0;

  constructor(sweep: SweepUnderWay) {
    this.#sweep = sweep;
    this.cancel = AbortSignal.any([sweep.interrupt, this.#answered.signal]);
    this.ending = AbortSignal.any([this.cancel, sweep.timeUp]);
    this.#narrowing = new Narrowing(sweep.axes, (turn) => this.#isSuspect(turn));
  }

  /** The first violation, or else the first failure. */
  get worst(): Run | undefined {
    return this.#violation ?? this.#failures[0];
  }

  /** Whether a suspect is being checked. */
  get isPending(): boolean {
    return this.#suspects > 0;
  }

  /** Stops all searches. */
  close(): void {
    this.#answered.abort();
  }

  /** Notes a run that is violated or has failed. */
  fail(run: Run, way: Way = {}): void {
    if (run.failure !== null) this.#failures.push(run);
    else if (this.#violation === undefined) {
      this.#violation = run;
      this.#sweep.kept?.add(run, way);
    }
    const isHopeless = this.#failures.length >= MAX_FAILURES && !this.#sweep.hasRows();
    if (this.#violation !== undefined || isHopeless) this.close();
  }

  async check(plan: PlannedRun, share: Share, signal = this.ending): Promise<Result> {
    const { searches } = this.#sweep;
    const run = await searches.check(plan, share, signal);
    if (lacksTrace(run) && run.limit === "time") {
      const whole = await searches.check(plan, {}, this.cancel);
      if (whole.verdict === "violated") this.fail(whole);
    }
    const { bounds, faults, states, seconds, repeat, assumptions = [] } = run;
    const cost = { states, seconds, isChecked: true };
    if (run.failure !== null || run.verdict === "violated") {
      this.fail(run);
      return { ...cost, ending: "failed" };
    }
    if (!holdsFully(run)) return { ...cost, ending: run.limit === null ? "vacuous" : "cut" };
    return { ...cost, ending: "complete", row: { bounds, faults, states, seconds, repeat, assumptions } };
  }

  /** Checks what a scout has found, even if the time runs out meanwhile.  @param turn has the time for each further scout */
  ofScout(turn: Turn, { isReduced, usage }: Suspect): Promise<Result> {
    if (!isReduced) return this.#pending(() => this.#checkSuspect(turn, usage));
    const share = { seconds: REDUCED_PATIENCE * turn.seconds };
    return this.#pending(() => this.checkOtherwise(turn.choice, { reductions: ["symmetry"] }, share));
  }

  ofRandomRun(plan: PlannedRun, choice: Choice, random: RandomRun): Promise<void> {
    return this.#pending(async () => {
      const run = await this.#sweep.searches.repeat(plan, random, this.cancel);
      // A search would give a shortest trace.
      const fitted = await this.#narrowing.ofRun(run, choice);
      if (fitted !== undefined) await this.#checkSuspect(fitted);
      if (run.verdict === "violated" || run.failure !== null) this.fail(run, { random });
    });
  }

  #pending<T>(work: () => Promise<T>): Promise<T> {
    this.#suspects++;
    return work().finally(() => this.#suspects--);
  }

  async #isSuspect({ choice, seconds, isSkim = false }: Turn): Promise<boolean> {
    const sweep = this.#sweep;
    // A skim's find must be narrowed even if the time runs out, since no check gets through its survey.
    const signal = isSkim && sweep.secondsLeft() > -SKIM_OVERTIME_SECONDS / 2 ? this.cancel : this.ending;
    const plan = signal.aborted ? undefined : sweep.planAt(choice);
    const report = plan && (await sweep.searches.scout(plan, { seconds, isSkim }, signal));
    return report?.ending === "suspect";
  }

  async #checkSuspect(suspect: Turn, usage?: Usage): Promise<Result> {
    const least = await this.#narrowing.leastChoice(suspect, usage);
    const checkAt = async (choice: Choice): Promise<Result> => {
      const plan = this.#sweep.planAt(choice)!;
      const seconds = Math.max(MIN_SHARE_SECONDS, this.#sweep.secondsLeft() + SKIM_OVERTIME_SECONDS);
      const result = await this.check(plan, suspect.isSkim ? { seconds } : {}, this.cancel);
      if (result.ending === "cut" && !this.#answered.signal.aborted) this.unconfirmed.add(plan.repeat);
      return result;
    };
    const result = await checkAt(least);
    const isLast = least === suspect.choice || result.ending === "failed" || result.ending === "cut";
    return isLast ? result : checkAt(suspect.choice);
  }

  /** Checks with other reductions than the user's. Nobody has vouched for those, so only a violation with its trace counts. */
  async checkOtherwise(
    choice: Choice,
    departure: Departure & Required<Pick<Way, "reductions">>,
    share: Share,
  ): Promise<Result> {
    const plan = this.#sweep.planAt(choice, departure);
    if (plan === undefined) return { ending: "refused", states: 0, seconds: 0, isChecked: false };
    const run = await this.#sweep.searches.check(plan, share, this.cancel);
    const result = { states: run.states, seconds: run.seconds, isChecked: false, isReduced: true };
    if (run.failure !== null || run.verdict !== "violated" || lacksTrace(run))
      return { ...result, ending: run.limit === null ? "complete" : "cut" };
    this.fail(run, { reductions: departure.reductions });
    return { ...result, ending: "failed" };
  }
}
