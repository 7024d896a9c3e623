/** Atoms with a quantifier of their own: that a set has an element like this, or that some node or a quorum passes a test. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import {
  atomsOf,
  comparableTerms,
  ELEMENT_VARIABLE,
  elementFieldTerms,
  type FieldCondition,
  fieldConditionExpression,
  formulaExpression,
  isOrderedTerm,
  someElementMatches,
} from "./atoms.ts";
import {
  type ClauseExpression,
  comparisonExpression,
  constantExpression,
  joinExpressions,
  mentionsVariable,
  negateExpression,
  type QuantifiedVariable,
  type VariableBinder,
} from "./expression.ts";
import { compileFormulaOverBounds } from "./formulas.ts";
import { adoPositionAtMost, indexedAdoPositionsIn } from "./positions.ts";
import type { InferenceVocabulary, NamedDomain } from "./signature.ts";
import {
  availableTerms,
  binderOver,
  type CollectionTerm,
  type ScalarTerm,
  type TermsByKind,
  type TypedBinder,
  termsOfBinders,
} from "./terms.ts";

/** There are thousands of such atoms. Those of one group share their binder, and are conjunctions of a few tests. */
export interface QuantifiedAtomGroup {
  readonly binder: VariableBinder;
  readonly tests: readonly ClauseExpression[];
  /** How many values of the binder must pass. */
  readonly thresholds: readonly ClauseExpression[];
  readonly members: readonly QuantifiedAtomGroupMember[];
}

export interface QuantifiedAtomGroupMember {
  /** Twice the index of each test, and one more if it must fail. */
  readonly conjuncts: readonly number[];
  readonly kind: QuantifiedAtomKind;
}

export interface QuantifiedAtomKind {
  /** The index of its threshold. */
  readonly threshold: number;
  readonly cost: number;
  /** Whether it says more than that a certain message was sent. Many such atoms are true by chance, or true and useless. */
  readonly isDeep: boolean;
  /** Whether a clause may have its negation. That of `some` is only one more variable. */
  readonly mayNegate: boolean;
  /** Of two that both hold, the lower one says more. */
  readonly rank: number;
  testOf(conjuncts: readonly number[]): ClauseExpression;
}

export const MAX_CONJUNCTS_PER_ATOM = 4;
const MAX_PATTERNS = 6000;
const MAX_VOTER_PATTERNS = 60;
const MAX_PAIRS = 12_000;
/** The cost of a pattern in a refinement. The tree says where a value comes from, and the prover loses itself among messages. */
const LAST_RESORT_COST = 6;

const [ONE, TWO] = [constantExpression(1), constantExpression(2)];
const VOTER: QuantifiedVariable = { kind: "variable", id: "voter", noun: "q" };
const DOUBLE = compileFormulaOverBounds("2 * $", []);

export function quantifiedAtomGroupsOf(
  signature: InferenceVocabulary,
  binders: readonly TypedBinder[],
  found: TermsByKind,
): QuantifiedAtomGroup[] {
  const near = found.terms.filter(({ isFar }) => !isFar);
  return [
    ...found.collections.filter(hasPatterns).map((collection) => patternGroup(signature, collection, near)),
    ...signature.domains.flatMap((domain) =>
      domain.quorums ? nodeGroup(signature, binders, domain, { ...found, terms: near }) : [],
    ),
  ];
}

const hasPatterns = (collection: CollectionTerm): boolean =>
  !collection.isFar &&
  (collection.form.kind === "list" || collection.form.isBag || elementFieldTerms(collection).length > 1);

/** Each field is free or equal to a term, and one may be above or below a term if `isOrdered` says so. */
function patternsIn(
  collection: CollectionTerm,
  terms: readonly ScalarTerm[],
  isOrdered: (field: ScalarTerm) => boolean,
): FieldCondition[][] {
  let patterns: FieldCondition[][] = [[]];
  for (const field of elementFieldTerms(collection)) {
    const relations = isOrdered(field) ? (["===", ">=", "<=", ">", "<"] as const) : (["==="] as const);
    const conditions = comparableTerms(field, terms).flatMap((value) =>
      relations.map((by) => ({ field, by, value })),
    );
    const mayFollow = (pattern: readonly FieldCondition[], next: FieldCondition): boolean =>
      pattern.length < MAX_CONJUNCTS_PER_ATOM &&
      (next.by === "===" || pattern.every(({ by }) => by === "==="));
    patterns = patterns.flatMap((pattern) => [
      pattern,
      ...conditions.filter((next) => mayFollow(pattern, next)).map((next) => [...pattern, next]),
    ]);
    if (patterns.length <= MAX_PATTERNS) continue;
    const hasOrders = patterns.some((pattern) => pattern.some(({ by }) => by !== "==="));
    return hasOrders ? patternsIn(collection, terms, () => false) : patterns.slice(0, MAX_PATTERNS);
  }
  return patterns;
}

