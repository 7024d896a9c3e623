/** Prints the violations of a run: what is wrong, the trace, where it is stored, and what to run next. */

import type { PropertyResult, Run } from "../../verdicts/judge/run.ts";
import { reasonParts } from "../../verdicts/trace/reason-parts.ts";
import { isBareSignature, neededNames, type Signature } from "../../verdicts/triage/signature.ts";
import { plural } from "../text/figures.ts";
import { limitText } from "../text/limit-text.ts";
import type { Painter } from "../text/paint.ts";
import { printable } from "../text/printable.ts";
import { shellWord } from "../text/shell-word.ts";
import type { TextOptions } from "../text/text-options.ts";
import { withLossCommand } from "./loss-command.ts";
import { reasonLines } from "./reason-lines.ts";
import { sequelLines, traceLines } from "./trace-text.ts";

/** A violation as it is printed. A distinct one has its id as its `title`. */
interface Shown extends Omit<PropertyResult, "verdict"> {
  readonly title?: string;
  /** The command that has found it, if the run has told its violations apart. */
  readonly repeat?: string;
  /** The lines below its trace. */
  readonly notes?: readonly string[];
}

/** The violated properties of a run, or its new violations if it has told them apart. */
function shownViolations({ properties, violations, repeat: ofRun }: Run): readonly Shown[] {
  if (violations === undefined) return properties.filter(({ verdict }) => verdict === "violated");
  return violations
    .filter(({ isKnown }) => !isKnown)
    .map(({ id, signature, repeat, isKnown: _, ...violation }) => {
      const name = signature.property;
      const { missingSteps } = properties.find((one) => one.name === name) ?? {};
      const notes = [...signatureLines(signature), ...(repeat !== ofRun ? [`found by: ${repeat}`] : [])];
      return {
        ...violation,
        name,
        title: id,
        repeat,
        notes,
        ...(violation.trace === null && missingSteps !== undefined && { missingSteps }),
      };
    });
}

/** What sets a violation apart from the others, unless its reason says that. */
export function signatureLines(signature: Signature): string[] {
  const { at } = signature;
  if (isBareSignature(signature)) return ["seen only behind another violation, from which it may follow"];
  const needs = neededNames(signature);
  return needs.length === 0
    ? []
    : [`needs: ${needs.join(", ")}${at === undefined ? "" : `; ends with: ${at}`}`];
}

export function violationLines(run: Run, options: TextOptions): string[] {
  const { paint, traceFiles } = options;
  const { limit } = run;
  const violations = shownViolations(run);
  // The lines that name a trace file already say how to show it.
  const next = options.isKept && !traceFiles?.size ? nextCommands(options) : [];
  const kept = violations.find(({ trace }) => trace !== null);
  const lines = violations.flatMap((violation) => {
    const { name, title = name, kind, why, trace, missingSteps, notes = [] } = violation;
    const { sentence, sequel } = reasonParts(name, why ?? "");
    const broken = kind === "refines" ? printable(sentence) : undefined;
    const loss = withLossCommand(violation, violation.repeat ?? run.repeat);
    return [
      ...reasonLines(loss.reason, options),
      ...(trace === null ? [] : traceLines(trace, options, broken).map((line) => `  ${line}`)),
      ...sequelLines(sequel, options).map((line) => `  ${line}`),
      ...(missingSteps === undefined
        ? []
        : [
            `  ${limitText(limit)}: the counterexample has ${plural(missingSteps, "step")}, but was not reconstructed`,
          ]),
      ...notes.map((note) => paint.faint(`  ${printable(note)}`)),
      ...loss.lines,
      ...fileLines(traceFiles?.get(title), paint, "  "),
      ...(violation === kept ? next : []),
    ];
  });
  // A counterexample to induction is kept too, and violates no property.
  return kept === undefined ? [...lines, ...next] : lines;
}

/** The commands that take the last violation: in one line, or one below the other in a narrow terminal. */
function nextCommands({ width = Infinity, paint, isVerbose }: TextOptions): string[] {
  const commands = [
    "diagram: muchado show --html trace.html",
    ...(isVerbose ? [] : ["every field: muchado show --verbose"]),
    "after a fix: muchado replay",
  ];
  const line = `  ${commands.join("    ")}`;
  return (line.length <= width ? [line] : commands.map((command) => `  ${command}`)).map(paint.faint);
}

export function fileLines(file: string | undefined, paint: Painter, indent = ""): string[] {
  if (file === undefined) return [];
  return [`trace: ${printable(file)}`, `show: muchado show ${printable(shellWord(file))}`].map((line) =>
    paint.faint(indent + line),
  );
}
