/** `toSorted`. JavaScript's sort is stable, and its result is only defined if the comparison is consistent. */

import {
  and,
  atMost,
  equals,
  ite,
  lessThan,
  lexicographicallyLess,
  not,
  or,
  tuplesEqual,
} from "../../logic/formulas.ts";
import { makeSubstitution } from "../../logic/quantifiers.ts";
import { linearForm, minus, plus, times, weightedSum } from "../../logic/sums.ts";
import { FALSE, literal, ONE, type Term, ZERO } from "../../logic/term.ts";
import { mergeSegments } from "../../loops/effects.ts";
import { callSymbolicFunction, SymbolicFunction } from "../../values/callable.ts";
import { noteUnwatchedOperations, operationLocationsIn } from "../../values/concrete.ts";
import {
  captureHazardsAndWatchpoints,
  noteHazard,
  noteSolverDifficulty,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
} from "../../values/execution.ts";
import { runWithoutSideEffects } from "../../values/journal.ts";
import { SymbolicArray } from "../../values/list.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  existsSatisfyingValues,
  singleItemSegment,
  withFreshBinders,
} from "../../values/segment.ts";
import { allItemsSatisfy } from "../../values/shapes.ts";
import {
  activeUnionCaseSatisfies,
  firstMatchingValue,
  integerTermOf,
  type Value,
} from "../../values/value.ts";
import { defaultSortComparator } from "./text-order.ts";

const INCONSISTENT =
  "a proof needs a comparison here that orders by some numbers, as in a.term - b.term || a.id - b.id";

export function sortList(list: SymbolicArray, comparison?: Value): SymbolicArray {
  const compare = comparison === undefined ? defaultSortComparator(list) : comparison;
  if (activeUnionCaseSatisfies(compare, (one) => literal(!(one instanceof SymbolicFunction))) !== FALSE)
    refuseToProve(INCONSISTENT);
  const { segments } = list;
  const isDefined = (item: Value): Term =>
    activeUnionCaseSatisfies(item, (one) => literal(one !== undefined));
  noteHazard(
    "limit",
    not(allItemsSatisfy(list, isDefined)),
    "a proof cannot sort an array with undefined in it",
  );
  return new SymbolicArray(
    segments.every(({ binders }) => binders.length === 0)
      ? sortByRanks(segments, compare)
      : [sortByKeys(mergeSegments(segments), compare)],
  );
}

/** The answer for two items, of which `are` says that they exist. JavaScript need not ask for it, so an error is only a limit. */
function compareItems(compare: Value, [a, b]: readonly [ArraySegment, ArraySegment], are: Term): Term {
  const { place } = symbolicExecution;
  const ask = (): Term => integerTermOf(callSymbolicFunction(compare, a.item, b.item));
  const { result, hazards, watchpoints } = captureHazardsAndWatchpoints(() =>
    runUnderCondition(
      are,
      () => runWithoutSideEffects(ask, "a proof needs a comparison that changes nothing"),
      ZERO,
    ),
  );
  const forSomePair = (condition: Term): Term =>
    existsSatisfyingValues([a, b].flatMap(binderVariablesOf), condition);
  noteUnwatchedOperations(operationLocationsIn(watchpoints));
  for (const one of watchpoints)
    if (one.kind === "branch" && one.of !== "error")
      symbolicExecution.watchpoints.push({ ...one, when: () => forSomePair(one.when()) });
  for (const one of hazards) {
    const when = forSomePair(one.when);
    symbolicExecution.hazards.push({
      ...one,
      kind: "limit",
      isOfValues: false,
      happens: when,
      when,
      surely: when,
    });
  }
  symbolicExecution.place = place;
  return result;
}

/** Each single item goes to the position that says how many come before it. */
function sortByRanks(items: readonly ArraySegment[], compare: Value): ArraySegment[] {
  const areTwo = (i: number, j: number): Term => and(literal(i !== j), items[i]!.when, items[j]!.when);
  const answers = items.map((a, i) => items.map((b, j) => compareItems(compare, [a, b], areTwo(i, j))));
  const isBefore = (i: number, j: number): Term =>
    and(areTwo(i, j), (i < j ? atMost : lessThan)(answers[i]![j]!, ZERO));
  const ranks = items.map((_, j) => plus(...items.map((_, i) => ite(isBefore(i, j), ONE, ZERO))));
  const conflicts = items.flatMap((_, i) =>
    items.map((_, j) => {
      const isMirrored = equals(lessThan(answers[i]![j]!, ZERO), lessThan(ZERO, answers[j]![i]!));
      return and(areTwo(i, j), or(not(isMirrored), equals(ranks[i]!, ranks[j]!)));
    }),
  );
  noteHazard("limit", or(...conflicts), INCONSISTENT);
  const { length } = new SymbolicArray(items);
  return items.map((_, position) => {
    const choices = items.map(({ when, item }, i) => ({
      when: and(when, equals(ranks[i]!, literal(position))),
      value: item,
    }));
    return singleItemSegment(firstMatchingValue(choices), lessThan(literal(position), length));
  });
}

/** A family gets the numbers that the comparison seems to look at as its order. It is a hazard if it disagrees with them. */
function sortByKeys(items: ArraySegment, compare: Value): ArraySegment {
  noteSolverDifficulty("sort");
  const other = withFreshBinders(items);
  const [ours, theirs] = [binderVariablesOf(items), binderVariablesOf(other)];
  const areTwo = and(items.when, items.guard, other.guard, not(tuplesEqual(ours, theirs)));
  const answer = compareItems(compare, [items, other], areTwo);
  const keys = [...new Set(keysIn(answer, (part) => part.mentions(ours) && !part.mentions(theirs)))];
  const others = keys.map(makeSubstitution(ours, theirs));
  const agrees = and(
    equals(lessThan(answer, ZERO), lexicographicallyLess(keys, others)),
    equals(lessThan(ZERO, answer), lexicographicallyLess(others, keys)),
  );
  noteHazard("limit", existsSatisfyingValues([...ours, ...theirs], and(areTwo, not(agrees))), INCONSISTENT);
  return { ...items, order: [...keys, ...items.order], whole: undefined };
}

/** Guesses the keys of the first item from an answer. */
function keysIn(answer: Term, isOfFirst: (part: Term) => boolean): Term[] {
  const ownPart = (difference: Term): Term[] => {
    const parts = [...linearForm(difference).parts].filter(([part]) => isOfFirst(part));
    return parts.length === 0 ? [] : [weightedSum(parts, 0)];
  };
  if (answer.operator !== "ite") return ownPart(answer);
  const [test, yes, no] = answer.operands as [Term, Term, Term];
  const direction = Math.sign((no.literal ?? -(yes.literal ?? 0)) as number);
  const tested =
    test.operator === "<=" ? ownPart(times(minus(test.operands[0]!, test.operands[1]!), direction)) : [];
  return [...tested, ...[no, yes].flatMap((side) => keysIn(side, isOfFirst))];
}
