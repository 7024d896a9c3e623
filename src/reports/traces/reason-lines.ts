/** Prints what is wrong: the name of the property, and its explanation or else its reason. */

import { reasonParts } from "../../verdicts/trace/reason-parts.ts";
import { printable } from "../text/printable.ts";
import { wrap } from "../text/wrap.ts";
import type { TraceOptions } from "./trace-text.ts";

const MIN_WIDTH = 40;
const MARGIN = "    ";

export interface ViolationReason {
  readonly name: string;
  /** What heads the lines, if not the name. */
  readonly title?: string | undefined;
  readonly why: string | null;
  readonly explanation?: readonly string[] | undefined;
}

/** The lines are indented. They leave out what happens after the last step; see `sequelLines`. */
export function reasonLines(
  { name, title: heading = name, why, explanation = [] }: ViolationReason,
  { width, paint, isVerbose }: TraceOptions,
  colour: "good" | "bad" = "bad",
): string[] {
  const { sentence, details } = reasonParts(name, why ?? "");
  const isExplained = explanation.length > 0;
  const [first, ...more] = (isExplained && !isVerbose ? explanation : [sentence, ...explanation]).map(
    printable,
  );
  const room = Math.max(MIN_WIDTH, width ?? Infinity);
  const title = printable(heading);
  const [head, ...rest] = [`  ${title}: ${first}`, ...more.map((line) => MARGIN + line)].flatMap((line) =>
    wrap(line, room, MARGIN.length),
  );
  return [
    head!.replace(title, () => paint[colour](title)),
    ...rest,
    ...details.map((line) => MARGIN + printable(line)),
  ];
}
