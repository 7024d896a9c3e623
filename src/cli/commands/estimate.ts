/** `muchado estimate`: what a check will cost, before it is paid for. */

import { Worker } from "node:worker_threads";
import { aborted } from "../../explore/paths/breakable.ts";
import { modelTask } from "../../explore/threads/model-task.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { type EstimatedCheck, estimateDocument, estimateText } from "../../report/runs/estimate-text.ts";
import { FAULT, INTERRUPTED } from "../../verdict/exit-codes.ts";
import { checkOptions } from "../options/check-options.ts";
import type { Typed } from "../options/command-line.ts";
import { ESTIMATE_SECONDS } from "../options/defaults.ts";
import { planRuns } from "../plan/plan.ts";
import { preparing, watchForInterrupts } from "../process/interrupts.ts";
import { noAnswer } from "../process/no-answer.ts";
import { print, remark } from "../process/streams.ts";
import { faultOfThread } from "../process/thread.ts";
import { readTool } from "../process/tool.ts";
import { UsageError } from "../process/usage-error.ts";
import type { EstimateReply, EstimateTask } from "./estimate-worker.ts";

/** @returns the exit code.  @throws UsageError */
export async function estimate(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const options = checkOptions(typed);
  // Of the check, not of the estimate.
  const limits = { ...options.limits, typed: [] };
  if (options.targets.length === 0) throw new UsageError("estimate needs a target, as `check` takes them");
  const plans = await preparing(() => planRuns({ ...options, limits }, loadCatalog));
  const { signal } = watchForInterrupts();
  const maxSeconds = options.limits.maxSeconds ?? ESTIMATE_SECONDS;
  const checks: EstimatedCheck[] = [];
  for (const { instance, reference, target, properties, reductions, repeat } of plans) {
    if (!options.isQuiet) remark(`${target}: exploring smaller bounds for at most about ${maxSeconds} s`);
    const task = { ...modelTask(instance, reference), properties, reductions, maxSeconds };
    const reply = await carriedOut(task, signal);
    if (reply === undefined) break;
    if (reply.kind === "faulty") return noAnswer(FAULT, `${target}: the model is at fault: ${reply.message}`);
    checks.push({ target, bounds: instance.bounds, faults: instance.budgets, repeat, ...reply.cost });
  }
  if (signal.aborted && checks.length === 0)
    return noAnswer(INTERRUPTED, "interrupted before there was an answer");
  print(options.isJson ? estimateDocument(readTool(), checks) : checks.map(estimateText).join(""));
  return signal.aborted ? INTERRUPTED : 0;
}

/** Runs the task in a thread of its own; nothing comes of it after an interrupt. */
async function carriedOut(task: EstimateTask, signal: AbortSignal): Promise<EstimateReply | undefined> {
  const worker = new Worker(new URL("./estimate-worker.js", import.meta.url), { workerData: task });
  const reply = new Promise<EstimateReply>((resolve) => worker.once("message", resolve));
  const fault = faultOfThread(worker, signal).then((message) => ({ kind: "faulty", message }) as const);
  return Promise.race([aborted(signal).then(() => undefined), reply, fault]);
}
