/** `muchado ci`: runs the suite of a configuration through its gates, and writes the reports that a pipeline wants. */

import { WriteError } from "../../../base/write-error.ts";
import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { suiteOutcomeText } from "../../../reports/pipeline/ci-text.ts";
import { generatedMutantsText } from "../../../reports/runs/generated-mutants-text.ts";
import { killMatrixRowText } from "../../../reports/runs/kill-matrix.ts";
import { runReportText } from "../../../reports/runs/run-text.ts";
import { canOmitRunReport } from "../../../reports/suites/suite-table.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { EXIT_ERROR } from "../../../verdicts/judge/exit-codes.ts";
import { runExitingOnInterrupt, watchForInterrupts } from "../../runner/process/interrupts.ts";
import { reportNoAnswer } from "../../runner/process/notices.ts";
import { planSuite } from "../../runner/suite/plan-suite.ts";
import { runSuiteShard } from "../../runner/suite/run-part.ts";
import { runSuite } from "../../runner/suite/run-suite.ts";
import { pathFromRepositoryRoot } from "../../runner/suite/source-places.ts";
import { suiteWithStoredTheorems } from "../../runner/suite/stored-theorems.ts";
import type { SuiteListener } from "../../runner/suite/suite-settings.ts";
import { ciOptions } from "../options/ci-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { CiReporters } from "../output/reporters.ts";
import { print, shouldPrintColor, terminalWidth } from "../output/streams.ts";
import { TerminalProgress } from "../output/terminal-progress.ts";

/** @returns the exit code.  @throws UsageError */
export async function ciCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const startedAt = new Date();
  const { options, reporters, suite } = await runExitingOnInterrupt(async () => {
    const options = await ciOptions(typed);
    const reporters = new CiReporters(options.reporters, process.env.GITHUB_STEP_SUMMARY);
    const planned = await planSuite(options.file, loadCatalog, options.known);
    return { options, reporters, suite: await suiteWithStoredTheorems(planned, options) };
  });
  const { file, part } = options;
  const paint = createTerminalStyler(shouldPrintColor(options.isPlain));
  const say = (text: string): void => {
    if (reporters.isText) print(text);
  };
  const text = () => ({ width: terminalWidth(), paint, hasCoverage: false, isVerbose: typed.has("verbose") });
  const listener: SuiteListener = {
    display: new TerminalProgress(process.stderr, options.isQuiet),
    signal: watchForInterrupts().signal,
    onRun(run) {
      // A shard has no table: that comes with `--merge`.
      if (part !== undefined || typed.has("verbose") || !canOmitRunReport(run))
        say(runReportText(run, text()));
    },
    onGenerated: (generated) => say(generatedMutantsText(generated, text())),
    onMutant: (tried) => say(killMatrixRowText(tried, paint)),
  };
  if (part !== undefined) return runSuiteShard(suite, part, options, listener);
  const start = performance.now();
  const { outcome, sources } = await runSuite(suite, options, listener);
  say(suiteOutcomeText(outcome, (performance.now() - start) / 1000, text()));
  try {
    await reporters.write({
      outcome,
      sources,
      startedAt,
      configuration: pathFromRepositoryRoot(file.path) ?? file.path,
    });
  } catch (error) {
    if (error instanceof WriteError) throw error;
    const why = error instanceof Error ? error.message : String(error);
    return reportNoAnswer(EXIT_ERROR, `a report cannot be written: ${why}`);
  }
  return outcome.exitCode;
}
