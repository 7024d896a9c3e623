/**
 * Formats the outcome of `muchado ci` as SARIF 2.1.0: a result for each complaint, and for a counterexample a code flow with
 * one thread flow for each node.
 */

import { createHash } from "node:crypto";
import { jsonText } from "../../modelling/schema/plain/json-text.ts";
import {
  DIAGNOSTIC_RULE_DESCRIPTIONS,
  type DiagnosticRule,
  type SuiteDiagnostic,
  severityOf,
  suiteDiagnosticsOf,
} from "../../verdicts/gate/complaints.ts";
import { EXIT_ERROR } from "../../verdicts/judge/exit-codes.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import type { DocumentedStep } from "../../verdicts/trace/trace.ts";
import { escapeUnprintable, printableLines } from "../text/printable.ts";
import { type CiReport, type FileLocation, type RunLocationsAndTraces, runTitle } from "./pipeline-report.ts";

const SCHEMA = "https://json.schemastore.org/sarif-2.1.0.json";

const RULE_NAMES = Object.keys(DIAGNOSTIC_RULE_DESCRIPTIONS) as DiagnosticRule[];

/** The description and the help text of each rule. Result viewers show both. */
const EXPLANATIONS: { readonly [R in DiagnosticRule]: readonly [full: string, help: string] } = {
  failure: [
    "An action or a property threw an exception or never came to an end, or the tool itself broke, so there is no verdict.",
    "The message says where it was thrown. Mend the model, and run it again.",
  ],
  violated: [
    "A state or a step that the model can reach breaks a property that should hold within these bounds.",
    'The code flow is a counterexample: its steps, in their order, lead to the violation. Mend the protocol, or the property if it asks too much; if the model is meant to be wrong, expect "violated" of the run.',
  ],
  vacuity: [
    "A run was finished without an action, a fault, an event or a witness that it should have shown, so it says less than it seems to.",
    "Look for a guard that is never true, or choose larger bounds. What cannot occur at these bounds is named in `absent`.",
  ],
  coverage: [
    "An action, a fault or an event happened less often than `coverage` in the configuration says.",
    "Choose larger bounds, or lower the number if the model has changed on purpose.",
  ],
  counts: [
    "A finished run has other numbers of states or steps, or another depth, than `counts` in the configuration says: the model or the checker has changed.",
    "If the change is meant, write the new figures into the configuration.",
  ],
  certificate: [
    "What was certified is not what was checked: the model has changed, or the certificate is missing or of no run.",
    "Review the change, then write certificates with `muchado ci --certify`, and commit them.",
  ],
  mutants: [
    "A model with a known defect was not found to be wrong where it has to be, or was where the bounds should be too small for it.",
    "Choose bounds at which the defect shows, or a property that notices it.",
  ],
  inconclusive: [
    "A run was stopped by a budget before every state was looked at. Nothing is known of the rest.",
    "Give the run a larger budget, or smaller bounds.",
  ],
};

/** One document with one run. */
export function sarifLog(report: CiReport): string {
  const { outcome, startedAt } = report;
  const { tool, exitCode } = outcome;
  const complaints = suiteDiagnosticsOf(outcome);
  const notifications = complaints
    .filter(({ rule }) => rule === "failure")
    .map((complaint) => ({ level: "error", message: { text: statement(complaint, outcome.runs) } }));
  const fingerprintOf = fingerprints();
  const log = {
    $schema: SCHEMA,
    version: "2.1.0",
    runs: [
      {
        tool: { driver: { name: tool.name, version: tool.version, rules: RULE_NAMES.map(describeRule) } },
        invocations: [
          {
            executionSuccessful: exitCode !== EXIT_ERROR,
            exitCode,
            startTimeUtc: startedAt.toISOString(),
            toolExecutionNotifications: notifications,
          },
        ],
        columnKind: "utf16CodeUnits",
        results: complaints.map((complaint) => ({
          ...describeComplaint(complaint, report),
          partialFingerprints: fingerprintOf(complaint, outcome.runs),
        })),
      },
    ],
  };
  return jsonText(log);
}

