/** A thread that tries a batch of mutants. */

import { releaseMemory } from "../process/release-memory.ts";
import { serveThreadTask } from "../process/task-thread.ts";
import { tryMutant } from "./trial.ts";
import type { MutantTrialReply, MutantTrialTask } from "./trial-pool.ts";

void serveThreadTask(async function* ({ trials, limits }: MutantTrialTask): AsyncIterable<MutantTrialReply> {
  yield {};
  for (const trial of trials) {
    yield { result: await tryMutant(trial, limits) };
    await releaseMemory();
  }
});
