/** A run that came out as it should, in one line: what several of them have in a suite. */

import type { Run } from "../../verdict/run.ts";
import { duration, plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import { configuration, STANDINGS, standingOf, type TextOptions } from "./run-text.ts";

/**
 * The verdict, what it is of, and what it rests on: everything that makes it say less than it seems to stands there too.
 * `undefined` where there is more to tell.
 */
export function runLine(run: Run, { paint }: Pick<TextOptions, "paint">): string | undefined {
  const standing = standingOf(run);
  const { target, states, seconds, reductions, properties, usedUp = [], unchanged = [] } = run;
  if ((standing !== "holds" && standing !== "refuted") || run.warnings !== undefined) return undefined;
  const remarks = properties.flatMap(({ name, remark }) =>
    remark === undefined ? [] : [`${name}: ${remark}`],
  );
  const parts = [
    plural(states, "state"),
    duration(seconds),
    ...(reductions.length === 0 ? [] : [`reduced by ${reductions.join(" and ")}`]),
    ...(properties.length === 0 ? ["no property was checked"] : []),
    ...remarks.map(printable),
    ...unchanged.map((name) => `${printable(name)} never changes`),
    ...usedUp.map((bound) => `${printable(bound)} ran out`),
  ];
  return `${paint[STANDINGS[standing]](standing)} ${paint.strong(printable(target))}${configuration(run)}: ${parts.join(", ")}\n`;
}