function patternGroup(
  signature: InferenceVocabulary,
  collection: CollectionTerm,
  terms: readonly ScalarTerm[],
): QuantifiedAtomGroup {
  const binder = binderOver(collection, ELEMENT_VARIABLE, true);
  const patterns = patternsIn(collection, terms, (field) => isOrderedTerm(signature, field));
  const conditions = [...new Set(patterns.flat())];
  const places = new Map(conditions.map((condition, i) => [condition, 2 * i]));
  const patternOf = (conjuncts: readonly number[]): FieldCondition[] =>
    conjuncts.map((place) => conditions[place / 2]!);
  const fields = elementFieldTerms(collection).length;
  const some = (equalities: number, isDeep: boolean): QuantifiedAtomKind => ({
    threshold: 0,
    cost: signature.refinement ? LAST_RESORT_COST : isDeep ? 4 : equalities < Math.min(3, fields) ? 3 : 2,
    isDeep,
    mayNegate: false,
    rank: -100 * equalities,
    testOf: (conjuncts) => someElementMatches(collection, patternOf(conjuncts)),
  });
  // Variables cannot tell two copies of a message apart.
  const several: QuantifiedAtomKind = {
    threshold: 1,
    cost: 2,
    isDeep: false,
    mayNegate: true,
    rank: 0,
    testOf: (conjuncts) =>
      comparisonExpression(
        {
          kind: "count",
          binder,
          body: joinExpressions("and", patternOf(conjuncts).map(fieldConditionExpression)),
        },
        ">",
        ONE,
      ),
  };
  const kinds = Array.from({ length: MAX_CONJUNCTS_PER_ATOM + 1 }, (_, equalities) => ({
    shallow: [some(equalities, false), ...(collection.form.isBag && equalities === fields ? [several] : [])],
    deep: [some(equalities, true)],
  }));
  const members = patterns.flatMap((pattern) => {
    const equalities = pattern.filter(({ by }) => by === "===").length;
    const conjuncts = pattern.map((condition) => places.get(condition)!);
    return kinds[equalities]![equalities < pattern.length ? "deep" : "shallow"].map((kind) => ({
      conjuncts,
      kind,
    }));
  });
  return { binder, tests: conditions.map(fieldConditionExpression), thresholds: [ONE, TWO], members };
}

