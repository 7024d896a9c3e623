/** Prints the violations of a run: what is wrong, the trace, and where it is stored. */

import { reasonParts } from "../../trace/reason-parts.ts";
import type { Run } from "../../verdict/run.ts";
import { plural } from "../text/figures.ts";
import { cutBy } from "../text/limit-text.ts";
import type { Painter } from "../text/paint.ts";
import { printable } from "../text/printable.ts";
import { shellWord } from "../text/shell-word.ts";
import type { TextOptions } from "../text/text-options.ts";
import { sequelLines, traceLines } from "./trace-text.ts";

export function violationLines(
  { properties, limit }: Run,
  { paint, width, traceFiles }: TextOptions,
): string[] {
  return properties.flatMap(({ name, kind, verdict, why, trace, missingSteps }) => {
    if (verdict !== "violated") return [];
    const { sentence, details, sequel } = reasonParts(name, why ?? "");
    const reason = printable(sentence);
    const file = traceFiles?.get(name);
    const broken = kind === "refines" ? reason : undefined;
    return [
      `  ${paint.bad(printable(name))}: ${reason}`,
      ...details.map((line) => `    ${printable(line)}`),
      ...(trace === null ? [] : traceLines(trace, { paint, width }, broken).map((line) => `  ${line}`)),
      ...sequelLines(sequel, { paint, width }).map((line) => `  ${line}`),
      ...(missingSteps === undefined
        ? []
        : [
            `  ${cutBy(limit)}: the counterexample has ${plural(missingSteps, "step")}, but was not reconstructed`,
          ]),
      ...fileLines(file, paint, "  "),
    ];
  });
}

export function fileLines(file: string | undefined, paint: Painter, indent = ""): string[] {
  if (file === undefined) return [];
  return [`trace: ${printable(file)}`, `show: muchado show ${printable(shellWord(file))}`].map((line) =>
    paint.faint(indent + line),
  );
}
