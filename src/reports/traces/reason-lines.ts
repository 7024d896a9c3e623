/** Prints what is wrong: the name of the property, and its explanation or else its reason. */

import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { wrapText } from "../text/wrap.ts";
import type { TraceTextOptions } from "./trace-text.ts";

const MIN_WIDTH = 40;
const MARGIN = "    ";

export interface ViolationReason {
  readonly name: string;
  /** What heads the lines, if not the name. */
  readonly title?: string | undefined;
  readonly why: string | null;
  readonly explanation?: readonly string[] | undefined;
}

/** The lines are indented. They leave out what happens after the last step; see `violationAftermathLines`. */
export function violationReasonLines(
  { name, title: heading = name, why, explanation = [] }: ViolationReason,
  { width, paint, isVerbose }: TraceTextOptions,
  colour: "good" | "bad" = "bad",
): string[] {
  const { sentence, details } = splitViolationReason(name, why ?? "");
  const isExplained = explanation.length > 0;
  const [first, ...more] = (isExplained && !isVerbose ? explanation : [sentence, ...explanation]).map(
    escapeUnprintable,
  );
  const room = Math.max(MIN_WIDTH, width ?? Infinity);
  const title = escapeUnprintable(heading);
  const [head, ...rest] = [`  ${title}: ${first}`, ...more.map((line) => MARGIN + line)].flatMap((line) =>
    wrapText(line, room, MARGIN.length),
  );
  return [
    head!.replace(title, () => paint[colour](title)),
    ...rest,
    ...details.map((line) => MARGIN + escapeUnprintable(line)),
  ];
}