function nodeGroup(
  signature: InferenceVocabulary,
  binders: readonly TypedBinder[],
  named: NamedDomain,
  near: TermsByKind,
): QuantifiedAtomGroup {
  const { terms } = near;
  const { domain, form, quorums = [] } = named;
  const binder: TypedBinder = { variable: VOTER, over: domain, form };
  const inner = availableTerms(signature, [...binders, binder]);
  const known = [
    ...termsOfBinders(binders).terms.filter((term) => term.form.sort !== form.sort),
    ...termsOfBinders([binder]).terms,
  ];
  const isAboutVoter = (test: ClauseExpression): boolean => mentionsVariable(test, VOTER);
  const plain = atomsOf(signature, inner).flatMap(({ test, isFar }) =>
    !isFar && isAboutVoter(test) ? test : [],
  );
  const patternsWith = (values: readonly ScalarTerm[]): ClauseExpression[] =>
    inner.collections
      .filter(hasPatterns)
      .flatMap((collection) =>
        patternsIn(collection, values, () => false).map((one) => someElementMatches(collection, one)),
      )
      .filter(isAboutVoter);
  const wide = patternsWith([...terms, ...termsOfBinders([binder]).terms]);
  const simple = [...plain, ...(wide.length <= MAX_VOTER_PATTERNS ? wide : patternsWith(known))];
  const reports = !bindsOnlyAdoRound(signature, binders)
    ? []
    : near.collections.filter(hasPatterns).flatMap((one) => reportsIn(signature, one, known, near));
  const tests = [...simple, ...reports];
  // A counter in the state may stand for the number of nodes that pass a test.
  const counted = terms.flatMap(({ expression, form: own, isNullable }) =>
    own.kind === "number" &&
    own.sort === named.counts &&
    !isNullable &&
    !signature.isNode(own) &&
    expression.kind !== "variable"
      ? expression
      : [],
  );

  const passes = (conjuncts: readonly number[]): ClauseExpression =>
    joinExpressions(
      "and",
      conjuncts.map((i) => (i % 2 === 0 ? tests[i / 2]! : negateExpression(tests[(i - 1) / 2]!))),
    );
  const count = (conjuncts: readonly number[]): ClauseExpression => ({
    kind: "count",
    binder,
    body: passes(conjuncts),
  });
  const thresholds = [...quorums.map(formulaExpression), ...counted];
  const [singles, pairs] = [1, 2].map((length): QuantifiedAtomKind[] => [
    {
      threshold: 0,
      cost: length + 2,
      isDeep: true,
      mayNegate: false,
      rank: 0,
      testOf: (own) => ({ kind: "some", binder, body: passes(own) }),
    },
    ...thresholds.map((threshold, i) => ({
      threshold: i + 1,
      cost: length + 1,
      isDeep: true,
      mayNegate: length === 1,
      rank: 0,
      testOf: (own: readonly number[]) => quorumTest(count(own), threshold, named),
    })),
  ]);
  const members: QuantifiedAtomGroupMember[] = [];
  const add = (kinds: readonly QuantifiedAtomKind[], ...conjuncts: number[]): void => {
    for (const kind of kinds) members.push({ conjuncts, kind });
  };
  for (let first = 0; first < 2 * simple.length; first++) add(singles!, first);
  // A round is elected and commits by such quorums, so they come before the many clauses that are true by the way.
  const deciding = singles!.slice(1).map((kind) => ({ ...kind, cost: 1, mayNegate: false }));
  for (let i = simple.length; i < tests.length; i++) add(deciding, 2 * i);
  for (let first = 0; first < 2 * plain.length && plain.length * simple.length < MAX_PAIRS; first++)
    for (let second = (first | 1) + 1; second < 2 * simple.length; second++) add(pairs!, first, second);
  return { binder, tests, thresholds: [ONE, ...thresholds], members };
}

/** Whether the only variable is a round of the ADO. */
export const bindsOnlyAdoRound = (signature: InferenceVocabulary, binders: readonly TypedBinder[]): boolean =>
  binders.length === 1 && signature.isRound(binders[0]!.form);

/** That the voter has sent a message for a round of the ADO, and perhaps that what it reports is at most, or at least, some term. */
function reportsIn(
  signature: InferenceVocabulary,
  collection: CollectionTerm,
  known: readonly ScalarTerm[],
  near: TermsByKind,
): ClauseExpression[] {
  const binder = binderOver(collection, ELEMENT_VARIABLE, true);
  const own = termsOfBinders([binder]);
  const pairs = indexedAdoPositionsIn(signature, near.records).filter(({ isFar }) => !isFar);
  const ordersOf = (field: ScalarTerm): ClauseExpression[] =>
    comparableTerms(field, near.terms).flatMap((value) =>
      (["<=", ">="] as const).map((by) => fieldConditionExpression({ field, by, value })),
    );
  const upTo = indexedAdoPositionsIn(signature, own.records).flatMap((pair) =>
    pairs.map((other) => adoPositionAtMost(pair, other)),
  );
  const isVote = (pattern: readonly FieldCondition[]): boolean =>
    pattern.length === 2 &&
    pattern.some(({ value }) => value.expression === VOTER) &&
    pattern.some(({ value }) => signature.isRound(value.form));
  return patternsIn(collection, known, () => false)
    .filter(isVote)
    .flatMap((pattern) => {
      const free = own.terms.filter(
        (term) =>
          isOrderedTerm(signature, term) &&
          !pattern.some(({ field }) => hasSameJsonText(field.expression, term.expression)),
      );
      const bounded = [...upTo, ...free.flatMap(ordersOf)].map(
        (order): ClauseExpression => ({
          kind: "some",
          binder,
          body: joinExpressions("and", [...pattern.map(fieldConditionExpression), order]),
        }),
      );
      return [someElementMatches(collection, pattern), ...bounded];
    });
}

/** `count >= quorum`; a majority is written as people write it. */
function quorumTest(
  count: ClauseExpression,
  quorum: ClauseExpression,
  { domain }: NamedDomain,
): ClauseExpression {
  const isMajority =
    quorum.kind === "formula" && quorum.formula.text === `Math.floor(${domain.count.text} / 2) + 1`;
  return isMajority
    ? comparisonExpression(
        { kind: "formula", formula: DOUBLE, of: count },
        ">",
        formulaExpression(domain.count),
      )
    : comparisonExpression(count, ">=", quorum);
}
