/**
 * Finite sets of integers and their sizes: the theory behind counts and quorums. Every fact here is true of all finite sets,
 * whatever their size. In particular, two subsets of an interval intersect if their sizes add up to more than its length.
 *
 * A fact about two sets makes a new element, which can lead to new sets without end. So one of the two must be an *anchor*: a
 * set that a query names outside of quantifiers. Only at the highest level is every set an anchor.
 */

import { define } from "./definitions.ts";
import { and, atMost, below, conjunctsOf, equals, greatest, implies, not, or } from "./formulas.ts";
import { exists, forall, opened } from "./quantifiers.ts";
import { linear, minus, plus } from "./sums.ts";
import { FunctionSymbol, literal, ONE, subterms, type Term, variable, ZERO } from "./term.ts";

/** The integers from `low` up to but not including `high`. */
export interface Span {
  readonly low: Term;
  readonly high: Term;
}

export const isIn = (term: Term, { low, high }: Span): Term => and(atMost(low, term), below(term, high));
export const lengthOf = ({ low, high }: Span): Term => greatest(minus(high, low), ZERO);

/** The levels of facts: for quorums, for exact counts, for what three sets share, and for all pairs of sets. */
export const LEVELS = { quorums: 0, counts: 1, overlaps: 2, pairs: 3 } as const;

const MEMBER = new FunctionSymbol("member", ["Int", "Set"], "Bool");
const SIZE = new FunctionSymbol("size", ["Set"], "Int");
const ANCHOR = new FunctionSymbol("anchor", ["Set"], "Bool");

export const member = (element: Term, set: Term): Term => MEMBER.of(element, set);
export const size = (set: Term): Term => SIZE.of(set);
export const anchor = (set: Term): Term => ANCHOR.of(set);

const [a, b, x] = [variable("Set"), variable("Set"), variable("Int")];
const TWO = literal(2);
const witness = (name: string, ...sets: readonly Term[]): Term =>
  new FunctionSymbol(
    name,
    sets.map(() => "Set"),
    "Int",
  ).of(...sets);

/** What it means that exactly `count` integers pass a test, as far as none, one and more than one are concerned. */
function countFacts(
  sets: readonly Term[],
  count: Term,
  passes: (element: Term) => Term,
  trigger: Term[],
): Term {
  const [one, other] = [witness("one", ...sets), witness("other", ...sets)];
  const enough = and(
    atMost(ZERO, count),
    implies(atMost(ONE, count), passes(one)),
    implies(atMost(TWO, count), and(passes(other), not(equals(one, other)))),
  );
  const noMore = implies(passes(x), and(atMost(ONE, count), or(equals(x, one), atMost(TWO, count))));
  return and(
    forall(sets, enough, [trigger]),
    forall([...sets, x], noMore, [[...trigger, member(x, sets[0]!)]]),
  );
}

SIZE.state(forall([a], atMost(ZERO, size(a)), [[size(a)]]));
SIZE.state(forall([a], anchor(a), [[size(a)]]), LEVELS.pairs);
SIZE.state(
  countFacts([a], size(a), (element) => member(element, a), [anchor(a)]),
  LEVELS.counts,
);
for (const [first, second] of [
  [a, b],
  [b, a],
] as const) {
  const isExtra = (element: Term): Term => and(member(element, first), not(member(element, second)));
  const larger = implies(below(size(second), size(first)), isExtra(witness("extra", a, b)));
  SIZE.state(forall([a, b], larger, [[anchor(a), size(b)]]));
}
{
  const [more, fewer] = [witness("more", a, b), witness("fewer", a, b)];
  const pair = [anchor(a), size(b)];
  const facts = and(
    forall([a, b], equals(minus(size(a), size(b)), minus(more, fewer)), [pair]),
    countFacts([a, b], more, (element) => and(member(element, a), not(member(element, b))), pair),
    countFacts([b, a], fewer, (element) => and(member(element, b), not(member(element, a))), pair),
  );
  SIZE.state(facts, LEVELS.counts);
}

/** The span of each symbol of {@link within}. */
const spans = new WeakMap<FunctionSymbol, Span>();

