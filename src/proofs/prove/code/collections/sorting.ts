/** `toSorted`. JavaScript's sort is stable, and its result is only defined if the comparison is consistent. */

import { allEqual, and, atMost, below, equals, ite, not, or, precedes } from "../../logic/formulas.ts";
import { substitution } from "../../logic/quantifiers.ts";
import { linear, minus, plus, sum, times } from "../../logic/sums.ts";
import { FALSE, literal, ONE, type Term, ZERO } from "../../logic/term.ts";
import { asOne } from "../../loops/effects.ts";
import { Callable, call } from "../../values/callable.ts";
import { noteUnwatched, operationsIn } from "../../values/concrete.ts";
import { captureNotes, execution, hazard, noteDifficulty, refuse, where } from "../../values/execution.ts";
import { withoutEffects } from "../../values/journal.ts";
import { List } from "../../values/list.ts";
import { existsFor, renamed, type Segment, single, variablesOf } from "../../values/segment.ts";
import { allItems } from "../../values/shapes.ts";
import { firstOf, holdsOf, integer, type Value } from "../../values/value.ts";
import { comparisonOfTexts } from "./text-order.ts";

const INCONSISTENT =
  "a proof needs a comparison here that orders by some numbers, as in a.term - b.term || a.id - b.id";

export function sorted(list: List, comparison?: Value): List {
  const compare = comparison === undefined ? comparisonOfTexts(list) : comparison;
  if (holdsOf(compare, (one) => literal(!(one instanceof Callable))) !== FALSE) refuse(INCONSISTENT);
  const { segments } = list;
  const isDefined = (item: Value): Term => holdsOf(item, (one) => literal(one !== undefined));
  hazard("limit", not(allItems(list, isDefined)), "a proof cannot sort an array with undefined in it");
  return new List(
    segments.every(({ binders }) => binders.length === 0)
      ? sortByRanks(segments, compare)
      : [sortByKeys(asOne(segments), compare)],
  );
}

/** The answer for two items, of which `are` says that they exist. JavaScript need not ask for it, so an error is only a limit. */
function compareItems(compare: Value, [a, b]: readonly [Segment, Segment], are: Term): Term {
  const { place } = execution;
  const ask = (): Term => integer(call(compare, a.item, b.item));
  const { result, hazards, watchpoints } = captureNotes(() =>
    where(are, () => withoutEffects(ask, "a proof needs a comparison that changes nothing"), ZERO),
  );
  const forSomePair = (condition: Term): Term => existsFor([a, b].flatMap(variablesOf), condition);
  noteUnwatched(operationsIn(watchpoints));
  for (const one of watchpoints)
    if (one.kind === "branch" && one.of !== "error")
      execution.watchpoints.push({ ...one, when: () => forSomePair(one.when()) });
  for (const one of hazards) {
    const when = forSomePair(one.when);
    execution.hazards.push({ ...one, kind: "limit", isOfValues: false, happens: when, when, surely: when });
  }
  execution.place = place;
  return result;
}

/** Each single item goes to the position that says how many come before it. */
function sortByRanks(items: readonly Segment[], compare: Value): Segment[] {
  const areTwo = (i: number, j: number): Term => and(literal(i !== j), items[i]!.when, items[j]!.when);
  const answers = items.map((a, i) => items.map((b, j) => compareItems(compare, [a, b], areTwo(i, j))));
  const isBefore = (i: number, j: number): Term =>
    and(areTwo(i, j), (i < j ? atMost : below)(answers[i]![j]!, ZERO));
  const ranks = items.map((_, j) => plus(...items.map((_, i) => ite(isBefore(i, j), ONE, ZERO))));
  const conflicts = items.flatMap((_, i) =>
    items.map((_, j) => {
      const isMirrored = equals(below(answers[i]![j]!, ZERO), below(ZERO, answers[j]![i]!));
      return and(areTwo(i, j), or(not(isMirrored), equals(ranks[i]!, ranks[j]!)));
    }),
  );
  hazard("limit", or(...conflicts), INCONSISTENT);
  const { length } = new List(items);
  return items.map((_, position) => {
    const choices = items.map(({ when, item }, i) => ({
      when: and(when, equals(ranks[i]!, literal(position))),
      value: item,
    }));
    return single(firstOf(choices), below(literal(position), length));
  });
}

/** A family gets the numbers that the comparison seems to look at as its order. It is a hazard if it disagrees with them. */
function sortByKeys(items: Segment, compare: Value): Segment {
  noteDifficulty("sort");
  const other = renamed(items);
  const [ours, theirs] = [variablesOf(items), variablesOf(other)];
  const areTwo = and(items.when, items.guard, other.guard, not(allEqual(ours, theirs)));
  const answer = compareItems(compare, [items, other], areTwo);
  const keys = [...new Set(keysIn(answer, (part) => part.mentions(ours) && !part.mentions(theirs)))];
  const others = keys.map(substitution(ours, theirs));
  const agrees = and(
    equals(below(answer, ZERO), precedes(keys, others)),
    equals(below(ZERO, answer), precedes(others, keys)),
  );
  hazard("limit", existsFor([...ours, ...theirs], and(areTwo, not(agrees))), INCONSISTENT);
  return { ...items, order: [...keys, ...items.order], whole: undefined };
}

/** Guesses the keys of the first item from an answer. */
function keysIn(answer: Term, isOfFirst: (part: Term) => boolean): Term[] {
  const ownPart = (difference: Term): Term[] => {
    const parts = [...linear(difference).parts].filter(([part]) => isOfFirst(part));
    return parts.length === 0 ? [] : [sum(parts, 0)];
  };
  if (answer.operator !== "ite") return ownPart(answer);
  const [test, yes, no] = answer.operands as [Term, Term, Term];
  const direction = Math.sign((no.literal ?? -(yes.literal ?? 0)) as number);
  const tested =
    test.operator === "<=" ? ownPart(times(minus(test.operands[0]!, test.operands[1]!), direction)) : [];
  return [...tested, ...[no, yes].flatMap((side) => keysIn(side, isOfFirst))];
}
