/** Turns what the scouts and random runs of a sweep suspect into verdicts, by ordinary checks, and keeps those that are bad. */

import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { runToCompletion } from "../../../search/explore/paths/interruptible.ts";
import {
  hasOnlyKnownViolations,
  isRunUndecided,
  type PropertyResult,
  type Run,
} from "../../../verdicts/judge/run.ts";
import { addViolationSignature } from "../../../verdicts/judge/sort-violations.ts";
import { hasKnownViolations } from "../../../verdicts/judge/violations.ts";
import type { BudgetUsage, SweepPoint } from "../../../verdicts/sweep/axes.ts";
import {
  REFUSED_BOUNDS_REPORT,
  type SearchMethod,
  type SweepSearchTask,
} from "../../../verdicts/sweep/turn.ts";
import type { PlannedRun, SweepPlan, SweepRunOverrides } from "../plan/plan.ts";
import type { SweepFindings } from "./findings.ts";
import type { SweepChoiceResult } from "./kept-results.ts";
import type { SweepViolationStore, ViolationRecipe } from "./kept-violations.ts";
import { sweepRetryTask, ViolationBoundsShrinker } from "./narrowing.ts";
import type { SeededRun, SuspectedViolation } from "./scout-worker.ts";
import type { SweepCheckLimits, SweepSearches } from "./searches.ts";
import { STEP_COST_SECONDS_BY_METHOD } from "./slice.ts";
import { withSmallBounds } from "./small-find.ts";

/** A false symmetry can feign a violation, so the check of such a find has a limit: this many times the slice of a further scout, or of one second. */
const REDUCED_PATIENCE = 10;
/** The slices of the searches for what a random run shows. The last is longer, since only a shortest trace has a stable signature. */
const FITTED_WORK = { raw: 0.5, shrunk: 1, signed: 4 };
/** A novelty search gets further than any check, so the check of its find ends this long after the time is up. */
const NOVELTY_OVERTIME_SECONDS = 120;

export interface ActiveSweepContext extends Pick<SweepPlan, "axes" | "reductions"> {
  readonly searches: SweepSearches;
  readonly findings: SweepFindings;
  readonly kept: SweepViolationStore | undefined;
  readonly interrupt: AbortSignal;
  readonly timeUp: AbortSignal;
  /** `undefined` if the model refuses these bounds. */
  planAt(choice: SweepPoint, departure?: SweepRunOverrides): PlannedRun | undefined;
  secondsLeft(): number;
}

/** What a scout has seen of a violating run, and what ends its repetition. */
type RandomFind = { readonly usage?: BudgetUsage | undefined; readonly signal?: AbortSignal };

const lacksTrace = ({ verdict, trace, isKnown }: PropertyResult): boolean =>
  verdict === "violated" && trace === null && !isKnown;

const workOf = ({ transitions }: Run): number => STEP_COST_SECONDS_BY_METHOD.exhaustive * transitions;

/** The limit of a check that is to see all runs of so many steps. To see that a run has ended takes a further level. */
function depthFor({ instance }: PlannedRun, steps: number): SweepCheckLimits {
  return { depth: steps + Number(instance.properties.some(([, { kind }]) => kind === "atEnd")) };
}

export class SweepVerdicts {
  /** Aborted by an answer or an interrupt, and the second also by the time limit. */
  readonly cancel: AbortSignal;
  readonly ending: AbortSignal;
  /** The commands of the checks of suspects that a limit has stopped. */
  readonly unconfirmed = new Set<string>();
  readonly #sweep: ActiveSweepContext;
  readonly #narrowing: ViolationBoundsShrinker;
  readonly #answered = new AbortController();
  #firstFailure: Run | undefined;
  /** By choice, what its latest suspicious scout has seen. */
  readonly #leads = new Map<string, SuspectedViolation["lead"]>();
  #suspects = 0;

