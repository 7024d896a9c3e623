/** Judges each use of a value that the width analysis meets, and records those that can differ between machines. */

import { hasPlatformDependentWidth, type IntegerType, type IntegerTypeResolver } from "./integer-types.ts";
import { type Interval, intervalSpanning, isDisjoint, isSubinterval } from "./intervals.ts";
import { type ClangNode, expressionSpellingKey, unwrapExpression } from "./syntax-tree.ts";

export interface PortabilityFinding {
  /** The width of a type, or the sign of `char`. */
  readonly kind: "width" | "sign";
  readonly place: string;
  readonly what: string;
}

/** An unsigned `long` below 0 stands for a number just below the largest one, whatever that is on the machine. */
export interface AbstractValue extends Interval {
  /** The `sizeof` that it comes from, if that differs between the machines. */
  readonly size?: string | undefined;
  /** Whether it comes from a plain `char` that may have its top bit set. */
  readonly isHighChar?: boolean | undefined;
}

export interface EvaluatedOperand {
  readonly syntax: ClangNode;
  readonly type: IntegerType | undefined;
  readonly value: AbstractValue;
}

export const ASCII_RANGE = intervalSpanning(0, 127);
const COMPARISONS = ["<", ">", "<=", ">=", "==", "!="];
const DIVISIONS = ["/", "%", ">>"];

export class PortabilityObserver {
  /** At most one finding of each kind for each line. */
  readonly findings = new Map<string, PortabilityFinding>();

  note({ place }: ClangNode, what: string, kind: PortabilityFinding["kind"] = "width"): void {
    if (place && !this.findings.has(kind + place)) this.findings.set(kind + place, { kind, place, what });
  }

  /** Records a finding, if need be, for a use that sees all bits of a value. */
  observe({ syntax, type, value }: EvaluatedOperand): void {
    if (value.size) this.note(syntax, `the code depends on ${value.size}`);
    if (
      hasPlatformDependentWidth(type) &&
      !isSubinterval(value, intervalSpanning(-(2 ** 31), type.room.high))
    )
      this.note(syntax, `a value of type ${type.name} may need more than 32 bits`);
  }

  /** Like `observe`, for a use that also sees the difference when a negative value wraps to 32 or to 64 bits. */
  observeTop(operand: EvaluatedOperand): void {
    const { syntax, type, value } = operand;
    this.observe(operand);
    if (hasPlatformDependentWidth(type) && value.low < type.room.low)
      this.note(syntax, `a value of type ${type.name} may wrap around`);
  }

  /** Notes an operation whose result depends on more than the low bits of its operands. */
  inspect(
    syntax: ClangNode,
    operator: string,
    left: EvaluatedOperand,
    right: EvaluatedOperand,
    types: IntegerTypeResolver,
  ): void {
    const isComparison = COMPARISONS.includes(operator);
    if (isComparison) {
      this.#compare(left, right, operator === "<" || operator === ">=", types);
      this.#compare(right, left, operator === ">" || operator === "<=", types);
    }
    const keepsLowBits =
      operator === "%" &&
      right.value.low === right.value.high &&
      Number.isInteger(Math.log2(right.value.low));
    const isDivision = DIVISIONS.includes(operator) && !keepsLowBits;
    if (isDivision || operator === "&&" || operator === "||")
      for (const one of [left, right]) this.observe(one);
    // `(i + n - 1) % n` adds the divisor so that it does not wrap.
    if (
      isDivision &&
      !(operator === "%" && expressionSpellingKey(left.syntax).includes(expressionSpellingKey(right.syntax)))
    )
      this.observeTop(left);
    if (
      (operator === "<<" || operator === ">>") &&
      hasPlatformDependentWidth(left.type) &&
      right.value.high >= 32
    )
      this.note(syntax, `a value of type ${left.type.name} may be shifted by 32 bits or more`);
    if (
      (isDivision || (isComparison && /[<>]/.test(operator))) &&
      (left.value.isHighChar || right.value.isHighChar)
    )
      this.note(syntax, "a char may be outside 0..127", "sign");
  }

  /** @param asksIfLess whether the comparison is `one < other` or its negation */
  #compare(
    one: EvaluatedOperand,
    other: EvaluatedOperand,
    asksIfLess: boolean,
    types: IntegerTypeResolver,
  ): void {
    const [written, otherWritten] = [one, other].map(({ syntax }) => types.of(unwrapExpression(syntax).type));
    // A 64-bit `long` holds every `unsigned`, so that comparison is signed there and unsigned here.
    const isMixed =
      hasPlatformDependentWidth(written) && written.room.low < 0 && otherWritten?.family === "fixed";
    if (other.value.low >= 2 ** 31 || isMixed) this.observeTop(one);
    else this.observe(one);
    if (
      written?.family === "char" &&
      (isDisjoint(other.value, ASCII_RANGE) || (asksIfLess && other.value.high === 0))
    )
      this.note(one.syntax, "a comparison depends on the sign of a char", "sign");
  }
}
