/** Atoms with a quantifier of their own: that a set has an element like this, or that some node or a quorum passes a test. */

import {
  atomsOf,
  type Condition,
  ELEMENT,
  fieldsOf,
  hasOrder,
  limitOf,
  patternIn,
  testOf,
  valuesFor,
} from "./atoms.ts";
import {
  type Binder,
  compare,
  constant,
  type Expression,
  joined,
  mentions,
  negated,
  type Variable,
} from "./expression.ts";
import { formulaOf } from "./formulas.ts";
import type { NamedDomain, Signature } from "./signature.ts";
import {
  binderOver,
  type Collection,
  type Term,
  type Terms,
  type TypedBinder,
  termsOf,
  termsOfBinders,
} from "./terms.ts";

/** There are thousands of such atoms. Those of one group share their binder, and are conjunctions of a few tests. */
export interface Group {
  readonly binder: Binder;
  readonly tests: readonly Expression[];
  /** How many values of the binder must pass. */
  readonly thresholds: readonly Expression[];
  readonly members: readonly Member[];
}

export interface Member {
  /** Twice the index of each test, and one more if it must fail. */
  readonly conjuncts: readonly number[];
  /** The index of its threshold. */
  readonly threshold: number;
  readonly cost: number;
  /** Whether it says more than that a certain message was sent. Many such atoms are true by chance, or true and useless. */
  readonly isDeep: boolean;
  /** Whether a clause may have its negation. That of `some` is only one more variable. */
  readonly mayNegate: boolean;
  /** Of two that both hold, the lower one says more. */
  readonly rank: number;
  test(): Expression;
}

export const MAX_CONJUNCTS = 4;
const MAX_PATTERNS = 6000;
const MAX_PAIRS = 12_000;

const [ONE, TWO] = [constant(1), constant(2)];
const VOTER: Variable = { kind: "variable", id: "voter", noun: "q" };
const DOUBLE = formulaOf("2 * $", []);

export function groupsOf(signature: Signature, binders: readonly TypedBinder[], found: Terms): Group[] {
  const near = found.terms.filter(({ isFar }) => !isFar);
  return [
    ...found.collections.filter(hasPatterns).map((collection) => patternGroup(signature, collection, near)),
    ...signature.domains.flatMap((domain) =>
      domain.quorums ? nodeGroup(signature, binders, domain, near) : [],
    ),
  ];
}

const hasPatterns = (collection: Collection): boolean =>
  !collection.isFar &&
  (collection.form.kind === "list" || collection.form.isBag || fieldsOf(collection).length > 1);

