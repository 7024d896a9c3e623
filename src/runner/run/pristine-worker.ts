/** A thread that translates a model for all sizes before any of its code has run. See `pristine.ts`. */

import { loadModel } from "../../model/load.ts";
import { translate } from "../../prove/stages/all-sizes.ts";
import { Unprovable } from "../../prove/values/execution.ts";
import { serveTask } from "../process/task-thread.ts";
import type { PristineTask } from "./pristine.ts";

void serveTask(async function* ({ reference, request }: PristineTask) {
  const model = await loadModel(reference);
  try {
    const { obligations, actions } = translate(model, request);
    // Only these read the properties of steps, and specifications.
    for (const action of [undefined, ...actions]) obligations.ofStep(action, obligations.properties);
  } catch (error) {
    if (!(error instanceof Unprovable)) throw error;
    yield { refusal: error.message };
  }
});
