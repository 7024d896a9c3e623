/** Formats complaints as GitHub workflow commands: log lines that become annotations of a pull request. */

import { type Complaint, complaintsOf, severityOf } from "../../verdicts/gate/complaints.ts";
import { plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import { type FileLocation, type PipelineReport, runTitle } from "./pipeline-report.ts";

/** GitHub shows at most this many annotations of one level for a step. */
const MAX_OF_A_LEVEL = 10;
const MAX_CHARACTERS = 4000;

type Level = "error" | "warning";

/** One line for each complaint. If there are too many, the last line counts the rest. */
export function annotations(report: PipelineReport): string {
  const complaints = complaintsOf(report.outcome);
  return (["error", "warning"] as const)
    .flatMap((level) => {
      const ofLevel = complaints.filter((complaint) => severityOf(complaint.rule) === level);
      const isTooMany = ofLevel.length > MAX_OF_A_LEVEL;
      const shown = isTooMany ? ofLevel.slice(0, MAX_OF_A_LEVEL - 1) : ofLevel;
      const rest = ofLevel.length - shown.length;
      return [
        ...shown.map((complaint) => annotation(complaint, report)),
        ...(isTooMany
          ? [command(level, {}, `${plural(rest, "more complaint")}: the summary and the log list them all`)]
          : []),
      ];
    })
    .join("");
}

function annotation(complaint: Complaint, { outcome, sources }: PipelineReport): string {
  const { rule, run, property, message } = complaint;
  const about = run === null ? "" : runTitle(outcome.runs[run]!);
  const source = run === null ? undefined : sources[run];
  const trace =
    run === null ? null : outcome.runs[run]!.properties.find(({ name }) => name === property)?.trace;
  const last = trace?.steps.at(-1);
  const place: Partial<FileLocation> =
    (last && source?.actions[last.action]) ??
    (source?.file ? { file: source.file, ...(source.line !== undefined && { line: source.line }) } : {});
  const steps = trace?.steps.map(({ label }, i) => `${i + 1}  ${label}`) ?? [];
  const repeat = run === null ? [] : [`repeat: ${outcome.runs[run]!.repeat}`];
  const text = [property === null ? message : `${property}: ${message}`, ...steps, ...repeat];
  const { file, line, column } = place;
  return command(
    severityOf(rule),
    {
      ...(file !== undefined && { file }),
      ...(line !== undefined && { line: String(line) }),
      ...(column !== undefined && { col: String(column) }),
      title: about === "" ? `Muchado: ${rule}` : `${rule}: ${about}`,
    },
    text.join("\n"),
  );
}

function command(level: Level, properties: { readonly [name: string]: string }, text: string): string {
  const pairs = Object.entries(properties).map(([name, value]) => `${name}=${escapeProperty(value)}`);
  const lines = text.split("\n").map(printable).join("\n").slice(0, MAX_CHARACTERS);
  return `::${level}${pairs.length > 0 ? ` ${pairs.join(",")}` : ""}::${escapeText(lines)}\n`;
}

function escapeText(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}

function escapeProperty(text: string): string {
  return escapeText(printable(text)).replaceAll(":", "%3A").replaceAll(",", "%2C");
}
