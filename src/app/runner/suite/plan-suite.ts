/** Plans the runs, proofs, sweeps, logs and mutants of a configuration. All are built and validated before the first search starts. */

import { posix, resolve } from "node:path";
import { didYouMean } from "../../../base/suggestion.ts";
import type { CatalogEntry, LoadCatalog, PinnedRun } from "../../../modelling/model/catalog.ts";
import { propertiesNamed } from "../../../modelling/model/instance.ts";
import { witnessNamesOf } from "../../../modelling/model/property.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import type {
  Budget,
  ConfiguredMutant,
  ConfiguredProof,
  ConfiguredRun,
  ConfiguredSweep,
} from "../../../verdicts/gate/config.ts";
import type { GateRequirements } from "../../../verdicts/gate/gates.ts";
import type { KnownViolationsFile } from "../files/known-file.ts";
import { type LogValidationPlan, planConfiguredLogs } from "../logs/planned-logs.ts";
import { type MutantGenerationPlan, planMutantGeneration } from "../mutants/plan-generation.ts";
import { PRE_PROOF_SEARCH_STATES, SWEEP_SECONDS } from "../plan/defaults.ts";
import { type PlannedRun, planRun, type RunOptions } from "../plan/plan.ts";
import { chosenMutants, type PlannedMutant, planMutantRuns } from "../plan/planned-mutants.ts";
import { parseReductions } from "../plan/reductions.ts";
import { UsageError } from "../process/usage-error.ts";
import {
  type CheckTarget,
  catalogEntryToTarget,
  findTargets,
  loadPinnedTargets,
  modelFileOf,
  withInvariant,
} from "../targets/targets.ts";
import { memoryBudgetBytes } from "./budget.ts";
import type { ConfigFile } from "./config-file.ts";
import { planExpectedViolations, withExpectedVerdict } from "./expectations.ts";

export interface SuiteRun {
  readonly plan: PlannedRun;
  readonly demands: GateRequirements;
  readonly budget: Budget;
  /** The target's name in its certificate. */
  readonly certifiedAs: string;
}

export interface SuiteMutant extends PlannedMutant {
  readonly budget: Budget;
}

export interface Suite {
  /** Searches, and then proofs and sweeps. */
  readonly runs: readonly SuiteRun[];
  readonly mutants: readonly SuiteMutant[];
  /** They are read on the main thread, after all runs. */
  readonly logs: readonly LogValidationPlan[];
  /** The targets whose mutants are generated, last of all. */
  readonly generations: readonly MutantGenerationPlan[];
}

/** All searches of a suite in their order, those of mutants last. */
export function allSuiteRuns({
  runs,
  mutants,
}: Suite): { readonly plan: PlannedRun; readonly budget: Budget }[] {
  return [...runs, ...mutants.flatMap(({ plans, budget }) => plans.map(({ plan }) => ({ plan, budget })))];
}

/** @throws UsageError with the position of the mistake in the configuration. */
export async function planSuite(
  file: ConfigFile,
  loadCatalog: LoadCatalog,
  known?: KnownViolationsFile,
): Promise<Suite> {
  const { config, place } = file;
  await withPlaceInErrors(place(["budget"]), () => memoryBudgetBytes(config.budget?.memory));
  await withPlaceInErrors(place(["runBudget"]), () => memoryBudgetBytes(config.runBudget?.memory));
  const planEach = async <Entry, Planned>(
    key: string,
    entries: readonly Entry[] | undefined,
    plan: (entry: Entry) => Promise<readonly Planned[]>,
  ): Promise<Planned[]> => {
    const planned: Planned[] = [];
    for (const [i, entry] of (entries ?? []).entries())
      planned.push(...(await withPlaceInErrors(place([key, i]), () => plan(entry))));
    return planned;
  };
  const runBudget = config.runBudget ?? {};
  const runs = [
    ...(await planEach("runs", config.runs, (run) => planConfigured(run, { ...file, known }, loadCatalog))),
    ...(await planEach("proofs", config.proofs, (proof) => planProof(proof, file, loadCatalog))),
    ...(await planEach("sweeps", config.sweeps, (sweep) =>
      planSweep(sweep, { ...file, known }, loadCatalog),
    )),
  ];
  const logs = await planEach("logs", config.logs, (log) =>
    planConfiguredLogs(log, { folder: file.folder, loadCatalog, runBudget }),
  );
  const listed =
    config.mutants === true
      ? []
      : config.mutants?.map((one) => (typeof one === "string" ? { target: one } : one));
  const generations = await planEach("mutants", listed, async (entry: ConfiguredMutant) =>
    entry.generate
      ? [await planMutantGeneration(entry.target, optionsOf(entry, {}), loadCatalog, file.folder)]
      : [],
  );
  if ((config.runs ?? config.proofs ?? config.sweeps ?? config.logs ?? generations[0]) === undefined)
    runs.push(...(await planPinned(file, loadCatalog)));
  const mutants =
    config.mutants === true
      ? planAll(chosenMutants(await loadCatalog(), []), runBudget)
      : await planEach("mutants", listed, async (entry: ConfiguredMutant) =>
          entry.generate ? [] : planMutant(entry, file, loadCatalog),
        );
  return { runs, mutants, logs, generations };
}

