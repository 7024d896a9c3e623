/** Shares the trials of generated mutants with the workers of a queue. The target itself is checked on this machine. */

import { randomUUID } from "node:crypto";
import type { MutantBatchSharer } from "../mutants/mutant-batches.ts";
import type { MutantGenerationPlan } from "../mutants/plan-generation.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { runExitingOnInterrupt } from "../process/interrupts.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { modelFileOf } from "../targets/targets.ts";
import { portableTargetName } from "./announcement.ts";
import { JobQueue } from "./job-queue.ts";
import { QueueServer } from "./server.ts";

/** Prepares each target for sharing.  @throws UsageError if there is no server, or for a model that others would not find */
export async function planDistributedMutants(
  generations: readonly MutantGenerationPlan[],
  { bounds, faults, properties, stepSeconds }: CheckSettings,
  url: string,
): Promise<MutantBatchSharer[]> {
  const targets = generations.map(({ target }) => portableTargetName(target, modelFileOf(target)));
  const server = await runExitingOnInterrupt(() => QueueServer.connect("--queue", url));
  const { version } = readToolVersion();
  const common = { version, database: server.database, bounds, faults, properties, stepSeconds };
  return targets.map(
    (target) => (list, own) => JobQueue.open(server, { ...common, ...list, target, id: randomUUID() }, own),
  );
}
