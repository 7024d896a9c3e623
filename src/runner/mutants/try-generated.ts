/**
 * Carries out `muchado mutants --generate` for one target. It checks the target, then each mutant at the same bounds, and then
 * each survivor briefly at larger ones. Searches are limited by their states, so the result does not depend on the machine.
 */

import type { Catch, GeneratedMutant, GeneratedMutants, MutantFate } from "../../gate/generated-mutants.ts";
import type { ModelReference } from "../../model/load.ts";
import { holdsFully, type Run } from "../../verdict/run.ts";
import { MUTANT_STEP_SECONDS } from "../plan/defaults.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { UsageError } from "../process/usage-error.ts";
import { carryOut } from "../run/carry-out.ts";
import { startClock } from "../run/clock.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import { wholeMachine } from "../run/run-context.ts";
import { isTheorem } from "../targets/model-digest.ts";
import { type BuiltMutant, buildMutants, scriptReferences } from "./build-mutants.ts";
import { type LargerBounds, largerBounds } from "./larger-bounds.ts";
import type { Generation } from "./plan-generation.ts";
import type { TrialResult, TrialSearch } from "./trial.ts";
import { runTrials } from "./trial-pool.ts";

export interface GenerationSettings extends Pick<CheckSettings, "workers" | "limits" | "stepSeconds"> {
  readonly mutantStepSeconds?: number | undefined;
  readonly display: ProgressDisplay;
  /** Aborted by an interrupt, or with the reason `"time"`. */
  readonly signal: AbortSignal;
}

/** A mutant may have many more states than its target, for instance without a guard. */
const ownStates = (states: number): number => Math.max(200_000, 10 * states);

/** One step beyond, most targets have a few times their states. The upper limit keeps the search brief. */
const statesBeyond = (states: number): number => Math.min(250_000, Math.max(20_000, 4 * states));

/** Far more than a search within those limits takes, and little enough for many threads to reserve. */
const MAX_BYTES_PER_WORKER = 2 ** 30;

/** @throws UsageError if the target has no code to change */
export async function tryGenerated(
  { target, plans, repeat }: Generation,
  settings: GenerationSettings,
): Promise<GeneratedMutants> {
  const start = performance.now();
  const clock = startClock(settings.limits);
  const signal = AbortSignal.any([settings.signal, clock.signal]);
  const line = settings.display.begin(target);
  const seconds = (): number => (performance.now() - start) / 1000;
  try {
    // Bundling starts a process, which may fail once searches have reserved their memory.
    const built: BuiltMutant[] = [];
    for await (const mutant of buildMutants(plans)) {
      if (signal.aborted) break;
      line.showCount(built.push(mutant), "mutant", seconds());
    }
    if (built.length === 0 && !signal.aborted)
      throw new UsageError(
        `${target}: there is nothing to change; mutants are made of actions and faults, or of procedures and methods`,
      );
    const copies = isTheorem(plans[0]!.reference.argument) ? undefined : await scriptReferences(plans);
    const runs: Run[] = [];
    for (const plan of plans) runs.push(await carryOut(plan, settings, wholeMachine(signal, line)));
    const trials = new Trials(plans, runs, { ...settings, signal }, (text) =>
      line.showStage(text, seconds()),
    );
    const mutants = runs.every(holdsFully) ? await trials.judge(built, copies) : [];
    const limit = signal.aborted ? (signal.reason === "time" ? "time" : "interrupted") : null;
    return { target, runs, mutants, limit, seconds: seconds(), repeat };
  } finally {
    clock.stop();
    line.end();
  }
}

/** A search, and what its failure would be reported as. */
interface Attempt {
  readonly search: TrialSearch;
  readonly caught: Omit<Catch, "by">;
}

/** The trials of the mutants of checks that have passed. */
class Trials {
  /** The cheapest first, each with its index among the plans. */
  readonly #checks: readonly { readonly index: number; readonly plan: PlannedRun; readonly run: Run }[];
  readonly #settings: GenerationSettings;
  readonly #show: (text: string) => void;

  constructor(
    plans: readonly PlannedRun[],
    runs: readonly Run[],
    settings: GenerationSettings,
    show: (text: string) => void,
  ) {
    this.#checks = plans
      .map((plan, index) => ({ index, plan, run: runs[index]! }))
      .sort((a, b) => a.run.states - b.run.states);
    this.#settings = settings;
    this.#show = show;
  }

