/** Formats the result of `muchado estimate` as text and as JSON. */

import { assignmentsText } from "../../modelling/model/assignments.ts";
import type { CostEstimate } from "../../verdicts/estimate/estimate.ts";
import {
  bytesText,
  compactNumberText,
  countWithNoun,
  durationText,
  formatCount,
  roughDurationText,
} from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";

export interface CheckCostEstimate extends CostEstimate {
  readonly target: string;
  readonly bounds: { readonly [name: string]: number };
  readonly faults: { readonly [name: string]: number };
  /** The command of the check. */
  readonly repeat: string;
}

/** How many of the measured runs are shown, largest first. */
const SHOWN = 5;

export function costEstimateText(check: CheckCostEstimate): string {
  const { target, bounds, faults, repeat, measured } = check;
  const largest = measured.toSorted((a, b) => b.states - a.states).slice(0, SHOWN);
  const lines = [
    `${escapeUnprintable(target)} ${escapeUnprintable(assignmentsText({ ...bounds, ...faults }))}`,
    ...costLines(check).map((line) => `  ${line}`),
    ...(largest.length > 0 ? [`  from ${countWithNoun(measured.length, "smaller run")}, the largest:`] : []),
    ...largest.map(
      ({ bounds, faults, states, seconds }) =>
        `    ${escapeUnprintable(assignmentsText({ ...bounds, ...faults }))}: ${formatCount(states)} states, ${durationText(seconds)}`,
    ),
    `  check: ${escapeUnprintable(repeat)}`,
  ];
  return `${lines.join("\n")}\n`;
}

function costLines({
  isExact,
  atLeast,
  hasSizes,
  states,
  seconds,
  bytes: memory,
}: CheckCostEstimate): string[] {
  const seen = `states   at least ${formatCount(atLeast)}: the check had not finished by then`;
  if (states === undefined || seconds === undefined || memory === undefined) {
    const why = hasSizes
      ? "the smaller runs are too few or too far from it; --max-seconds gives them more time"
      : "no bound can be made smaller";
    return [seen, `cannot tell: there is no guess, because ${why}`];
  }
  const cost = [
    `time     ${roughDurationText(seconds.value)}, with one worker`,
    `memory   ${bytesText(memory.value)}`,
  ];
  if (isExact) return [`states   ${formatCount(states.value)}, counted: the check came to its end`, ...cost];
  const guess = [`states   ${compactNumberText(states.value)}`, ...cost];
  return [seen, "a guess, which can be far too low:", ...guess.map((line) => `  ${line}`)];
}

/** Described by `estimate.schema.json`. */
export function costEstimateDocument(
  tool: { readonly name: string; readonly version: string },
  estimates: readonly CheckCostEstimate[],
) {
  const orNull = ({ hasSizes: _, states, seconds, bytes, ...rest }: CheckCostEstimate) => {
    return { ...rest, states: states ?? null, seconds: seconds ?? null, bytes: bytes ?? null };
  };
  return { tool, estimates: estimates.map(orNull) };
}
