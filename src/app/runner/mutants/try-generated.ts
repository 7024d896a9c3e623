/**
 * Carries out `muchado mutants --generate` for one target. It checks the target, finds the code that its steps run, and then checks each
 * mutant at the same bounds, and each that passes briefly at larger ones. Searches are limited by their states, so the result does not
 * depend on the machine.
 */

import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import { runsClientCode } from "../../../modelling/model/generated-parts.ts";
import type { MutantKillingCheck, MutationTestResult } from "../../../verdicts/gate/generated-mutants.ts";
import { holdsNonVacuously, type Run } from "../../../verdicts/judge/run.ts";
import { MUTANT_STEP_SECONDS } from "../plan/defaults.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { UsageError } from "../process/usage-error.ts";
import { executeRunPlan } from "../run/carry-out.ts";
import { startDeadlineTimer } from "../run/clock.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import { wholeMachineResources } from "../run/run-context.ts";
import { isTheoremLoadArguments } from "../targets/model-digest.ts";
import {
  killingCheckOf,
  type MutantJudgement,
  type MutantSearch,
  mutantFateAtLargerBounds,
  mutantFateAtOwnBounds,
} from "./fates.ts";
import { largerBounds } from "./larger-bounds.ts";
import type { ListedMutant, MutantList } from "./list-mutants.ts";
import { type FunctionCoverage, measureCoverage, NO_COVERAGE } from "./measure-coverage.ts";
import type { ModelScripts } from "./model-scripts.ts";
import {
  describeMutantList,
  localMutantBatchPool,
  type MutantBatchPool,
  type MutantBatchSharer,
  runTrialsInBatches,
} from "./mutant-batches.ts";
import { type MutantSource, readMutantSource } from "./mutant-source.ts";
import type { MutantGenerationPlan } from "./plan-generation.ts";
import type { MutantTrialSearch } from "./trial.ts";
import {
  type MutantTrialFactory,
  type MutantTrialPoolOptions,
  type MutantTrialRunner,
  runMutantTrials,
} from "./trial-pool.ts";

export interface MutantGenerationSettings extends Pick<CheckSettings, "workers" | "limits" | "stepSeconds"> {
  readonly mutantStepSeconds?: number | undefined;
  readonly display: ProgressDisplay;
  /** Aborted by an interrupt, or with the reason `"time"`. */
  readonly signal: AbortSignal;
  /** Set if the workers of a queue try mutants too. */
  readonly shareBatches?: MutantBatchSharer | undefined;
}

/** A mutant may have many more states than its target, for instance without a guard. */
const ownStates = (states: number): number => Math.max(200_000, 10 * states);

/** One step beyond, most targets have a few times their states. The upper limit keeps the search brief. */
const statesBeyond = (states: number): number => Math.min(250_000, Math.max(20_000, 4 * states));

/** @throws UsageError if the target has no code to change */
export async function tryGeneratedMutants(
  { target, plans, repeat }: MutantGenerationPlan,
  settings: MutantGenerationSettings,
): Promise<MutationTestResult> {
  const start = performance.now();
  const clock = startDeadlineTimer(settings.limits);
  const signal = AbortSignal.any([settings.signal, clock.signal]);
  const line = settings.display.begin(target);
  const seconds = (): number => (performance.now() - start) / 1000;
  let pool: MutantBatchPool | undefined;
  try {
    const source = readMutantSource(plans);
    const { files } = source;
    const list = (coverage: FunctionCoverage): MutantList =>
      requireMutants(target, source.list(coverage), source);
    // The steps of a library run none of the model's code, and its check may take long. So it is refused before that.
    const needsCoverage = files !== undefined && !plans.every(({ instance }) => hasBlackBoxes(instance));
    let listed = needsCoverage ? undefined : list(NO_COVERAGE);
    const runs: Run[] = [];
    for (const plan of plans)
      runs.push(await executeRunPlan(plan, settings, wholeMachineResources(signal, line)));
    const result = (
      found: Pick<MutationTestResult, "mutants" | "failingBeyond" | "unchanged" | "hasForeignCode">,
    ): MutationTestResult => {
      const limit = signal.aborted ? (signal.reason === "time" ? "time" : "interrupted") : null;
      return { target, runs, ...found, limit, seconds: seconds(), repeat };
    };
    if (!runs.every(holdsNonVacuously)) return result({ mutants: [] });
    const trials = new Trials(plans, runs, { ...settings, signal }, (text) =>
      line.showStage(text, seconds()),
    );
    if (files !== undefined) await trials.requireCopyToPass(files);
    const coverage = needsCoverage ? await trials.measureCoverage(files) : NO_COVERAGE;
    if (signal.aborted) return result({ mutants: [] });
    listed ??= list(coverage);
    const { mutants, unchanged } = listed;
    const hasForeignCode =
      !source.isClientCode && plans.some(({ instance }) => foreignCodeDigestsIn(instance.root).length > 0);
    pool = await settings.shareBatches?.(
      await describeMutantList(plans, source, coverage, mutants),
      localMutantBatchPool(plans, mutants, { threads: settings.workers, maxBytes: settings.limits.maxBytes }),
    );
    return result({
      ...(await trials.judge(mutants, pool)),
      ...(unchanged.length > 0 && { unchanged }),
      ...(hasForeignCode && { hasForeignCode }),
    });
  } finally {
    clock.stop();
    line.end();
    await pool?.close();
  }
}

