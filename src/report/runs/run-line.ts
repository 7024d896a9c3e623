/** Formats a run with the expected verdict as one line, for a suite of several runs. */

import { ASSUMED } from "../../model/foreign-code.ts";
import type { Run } from "../../verdict/run.ts";
import { duration, plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { configuration, STATUS_COLOURS, statusOf } from "./run-text.ts";

/**
 * The verdict, the target, the figures, and every caveat that weakens the verdict. `undefined` if the run needs a full
 * report.
 */
export function runLine(run: Run, { paint }: Pick<TextOptions, "paint">): string | undefined {
  const status = statusOf(run);
  const { target, states, seconds, reductions, properties, usedUp = [], unchanged = [] } = run;
  if ((status !== "holds" && status !== "refuted") || run.warnings !== undefined) return undefined;
  // A library's verdict rests on more than a line can say.
  if (run.remarks?.some((remark) => remark.startsWith(ASSUMED))) return undefined;
  const remarks = properties.flatMap(({ name, remark }) =>
    remark === undefined ? [] : [`${name}: ${remark}`],
  );
  const parts = [
    plural(states, "state"),
    duration(seconds),
    ...(reductions.length === 0 ? [] : [`reduced by ${reductions.join(" and ")}`]),
    // The gist of an assumption comes before its colon.
    ...(run.assumptions ?? []).map((assumption) => `assuming that ${printable(assumption.split(": ")[0]!)}`),
    ...(properties.length === 0 ? ["no property was checked"] : []),
    ...remarks.map(printable),
    ...unchanged.map((name) => `${printable(name)} never changes`),
    ...usedUp.map((bound) => `${printable(bound)} ran out`),
  ];
  return `${paint[STATUS_COLOURS[status]](status)} ${paint.strong(printable(target))}${configuration(run)}: ${parts.join(", ")}\n`;
}
