/**
 * Finite sets of integers and their sizes: the theory behind counts and quorums. Every fact here is true of all finite sets,
 * whatever their size. In particular, two subsets of an interval intersect if their sizes add up to more than its length.
 *
 * A fact about two sets makes a new element, which can lead to new sets without end. So one of the two must be an *anchor*: a
 * set that a query names outside of quantifiers. Only at the highest level is every set an anchor.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type ConcreteDatum, FiniteSet, type Literal } from "./data.ts";
import { defineSymbols } from "./definitions.ts";
import { and, atMost, conjunctsOf, equals, implies, lessThan, maxTerm, not, or } from "./formulas.ts";
import { enumerateBinderValues } from "./loop.ts";
import { exists, forall, instantiateForall } from "./quantifiers.ts";
import { linearForm, minus, plus } from "./sums.ts";
import {
  FunctionSymbol,
  freshVariable,
  literal,
  ONE,
  subterms,
  type Term,
  type TermEvaluator,
  ZERO,
} from "./term.ts";

/** The integers from `low` up to but not including `high`. */
export interface IntegerSpan {
  readonly low: Term;
  readonly high: Term;
}

export const isInSpan = (term: Term, { low, high }: IntegerSpan): Term =>
  and(atMost(low, term), lessThan(term, high));
export function spanLength({ low, high }: IntegerSpan): Term {
  const length = minus(high, low);
  return length.details.symbol?.isLength ? length : maxTerm(length, ZERO);
}

/** The levels of facts: for quorums, for exact counts, for what three sets share, and for all pairs of sets. */
export const CARDINALITY_FACT_LEVELS = { quorums: 0, counts: 1, overlaps: 2, pairs: 3 } as const;

const elementsIn = (set: ConcreteDatum): readonly Literal[] => (set as FiniteSet).elements;

const MEMBER = new FunctionSymbol("member", ["Int", "Set"], "Bool", (_, element, set) =>
  elementsIn(set).includes(element as Literal),
);
MEMBER.support = (_, [, set]) => (set === undefined ? undefined : elementsIn(set).map((one) => [one, set]));
const SIZE = new FunctionSymbol("size", ["Set"], "Int", (_, set) => elementsIn(set).length);
const ANCHOR = new FunctionSymbol("anchor", ["Set"], "Bool", () => true);

export const isSetMember = (element: Term, set: Term): Term => MEMBER.of(element, set);
export const setCardinality = (set: Term): Term => SIZE.of(set);
export const anchorAssertionForSet = (set: Term): Term => ANCHOR.of(set);

const a = freshVariable("Set");
const b = freshVariable("Set");
const x = freshVariable("Int");
const TWO = literal(2);

type Test = (element: Term) => Term;

/** A function of some sets, which means `pick` of the integers that pass a test. */
function ofPassing(
  name: string,
  sets: readonly Term[],
  passes: Test,
  pick: (all: ConcreteDatum[]) => ConcreteDatum,
): Term {
  const test = passes(x);
  const meaning = (world: TermEvaluator, ...given: ConcreteDatum[]): ConcreteDatum =>
    pick(world.with(sets, given, () => world.solutions([x], test).flat()));
  return new FunctionSymbol(name, Array<string>(sets.length).fill("Set"), "Int", meaning).of(...sets);
}

/** The integer of this rank among those that pass a test, if there are enough. */
const witness = (name: string, sets: readonly Term[], passes: Test, rank = 0): Term =>
  ofPassing(name, sets, passes, (all) => all[rank] ?? 0);

const isOnlyIn =
  (first: Term, second: Term): Test =>
  (element) =>
    and(isSetMember(element, first), not(isSetMember(element, second)));

/** What it means that exactly `count` integers pass a test, as far as none, one and more than one are concerned. */
function countFacts(sets: readonly Term[], count: Term, passes: Test, trigger: Term[]): Term {
  const [one, other] = [witness("one", sets, passes), witness("other", sets, passes, 1)];
  const enough = and(
    atMost(ZERO, count),
    implies(atMost(ONE, count), passes(one)),
    implies(atMost(TWO, count), and(passes(other), not(equals(one, other)))),
  );
  const noMore = implies(passes(x), and(atMost(ONE, count), or(equals(x, one), atMost(TWO, count))));
  return and(
    forall(sets, enough, [trigger]),
    forall([...sets, x], noMore, [[...trigger, isSetMember(x, sets[0]!)]]),
  );
}

