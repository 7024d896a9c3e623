/** A thread that prepares the reductions of `--reduce all`. See `reduced-plan.ts`. */

import { runWithPatchedBuiltIns } from "../../../../modelling/model/audit/audit.ts";
import { rebuildModelInstance } from "../../../../search/explore/threads/model-task.ts";
import { worthwhileReductionSetup } from "../../plan/paying-reductions.ts";
import { serveThreadTask } from "../../process/task-thread.ts";
import type { ReductionPreparationReply, ReductionPreparationTask } from "./reduced-plan.ts";

void serveThreadTask(async function* (
  task: ReductionPreparationTask,
): AsyncGenerator<ReductionPreparationReply> {
  // The obstacles to dead values name lines of the model file, and not of its bundle.
  process.setSourceMapsEnabled(true);
  const instance = await rebuildModelInstance(task);
  yield { kind: "loaded" };
  const reducers = runWithPatchedBuiltIns(() => worthwhileReductionSetup(instance, task.properties));
  yield { kind: "prepared", reducers, accessPatterns: instance.accessPatterns };
});
