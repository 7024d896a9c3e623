/** Shares the trials of generated mutants with the workers of a queue. The target itself is checked on this machine. */

import { randomUUID } from "node:crypto";
import type { MutantBatchSharer } from "../mutants/mutant-batches.ts";
import type { MutantGenerationPlan } from "../mutants/plan-generation.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { modelFileOf } from "../targets/targets.ts";
import { portableTargetName } from "./announcement.ts";
import { JobQueue } from "./job-queue.ts";
import type { QueueServer } from "./server.ts";

/** @throws UsageError for a model that others would not find */
export function planDistributedMutants(
  { target }: MutantGenerationPlan,
  { bounds, faults, properties, stepSeconds }: CheckSettings,
  server: QueueServer,
): MutantBatchSharer {
  const named = {
    version: readToolVersion().version,
    target: portableTargetName(target, modelFileOf(target)),
    database: server.database,
  };
  const options = { bounds, faults, properties, stepSeconds };
  return (list, own) => JobQueue.open(server, { ...named, ...options, ...list, id: randomUUID() }, own);
}
