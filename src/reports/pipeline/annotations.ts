/** Formats complaints as GitHub workflow commands: log lines that become annotations of a pull request. */

import { type SuiteDiagnostic, severityOf, suiteDiagnosticsOf } from "../../verdicts/gate/complaints.ts";
import { countWithNoun } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { type CiReport, type FileLocation, runTitle } from "./pipeline-report.ts";

/** GitHub shows at most this many annotations of one level for a step. */
const MAX_OF_A_LEVEL = 10;
const MAX_CHARACTERS = 4000;

type Level = "error" | "warning";

/** One line for each complaint. If there are too many, the last line counts the rest. */
export function githubAnnotationsText(report: CiReport): string {
  const complaints = suiteDiagnosticsOf(report.outcome);
  return (["error", "warning"] as const)
    .flatMap((level) => {
      const ofLevel = complaints.filter((complaint) => severityOf(complaint.rule) === level);
      const isTooMany = ofLevel.length > MAX_OF_A_LEVEL;
      const shown = isTooMany ? ofLevel.slice(0, MAX_OF_A_LEVEL - 1) : ofLevel;
      const rest = ofLevel.length - shown.length;
      return [
        ...shown.map((complaint) => annotation(complaint, report)),
        ...(isTooMany
          ? [
              command(
                level,
                {},
                `${countWithNoun(rest, "more complaint")}: the summary and the log list them all`,
              ),
            ]
          : []),
      ];
    })
    .join("");
}

function annotation(complaint: SuiteDiagnostic, { outcome, sources }: CiReport): string {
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
  const lines = text.split("\n").map(escapeUnprintable).join("\n").slice(0, MAX_CHARACTERS);
  return `::${level}${pairs.length > 0 ? ` ${pairs.join(",")}` : ""}::${escapeText(lines)}\n`;
}

function escapeText(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}

function escapeProperty(text: string): string {
  return escapeText(escapeUnprintable(text)).replaceAll(":", "%3A").replaceAll(",", "%2C");
}