/** The runs of a configuration that names none. */
async function planPinned({ config }: ConfigFile, loadCatalog: LoadCatalog): Promise<SuiteRun[]> {
  const demands: GateRequirements = config.coverage === undefined ? {} : { floor: config.coverage };
  const budget = config.runBudget ?? {};
  return (await loadPinnedTargets(loadCatalog))
    .filter(({ pinned }) => !pinned?.isOnlyChecked)
    .map((target) => ({
      plan: planRun(target, optionsOf({}, budget)),
      demands,
      budget,
      certifiedAs: target.name,
    }));
}

async function planConfigured(
  configured: ConfiguredRun,
  { config, folder, known }: ConfigFile & Pick<RunOptions, "known">,
  loadCatalog: LoadCatalog,
): Promise<SuiteRun[]> {
  const { target: name, counts, coverage, absent } = configured;
  const targets = await findTargets(name, loadCatalog, { folder });
  if (counts !== undefined && targets.length > 1) {
    throw new UsageError(
      `${name} has ${targets.length} models, and counts are of one: name it as file:export`,
    );
  }
  const budget: Budget = { ...config.runBudget, ...configured.budget };
  memoryBudgetBytes(budget.memory);
  return targets.map((target) => {
    const plan = planExpectedViolations(target, { ...optionsOf(configured, budget), known }, configured);
    if (counts !== undefined && plan.instance.model.expected === "violated") {
      throw new UsageError("counts are of a complete run, and this one ends at a counterexample");
    }
    checkNames(plan, [...Object.keys(coverage ?? {}), ...(absent ?? [])]);
    const demands: GateRequirements = {
      ...(config.coverage !== undefined && { floor: config.coverage }),
      ...(counts && { counts }),
      ...(coverage && { coverage }),
      ...(absent && { absent }),
    };
    return { plan, demands, budget, certifiedAs: certifiedName(name, target, targets) };
  });
}

async function planProof(
  configured: ConfiguredProof,
  { config, folder }: ConfigFile,
  loadCatalog: LoadCatalog,
): Promise<SuiteRun[]> {
  const { target: name, expected, absent, assumeInRange } = configured;
  const targets = await Promise.all((await findTargets(name, loadCatalog, { folder })).map(withInvariant));
  const seconds = configured.budget?.seconds ?? config.runBudget?.seconds;
  const budget: Budget = seconds === undefined ? {} : { seconds };
  return targets.map((target) => {
    const plan = withExpectedVerdict(
      planRun(target, { ...optionsOf(configured, budget), proving: { assumeInRange } }),
      expected,
    );
    checkNames(plan, absent ?? []);
    return {
      plan,
      demands: { ...(absent && { absent }) },
      // The search for an expected violation goes as far as that of a run.
      budget:
        plan.instance.model.expected === "violated" ? budget : { ...budget, states: PRE_PROOF_SEARCH_STATES },
      certifiedAs: certifiedName(name, target, targets),
    };
  });
}

