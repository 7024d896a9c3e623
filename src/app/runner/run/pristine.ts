/**
 * Makes sure that a model keeps nothing from one size to the next.
 *
 * A proof refuses a write to what was there before it. But once `options.quorum ??= …` has run at the bounds of the search, that
 * write is dead code, and the proof and its check would both take its value for the one of all sizes. So a new thread, with
 * modules and globals of its own, translates the model first. It refuses such a write, or else gives a digest of the formulas,
 * which the prover compares with those of the model that has run.
 */

import type { ModelReference } from "../../../modelling/model/load.ts";
import type { ProofRequest } from "../../../proofs/prove/stages/all-sizes.ts";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { runTaskInThread } from "../process/task-thread.ts";
import { INITIAL_PROCESS_ENV } from "../targets/model-file.ts";

export interface IsolatedTranslationTask {
  readonly reference: ModelReference;
  readonly request: ProofRequest;
}

export type IsolatedTranslationResult = { readonly digest: string } | { readonly refusal: string };

/** The translation of a model as it is loaded; `undefined` if `signal` ends the wait.  @throws Error */
export function translateInFreshThread(
  task: IsolatedTranslationTask,
  signal: AbortSignal,
): Promise<IsolatedTranslationResult | undefined> {
  const done = new AbortController();
  // The model has printed once already.
  const options = { stdout: true, stderr: true, env: INITIAL_PROCESS_ENV, cancel: done.signal };
  const pristine = runTaskInThread<IsolatedTranslationResult>(
    new URL("./pristine-worker.js", import.meta.url),
    task,
    options,
  )
    .then(({ replies, fault }) => {
      if (fault !== undefined) throw new Error(fault);
      return replies[0];
    })
    .finally(() => done.abort());
  // The signal leaves the thread running: Node 20 cannot end one that is loading modules.
  return Promise.race([waitForAbort(signal).then(() => undefined), pristine]);
}