SIZE.state(forall([a], atMost(ZERO, setCardinality(a)), [[setCardinality(a)]]));
SIZE.state(forall([a], anchorAssertionForSet(a), [[setCardinality(a)]]), CARDINALITY_FACT_LEVELS.pairs);
const OF_FEW = countFacts([a], setCardinality(a), (element) => isSetMember(element, a), [
  anchorAssertionForSet(a),
]);
SIZE.state(OF_FEW, CARDINALITY_FACT_LEVELS.counts);

/** That a set has as many members as its size says, up to two. It is an instance of a fact, for a query of a lower level. */
export function memberExistenceFact(set: Term): Term {
  const fact = conjunctsOf(OF_FEW).find(({ details }) => details.bound!.length === 1)!;
  return instantiateForall(fact, () => set).body;
}

for (const [first, second] of [
  [a, b],
  [b, a],
] as const) {
  const isExtra = isOnlyIn(first, second);
  const larger = implies(
    lessThan(setCardinality(second), setCardinality(first)),
    isExtra(witness("extra", [a, b], isExtra)),
  );
  SIZE.state(forall([a, b], larger, [[anchorAssertionForSet(a), setCardinality(b)]]));
}
{
  const more = ofPassing("more", [a, b], isOnlyIn(a, b), (all) => all.length);
  const fewer = ofPassing("fewer", [a, b], isOnlyIn(b, a), (all) => all.length);
  const pair = [anchorAssertionForSet(a), setCardinality(b)];
  const facts = and(
    forall([a, b], equals(minus(setCardinality(a), setCardinality(b)), minus(more, fewer)), [pair]),
    countFacts([a, b], more, isOnlyIn(a, b), pair),
    countFacts([b, a], fewer, isOnlyIn(b, a), pair),
  );
  SIZE.state(facts, CARDINALITY_FACT_LEVELS.counts);
}

/** The span of each symbol of {@link isSubsetOfSpan}. */
const spans = new WeakMap<FunctionSymbol, IntegerSpan>();

/** Whether a set is a subset of `span`, whose ends have no variables. */
export function isSubsetOfSpan(set: Term, span: IntegerSpan): Term {
  const [isWithin] = defineSymbols({ name: "within", terms: [span.low, span.high], own: [] }, (declare) => {
    const isInside = (world: TermEvaluator, element: ConcreteDatum): boolean =>
      world.value(span.low) <= element && element < world.value(span.high);
    const own = declare("Bool", (world, set) => elementsIn(set).every((one) => isInside(world, one)), [
      "Set",
    ]);
    const { symbol, of } = own;
    const shared = (_: TermEvaluator, one: ConcreteDatum, other: ConcreteDatum): FiniteSet =>
      new FiniteSet(elementsIn(one).filter((element) => elementsIn(other).includes(element)));
    const common = declare("Set", shared, ["Set", "Set"]).of(a, b);
    const length = spanLength(span);
    const overlap = minus(plus(setCardinality(a), setCardinality(b)), length);
    const isCommon = (element: Term): Term => and(isSetMember(element, a), isSetMember(element, b));
    const ofPairs = (fact: Term): Term =>
      forall([a, b], implies(and(of(a), of(b)), fact), [[anchorAssertionForSet(a), of(b)]]);
    const ofElements = and(
      implies(isSetMember(x, a), isInSpan(x, span)),
      implies(and(isInSpan(x, span), atMost(length, setCardinality(a))), isSetMember(x, a)),
    );
    const isGap = (element: Term): Term => and(isInSpan(element, span), not(isSetMember(element, a)));
    const hasGap = implies(
      and(of(a), lessThan(setCardinality(a), length)),
      isGap(witness("gap", [a], isGap)),
    );
    symbol.support = (world) => {
      const [low, high] = [world.value(span.low), world.value(span.high)] as [number, number];
      return getOrCreate(subsets, `${low} ${high}`, () => subsetsOf(low, high));
    };
    spans.set(symbol, span);
    symbol.state(forall([a], implies(of(a), atMost(setCardinality(a), length)), [[of(a)]]));
    symbol.state(forall([a, x], implies(of(a), ofElements), [[of(a), isSetMember(x, a)]]));
    symbol.state(ofPairs(implies(lessThan(ZERO, overlap), isCommon(witness("shared", [a, b], isCommon)))));
    symbol.state(forall([a], hasGap, [[anchorAssertionForSet(a), of(a)]]), CARDINALITY_FACT_LEVELS.counts);
    symbol.state(
      forall([a, b], implies(and(of(a), of(b)), atMost(overlap, setCardinality(common))), [[of(a), of(b)]]),
      CARDINALITY_FACT_LEVELS.overlaps,
    );
    symbol.state(
      forall([a, b, x], equals(isSetMember(x, common), isCommon(x)), [[isSetMember(x, common)]]),
      CARDINALITY_FACT_LEVELS.overlaps,
    );
    return [own];
  });
  return isWithin!.of(set);
}

