/** Finds the environment variables and files that a model reads. A checkpoint is valid only while they stay the same. */

import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";
import { type ExternalInputDigest, environmentVariableDigest } from "../files/input.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { runTaskInThread } from "../process/task-thread.ts";
import { environmentAccessOf } from "../targets/model-reach.ts";
import type { ExternalInputsTask } from "./inputs-worker.ts";

/**
 * The variables that the model's code names, and what it reads while it loads and builds its system. The list is
 * complete unless `Reach.isOpen` is set.
 * @returns `undefined` if the model could not be watched.
 */
export async function externalInputsOf({
  file,
  origin,
  reference,
  instance,
}: PlannedRun): Promise<ExternalInputDigest[] | undefined> {
  if (file === undefined) return [];
  const { variables, isOpen } = await environmentAccessOf(origin);
  const seen = isOpen
    ? await watchLoading({ reference, bounds: instance.bounds, faults: instance.budgets })
    : [];
  return seen && [...variables.map((name) => environmentVariableDigest(name, process.env[name])), ...seen];
}

/** The warning for `--resume` if not all inputs can be compared. `then` are the inputs in the checkpoint. */
export async function uncomparedInputsWarning(
  { target, file, origin }: PlannedRun,
  then: readonly ExternalInputDigest[] | undefined,
): Promise<string | undefined> {
  if (file === undefined) return undefined;
  const { variables, isOpen } = await environmentAccessOf(origin);
  return isOpen || (variables.length > 0 && then === undefined)
    ? `${target} may read files or the environment: the verdict is right only if they are as they were when the search began`
    : undefined;
}

/** Loads the model again in a thread of its own, since watching replaces functions of Node. */
function watchLoading(task: ExternalInputsTask): Promise<ExternalInputDigest[] | undefined> {
  const script = new URL("./inputs-worker.js", import.meta.url);
  // The model has printed once already.
  const options = {
    stdout: true,
    stderr: true,
    cancel: AbortSignal.timeout(DEFAULT_STEP_TIMEOUT_SECONDS * 1000),
  };
  return runTaskInThread<ExternalInputDigest[]>(script, task, options).then(
    ({ replies }) => replies[0],
    () => undefined,
  );
}
