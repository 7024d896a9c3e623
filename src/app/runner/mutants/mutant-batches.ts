/**
 * Describes the trials of mutants so that other machines can do them. No code is sent: each machine lists the mutants of its own
 * files, a digest shows that the lists are the same, and a batch names its mutants by their index.
 */

import { addCoverageProbes } from "../../../verdicts/mutate/probes.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { TaskPool } from "../process/task-pool.ts";
import { modelDigest, sha256 } from "../targets/model-digest.ts";
import type { ListedMutant } from "./list-mutants.ts";
import { type FunctionCoverage, NO_COVERAGE } from "./measure-coverage.ts";
import { type MutantSource, readMutantSource } from "./mutant-source.ts";
import type { MutantTrialResult, MutantTrialSearch } from "./trial.ts";
import { type MutantTrialFactory, type MutantTrialPoolOptions, runMutantTrials } from "./trial-pool.ts";

/** Each batch starts a thread, which costs about as much as a few quick trials. */
const MAX_BATCH_TRIALS = 8;

/** What another machine needs to make the same list of mutants. */
export interface MutantListDescription {
  /** Covers the models and their mutants. */
  readonly digest: string;
  /** The functions of the model's scripts that steps run, by the numbers of their probes. */
  readonly steppedFunctions: readonly number[];
}

/** `mutant` and `plan` are indices. */
export interface PortableTrial {
  readonly mutant: number;
  readonly searches: readonly (Omit<MutantTrialSearch, "reference"> & { readonly plan: number })[];
}

interface MutantBatch {
  readonly trials: readonly PortableTrial[];
  readonly stepSeconds: number;
}

export type MutantBatchPool = TaskPool<MutantBatch, readonly (MutantTrialResult | undefined)[]>;

/** Adds the threads of other machines to those of this one. */
export type MutantBatchSharer = (
  list: MutantListDescription,
  own: MutantBatchPool,
) => Promise<MutantBatchPool>;

const probedFunctionsOf = ({ files }: MutantSource) => addCoverageProbes(files?.scripts ?? []).functions;

export async function describeMutantList(
  plans: readonly PlannedRun[],
  source: MutantSource,
  { stepped, steppedBeyond }: FunctionCoverage,
  mutants: readonly ListedMutant[],
): Promise<MutantListDescription> {
  const steppedFunctions = probedFunctionsOf(source).flatMap((one, probe) =>
    stepped.has(one) || steppedBeyond.has(one) ? probe : [],
  );
  return { digest: await digestOf(plans, mutants), steppedFunctions };
}

/** Lists the mutants of this machine's files; `undefined` if they are not the described ones. */
export async function listDescribedMutants(
  plans: readonly PlannedRun[],
  { digest, steppedFunctions }: MutantListDescription,
): Promise<readonly ListedMutant[] | undefined> {
  const source = readMutantSource(plans);
  const functions = probedFunctionsOf(source);
  const stepped = new Set(steppedFunctions.flatMap((probe) => functions[probe] ?? []));
  const { mutants } = source.list({ ...NO_COVERAGE, stepped });
  return (await digestOf(plans, mutants)) === digest ? mutants : undefined;
}

async function digestOf(plans: readonly PlannedRun[], mutants: readonly ListedMutant[]): Promise<string> {
  const models = await Promise.all(plans.map(({ origin, instance }) => modelDigest(origin, instance)));
  // The path of a bundled model depends on where Muchado is installed.
  const changes = mutants.map(({ shown: { file: _, ...change } }) => change);
  return sha256(JSON.stringify([models, changes]));
}

/** Tries each batch on a thread of this process. */
export function localMutantBatchPool(
  plans: readonly PlannedRun[],
  mutants: readonly ListedMutant[],
  { threads, maxBytes }: { readonly threads: number; readonly maxBytes: number },
): MutantBatchPool {
  const factoryOf =
    ({ mutant, searches }: PortableTrial): MutantTrialFactory =>
    async () => ({
      variant: await mutants[mutant]!.build(),
      searches: searches.map(({ plan, ...search }) => ({ ...search, reference: plans[plan]!.reference })),
    });
  const options = { workers: 1, maxBytes: maxBytes / threads, onProgress() {} };
  return {
    threads,
    ask: ({ trials, stepSeconds }, signal) =>
      runMutantTrials(trials.map(factoryOf), { ...options, stepSeconds, signal }),
    async close() {},
  };
}

/** The result of each trial; `undefined` for those that the signal has cut off. */
export async function runTrialsInBatches(
  pool: MutantBatchPool,
  planned: readonly PortableTrial[],
  { signal, stepSeconds, onProgress }: Pick<MutantTrialPoolOptions, "signal" | "stepSeconds" | "onProgress">,
): Promise<(MutantTrialResult | undefined)[]> {
  let done = 0;
  // A few slow mutants must still reach each thread, and the workers that have yet to join.
  const size = Math.min(MAX_BATCH_TRIALS, Math.floor(planned.length / (2 * pool.threads)) || 1);
  const batches = Array.from({ length: Math.ceil(planned.length / size) }, async (_, batch) => {
    const trials = planned.slice(batch * size, (batch + 1) * size);
    const results = await pool.ask({ trials, stepSeconds }, signal);
    done += results?.length ?? 0;
    onProgress(done);
    return trials.map((_, trial) => results?.[trial]);
  });
  return (await Promise.all(batches)).flat();
}