  /** @param copies the models of a script as they are built for a mutant, but without a change */
  async judge(
    built: readonly BuiltMutant[],
    copies: readonly ModelReference[] | undefined,
  ): Promise<GeneratedMutant[]> {
    if (copies !== undefined) await this.#requirePass(copies);
    const own = built.map(({ references }) => this.#atOwnBounds(references));
    const results = await this.#run(own, "mutants tried");
    const mutants = built.map(({ shown }, i): GeneratedMutant => {
      const caught = catchOf(own[i]!, results[i]);
      return { ...shown, fate: caught ? "caught" : fateOf(own[i]!, results[i]), caught };
    });
    const survivors = [...mutants.keys()].filter((i) => mutants[i]!.fate === "survives");
    const larger = this.#checks.map(({ plan, run }) => (survivors.length > 0 ? largerBounds(plan, run) : []));
    const beyond = survivors.map((i) => this.#beyond(built[i]!.references, larger));
    for (const [k, result] of (await this.#run(beyond, "survivors tried at larger bounds")).entries()) {
      const caught = catchOf(beyond[k]!, result);
      const i = survivors[k]!;
      if (caught) mutants[i] = { ...mutants[i]!, fate: "caught beyond", caught };
      else if (built[i]!.isDormant) mutants[i] = { ...mutants[i]!, fate: "not called" };
    }
    return mutants;
  }

  /** If a copy without a change failed, every mutant would count as caught.  @throws UsageError */
  async #requirePass(copies: readonly ModelReference[]): Promise<void> {
    const attempts = this.#atOwnBounds(copies, statesBeyond(0));
    const caught = catchOf(attempts, (await this.#run([attempts], "copy tried"))[0]);
    if (caught !== null)
      throw new UsageError(
        `${caught.target}: a second copy of its steps fails its properties (${caught.by}); do they share a variable, a symbol or a class?`,
      );
  }

  #atOwnBounds(
    references: BuiltMutant["references"],
    maxStates = this.#settings.limits.maxStates,
  ): Attempt[] {
    return this.#checks.flatMap(({ index, plan: { target, instance, properties }, run }) => {
      const reference = references[index];
      if (reference === undefined) return [];
      const { bounds, budgets: faults } = instance;
      const search = { reference, bounds, faults, properties, maxStates: maxStates ?? ownStates(run.states) };
      return { search, caught: { target, bounds, faults, raised: null } };
    });
  }

  #beyond(references: BuiltMutant["references"], larger: readonly (readonly LargerBounds[])[]): Attempt[] {
    return this.#checks.flatMap(({ index, plan: { target, properties, reference: original }, run }, i) => {
      const reference = references[index];
      if (reference === undefined) return [];
      const maxStates = this.#settings.limits.maxStates ?? statesBeyond(run.states);
      return larger[i]!.map(({ bounds, faults, raised }) => ({
        search: { reference, original, bounds, faults, properties, maxStates },
        caught: { target, bounds, faults, raised },
      }));
    });
  }

  #run(trials: readonly (readonly Attempt[])[], what: string): Promise<(TrialResult | undefined)[]> {
    const { workers, signal, mutantStepSeconds: stepSeconds = MUTANT_STEP_SECONDS, limits } = this.#settings;
    const maxBytes = Math.min(limits.maxBytes, workers * MAX_BYTES_PER_WORKER);
    const onProgress = (done: number): void => this.#show(`${done} of ${trials.length} ${what}`);
    const searches = trials.map((attempts) => attempts.map(({ search }) => search));
    return runTrials(searches, { workers, signal, stepSeconds, maxBytes, onProgress });
  }
}

function catchOf(attempts: readonly Attempt[], result: TrialResult | undefined): Catch | null {
  return result !== undefined && "by" in result
    ? { ...attempts[result.search]!.caught, by: result.by }
    : null;
}

/** The fate of a mutant that is not caught at the target's own bounds. */
function fateOf(attempts: readonly Attempt[], result: TrialResult | undefined): MutantFate {
  if (attempts.length === 0) return "not called";
  if (result === undefined) return "not tried";
  return "isComplete" in result && result.isComplete ? "survives" : "undecided";
}