  constructor(sweep: ActiveSweepContext) {
    this.#sweep = sweep;
    this.cancel = AbortSignal.any([sweep.interrupt, this.#answered.signal]);
    this.ending = AbortSignal.any([this.cancel, sweep.timeUp]);
    this.#narrowing = new ViolationBoundsShrinker(sweep.axes, (turn) => this.#isSuspect(turn));
  }

  /** The first new violation, or else the first failure. */
  get worst(): Run | undefined {
    return this.#sweep.findings.violatedRun ?? this.#firstFailure;
  }

  /** Whether a suspect is being checked. */
  get isPending(): boolean {
    return this.#suspects > 0;
  }

  /** Stops all searches. */
  close(): void {
    this.#answered.abort();
  }

  /**
   * Notes a run that is violated or has failed.
   * @param shown the same run as it is to be reported. A later sweep repeats `run`.
   * @returns whether it has failed or is violated in a new way
   */
  fail(run: Run, way: ViolationRecipe = {}, shown = run): boolean {
    const { findings, kept } = this.#sweep;
    if (run.failure !== null) this.#firstFailure ??= run;
    else if (findings.add(shown) && !findings.isAccepting) kept?.add(run, way);
    if (findings.hasNew && !findings.isAll) this.close();
    return run.failure !== null || !hasOnlyKnownViolations(run);
  }

  async check(plan: PlannedRun, share: SweepCheckLimits, signal = this.ending): Promise<SweepChoiceResult> {
    return this.#resultOf(await this.#tracedCheck(plan, share, signal));
  }

  /** A violation gets its trace even if the time runs out. */
  async #tracedCheck(plan: PlannedRun, share: SweepCheckLimits, signal: AbortSignal): Promise<Run> {
    const { searches, findings } = this.#sweep;
    const run = await searches.check(plan, share, signal);
    const untraced = run.properties.find(lacksTrace);
    if (untraced === undefined || run.limit === "memory" || this.cancel.aborted) return run;
    const limit = hasKnownViolations(findings.passing)
      ? depthFor(plan, untraced.missingSteps ?? run.depth)
      : {};
    const whole = await searches.check(plan, limit, this.cancel);
    return whole.verdict === "violated" ? whole : run;
  }

  #resultOf(run: Run): SweepChoiceResult {
    const { bounds, faults, states, seconds, repeat, assumptions = [], violations = [] } = run;
    const cost = { states, work: workOf(run), isChecked: true, ...(run.usedUp && { usedUp: run.usedUp }) };
    if ((run.failure !== null || run.verdict === "violated") && this.fail(run))
      return { ...cost, ending: "failed" };
    if (run.limit !== null) return { ...cost, ending: "cut" };
    if (isRunUndecided(run) || run.vacuous.length > 0) return { ...cost, ending: "vacuous" };
    const known = violations.length > 0 && { known: violations.length };
    return {
      ...cost,
      ending: "complete",
      row: { bounds, faults, states, seconds, ...known, repeat, assumptions },
    };
  }

  /** Checks what a scout has found, even if the time runs out meanwhile. */
  ofScout(found: SweepSearchTask, suspect: SuspectedViolation): Promise<SweepChoiceResult> {
    const turn = sweepRetryTask(found, suspect);
    const { isReduced, usage, lead } = suspect;
    this.#leads.set(turn.choice.join(), lead);
    if (!isReduced) return this.#pending(() => this.#checkSuspect(turn, usage));
    const share = { seconds: REDUCED_PATIENCE * Math.max(1, turn.work) };
    return this.#pending(() => this.checkOtherwise(turn.choice, { reductions: ["symmetry"] }, share));
  }

  ofRandomRun(
    plan: PlannedRun,
    choice: SweepPoint,
    random: SeededRun,
    { usage, signal = this.cancel }: RandomFind = {},
  ): Promise<void> {
    const { searches, findings } = this.#sweep;
    const passed = findings.passing?.signatures.length;
    const isFoundBy = async (
      method: SearchMethod,
      work: number,
      used: BudgetUsage | undefined,
    ): Promise<boolean> => {
      const fitted = used && (await this.#narrowing.ofRun({ choice, method, work }, used));
      return fitted !== undefined && (await this.#checkSuspect(...fitted)).ending === "failed";
    };
    return this.#pending(async () => {
      // A search gives a shortest trace, and a small one is quicker than shrinking.
      if (await isFoundBy(blackBoxOf(plan.instance) ? "novelty" : "exhaustive", FITTED_WORK.raw, usage))
        return;
      const run = await searches.repeat(plan, random, signal);
      const shrunk = run.properties.find(({ verdict }) => verdict === "violated")?.trace?.steps.at(-1)?.state;
      await isFoundBy("exhaustive", passed === undefined ? FITTED_WORK.shrunk : FITTED_WORK.signed, shrunk);
      const known = findings.passing;
      if (run.failure !== null) this.fail(run, { random });
      else if (run.verdict === "violated" && known === undefined)
        this.#failAtSmallBounds(run, choice, random);
      else if (run.verdict === "violated" && known!.signatures.length === passed) {
        const properties = [...plan.properties, ...findings.unfitForRandomRuns];
        const signed = runToCompletion(
          addViolationSignature(plan.instance, run, { known: known!, properties }),
        );
        this.#failAtSmallBounds(signed, choice, random);
      }
    });
  }