/** Whether a set is a subset of `span`, whose ends have no variables. */
export function within(set: Term, span: Span): Term {
  const [isWithin] = define({ name: "within", terms: [span.low, span.high], own: [] }, (declare) => {
    const [own, common] = [declare("Bool", "Set"), declare("Set", "Set", "Set").of(a, b)];
    const { symbol, of } = own;
    const length = lengthOf(span);
    const overlap = minus(plus(size(a), size(b)), length);
    const isCommon = (element: Term): Term => and(member(element, a), member(element, b));
    const ofPairs = (fact: Term): Term =>
      forall([a, b], implies(and(of(a), of(b)), fact), [[anchor(a), of(b)]]);
    const ofElements = and(
      implies(member(x, a), isIn(x, span)),
      implies(and(isIn(x, span), atMost(length, size(a))), member(x, a)),
    );
    const gap = witness("gap", a);
    const hasGap = implies(and(of(a), below(size(a), length)), and(isIn(gap, span), not(member(gap, a))));
    spans.set(symbol, span);
    symbol.state(forall([a], implies(of(a), atMost(size(a), length)), [[of(a)]]));
    symbol.state(forall([a, x], implies(of(a), ofElements), [[of(a), member(x, a)]]));
    symbol.state(ofPairs(implies(below(ZERO, overlap), isCommon(witness("shared", a, b)))));
    symbol.state(forall([a], hasGap, [[anchor(a), of(a)]]), LEVELS.counts);
    symbol.state(
      forall([a, b], implies(and(of(a), of(b)), atMost(overlap, size(common))), [[of(a), of(b)]]),
      LEVELS.overlaps,
    );
    symbol.state(
      forall([a, b, x], equals(member(x, common), isCommon(x)), [[member(x, common)]]),
      LEVELS.overlaps,
    );
    return [own];
  });
  return isWithin!.of(set);
}

/** The set of the values of `element` that satisfy `condition`. It must be finite, and a subset of `span` if there is one. */
export function setOf(element: Term, condition: Term, span: Span | undefined): Term {
  const [first, set] = condition.operands;
  if (condition.details.symbol === MEMBER && first === element && !set!.mentions([element])) return set!;
  const ends = span === undefined ? [] : [span.low, span.high];
  const [made] = define(
    { name: "set", terms: [condition, ...ends], own: [element] },
    (declare, parameters) => {
      const own = declare("Set");
      const has = member(element, own.of());
      const variables = [...parameters, element];
      const reads = subterms([condition]).filter(
        (term) => isPattern(term, variables) && term.operands.includes(element),
      );
      const triggers = [[has], ...reads.slice(0, MOST_TRIGGERS).map((read) => [size(own.of()), read])];
      own.symbol.state(forall(variables, equals(has, condition), triggers));
      if (span !== undefined) {
        const isFixed = ends.every(({ free }) => free.length === 0);
        const limit = isFixed ? within(own.of(), span) : atMost(size(own.of()), lengthOf(span));
        own.symbol.state(forall(parameters, limit, [[own.of()]]));
      }
      return [own];
    },
  );
  return made!.of();
}

const MOST_TRIGGERS = 3;

/** Whether a solver can match a term against others. */
function isPattern({ operator, operands }: Term, variables: readonly Term[]): boolean {
  const isMatched = (term: Term): boolean =>
    variables.includes(term) || term.operator === "literal" || isPattern(term, variables);
  return operator === "apply" && operands.every(isMatched);
}

/**
 * Rewrites "some subset of this size has only elements that pass a test" as "enough elements pass it", which needs no
 * quantifier over sets.  @returns `undefined` if `condition` has another form
 */
export function existsSubset(set: Term, condition: Term): Term | undefined {
  const element = variable("Int");
  const [others, tests, leasts, mosts]: Term[][] = [[], [], [ZERO], []];
  let span: Span | undefined;
  for (const part of conjunctsOf(condition)) {
    const excess = part.operator === "<=" ? minus(part.operands[0]!, part.operands[1]!) : ZERO;
    const factor = linear(excess).parts.get(size(set));
    if (!part.mentions([set])) others!.push(part);
    else if (part.operands[0] === set && spans.has(part.details.symbol!))
      span = spans.get(part.details.symbol!);
    else if (factor === -1) leasts!.push(plus(excess, size(set)));
    else if (factor === 1) mosts!.push(minus(size(set), excess));
    else tests!.push(testOfMembers(part, set, element));
  }
  if (span === undefined || [...tests!, ...leasts!, ...mosts!].some((term) => term.mentions([set])))
    return undefined;
  const passing = size(setOf(element, and(isIn(element, span), ...tests!), span));
  return and(
    ...others!,
    ...leasts!.flatMap((least) => [passing, ...mosts!].map((most) => atMost(least, most))),
  );
}

/** What a formula demands of an `element` of `set`. The result still mentions `set` unless it only demands such things. */
function testOfMembers(formula: Term, set: Term, element: Term): Term {
  const { terms, body } =
    formula.operator === "forall" ? opened(formula, variable) : { terms: [], body: formula };
  const parts = conjunctsOf(not(body));
  const has = parts.find(({ details, operands }) => details.symbol === MEMBER && operands[1] === set);
  if (has === undefined) return formula;
  return not(exists(terms, and(equals(has.operands[0]!, element), ...parts.filter((part) => part !== has))));
}