/** @throws UsageError */
function requireMutants(target: string, list: MutantList, { isClientCode }: MutantSource): MutantList {
  if (list.mutants.length > 0 || list.unchanged.some(({ why }) => why === "not parsed")) return list;
  const material = isClientCode
    ? "mutants of clients are made of JavaScript or TypeScript, and not of Python"
    : "mutants are made of actions and faults, or of procedures and methods";
  throw new UsageError(`${target}: there is nothing to change; ${material}`);
}

/** The trials of the mutants of checks that have passed. */
class Trials {
  /** The cheapest first, each with its index among the plans. */
  readonly #checks: readonly { readonly index: number; readonly plan: PlannedRun; readonly run: Run }[];
  readonly #settings: MutantGenerationSettings;
  readonly #show: (text: string) => void;

  constructor(
    plans: readonly PlannedRun[],
    runs: readonly Run[],
    settings: MutantGenerationSettings,
    show: (text: string) => void,
  ) {
    this.#checks = plans
      .map((plan, index) => ({ index, plan, run: runs[index]! }))
      .sort((a, b) => a.run.states - b.run.states);
    this.#settings = settings;
    this.#show = show;
  }

  /** If a copy of a script without a change failed, every mutant would count as caught.  @throws UsageError */
  async requireCopyToPass(files: ModelScripts): Promise<void> {
    const attempts = this.#atOwnBounds(statesBeyond(0));
    const copy: MutantTrialFactory = async () => ({
      variant: { kind: "script", module: await files.bundle(new Map()) },
      searches: searchesOf(attempts),
    });
    const [result] = await this.#run([copy], "copy tried");
    if (result?.kind === "caught")
      throw new UsageError(
        `${attempts[result.search]!.caught.target}: a second copy of its steps fails its properties (${result.by}); do they share a variable, a symbol or a class?`,
      );
  }

