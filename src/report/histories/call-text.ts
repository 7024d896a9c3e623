/** Formats the calls and values of a history, shortened to fit a line. */

import { canonicalText, type Value } from "../../history/operations/value.ts";
import type { JudgedOperation } from "../../verdict/judge-history.ts";
import { printable } from "../text/printable.ts";

/** `write(1)` */
export function callText({ method, args }: Pick<JudgedOperation, "method" | "args">): string {
  return `${printable(method)}(${args.map(valueText).join(", ")})`;
}

const LONGEST_VALUE = 60;

/** A value as JSON, shortened if it is long. */
export function valueText(value: Value): string {
  return shortened(printable(canonicalText(value)), LONGEST_VALUE);
}

export function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, Math.max(0, length - 1))}…`;
}
