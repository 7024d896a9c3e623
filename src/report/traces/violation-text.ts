/** Prints the violations of a run: what is wrong, the trace, where it is stored, and what to run next. */

import { reasonParts } from "../../trace/reason-parts.ts";
import type { Run } from "../../verdict/run.ts";
import { plural } from "../text/figures.ts";
import { cutBy } from "../text/limit-text.ts";
import type { Painter } from "../text/paint.ts";
import { printable } from "../text/printable.ts";
import { shellWord } from "../text/shell-word.ts";
import type { TextOptions } from "../text/text-options.ts";
import { reasonLines } from "./reason-lines.ts";
import { sequelLines, traceLines } from "./trace-text.ts";

export function violationLines({ properties, limit }: Run, options: TextOptions): string[] {
  const { paint, traceFiles } = options;
  const violations = properties.filter(({ verdict }) => verdict === "violated");
  // The lines that name a trace file already say how to show it.
  const next = options.isKept && !traceFiles?.size ? nextCommands(options) : [];
  const kept = violations.find(({ trace }) => trace !== null);
  const lines = violations.flatMap((violation) => {
    const { name, kind, why, trace, missingSteps } = violation;
    const { sentence, sequel } = reasonParts(name, why ?? "");
    const broken = kind === "refines" ? printable(sentence) : undefined;
    return [
      ...reasonLines(violation, options),
      ...(trace === null ? [] : traceLines(trace, options, broken).map((line) => `  ${line}`)),
      ...sequelLines(sequel, options).map((line) => `  ${line}`),
      ...(missingSteps === undefined
        ? []
        : [
            `  ${cutBy(limit)}: the counterexample has ${plural(missingSteps, "step")}, but was not reconstructed`,
          ]),
      ...fileLines(traceFiles?.get(name), paint, "  "),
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
