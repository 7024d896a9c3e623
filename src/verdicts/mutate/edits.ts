/** The mistakes that programs and scripts have in common. */

import type { MutationEdit, TextRange } from "./mutation.ts";

/** For each comparison, the one that differs at equal operands, and its negation. */
const OTHER_COMPARISONS = new Map([
  ["<", ["<=", ">="]],
  ["<=", ["<", ">"]],
  [">", [">=", "<="]],
  [">=", [">", "<"]],
  ["==", ["!="]],
  ["!=", ["=="]],
  ["===", ["!=="]],
  ["!==", ["==="]],
]);

/** An empty block stands wherever a statement may. */
export const dropStatementEdit = ({ start, end }: TextRange): MutationEdit => ({
  kind: "statement dropped",
  start,
  end,
  replacement: "{}",
});

export const forceConditionTo = ({ start, end }: TextRange, value: boolean): MutationEdit => ({
  kind: "guard dropped",
  start,
  end,
  replacement: String(value),
});

interface Branching {
  readonly condition: TextRange;
  /** Whether the branch ends by leaving its loop or function, so that the condition guards what follows. */
  readonly leaves: boolean;
  readonly hasElse: boolean;
}

/** Lets the code that a condition guards run always. */
export function dropGuardEdits({ condition, leaves, hasElse }: Branching): MutationEdit[] {
  return (hasElse ? [true, false] : [!leaves]).map((value) => forceConditionTo(condition, value));
}

/** The other comparisons in place of `operator`, which stands between the two operands in `text`. None for any other operator. */
export function replaceComparison(
  text: string,
  operator: string,
  left: TextRange,
  right: TextRange,
): MutationEdit[] {
  const between = text
    .slice(left.end, right.start)
    .replaceAll(COMMENT, (comment) => " ".repeat(comment.length));
  const start = left.end + between.indexOf(operator);
  return (OTHER_COMPARISONS.get(operator) ?? []).map((replacement) => ({
    kind: "comparison turned",
    start,
    end: start + operator.length,
    replacement,
  }));
}

const COMMENT = /\/\*[\s\S]*?\*\/|\/\/.*/g;

/** One more, and one less unless that is negative. */
export function offByOneLiteralEdits({ start, end }: TextRange, value: number): MutationEdit[] {
  return [value - 1, value + 1]
    .filter((other) => other >= 0)
    .map((other) => ({ kind: "number off by one", start, end, replacement: String(other) }));
}

export interface SourceOperand extends TextRange {
  /** Whether it needs no parentheses within a sum. */
  readonly isAtom: boolean;
}

/** What a comparison with the size of a quorum looks like. */
const COUNTING = /quorum|majority|count|size|length|votes|acks/i;

/** Turning `<` into `<=` moves a threshold up by one. This moves it down, or the other way round. */
export function offByOneThresholdEdits(
  text: string,
  operator: string,
  comparison: TextRange,
  threshold: SourceOperand,
): MutationEdit[] {
  const isOrder = ["<", "<=", ">", ">="].includes(operator);
  if (!isOrder || !COUNTING.test(text.slice(comparison.start, comparison.end))) return [];
  return [offByOneOperandEdit(text, threshold, operator === "<" || operator === ">=" ? "-" : "+")];
}

export function offByOneOperandEdit(
  text: string,
  { isAtom, start, end }: SourceOperand,
  sign: "+" | "-",
): MutationEdit {
  const own = text.slice(start, end);
  return { kind: "number off by one", start, end, replacement: `${isAtom ? own : `(${own})`} ${sign} 1` };
}
