/** Runs a planned log validation: reads the log's files and checks them against the model. */

import { BoundsError } from "../../../modelling/model/model.ts";
import { ActionError } from "../../../modelling/model/plain.ts";
import { StateMisuse } from "../../../modelling/schema/drafts/errors.ts";
import {
  type LogValidationRunContext,
  runFromLogValidation,
  unvalidatedLogRun,
} from "../../../reports/runs/log-run.ts";
import { Interrupted, runUntilAborted } from "../../../search/explore/paths/interruptible.ts";
import { failureFromMessage, type Run } from "../../../verdicts/judge/run.ts";
import { MappingError, ModelBuildError } from "../../../verdicts/validate/mapping.ts";
import { type Validation, validateInterruptibly } from "../../../verdicts/validate/validate.ts";
import { UsageError } from "../process/usage-error.ts";
import { startDeadlineTimer } from "../run/clock.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import { toLocatedUsageError } from "../targets/model-file.ts";
import { EventLog } from "./event-log.ts";
import type { LogValidationPlan } from "./planned-logs.ts";

/** The name of a log in reports. */
export const nameOfLog = (files: readonly string[]): string =>
  files.map((file) => (file === "-" ? "standard input" : file)).join(", ");

interface Surroundings {
  readonly signal: AbortSignal;
  readonly display: ProgressDisplay;
}

/** @throws UsageError where the log cannot be read, or makes no sense; ActionError or Misread where the model throws */
export async function validateLogFiles(
  { files, target, mapping, options, seconds }: LogValidationPlan,
  { signal, display }: Surroundings,
): Promise<Validation> {
  const clock = startDeadlineTimer({ maxSeconds: seconds });
  const ending = AbortSignal.any([signal, clock.signal]);
  const start = performance.now();
  const line = display.begin(nameOfLog(files));
  let log: EventLog | undefined;
  try {
    log = await EventLog.open(files, ending);
    const showing = (what: string) => (number: number) =>
      line.showCount(number, what, (performance.now() - start) / 1000);
    const told = { onRead: showing("line"), onProgress: showing("event") };
    return await runUntilAborted(
      validateInterruptibly(target.model, log, mapping, { ...options, ...told }),
      ending,
    );
  } catch (error) {
    if (error instanceof MappingError || error instanceof BoundsError) throw new UsageError(error.message);
    throw error instanceof ModelBuildError ? toLocatedUsageError(target.name, error.cause) : error;
  } finally {
    line.end();
    clock.stop();
    log?.close();
  }
}

/**
 * Validates a log for a suite. An error becomes the run's failure, so the suite goes on. Also returns the line to point
 * at.
 */
export async function validateLogInSuite(
  plan: LogValidationPlan,
  surroundings: Surroundings,
): Promise<{ readonly run: Run; readonly place: { readonly file: string; readonly line?: number } }> {
  const start = performance.now();
  const circumstances = (): LogValidationRunContext => ({
    log: nameOfLog(plan.files),
    target: plan.target.name,
    repeat: plan.repeat,
    seconds: (performance.now() - start) / 1000,
  });
  const place = { file: plan.files[0]! };
  try {
    const validation = await validateLogFiles(plan, surroundings);
    const { refusals, violations } = validation;
    const event = refusals[0]?.event ?? violations[0]?.event;
    const isKnown = event?.file !== undefined;
    return {
      run: runFromLogValidation(validation, circumstances()),
      place: isKnown ? { file: event.file, line: Number(event.place.slice(event.file.length + 1)) } : place,
    };
  } catch (error) {
    if (error instanceof Interrupted)
      return { run: { ...unvalidatedLogRun(circumstances()), limit: error.limit }, place };
    if (!(error instanceof UsageError || error instanceof ActionError || error instanceof StateMisuse))
      throw error;
    return {
      run: { ...unvalidatedLogRun(circumstances()), failure: failureFromMessage(error.message) },
      place,
    };
  }
}