  measureCoverage(files: ModelScripts): Promise<FunctionCoverage> {
    const searches = { own: searchesOf(this.#atOwnBounds()), beyond: searchesOf(this.#beyond()) };
    return measureCoverage(files, searches, this.#run);
  }

  /** The fates of those mutants that compile.  @param pool tries them, in place of this process's threads */
  async judge(
    listed: readonly ListedMutant[],
    pool: MutantBatchPool | undefined,
  ): Promise<Pick<MutationTestResult, "mutants" | "failingBeyond">> {
    const tryMutants = (
      mutants: readonly ListedMutant[],
      attempts: readonly MutantSearch[],
      what: string,
    ) => {
      if (pool === undefined) return this.#try(mutants, attempts, what);
      const trials = mutants.map((mutant) => ({
        mutant: listed.indexOf(mutant),
        searches: reaching(mutant, attempts).map(withoutReference),
      }));
      return runTrialsInBatches(pool, trials, this.#optionsFor(trials.length, what));
    };
    const own = this.#atOwnBounds();
    const results = await tryMutants(listed, own, "mutants tried");
    const judged = new Map<ListedMutant, MutantJudgement>();
    for (const [i, mutant] of listed.entries())
      if (results[i]?.kind !== "invalid")
        judged.set(mutant, mutantFateAtOwnBounds(reaching(mutant, own), results[i]));
    const passing = listed.filter((mutant) => judged.get(mutant)?.fate === "survives");
    const { beyond, failingBeyond } = await this.#tryTarget(passing.length > 0 ? this.#beyond() : []);
    const further = await tryMutants(passing, beyond, "mutants tried at larger bounds");
    for (const [i, mutant] of passing.entries())
      judged.set(mutant, mutantFateAtLargerBounds(reaching(mutant, beyond), further[i], mutant));
    const mutants = [...judged].map(([{ shown }, judgement]) => ({ ...shown, ...judgement }));
    return { mutants, ...(failingBeyond.length > 0 && { failingBeyond }) };
  }

  /** Sorts out the larger bounds at which the target itself fails, since they tell nothing about a mutant. */
  async #tryTarget(
    attempts: readonly MutantSearch[],
  ): Promise<{ beyond: MutantSearch[]; failingBeyond: MutantKillingCheck[] }> {
    const trials = attempts.map(
      ({ search }): MutantTrialFactory =>
        async () => ({ variant: { kind: "unchanged" }, searches: [{ ...search, isBeyond: false }] }),
    );
    const results = await this.#run(trials, "larger bounds tried on the target");
    return {
      beyond: attempts.filter((_, i) => results[i]?.kind !== "caught"),
      failingBeyond: results.flatMap((result, i) =>
        result?.kind === "caught" ? killingCheckOf([attempts[i]!], result) : [],
      ),
    };
  }

  #try(
    mutants: readonly ListedMutant[],
    attempts: readonly MutantSearch[],
    what: string,
  ): ReturnType<MutantTrialRunner> {
    const trials = mutants.map(
      (mutant): MutantTrialFactory =>
        async () => ({ variant: await mutant.build(), searches: searchesOf(reaching(mutant, attempts)) }),
    );
    return this.#run(trials, what);
  }

  #atOwnBounds(maxStates = this.#settings.limits.maxStates): MutantSearch[] {
    return this.#checks.map(({ index, plan, run }) => {
      const { target, instance } = plan;
      const { bounds, budgets: faults } = instance;
      const search = { ...fixedPartsOfSearch(plan), bounds, faults, isBeyond: false };
      return {
        search: { ...search, maxStates: maxStates ?? ownStates(run.states) },
        plan: index,
        caught: { target, bounds, faults, raised: null },
      };
    });
  }

  #beyond(): MutantSearch[] {
    return this.#checks.flatMap(({ index, plan, run }) => {
      const { target } = plan;
      const maxStates = this.#settings.limits.maxStates ?? statesBeyond(run.states);
      return largerBounds(plan, run).map(({ bounds, faults, raised }) => ({
        search: { ...fixedPartsOfSearch(plan), bounds, faults, maxStates, isBeyond: true },
        plan: index,
        caught: { target, bounds, faults, raised },
      }));
    });
  }

  readonly #run: MutantTrialRunner = (trials, what) =>
    runMutantTrials(trials, this.#optionsFor(trials.length, what));

  #optionsFor(trials: number, what: string): MutantTrialPoolOptions {
    const { workers, signal, mutantStepSeconds: stepSeconds = MUTANT_STEP_SECONDS, limits } = this.#settings;
    const onProgress = (done: number): void => this.#show(`${done} of ${trials} ${what}`);
    return { workers, signal, stepSeconds, maxBytes: limits.maxBytes, onProgress };
  }
}

const fixedPartsOfSearch = ({ reference, properties, instance }: PlannedRun) => ({
  reference,
  properties,
  limitsOwnSteps: isTheoremLoadArguments(reference.argument) || runsClientCode(instance),
});

const searchesOf = (attempts: readonly MutantSearch[]): MutantTrialSearch[] =>
  attempts.map(({ search }) => search);

const withoutReference = ({ plan, search: { reference: _, ...search } }: MutantSearch) => ({
  ...search,
  plan,
});

const reaching = (mutant: ListedMutant, attempts: readonly MutantSearch[]): MutantSearch[] =>
  attempts.filter(({ plan }) => mutant.isReachedBy(plan));
