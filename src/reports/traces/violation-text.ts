/** Prints the violations of a run: what is wrong, the trace, where it is stored, and what to run next. */

import type { PropertyResult, Run } from "../../verdicts/judge/run.ts";
import { groupNewViolations } from "../../verdicts/judge/violation-groups.ts";
import type { Violation } from "../../verdicts/judge/violations.ts";
import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import {
  isPropertyOnlySignature,
  namesNeededByViolation,
  type ViolationSignature,
} from "../../verdicts/triage/signature.ts";
import { countWithNoun } from "../text/figures.ts";
import { limitReachedText } from "../text/limit-text.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { quoteShellWord } from "../text/shell-word.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { extractDataLossCheckCommand } from "./loss-command.ts";
import { violationReasonLines } from "./reason-lines.ts";
import { traceLines, violationAftermathLines } from "./trace-text.ts";

/** A violation as it is printed. A distinct one has its id as its `title`. */
interface Shown extends Omit<PropertyResult, "verdict"> {
  readonly title?: string;
  /** The command that has found it, if the run has told its violations apart. */
  readonly repeat?: string;
  /** The lines below its trace. */
  readonly notes?: readonly string[];
}

/** The violated properties of a run, or its new violations if it has told them apart. Unless `isVerbose`, one stands for each group. */
function shownViolations(run: Run, { isVerbose }: TextReportOptions): readonly Shown[] {
  const { properties, violations, repeat: ofRun } = run;
  if (violations === undefined) return properties.filter(({ verdict }) => verdict === "violated");
  return groupNewViolations(violations).flatMap(([first, ...others]) =>
    (isVerbose ? [first, ...others] : [first]).map(({ id, signature, repeat, isKnown: _, ...violation }) => {
      const name = signature.property;
      const { missingSteps } = properties.find((one) => one.name === name) ?? {};
      const notes = [
        ...violationSignatureLines(signature),
        ...(repeat !== ofRun ? [`found by: ${repeat}`] : []),
        ...(isVerbose ? [] : groupLines(others)),
      ];
      return {
        ...violation,
        name,
        title: id,
        repeat,
        notes,
        ...(violation.trace === null && missingSteps !== undefined && { missingSteps }),
      };
    }),
  );
}

/** Names the violations for which another one stands. */
function groupLines(others: readonly Violation[]): string[] {
  if (others.length === 0) return [];
  return [
    `probably the same bug, since here too ${others[0]!.cause} (--verbose shows each trace):`,
    ...others.map(({ id, signature }) => `  ${[id, ...violationSignatureLines(signature)].join("  ")}`),
  ];
}

/** What sets a violation apart from the others, unless its reason says that. */
export function violationSignatureLines(signature: ViolationSignature): string[] {
  const { at } = signature;
  if (isPropertyOnlySignature(signature))
    return ["seen only behind another violation, from which it may follow"];
  const needs = namesNeededByViolation(signature);
  return needs.length === 0
    ? []
    : [`needs: ${needs.join(", ")}${at === undefined ? "" : `; ends with: ${at}`}`];
}

export function violationLines(run: Run, options: TextReportOptions): string[] {
  const { paint, traceFiles } = options;
  const { limit } = run;
  const violations = shownViolations(run, options);
  // The lines that name a trace file already say how to show it.
  const next = options.isKept && !traceFiles?.size ? nextCommands(options) : [];
  const kept = violations.find(({ trace }) => trace !== null);
  const printedOnce = withoutRepeatedTraces(options);
  const lines = violations.flatMap((violation) => {
    const { name, title = name, kind, why, trace, missingSteps, notes = [] } = violation;
    const { sentence, sequel } = splitViolationReason(name, why ?? "");
    const broken = kind === "refines" ? escapeUnprintable(sentence) : undefined;
    const steps = trace === null ? [] : printedOnce(title, traceLines(trace, options, broken));
    const loss = extractDataLossCheckCommand(violation, violation.repeat ?? run.repeat);
    return [
      ...violationReasonLines(loss.reason, options),
      ...steps.map((line) => `  ${line}`),
      ...violationAftermathLines(sequel, options).map((line) => `  ${line}`),
      ...(missingSteps === undefined
        ? []
        : [
            `  ${limitReachedText(limit)}: the counterexample has ${countWithNoun(missingSteps, "step")}, but was not reconstructed`,
          ]),
      ...notes.map((note) => paint.faint(`  ${escapeUnprintable(note)}`)),
      ...loss.lines,
      ...traceFileHintLines(traceFiles?.get(title), paint, "  "),
      ...(violation === kept ? next : []),
    ];
  });
  // A counterexample to induction is kept too, and violates no property.
  return kept === undefined ? [...lines, ...next] : lines;
}

/** One run often breaks several properties. Unless `isVerbose`, a trace that was printed before becomes a line that names its place. */
function withoutRepeatedTraces({ paint, isVerbose }: TextReportOptions) {
  const titles = new Map<string, string>();
  return (title: string, lines: readonly string[]): readonly string[] => {
    const text = lines.join("\n");
    const earlier = titles.get(text);
    if (earlier === undefined) titles.set(text, title);
    if (earlier === undefined || isVerbose || lines.length <= 1) return lines;
    return [paint.faint(`the same steps as for ${escapeUnprintable(earlier)}`)];
  };
}

/** The commands that take the last violation: in one line, or one below the other in a narrow terminal. */
function nextCommands({ width = Infinity, paint, isVerbose }: TextReportOptions): string[] {
  const commands = [
    "diagram: muchado show --html trace.html",
    ...(isVerbose ? [] : ["every field: muchado show --verbose"]),
    "after a fix: muchado replay",
  ];
  const line = `  ${commands.join("    ")}`;
  return (line.length <= width ? [line] : commands.map((command) => `  ${command}`)).map(paint.faint);
}

export function traceFileHintLines(file: string | undefined, paint: TerminalStyler, indent = ""): string[] {
  if (file === undefined) return [];
  return [
    `trace: ${escapeUnprintable(file)}`,
    `show: muchado show ${escapeUnprintable(quoteShellWord(file))}`,
  ].map((line) => paint.faint(indent + line));
}
