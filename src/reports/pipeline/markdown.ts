/** Formats the outcome of `muchado ci` as Markdown, for the summary page of a build. */

import { type SuiteDiagnostic, suiteDiagnosticsOf } from "../../verdicts/gate/complaints.ts";
import { type Run, tracesOf } from "../../verdicts/judge/run.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { mermaidText } from "../exports/export-mermaid.ts";
import { knownViolationLines } from "../runs/known-text.ts";
import { runStatusOf, undecidedPropertyLines } from "../runs/run-text.ts";
import { sweepReportLines, sweepStatisticsText, sweepSummaryUnlessViolated } from "../runs/sweep-text.ts";
import { countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { createTerminalStyler } from "../text/paint.ts";
import { escapeUnprintable, printableLines } from "../text/printable.ts";
import { traceLines } from "../traces/trace-text.ts";
import { type CiReport, runTitle } from "./pipeline-report.ts";

export interface MarkdownOptions {
  /** The size limit. Sections beyond it are left out, with a note. */
  readonly maxBytes?: number;
}

/** A headline, a table of the runs, and a section for each complaint. */
export function markdownSummary(report: CiReport, { maxBytes = Infinity }: MarkdownOptions = {}): string {
  const { outcome } = report;
  const complaints = suiteDiagnosticsOf(outcome);
  const head = `## Muchado: ${headline(outcome.exitCode, complaints)}\n\n`;
  const sections = [
    table(outcome.runs),
    ...outcome.runs.map(swept),
    ...outcome.runs.map(passedOver),
    assumptionList(outcome.runs),
    ...complaints.map((complaint) => section(complaint, report)),
  ];
  let text = head;
  let left = 0;
  const note = (): string => `\n${countWithNoun(left, "part")} left out: there is no room for more here.\n`;
  for (const part of sections.filter((part) => part !== "")) {
    if (left > 0 || Buffer.byteLength(text + part) + 100 > maxBytes) left++;
    else text += part;
  }
  const whole = left > 0 ? text + note() : text;
  return Buffer.byteLength(whole) <= maxBytes ? whole : "";
}

function headline(exitCode: number, complaints: readonly SuiteDiagnostic[]): string {
  if (exitCode === 0) return "everything is as it should be";
  return `${countWithNoun(complaints.length, "complaint")} (exit code ${exitCode})`;
}

function table(runs: readonly Run[]): string {
  if (runs.length === 0) return "";
  const rows = runs.map((run) => [
    `**${runStatusOf(run)}**`,
    // A table ends a cell at a pipe even within a code span. Elsewhere the backslash would be shown.
    code(runTitle(run)).replaceAll("|", "\\|"),
    ...(sweepSummaryUnlessViolated(run)
      ? ["", "", ""]
      : [formatCount(run.states), formatCount(run.transitions), String(run.depth)]),
    durationText(run.seconds),
  ]);
  const lines = [
    ["", "run", "states", "steps", "depth", "time"],
    ["---", "---", "--:", "--:", "--:", "--:"],
    ...rows,
  ];
  return `${lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n")}\n\n`;
}

/** The table of a sweep that has found no violation. */
function swept(run: Run): string {
  const sweep = sweepSummaryUnlessViolated(run);
  if (sweep === undefined) return "";
  const lines = [sweepStatisticsText(sweep), ...sweepReportLines(run, sweep)];
  return `### Sweep of ${code(runTitle(run))}\n\n${codeBlock(lines.join("\n"), "text")}\n\n`;
}

/** The known violations and the skipped properties of a run, with its warnings. */
function passedOver(run: Run): string {
  if ((run.known ?? run.skipped) === undefined) return "";
  const warnings = (run.warnings ?? []).map((warning) => `warning: ${warning}`);
  const lines = [...warnings, ...knownViolationLines(run)].map(escapeUnprintable);
  return `### Passed over in ${code(runTitle(run))}\n\n${codeBlock(lines.join("\n"), "text")}\n\n`;
}

function assumptionList(runs: readonly Run[]): string {
  const items = runs.flatMap((run) =>
    (run.assumptions ?? []).map((assumption) => `* ${code(runTitle(run))} assumes: ${code(assumption)}\n`),
  );
  return items.length === 0 ? "" : `${items.join("")}\n`;
}

function section(complaint: SuiteDiagnostic, { outcome, sources }: CiReport): string {
  const { rule, run: index, property, message } = complaint;
  const source = index === null ? undefined : sources[index];
  const run = index === null ? undefined : outcome.runs[index];
  const title = [rule, ...(run ? [code(runTitle(run))] : []), ...(property === null ? [] : [code(property)])];
  const trace = run && tracesOf(run).findings.find(({ name }) => name === property)?.trace;
  const steps = trace ? traceLines(trace, { width: undefined, paint: createTerminalStyler(false) }) : [];
  const result = run?.properties.find(({ name }) => name === property);
  const explanation = result?.why === message ? result.explanation : undefined;
  // The lines after a reason's first sentence, such as a stack, are no part of its explanation.
  const told = explanation?.length ? [...explanation, ...message.split("\n").slice(1)].join("\n") : message;
  const parts = [
    `### ${title.join(" ")}`,
    told.includes("\n") ? codeBlock(printableLines(told).join("\n"), "text") : code(told),
    ...diagram(source?.traces.find((document) => document.property.name === property)),
    ...(run ? undecidedPropertyLines(run).map(code) : []),
    ...(steps.length > 0 ? [codeBlock(steps.join("\n"), "text")] : []),
    ...(run ? [codeBlock(escapeUnprintable(run.repeat), "sh")] : []),
  ];
  return `${parts.join("\n\n")}\n\n`;
}

/** The default limit of Mermaid on the size of a diagram. */
const MAX_DIAGRAM_CHARACTERS = 50_000;

/** The counterexample as a Mermaid diagram, unless it is too large. */
function diagram(document: TraceDocument | undefined): string[] {
  const text = document && mermaidText(document);
  if (text === undefined) return [];
  return text.length > MAX_DIAGRAM_CHARACTERS
    ? ["The counterexample is too long to be drawn here."]
    : [codeBlock(text.trimEnd(), "mermaid")];
}

/** A code span that is safe from markup. */
function code(text: string): string {
  const plain = escapeUnprintable(text);
  const ticks = "`".repeat(longestRun(plain) + 1);
  const padding = plain.startsWith("`") || plain.endsWith("`") ? " " : "";
  return ticks + padding + plain + padding + ticks;
}

/** A fenced code block that its content cannot close. */
function codeBlock(text: string, language: string): string {
  const ticks = "`".repeat(Math.max(3, longestRun(text) + 1));
  return `${ticks}${language}\n${text}\n${ticks}`;
}

function longestRun(text: string): number {
  return (text.match(/`+/g) ?? []).reduce((longest, ticks) => Math.max(longest, ticks.length), 0);
}
