/** What a command answers: its runs in their order, then what they come to. */

import { unlessBrokenOff } from "../../explore/paths/breakable.ts";
import { runLine } from "../../report/runs/run-line.ts";
import { runText, summaryText } from "../../report/runs/run-text.ts";
import { painter } from "../../report/text/paint.ts";
import { jsonPieces } from "../../schema/plain/json-text.ts";
import { documenting } from "../../trace/document-trace.ts";
import { composedTheorems, partOf } from "../../verdict/compose.ts";
import { type Document, toldDocument } from "../../verdict/document.ts";
import { FAULT, INTERRUPTED } from "../../verdict/exit-codes.ts";
import { withPlace } from "../../verdict/failure-place.ts";
import { exitCodeOf, findingsOf, type Run, verdictOf } from "../../verdict/run.ts";
import { OutFolder } from "../files/out-folder.ts";
import { PageFile } from "../files/page-file.ts";
import type { CheckOptions } from "../options/check-options.ts";
import { typeErrorsIn } from "../plan/type-errors.ts";
import { preparing, watchForInterrupts } from "../process/interrupts.ts";
import { noAnswer } from "../process/no-answer.ts";
import { hasColor, print, printPieces, remark, terminalWidth } from "../process/streams.ts";
import { readTool } from "../process/tool.ts";
import { withGrace } from "./clock.ts";
import { notBegun } from "./one-run.ts";
import { ProgressDisplay } from "./progress-display.ts";
import { type Job, sideBySide } from "./side-by-side.ts";

/** Does all jobs, each printed when it and those before it are done.  @returns the exit code.  @throws UsageError */
export async function answer(
  options: CheckOptions,
  planJobs: () => Promise<readonly Job[]>,
): Promise<number> {
  const jobs = await preparing(planJobs);
  const start = performance.now();
  const interrupts = watchForInterrupts();
  const page = options.html === undefined ? undefined : new PageFile(options.html);
  // Makes a folder, so it comes last of what can be refused.
  const out = options.out === undefined ? undefined : new OutFolder(options.out);
  const display = new ProgressDisplay(process.stderr, options.isQuiet);
  const tool = readTool();
  const document = (runs: readonly Run[], isInterrupted: boolean): Document => ({
    tool,
    verdict: isInterrupted && verdictOf(runs) === "holds" ? "inconclusive" : verdictOf(runs),
    exitCode: isInterrupted ? INTERRUPTED : exitCodeOf(runs, options),
    runs,
  });

  let unwritten: string | undefined;
  /** A file that cannot be written takes nothing from the answer. */
  const attempt = async <T>(write: () => T | Promise<T>): Promise<T | undefined> => {
    try {
      return await write();
    } catch (error) {
      unwritten ??= (error as Error).message;
      return undefined;
    }
  };

  const { workers, isSequential, limits } = options;
  const { signal } = interrupts;
  // Of a single run, all that there is to tell fits a screen.
  const isVerbose = options.isVerbose || options.hasCoverage || jobs.length === 1;
  const files = new Set(jobs.flatMap(({ plan }) => plan.file ?? []));
  const typeErrors = new Map(
    [...files].map((file) => [file, options.checksTypes ? typeErrorsIn(file, signal) : []]),
  );
  const runs: Run[] = [];
  for await (const bare of sideBySide(jobs, {
    ...{ workers, isSequential, signal, display },
    maxBytes: limits.maxBytes,
  })) {
    const { plan } = jobs[runs.length]!;
    // Of several models in one file, the first shows them.
    const run = withWarnings(withPlace(bare, plan), await typeErrors.get(plan.file ?? ""));
    typeErrors.delete(plan.file ?? "");
    runs.push(run);
    page?.addRun(run);
    await attempt(() => out?.writeRun(document([run], run.limit === "interrupted")));
    const findings = out === undefined && page === undefined ? [] : findingsOf(run.properties);
    const { target, repeat, simulation } = run;
    const origin = { tool, target, repeat, ...(simulation !== undefined && { seed: simulation.seed }) };
    const traceFiles = new Map<string, string>();
    const patience = withGrace(signal);
    for (const finding of findings) {
      const trace = await unlessBrokenOff(documenting(plan.instance, finding, origin), patience);
      if (trace === undefined) {
        remark(`interrupted before the trace of ${finding.name} was written`);
        continue;
      }
      page?.add(trace);
      const file = await attempt(() => out?.writeTrace(trace, options.traceEncoding));
      if (file !== undefined) traceFiles.set(finding.name, file);
    }
    if (!options.isJson) {
      const { hasCoverage } = options;
      const text = {
        width: terminalWidth(),
        paint: painter(hasColor(options.isPlain)),
        hasCoverage,
        traceFiles,
      };
      print((isVerbose ? undefined : runLine(run, text)) ?? runText(run, text));
    }
  }
  const unbegun = jobs.slice(runs.length).map(({ plan }) => notBegun(plan, "interrupted", workers));
  await attempt(() => page?.write());
  const isCut = unbegun.length > 0 || runs.some(({ limit }) => limit === "interrupted");
  const seconds = (performance.now() - start) / 1000;
  const composed = composedTheorems(runs.map((run, i) => partOf(jobs[i]!.plan.instance, run)));
  const whole: Document = {
    ...document([...runs, ...unbegun], signal.aborted && isCut),
    ...(composed.length > 0 && { composed }),
    ...(unwritten !== undefined && { exitCode: FAULT }),
  };
  if (options.isJson) printPieces(jsonPieces(toldDocument(whole)));
  else print(summaryText({ ...whole, runs }, jobs.length, seconds, isVerbose));
  return unwritten === undefined ? whole.exitCode : noAnswer(FAULT, `a file cannot be written: ${unwritten}`);
}

function withWarnings(run: Run, more: readonly string[] = []): Run {
  return more.length === 0 ? run : { ...run, warnings: [...(run.warnings ?? []), ...more] };
}
