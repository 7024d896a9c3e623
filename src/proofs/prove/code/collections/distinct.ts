/** How many different numbers or strings an array has. */

import { defineSymbols } from "../../logic/definitions.ts";
import { allEqual, and, atMost, equals, not, or } from "../../logic/formulas.ts";
import { exists, forall } from "../../logic/quantifiers.ts";
import { isIn, setComprehension, setSize } from "../../logic/sizes.ts";
import { minus, plus } from "../../logic/sums.ts";
import { freshVariable, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { itemCount, renamed, type Segment, variablesOf } from "../../values/segment.ts";

/** The solver learns that it is the size of a set, and the length unless two items are equal.  @param given has terms of one sort */
export function countDistinct(given: readonly Segment[]): Term {
  // A count leaves out what lies beyond a span, and the facts must also be true after an error has put something there.
  const segments = given.map((segment) => {
    const spans = segment.binders.map(({ variable, span }) => (span ? isIn(variable, span) : TRUE));
    return { ...segment, guard: and(segment.guard, ...spans) };
  });
  const element = freshVariable((segments[0]!.item as Term).sort);
  const isItem = or(
    ...segments
      .map(renamed)
      .map((one) =>
        and(one.when, exists(variablesOf(one), and(one.guard, equals(one.item as Term, element)))),
      ),
  );
  const length = plus(...segments.map(itemCount));
  // To the solver, a string is a number.
  const surplus = minus(length, setSize(setComprehension(element, isItem, undefined)));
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

function repeatIn(segments: readonly Segment[]): Term {
  const pairs = segments.flatMap((first, i) =>
    segments.slice(i).map((second) => {
      const [a, b] = [renamed(first), renamed(second)];
      const [ours, theirs] = [variablesOf(a), variablesOf(b)];
      const areTwo = first === second ? not(allEqual(ours, theirs)) : TRUE;
      const areEqual = and(a.guard, b.guard, areTwo, equals(a.item as Term, b.item as Term));
      return and(a.when, b.when, exists([...ours, ...theirs], areEqual));
    }),
  );
  return or(...pairs);
}
