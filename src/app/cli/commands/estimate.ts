/** `muchado estimate`: predicts the states, time and memory of a check without running it. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { jsonText } from "../../../modelling/schema/plain/json-text.ts";
import {
  type CheckCostEstimate,
  costEstimateDocument,
  costEstimateText,
} from "../../../reports/runs/estimate-text.ts";
import { modelRebuildRecipeOf } from "../../../search/explore/threads/model-task.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import { estimateInThread } from "../../runner/estimate.ts";
import { ESTIMATE_SECONDS } from "../../runner/plan/defaults.ts";
import { planRuns } from "../../runner/plan/plan.ts";
import { runExitingOnInterrupt, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { printRemark, reportNoAnswer } from "../../runner/process/notices.ts";
import { readToolVersion } from "../../runner/process/tool-version.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { checkOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { print } from "../output/streams.ts";

/** @returns the exit code.  @throws UsageError */
export async function estimateCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const options = checkOptions(typed);
  // The limits apply to the estimate, so the command that repeats the check omits them.
  const limits = { ...options.limits, typed: [] };
  if (options.targets.length === 0) throw new UsageError("estimate needs a target, as `check` takes them");
  const plans = await runExitingOnInterrupt(() => planRuns({ ...options, limits }, loadCatalog));
  const { signal } = watchForInterrupts();
  const maxSeconds = options.limits.maxSeconds ?? ESTIMATE_SECONDS;
  const checks: CheckCostEstimate[] = [];
  for (const { instance, reference, target, properties, reductions, repeat } of plans) {
    if (!options.isQuiet)
      printRemark(`${target}: exploring smaller bounds for at most about ${maxSeconds} s`);
    const task = { ...modelRebuildRecipeOf(instance, reference), properties, reductions, maxSeconds };
    const reply = await estimateInThread(task, signal);
    if (reply === undefined) break;
    if (reply.kind === "faulty")
      return reportNoAnswer(EXIT_ERROR, `${target}: the model is at fault: ${reply.message}`);
    checks.push({ target, bounds: instance.bounds, faults: instance.budgets, repeat, ...reply.cost });
  }
  if (signal.aborted && checks.length === 0)
    return reportNoAnswer(EXIT_INTERRUPTED, "interrupted before there was an answer");
  print(
    options.isJson
      ? jsonText(costEstimateDocument(readToolVersion(), checks))
      : checks.map(costEstimateText).join(""),
  );
  return signal.aborted ? EXIT_INTERRUPTED : 0;
}