function describeRule(rule: DiagnosticRule): object {
  const [full, help] = EXPLANATIONS[rule];
  return {
    id: rule,
    shortDescription: { text: DIAGNOSTIC_RULE_DESCRIPTIONS[rule] },
    fullDescription: { text: full },
    help: { text: help },
    defaultConfiguration: { level: severityOf(rule) },
  };
}

/**
 * Makes fingerprints, which identify a result across runs. GitHub reads only `primaryLocationLineHash`. By default it would
 * hash the source line, which all results of one action share.
 */
function fingerprints(): (complaint: SuiteDiagnostic, runs: readonly Run[]) => object {
  const seen = new Map<string, number>();
  return ({ rule, run, property, message }, runs) => {
    const about = [rule, run === null ? "" : runTitle(runs[run]!), property ?? ""].join("|");
    // Several complaints may have no property. Their messages tell them apart, without the numbers, which can change.
    const hash = digest(property === null ? `${about}|${message.replaceAll(/\d+/g, "")}` : about);
    const number = (seen.get(hash) ?? 0) + 1;
    seen.set(hash, number);
    return { "muchado/v1": escapeUnprintable(about), primaryLocationLineHash: `${hash}:${number}` };
  };
}

function digest(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
}

function describeComplaint(
  complaint: SuiteDiagnostic,
  { outcome, sources, configuration }: CiReport,
): object {
  const { rule, property } = complaint;
  const source = complaint.run === null ? undefined : sources[complaint.run];
  const steps = source?.traces.find((trace) => trace.property.name === property)?.trace.steps;
  const last = steps?.at(-1);
  const place = last && source?.actions[last.action];
  const location = place ?? { file: source?.file ?? configuration, line: source?.line ?? 1, column: 1 };
  return {
    ruleId: rule,
    ruleIndex: RULE_NAMES.indexOf(rule),
    level: severityOf(rule),
    message: { text: statement(complaint, outcome.runs) },
    locations: [locationOf(location)],
    ...(steps && steps.length > 0 && { codeFlows: [codeFlow(steps, { source, location })] }),
  };
}

function statement({ run, property, message }: SuiteDiagnostic, runs: readonly Run[]): string {
  const about = [run === null ? undefined : runTitle(runs[run]!), property ?? undefined];
  return messageText([...about.filter((part) => part !== undefined), message].join(": "));
}

/** The thread of the steps that belong to no node. */
const ENVIRONMENT = "environment";

interface Surroundings {
  readonly source: RunLocationsAndTraces | undefined;
  /** The location of steps whose own location is unknown. */
  readonly location: FileLocation;
}

function codeFlow(steps: readonly DocumentedStep[], surroundings: Surroundings): object {
  const nodeOf = ({ nodes }: DocumentedStep): string => nodes[0] ?? ENVIRONMENT;
  const nodes = [...new Set(steps.map(nodeOf))].sort();
  return {
    threadFlows: nodes.map((node) => ({
      id: escapeUnprintable(node),
      locations: steps.flatMap((step, i) =>
        nodeOf(step) === node ? [flowLocation(step, i + 1, i === steps.length - 1, surroundings)] : [],
      ),
    })),
  };
}

function flowLocation(
  step: DocumentedStep,
  order: number,
  isLast: boolean,
  { source, location }: Surroundings,
): object {
  const { action, label, changes, events } = step;
  const text = messageText([label, ...changes, ...events].join("\n"));
  return {
    location: {
      ...locationOf(source?.actions[action] ?? location),
      logicalLocations: [{ name: escapeUnprintable(action), kind: "function" }],
      message: { text },
    },
    executionOrder: order,
    importance: isLast ? "essential" : "important",
  };
}

function locationOf({ file, line, column }: FileLocation): { physicalLocation: object } {
  return {
    physicalLocation: {
      artifactLocation: { uri: file.split("/").map(encodeURIComponent).join("/"), uriBaseId: "%SRCROOT%" },
      region: { startLine: line, startColumn: column },
    },
  };
}

/** Escapes braces and links, which have a meaning in SARIF messages. */
function messageText(text: string): string {
  return printableLines(text).join("\n").replaceAll(/[{}]/g, "$&$&").replaceAll("](", "]\\(");
}
