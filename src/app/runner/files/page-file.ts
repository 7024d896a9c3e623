/** Writes the file of `--html`: one page of traces that opens in any browser, without a network. */

import { writeAtomically } from "../../../base/atomic-write.ts";
import type { TracePage } from "../../../reports/page/page-data.ts";
import { pageHtml } from "../../../reports/page/page-html.ts";
import { runReportText, undecidedPropertyLines } from "../../../reports/runs/run-text.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { withDisplayedReason } from "../../../reports/traces/shown-reason.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { toStoredTrace } from "../../../verdicts/trace/stored-trace.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { pageAssets } from "./page-assets.ts";
import { checkWritable } from "./writable.ts";

export class HtmlTraceFile {
  readonly #path: string;
  readonly #traces: TraceDocument[] = [];
  readonly #runs: Run[] = [];

  /** @throws UsageError if no file can be written there. */
  constructor(path: string) {
    this.#path = path;
    checkWritable(`--html ${path}`, path);
  }

  add(trace: TraceDocument): void {
    this.#traces.push(trace);
  }

  addRun(run: Run): void {
    this.#runs.push(run);
  }

  /** Writes the page, violations first. It does so even without traces, since an old file may show outdated results. */
  async write(): Promise<void> {
    const isViolation = ({ property }: TraceDocument): boolean => property.verdict === "violated";
    const traces = [
      ...this.#traces.filter(isViolation),
      ...this.#traces.filter((trace) => !isViolation(trace)),
    ].map((trace) => toStoredTrace(withDisplayedReason(trace)));
    const [first] = traces;
    const title = first === undefined ? "no trace to show" : `${first.target}: ${first.property.name}`;
    const plain = {
      width: undefined,
      paint: createTerminalStyler(false),
      hasCoverage: true,
      isVerbose: true,
    };
    const data: TracePage = {
      traces,
      answer: this.#runs.map((run) => runReportText(run, plain)).join("\n"),
      undecided: this.#runs.flatMap((run) => doubtsOf(run).map((line) => `${run.target}: ${line}`)),
    };
    writeAtomically(
      this.#path,
      pageHtml(data, { title, asksServer: false, ...(await pageAssets("trace-page")) }),
    );
  }
}

/** The caveats of a run. Its traces do not show them, and a witness alone looks like a success. */
const doubtsOf = (run: Run): string[] => [
  ...(run.failure === null ? [] : ["the run failed"]),
  ...run.vacuous.map((what) => `vacuous: ${what}`),
  ...undecidedPropertyLines(run),
];
