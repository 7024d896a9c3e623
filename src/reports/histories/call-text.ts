/** Formats the calls and values of a history, shortened to fit a line. */

import type { HistoryFileLocation } from "../../specifications/history/formats/history-file.ts";
import { ANY_OF_RESULT_FIELD } from "../../specifications/history/objects/nondeterministic.ts";
import { loggedSetMembers } from "../../specifications/history/objects/value-set.ts";
import { canonicalText, isList, type Value } from "../../specifications/history/operations/value.ts";
import type { ReportedHistoryOperation } from "../../verdicts/judge/judge-history.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { truncate } from "../text/wrap.ts";

/** `write(1)` */
export function operationCallText({
  method,
  args,
}: Pick<ReportedHistoryOperation, "method" | "args">): string {
  return `${escapeUnprintable(method)}(${args.map(valueText).join(", ")})`;
}

/** `line 3`, or `line 3 of bob.jsonl` where files were joined. */
export function historyLocationText({ file, line }: HistoryFileLocation): string {
  return file === undefined ? `line ${line}` : `line ${line} of ${escapeUnprintable(file)}`;
}

const LONGEST_VALUE = 60;

/** A value as JSON, shortened if it is long. */
export function valueText(value: Value): string {
  return truncate(escapeUnprintable(canonicalText(value)), LONGEST_VALUE);
}

/** `would answer 7, not 8`. If two sets are too long to compare by eye, it names the members that differ. */
export function answerMismatchText(answer: Value, recorded: Value): string {
  const [due, given] = [answer, recorded].map((value) =>
    value === null || isList(value) ? undefined : loggedSetMembers(value),
  );
  const isLong = [answer, recorded].some((value) => canonicalText(value).length > LONGEST_VALUE);
  if (due === undefined || given === undefined || !isLong)
    return `would answer ${answerText(answer)}, not ${valueText(recorded)}`;
  const only = (these: readonly Value[], those: readonly Value[], word: string): string[] => {
    const others = new Set(those.map(canonicalText));
    const members = these.filter((member) => !others.has(canonicalText(member)));
    return members.length === 0 ? [] : [`${word} ${valueText(members)}`];
  };
  const differences = [...only(due, given, "with"), ...only(given, due, "without")];
  return `would answer ${differences.join(" and ") || "each member only once"}`;
}

/** Prints the answer that a call would give. A nondeterministic object may have several, or none. */
function answerText(answer: Value): string {
  const several =
    typeof answer === "object" && answer !== null && !isList(answer)
      ? answer[ANY_OF_RESULT_FIELD]
      : undefined;
  if (several === undefined || !isList(several)) return valueText(answer);
  return truncate(several.map(valueText).join(" or "), LONGEST_VALUE) || "nothing";
}
