/**
 * A large number can change what code does without any branch, as in `plans[Math.floor(nodes / 2500)]`. So each comparison,
 * difference and quotient with such a number is a *threshold*, and the check of the translation needs a state on either side.
 */

import { and, atMost, not } from "../logic/formulas.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { tryWithSafeIntegers } from "../logic/sums.ts";
import { FALSE, ONE, Term } from "../logic/term.ts";
import { noteBranchWatchpoint, symbolicExecution } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { type ArraySegment, binderVariablesOf, existsSatisfyingValues } from "../values/segment.ts";
import { unionCasesOf, type Value } from "../values/value.ts";

/** The usual sizes of the check get past numbers up to this one. */
const MAX_SMALL = 16;

interface Threshold {
  readonly term: Term;
  /** Tells its sides apart. */
  test(): Term;
}

/** Notes the thresholds in the result of an expression that no earlier one has had.  @returns the value */
export function recordNumericThresholds(value: Value): Value {
  const all = unionCasesOf(value).flatMap(({ when, value: one }) => [
    ...thresholdsIn(when),
    ...(one instanceof Term ? thresholdsIn(one) : []),
    ...(one instanceof SymbolicArray ? one.segmentsWithoutUse.flatMap(thresholdsOfSegment) : []),
  ]);
  for (const [i, { term, test }] of all.entries()) {
    // A helper may get a field of the state from one caller, and a bound from another.
    const isOfBounds = term.free.length === 0 && !dependsOnState([term]);
    const name = `threshold ${isOfBounds ? term.hash : i} near ${term.magnitude}`;
    const note = (outcome: string, side: () => Term): void =>
      noteBranchWatchpoint(
        `${name} ${outcome}`,
        () => tryWithSafeIntegers(side) ?? FALSE,
        symbolicExecution.place,
        "threshold",
      );
    note("holds", test);
    note("fails", () => not(test()));
  }
  return value;
}

function thresholdsIn(term: Term): Threshold[] {
  if (term.magnitude <= MAX_SMALL || term.operator === "forall" || symbolicExecution.scanned.has(term))
    return [];
  symbolicExecution.scanned.add(term);
  const test = testOf(term);
  return [...term.operands.flatMap(thresholdsIn), ...(test ? [{ term, test }] : [])];
}

/** A threshold on the items, as in `log.slice(2500)`, is passed where there are some. */
function thresholdsOfSegment(segment: ArraySegment): Threshold[] {
  const { when, guard } = segment;
  const test = (): Term => and(when, existsSatisfyingValues(binderVariablesOf(segment), guard));
  return [when, guard]
    .flatMap(thresholdsIn)
    .map((one) => (one.term.mentions(binderVariablesOf(segment)) ? { term: one.term, test } : one));
}

function testOf(term: Term): Threshold["test"] | undefined {
  const [first, second] = term.operands;
  switch (term.operator) {
    case "=":
    case "<=":
      return () => term;
    case "div":
    case "mod":
      return () => atMost(second!, first!);
    case "sum": {
      const numbers = [term.details.value as number, ...term.details.factors!];
      return Math.min(...numbers) < 0 && Math.max(...numbers) > 0 ? () => atMost(ONE, term) : undefined;
    }
    default:
      return undefined;
  }
}