  #failAtSmallBounds(run: Run, choice: SweepPoint, random: SeededRun): void {
    const sweep = this.#sweep;
    // A search may have given the answer meanwhile.
    const instanceAt = (smaller: SweepPoint) =>
      this.cancel.aborted ? undefined : sweep.planAt(smaller, { isRandom: true })?.instance;
    const shown = withSmallBounds(run, { axes: sweep.axes, choice, instanceAt });
    this.fail(run, { random, reportedAt: { bounds: shown.bounds, faults: shown.faults } }, shown);
  }

  #pending<T>(work: () => Promise<T>): Promise<T> {
    this.#suspects++;
    return work().finally(() => this.#suspects--);
  }

  async #isSuspect({ choice, method, work }: SweepSearchTask): Promise<SuspectedViolation | undefined> {
    const sweep = this.#sweep;
    // The find of a novelty search must be narrowed even if the time runs out, since no check gets through its bounds.
    const signal =
      method === "novelty" && sweep.secondsLeft() > -NOVELTY_OVERTIME_SECONDS / 2 ? this.cancel : this.ending;
    const plan = signal.aborted ? undefined : sweep.planAt(choice);
    const report = plan && (await sweep.searches.scout(plan, { method, work }, signal));
    if (report?.ending !== "suspect") return undefined;
    this.#leads.set(choice.join(), report.lead);
    return report;
  }

  async #checkSuspect(suspect: SweepSearchTask, usage?: BudgetUsage): Promise<SweepChoiceResult> {
    const least = await this.#narrowing.leastChoice(suspect, usage);
    const checkAt = async (choice: SweepPoint): Promise<SweepChoiceResult> => {
      const plan = this.#sweep.planAt(choice)!;
      const lead = this.#leads.get(choice.join());
      const seconds = Math.max(suspect.work, this.#sweep.secondsLeft() + NOVELTY_OVERTIME_SECONDS);
      // A check that goes past known violations does not end at a new one, so it needs a limit.
      const isEndless = lead === undefined && hasKnownViolations(this.#sweep.findings.passing);
      const share = {
        ...((suspect.method === "novelty" || isEndless) && { seconds }),
        ...(lead && depthFor(plan, lead.steps)),
      };
      const run = await this.#tracedCheck(plan, share, this.cancel);
      const result = this.#resultOf(run);
      if (result.ending === "failed") return result;
      if (lead !== undefined && (run.limit === "depth" || run.limit === null))
        this.#sweep.findings.dismiss(lead.signature);
      else if (result.ending === "cut" && !this.#answered.signal.aborted) this.unconfirmed.add(run.repeat);
      return result;
    };
    const result = await checkAt(least);
    const isLast = least === suspect.choice || result.ending === "failed" || result.ending === "cut";
    return isLast ? result : checkAt(suspect.choice);
  }

  /** Checks with other reductions than the user's. Nobody has vouched for those, so only a violation with its trace counts. */
  async checkOtherwise(
    choice: SweepPoint,
    departure: SweepRunOverrides & Required<Pick<ViolationRecipe, "reductions">>,
    share: SweepCheckLimits,
    signal = this.cancel,
  ): Promise<SweepChoiceResult> {
    const plan = this.#sweep.planAt(choice, departure);
    if (plan === undefined) return { ...REFUSED_BOUNDS_REPORT, isChecked: false };
    const run = await this.#sweep.searches.check(plan, share, signal);
    const result = { states: run.states, work: 0, isChecked: false, isReduced: true };
    const counts = run.failure === null && run.verdict === "violated" && !run.properties.some(lacksTrace);
    if (counts && this.fail(run, { reductions: departure.reductions }))
      return { ...result, ending: "failed" };
    return { ...result, ending: run.limit === null ? "complete" : "cut" };
  }
}