/** Each field is free or equal to a term, and one may be above or below a term if `isOrdered` says so. */
function patternsIn(
  collection: Collection,
  terms: readonly Term[],
  isOrdered: (field: Term) => boolean,
): Condition[][] {
  let patterns: Condition[][] = [[]];
  for (const field of fieldsOf(collection)) {
    const relations = isOrdered(field) ? (["===", ">=", "<=", ">", "<"] as const) : (["==="] as const);
    const conditions = valuesFor(field, terms).flatMap((value) =>
      relations.map((by) => ({ field, by, value })),
    );
    const mayFollow = (pattern: readonly Condition[], next: Condition): boolean =>
      pattern.length < MAX_CONJUNCTS && (next.by === "===" || pattern.every(({ by }) => by === "==="));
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

function patternGroup(signature: Signature, collection: Collection, terms: readonly Term[]): Group {
  const binder = binderOver(collection, ELEMENT, true);
  const patterns = patternsIn(collection, terms, (field) => hasOrder(signature, field));
  const conditions = new Map([...new Set(patterns.flat())].map((condition, i) => [condition, i]));
  const enough = Math.min(3, fieldsOf(collection).length);
  const members = patterns.flatMap((pattern): Member[] => {
    const equalities = pattern.filter(({ by }) => by === "===").length;
    const isDeep = equalities < pattern.length;
    const some = {
      conjuncts: pattern.map((condition) => 2 * conditions.get(condition)!),
      threshold: 0,
      cost: isDeep ? 4 : pattern.length < enough ? 3 : 2,
      isDeep,
      mayNegate: false,
      rank: -100 * equalities,
      test: () => patternIn(collection, pattern),
    };
    if (!collection.form.isBag || isDeep) return [some];
    // Variables cannot tell two copies of a message apart.
    const test = () => compare({ kind: "count", binder, body: joined("and", pattern.map(testOf)) }, ">", ONE);
    return [some, { ...some, threshold: 1, cost: 2, mayNegate: true, rank: 0, test }];
  });
  return { binder, tests: [...conditions.keys()].map(testOf), thresholds: [ONE, TWO], members };
}

function nodeGroup(
  signature: Signature,
  binders: readonly TypedBinder[],
  named: NamedDomain,
  terms: readonly Term[],
): Group {
  const { domain, form, quorums = [] } = named;
  const binder: TypedBinder = { variable: VOTER, over: domain, form };
  const inner = termsOf(signature, [...binders, binder]);
  const known = [
    ...termsOfBinders(binders).terms.filter((term) => term.form.sort !== form.sort),
    ...termsOfBinders([binder]).terms,
  ];
  const isAboutVoter = (test: Expression): boolean => mentions(test, VOTER);
  const plain = atomsOf(signature, inner).flatMap(({ test, isFar }) =>
    !isFar && isAboutVoter(test) ? test : [],
  );
  const patternsWith = (values: readonly Term[]): Expression[] =>
    inner.collections
      .filter(hasPatterns)
      .flatMap((collection) =>
        patternsIn(collection, values, () => false).map((one) => patternIn(collection, one)),
      )
      .filter(isAboutVoter);
  const wide = patternsWith([...terms, ...termsOfBinders([binder]).terms]);
  const tests = [...plain, ...(wide.length <= MAX_VOTER_PATTERNS ? wide : patternsWith(known))];
  // A counter in the state may stand for the number of nodes that pass a test.
  const counters = terms.filter((term) => !term.isNullable && term.form.sort === `:${form.bounds}`);
  const counted = counters.flatMap(({ expression }) => (expression.kind === "variable" ? [] : expression));

  const passes = (conjuncts: readonly number[]): Expression =>
    joined(
      "and",
      conjuncts.map((i) => (i % 2 === 0 ? tests[i / 2]! : negated(tests[(i - 1) / 2]!))),
    );
  const membersFor = (conjuncts: readonly number[]): Member[] => {
    const count = (): Expression => ({ kind: "count", binder, body: passes(conjuncts) });
    const common = {
      conjuncts,
      cost: conjuncts.length + 1,
      isDeep: true,
      mayNegate: conjuncts.length === 1,
      rank: 0,
    };
    const some = (): Expression => ({ kind: "some", binder, body: passes(conjuncts) });
    return [
      { ...common, threshold: 0, cost: common.cost + 1, mayNegate: false, test: some },
      ...quorums.map((quorum, i) => ({
        ...common,
        threshold: 1 + i,
        test: () => reaches(count(), limitOf(quorum), named),
      })),
      ...counted.map((counter, i) => ({
        ...common,
        threshold: 1 + quorums.length + i,
        test: () => compare(count(), ">=", counter),
      })),
    ];
  };
  const members: Member[] = [];
  for (let first = 0; first < 2 * tests.length; first++) members.push(...membersFor([first]));
  for (let first = 0; first < 2 * plain.length && plain.length * tests.length < MAX_PAIRS; first++)
    for (let second = (first | 1) + 1; second < 2 * tests.length; second++)
      members.push(...membersFor([first, second]));
  return { binder, tests, thresholds: [ONE, ...quorums.map(limitOf), ...counted], members };
}

const MAX_VOTER_PATTERNS = 60;

/** `count >= quorum`; a majority is written as people write it. */
function reaches(count: Expression, quorum: Expression, { domain }: NamedDomain): Expression {
  const isMajority =
    quorum.kind === "formula" && quorum.formula.text === `Math.floor(${domain.count.text} / 2) + 1`;
  return isMajority
    ? compare({ kind: "formula", formula: DOUBLE, of: count }, ">", limitOf(domain.count))
    : compare(count, ">=", quorum);
}