/** The subsets of longer intervals are not listed. */
const LONGEST_LISTED = 9;

const subsets = new Map<string, FiniteSet[][] | undefined>();

function subsetsOf(low: number, high: number): FiniteSet[][] | undefined {
  if (high - low > LONGEST_LISTED) return undefined;
  const all = Array.from({ length: high - low }, (_, i) => low + i);
  return Array.from({ length: 2 ** all.length }, (_, mask) => [
    new FiniteSet(all.filter((_, i) => (mask >> i) % 2 === 1)),
  ]);
}

/** What {@link setComprehension} has made a symbol of: the test of its members, and the variables in it that are the symbol's arguments. */
export const setComprehensionsBySymbol = new WeakMap<
  FunctionSymbol,
  { readonly condition: Term; readonly parameters: readonly Term[] }
>();

/**
 * The set of the values of `element` that pass a test. It must be finite.
 * @param span contains them wherever the result is used
 */
export function setComprehension(element: Term, test: Term, span: IntegerSpan | undefined): Term {
  const [first, set] = test.operands;
  if (test.details.symbol === MEMBER && first === element && !set!.mentions([element])) return set!;
  // The facts must also be true where it is not used: of a set of another range, and after an error.
  const condition = span === undefined ? test : and(isInSpan(element, span), test);
  const ends = span === undefined ? [] : [span.low, span.high];
  const [made] = defineSymbols(
    { name: "set", terms: [condition, ...ends], own: [element] },
    (declare, parameters) => {
      const own = declare("Set", (world) => {
        return new FiniteSet(enumerateBinderValues(world, [element], condition).flat() as Literal[]);
      });
      setComprehensionsBySymbol.set(own.symbol, { condition, parameters });
      const has = isSetMember(element, own.of());
      const variables = [...parameters, element];
      const reads = subterms([condition]).filter(
        (term) => isPattern(term, variables) && term.operands.includes(element),
      );
      const triggers = [
        [has],
        ...reads.slice(0, MAX_TRIGGERS).map((read) => [setCardinality(own.of()), read]),
      ];
      own.symbol.state(forall(variables, equals(has, condition), triggers));
      if (span !== undefined) {
        const isFixed = ends.every(({ free }) => free.length === 0);
        const limit = isFixed
          ? isSubsetOfSpan(own.of(), span)
          : atMost(setCardinality(own.of()), spanLength(span));
        own.symbol.state(forall(parameters, limit, [[own.of()]]));
      }
      return [own];
    },
  );
  return made!.of();
}

const MAX_TRIGGERS = 3;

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
export function eliminateSubsetQuantifier(set: Term, condition: Term): Term | undefined {
  const element = freshVariable("Int");
  const [others, tests, leasts, mosts]: Term[][] = [[], [], [ZERO], []];
  let span: IntegerSpan | undefined;
  for (const part of conjunctsOf(condition)) {
    const excess = part.operator === "<=" ? minus(part.operands[0]!, part.operands[1]!) : ZERO;
    const factor = linearForm(excess).parts.get(setCardinality(set));
    if (!part.mentions([set])) others!.push(part);
    else if (span === undefined && part.operands[0] === set && spans.has(part.details.symbol!))
      span = spans.get(part.details.symbol!);
    else if (factor === -1) leasts!.push(plus(excess, setCardinality(set)));
    else if (factor === 1) mosts!.push(minus(setCardinality(set), excess));
    else tests!.push(testOfMembers(part, set, element));
  }
  if (span === undefined || [...tests!, ...leasts!, ...mosts!].some((term) => term.mentions([set])))
    return undefined;
  const passing = setCardinality(setComprehension(element, and(isInSpan(element, span), ...tests!), span));
  return and(
    ...others!,
    ...leasts!.flatMap((least) => [passing, ...mosts!].map((most) => atMost(least, most))),
  );
}

/** What a formula demands of an `element` of `set`. The result still mentions `set` unless it only demands such things. */
function testOfMembers(formula: Term, set: Term, element: Term): Term {
  const { terms, body } =
    formula.operator === "forall" ? instantiateForall(formula, freshVariable) : { terms: [], body: formula };
  const parts = conjunctsOf(not(body));
  const has = parts.find(({ details, operands }) => details.symbol === MEMBER && operands[1] === set);
  if (has === undefined) return formula;
  return not(exists(terms, and(equals(has.operands[0]!, element), ...parts.filter((part) => part !== has))));
}
