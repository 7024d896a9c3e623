/** How many different numbers or strings an array has. */

import { defineSymbols } from "../../logic/definitions.ts";
import { and, atMost, equals, not, or, tuplesEqual } from "../../logic/formulas.ts";
import { exists, forall } from "../../logic/quantifiers.ts";
import { isInSpan, setCardinality, setComprehension } from "../../logic/sizes.ts";
import { minus, plus } from "../../logic/sums.ts";
import { freshVariable, type Term, TRUE, ZERO } from "../../logic/term.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  segmentItemCount,
  withFreshBinders,
} from "../../values/segment.ts";

/** The solver learns that it is the size of a set, and the length unless two items are equal.  @param given has terms of one sort */
export function countDistinct(given: readonly ArraySegment[]): Term {
  // A count leaves out what lies beyond a span, and the facts must also be true after an error has put something there.
  const segments = given.map((segment) => {
    const spans = segment.binders.map(({ variable, span }) => (span ? isInSpan(variable, span) : TRUE));
    return { ...segment, guard: and(segment.guard, ...spans) };
  });
  const element = freshVariable((segments[0]!.item as Term).sort);
  const isItem = or(
    ...segments
      .map(withFreshBinders)
      .map((one) =>
        and(one.when, exists(binderVariablesOf(one), and(one.guard, equals(one.item as Term, element)))),
      ),
  );
  const length = plus(...segments.map(segmentItemCount));
  // To the solver, a string is a number.
  const surplus = minus(length, setCardinality(setComprehension(element, isItem, undefined)));
  const hasRepeat = repeatIn(segments);
  const [repeats] = defineSymbols(
    { name: "repeats", terms: [surplus, hasRepeat], own: [] },
    (declare, parameters) => {
      const own = declare("Int", (world) => world.value(surplus));
      const count = own.of();
      const fact = and(
        equals(count, surplus),
        atMost(ZERO, count),
        equals(equals(count, ZERO), not(hasRepeat)),
      );
      own.symbol.state(forall(parameters, fact, [[count]]));
      return [own];
    },
  );
  return minus(length, repeats!.of());
}

function repeatIn(segments: readonly ArraySegment[]): Term {
  const pairs = segments.flatMap((first, i) =>
    segments.slice(i).map((second) => {
      const [a, b] = [withFreshBinders(first), withFreshBinders(second)];
      const [ours, theirs] = [binderVariablesOf(a), binderVariablesOf(b)];
      const areTwo = first === second ? not(tuplesEqual(ours, theirs)) : TRUE;
      const areEqual = and(a.guard, b.guard, areTwo, equals(a.item as Term, b.item as Term));
      return and(a.when, b.when, exists([...ours, ...theirs], areEqual));
    }),
  );
  return or(...pairs);
}