async function planSweep(
  { target: name, bounds = {}, faults = {}, results, seed, budget: own, ...configured }: ConfiguredSweep,
  { folder, known }: ConfigFile & Pick<RunOptions, "known">,
  loadCatalog: LoadCatalog,
): Promise<SuiteRun[]> {
  const targets = await findTargets(name, loadCatalog, { folder });
  const budget: Budget = { seconds: SWEEP_SECONDS, ...own };
  memoryBudgetBytes(budget.memory);
  const sweeping = { bounds, faults, seed, folder: results && displayPath(resolve(folder, results)) };
  return targets.map((target) => {
    const plan = planRun(target, { ...optionsOf(configured, budget), sweeping, known });
    return { plan, demands: {}, budget, certifiedAs: certifiedName(name, target, targets) };
  });
}

/** The name that the configuration gives to one of the targets in a file. */
function certifiedName(name: string, target: CheckTarget, all: readonly CheckTarget[]): string {
  return posix.normalize(name) + (all.length > 1 ? target.name.slice(target.name.lastIndexOf(":")) : "");
}

/** @throws UsageError for a name that is no action, fault, event or witness of the run. */
function checkNames({ target, instance, properties }: PlannedRun, names: readonly string[]): void {
  const known = [
    ...instance.transitions.map(({ name }) => name),
    ...propertiesNamed(instance, properties).flatMap(([name, property]) => {
      const events = property.kind === "refines" ? property.specification.events : [];
      return [...events, ...witnessNamesOf(name, property)];
    }),
  ];
  for (const name of names) {
    if (known.includes(name)) continue;
    const suggestion = didYouMean(name, known) ?? `it has ${known.join(", ")}`;
    throw new UsageError(
      `${target} has no action, fault, event or witness ${JSON.stringify(name)} here; ${suggestion}`,
    );
  }
}

async function planMutant(
  { target: name, bounds, faults }: ConfiguredMutant,
  { config, folder }: ConfigFile,
  loadCatalog: LoadCatalog,
): Promise<SuiteMutant[]> {
  const budget = config.runBudget ?? {};
  const at: PinnedRun = { ...(bounds && { bounds }), ...(faults && { faults }) };
  const isElsewhere = bounds !== undefined || faults !== undefined;
  // Loading the whole catalog takes seconds, and a file is never in it.
  const catalog = modelFileOf(name) === undefined ? await loadCatalog() : [];
  const isKnown = catalog.some(
    ({ model, mutant }) => mutant !== undefined && [model.name, mutant.of].includes(name),
  );
  const known = isKnown ? chosenMutants(catalog, [name]) : [];
  if (isKnown && !isElsewhere) return planAll(known, budget);
  const targets = isKnown
    ? known.map(catalogEntryToTarget)
    : await findTargets(name, loadCatalog, { folder });
  return targets.map((target) => ({
    ...planMutantRuns(target, { of: target.name, model: target.model, at }, optionsOf({}, budget)),
    budget,
  }));
}

function planAll(mutants: readonly CatalogEntry[], budget: Budget): SuiteMutant[] {
  const options = optionsOf({}, budget);
  return mutants.map((entry) => ({
    ...planMutantRuns(catalogEntryToTarget(entry), entry.mutant!, options),
    budget,
  }));
}

/** The options of a configured run. Its budget becomes flags of the command that repeats it. */
function optionsOf(
  {
    bounds = {},
    faults = {},
    properties = [],
    skip = [],
    reduce = "none",
  }: Pick<ConfiguredRun, "bounds" | "faults" | "properties" | "skip" | "reduce">,
  { states, seconds, memory }: Budget,
): RunOptions {
  const typed = [
    ...(states === undefined ? [] : [`--max-states ${states}`]),
    ...(seconds === undefined ? [] : [`--max-seconds ${seconds}`]),
    ...(memory === undefined ? [] : [`--max-memory ${memory}`]),
  ];
  return { bounds, faults, properties, skip, reductions: parseReductions(reduce), limits: { typed } };
}

async function withPlaceInErrors<T>(place: string, plan: () => T | Promise<T>): Promise<T> {
  try {
    return await plan();
  } catch (error) {
    if (error instanceof UsageError) throw new UsageError(`${place}: ${error.message}`);
    throw error;
  }
}
