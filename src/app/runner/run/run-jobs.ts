/** Runs the jobs of a check or a simulation, writes their files, and sums up their results. */

import { composedTheorems, runWithCompositionRole } from "../../../verdicts/judge/compose.ts";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { EXIT_ERROR, EXIT_INTERRUPTED } from "../../../verdicts/judge/exit-codes.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { exitCodeOf, verdictOf } from "../../../verdicts/judge/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckSettings } from "../plan/settings.ts";
import { wasSignalled } from "../process/command-thread.ts";
import { runExitingOnInterrupt, watchForInterrupts } from "../process/interrupts.ts";
import { readToolVersion } from "../process/tool-version.ts";
import { typeErrorsIn } from "../targets/type-errors.ts";
import { saveLastViolation } from "./last-violation.ts";
import type { ProgressDisplay } from "./progress.ts";
import type { TraceFiles } from "./result-files.ts";
import { ResultFiles } from "./result-files.ts";
import type { RunJob } from "./scheduler.ts";
import { scheduleJobs } from "./scheduler.ts";
import { unstartedRunResult } from "./unfinished-runs.ts";

/** How a caller follows the runs. */
export interface RunListener {
  readonly display: ProgressDisplay;
  /** Whether to keep the first unexpected violation, or any of a single run, for `show` and `replay`. */
  readonly keepsViolation?: boolean;
  /**
   * Called for each run in order, once it and all earlier runs are done. `isKept` says whether its violation was kept for `show` and
   * `replay`.
   */
  onRun(run: Run, traceFiles: TraceFiles, plannedRuns: number, isKept: boolean): void;
}

/** The results of all runs. */
export interface AllRunResults {
  /** The JSON result. It also lists the runs that an interrupt kept from beginning. */
  readonly document: ResultsDocument;
  /** One entry for each run that began. */
  readonly traceFiles: readonly TraceFiles[];
  readonly seconds: number;
  /** Why a file could not be written. The document is complete all the same. */
  readonly unwritten?: string | undefined;
}

/** Plans and runs jobs until they are done or the process is interrupted.  @throws UsageError */
export async function runJobs(
  planJobs: () => Promise<readonly RunJob[]>,
  settings: CheckSettings,
  { display, onRun, keepsViolation = false }: RunListener,
): Promise<AllRunResults> {
  const jobs = await runExitingOnInterrupt(planJobs);
  const start = performance.now();
  const { signal } = watchForInterrupts();
  const files = new ResultFiles(settings);
  const { workers, isSequential, limits } = settings;
  const addTypeErrors = startTypeChecks(settings.checksTypes ? jobs : [], signal);
  const runs: Run[] = [];
  const traceFiles: TraceFiles[] = [];
  const results = scheduleJobs(jobs, { workers, isSequential, signal, display, maxBytes: limits.maxBytes });
  let mayKeep = keepsViolation;
  for await (const result of results) {
    const { plan } = jobs[runs.length]!;
    const run = await addTypeErrors(plan, result);
    runs.push(run);
    const document = documentOf([run], settings, run.limit === "interrupted");
    traceFiles.push(await files.add(plan, document, signal));
    const isWanted: boolean = mayKeep && (jobs.length === 1 || run.expected === "holds");
    const isKept: boolean = isWanted && (await saveLastViolation(plan.instance, run, signal));
    mayKeep &&= !isKept;
    onRun(run, traceFiles.at(-1)!, jobs.length, isKept);
  }
  const unbegun = jobs.slice(runs.length).map(({ plan }) => unstartedRunResult(plan, "interrupted", workers));
  const unwritten = await files.close();
  const isCut = unbegun.length > 0 || runs.some(({ limit }) => limit === "interrupted");
  const seconds = (performance.now() - start) / 1000;
  const composed = composedTheorems(
    runs.map((run, i) => runWithCompositionRole(jobs[i]!.plan.instance, run)),
  );
  const document = {
    ...documentOf([...runs, ...unbegun], settings, signal.aborted && isCut),
    ...(composed.length > 0 && { composed }),
    ...(unwritten !== undefined && { exitCode: EXIT_ERROR }),
    ...((await wasSignalled()) && { exitCode: EXIT_INTERRUPTED }),
  };
  return { document, traceFiles, seconds, unwritten };
}

function documentOf(runs: readonly Run[], settings: CheckSettings, isInterrupted: boolean): ResultsDocument {
  return {
    tool: readToolVersion(),
    verdict: isInterrupted && verdictOf(runs) === "holds" ? "inconclusive" : verdictOf(runs),
    exitCode: isInterrupted ? EXIT_INTERRUPTED : exitCodeOf(runs, settings),
    runs,
  };
}

/** Starts to type-check the model files.  @returns a function that adds a file's errors to its first run, as warnings */
function startTypeChecks(
  jobs: readonly RunJob[],
  signal: AbortSignal,
): (plan: PlannedRun, run: Run) => Promise<Run> {
  const files = new Set(jobs.flatMap(({ plan }) => plan.file ?? []));
  const pending = new Map([...files].map((file) => [file, typeErrorsIn(file, signal)]));
  return async ({ file = "" }, run) => {
    const errors = (await pending.get(file)) ?? [];
    pending.delete(file);
    return errors.length === 0 ? run : { ...run, warnings: [...(run.warnings ?? []), ...errors] };
  };
}
