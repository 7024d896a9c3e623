/** Runs one part of a suite, as `muchado ci --shard` does on each machine, and merges the parts. */

import { EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { exitCodeOf, type Run } from "../../../verdicts/judge/run.ts";
import { legacyFormatAdapterOf, type ShardModelKey } from "../old-formats/old-formats.ts";
import { printRemark } from "../process/notices.ts";
import { modelDigest, sha256 } from "../targets/model-digest.ts";
import { allSuiteRuns, type Suite } from "./plan-suite.ts";
import { runWithinBudget } from "./run-within-budget.ts";
import { readShardFiles, type Shard, selectShard, writeShardFile } from "./suite-parts.ts";
import type { SuiteListener, SuiteSettings } from "./suite-settings.ts";
import { budgetOptions } from "./suite-settings.ts";

/**
 * Runs a part and writes its results. The gates are applied when the parts are merged.
 * @returns the exit code of its own runs, without the mutants
 * @throws UsageError if the part cannot be written
 */
export async function runSuiteShard(
  suite: Suite,
  part: Shard,
  settings: SuiteSettings,
  listener: SuiteListener,
): Promise<number> {
  const { parts } = settings;
  const all = allSuiteRuns(suite);
  const digests = await digestsOf(suite);
  const runs: Run[] = [];
  for await (const run of runWithinBudget(selectShard(all, part), budgetOptions(settings, listener))) {
    runs.push(run);
    listener.onRun(run);
  }
  if (listener.signal.aborted) return EXIT_INTERRUPTED;
  printRemark(
    `wrote ${writeShardFile(parts, part, digests, runs)}; \`muchado ci --merge ${parts}\` judges all parts together`,
  );
  const isMutant = selectShard(
    all.map((_, i) => i >= suite.runs.length),
    part,
  );
  return exitCodeOf(runs.filter((_, i) => !isMutant[i]));
}

/** The results of all parts, in order. What another build has proved is proved again.  @throws UsageError as `readShardFiles` does */
export async function mergeSuiteShards(
  suite: Suite,
  settings: SuiteSettings,
  listener: SuiteListener,
): Promise<AsyncIterator<Run>> {
  const merged = await readSuiteShardResults(suite, settings.parts);
  const due = allSuiteRuns(suite).filter((_, i) => merged[i] === null);
  const proofs = runWithinBudget(due, budgetOptions(settings, listener));
  async function* inOrder(): AsyncGenerator<Run> {
    for (const run of merged) yield run ?? (await proofs.next()).value!;
  }
  return inOrder();
}

/** The results that the parts in `folder` have for a suite.  @throws UsageError as `readShardFiles` does */
export async function readSuiteShardResults(suite: Suite, folder: string): Promise<(Run | null)[]> {
  return readShardFiles(folder, await digestsOf(suite), () => oldDigestsOf(suite));
}

function digestsOf(suite: Suite): Promise<string[]> {
  return Promise.all(
    allSuiteRuns(suite).map(async (run) =>
      digestOfRun(run, { version: null, digest: await modelDigest(run.plan.origin, run.plan.instance) }),
    ),
  );
}

function oldDigestsOf(suite: Suite): Promise<string[][]> {
  return Promise.all(
    allSuiteRuns(suite).map(async (run) =>
      (await legacyFormatAdapterOf(run.plan).partKeys()).map((key) => digestOfRun(run, key)),
    ),
  );
}

/** It covers the model, the expected verdict, the known violations and the settings. */
function digestOfRun(
  { plan, budget }: ReturnType<typeof allSuiteRuns>[number],
  { version, digest }: ShardModelKey,
): string {
  const { instance, properties, reductions, proof, sweep, known } = plan;
  const { bounds, budgets, model } = instance;
  const search = [
    version,
    bounds,
    budgets,
    properties,
    reductions,
    budget,
    ...(proof ? [proof.scope] : []),
    ...(sweep ? [sweep.axes] : []),
    ...(known ? [known.signatures, known.expected] : []),
  ];
  return sha256(JSON.stringify([digest, model.expected ?? "holds", search]));
}
