/** Shows the runs of a check or a simulation, as text or as one JSON document. */

import { jsonTextChunks } from "../../../modelling/schema/plain/json-text.ts";
import { proofDocument } from "../../../reports/runs/proof-document.ts";
import { runReportText } from "../../../reports/runs/run-text.ts";
import { canOmitRunReport } from "../../../reports/suites/suite-table.ts";
import { suiteText } from "../../../reports/suites/suite-text.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import type { TextReportOptions } from "../../../reports/text/text-options.ts";
import { resultsDocumentToJson } from "../../../verdicts/judge/document.ts";
import { EXIT_ERROR } from "../../../verdicts/judge/exit-codes.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { reportNoAnswer } from "../../runner/process/notices.ts";
import type { TraceFiles } from "../../runner/run/result-files.ts";
import type { AllRunResults, RunListener } from "../../runner/run/run-jobs.ts";
import type { CheckCommandOptions } from "../options/check-options.ts";
import { print, printTextChunks, shouldPrintColor, terminalWidth } from "./streams.ts";
import { TerminalProgress } from "./terminal-progress.ts";

/** How runs are laid out as text. */
export interface RunReportStyle extends Omit<TextReportOptions, "traceFiles"> {
  readonly isVerbose: boolean;
}

export function terminalReportStyle({
  isVerbose,
  isQuiet,
  hasCoverage,
  isPlain,
}: CheckCommandOptions): RunReportStyle {
  return {
    isVerbose,
    isQuiet,
    hasCoverage,
    width: terminalWidth(),
    paint: createTerminalStyler(shouldPrintColor(isPlain)),
  };
}

/** Prints each run as it ends, and then a summary.  @returns the exit code */
export async function printRuns(
  options: CheckCommandOptions,
  start: (listener: RunListener) => Promise<AllRunResults>,
): Promise<number> {
  const results = await start({
    display: new TerminalProgress(process.stderr, options.isQuiet),
    keepsViolation: true,
    onRun(run, traceFiles, plannedRuns, isKept) {
      if (!options.isJson)
        print(
          formatSingleRunReport(run, traceFiles, plannedRuns, { ...terminalReportStyle(options), isKept }),
        );
    },
  });
  const { document, unwritten } = results;
  if (options.isJson)
    printTextChunks(jsonTextChunks((options.proving ? proofDocument : resultsDocumentToJson)(document)));
  else print(formatMultiRunSummary(results, terminalReportStyle(options)));
  return unwritten === undefined ? document.exitCode : reportNoAnswer(EXIT_ERROR, unwritten);
}

/** The report of a run; empty for one among several that its row in their table tells well enough. */
export function formatSingleRunReport(
  run: Run,
  traceFiles: TraceFiles,
  plannedRuns: number,
  style: RunReportStyle,
): string {
  const isInFull = style.isVerbose || style.hasCoverage || plannedRuns === 1 || !canOmitRunReport(run);
  return isInFull ? runReportText(run, { ...style, traceFiles: new Map(traceFiles) }) : "";
}

/** The table and the result of several runs; empty for a single one. */
export function formatMultiRunSummary(
  { document, traceFiles, seconds }: AllRunResults,
  style: RunReportStyle,
): string {
  const runs = document.runs.slice(0, traceFiles.length);
  const missing = document.runs.length - runs.length;
  return document.runs.length === 1 ? "" : suiteText({ ...document, runs, missing, seconds }, style);
}
