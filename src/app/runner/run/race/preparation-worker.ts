/** A thread that prepares the reductions of `--reduce all`. See `reduced-plan.ts`. */

import { guarded } from "../../../../modelling/model/audit/audit.ts";
import { buildModel } from "../../../../search/explore/threads/model-task.ts";
import { worthwhileReducers } from "../../plan/paying-reductions.ts";
import { serveTask } from "../../process/task-thread.ts";
import type { PreparationReply, PreparationTask } from "./reduced-plan.ts";

void serveTask(async function* (task: PreparationTask): AsyncGenerator<PreparationReply> {
  // The obstacles to dead values name lines of the model file, and not of its bundle.
  process.setSourceMapsEnabled(true);
  const instance = await buildModel(task);
  yield { kind: "loaded" };
  const reducers = guarded(() => worthwhileReducers(instance, task.properties));
  yield { kind: "prepared", reducers, accessPatterns: instance.accessPatterns };
});
