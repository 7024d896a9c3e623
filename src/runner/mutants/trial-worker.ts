/** A thread that tries mutants until none is left. */

import { releaseMemory } from "../process/release-memory.ts";
import { serveTask } from "../process/task-thread.ts";
import { tryMutant } from "./trial.ts";
import type { TrialReply, TrialTask } from "./trial-pool.ts";

void serveTask(async function* ({ trials, taken, limits }: TrialTask): AsyncIterable<TrialReply> {
  for (let trial = Atomics.add(taken, 0, 1); trial < trials.length; trial = Atomics.add(taken, 0, 1)) {
    yield { trial };
    yield { trial, result: await tryMutant(trials[trial]!, limits) };
    await releaseMemory();
  }
});
