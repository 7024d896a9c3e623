/** Formats the calls and values of a history, shortened to fit a line. */

import { ANY_OF } from "../../history/objects/nondeterministic.ts";
import { canonicalText, isList, type Value } from "../../history/operations/value.ts";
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

/** What a call would answer; that of a nondeterministic object has several possibilities, or none. */
export function answerText(answer: Value): string {
  const several =
    typeof answer === "object" && answer !== null && !isList(answer) ? answer[ANY_OF] : undefined;
  if (several === undefined || !isList(several)) return valueText(answer);
  return shortened(several.map(valueText).join(" or "), LONGEST_VALUE) || "nothing";
}

export function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, Math.max(0, length - 1))}…`;
}
