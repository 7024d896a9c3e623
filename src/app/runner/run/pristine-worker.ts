/** A thread that translates a model for all sizes before any of its code has run. See `pristine.ts`. */

import { loadModel } from "../../../modelling/model/load.ts";
import { digestOfFormulas } from "../../../proofs/prove/stages/digest.ts";
import { Unprovable } from "../../../proofs/prove/values/execution.ts";
import { serveThreadTask } from "../process/task-thread.ts";
import type { IsolatedTranslationResult, IsolatedTranslationTask } from "./pristine.ts";

void serveThreadTask(async function* ({
  reference,
  request,
}: IsolatedTranslationTask): AsyncGenerator<IsolatedTranslationResult> {
  const model = await loadModel(reference);
  try {
    yield { digest: digestOfFormulas(model, request) };
  } catch (error) {
    if (!(error instanceof Unprovable)) throw error;
    yield { refusal: error.message };
  }
});
