/** Symbolic values: what a JavaScript expression evaluates to, in all states at once. */

import { and, equals, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { FALSE, literal, Term, TRUE, ZERO } from "../logic/term.ts";
import { noteHazard, refuseToProve, runUnderCondition, symbolicExecution } from "./execution.ts";

/** A term stands for a boolean, an integer or a string. */
export type NonUnionValue = undefined | null | Term | SymbolicObject;
export type Value = NonUnionValue | GuardedUnion;

/** An object, or a primitive that no term stands for. */
export abstract class SymbolicObject {
  /** What it is, for messages: "an array". */
  abstract readonly noun: string;
  /** The result of `typeof`. */
  readonly type: string = "object";
  /** Whether it is a part of the state that changes in place. */
  readonly isDraft: boolean = false;
  /** If it is a number, a string or {@link OpaqueValue}: whether it is one certain value, which nothing else stands for. */
  readonly isExact: boolean = false;

  get isWholeState(): boolean {
    return false;
  }

  /** Whether it is a part of the state within an array that stands in another. */
  get isInInnerArray(): boolean {
    return false;
  }

  /** Whether it is a record in an array of the state. */
  get isRow(): boolean {
    return false;
  }

  /** Things of one kind merge into one thing. */
  get kind(): unknown {
    return this;
  }

  /** What stands for all things of its kind in a variable of a loop. Those differ from it only in their terms. */
  get sample(): SymbolicObject {
    return this;
  }

  /** This thing where `condition` holds, and elsewhere `other`, which is of the same kind. */
  merged(_condition: Term, _other: this): SymbolicObject {
    return this;
  }

  /** A copy with each of its terms replaced. */
  replaced(_replace: Substitution): SymbolicObject {
    return this;
  }

  /** The terms that {@link substituteInValue} replaces, in that order. */
  terms(): Term[] {
    const terms: Term[] = [];
    this.replaced((term) => {
      terms.push(term);
      return term;
    });
    return terms;
  }

  /** Its current contents, if it is a part of the state. */
  contents(): Value {
    return this;
  }

  truth(): Term {
    return TRUE;
  }

  read(key: Term): Value {
    return refuseToProve(`a proof cannot read ${key.literal ?? "a computed field"} of ${this.noun}`);
  }

  write(key: Term, _value: Value): void {
    refuseToProve(`a proof cannot assign ${key.literal ?? "a computed field"} of ${this.noun}`);
  }

  /** Its own fields. */
  entries(): (readonly [string, Value])[] {
    return refuseToProve(`a proof cannot list the fields of ${this.noun}`);
  }
}

/** Something that a proof can pass around, but not use. */
export class OpaqueValue extends SymbolicObject {
  readonly noun: string;
  override readonly type: string;

  constructor(noun: string, type = "object") {
    super();
    this.noun = noun;
    this.type = type;
  }

  override truth(): Term {
    return this.type === "object" ? super.truth() : refuseToProve(`a proof cannot use ${this.noun}`);
  }
}

export interface UnionCase {
  readonly when: Term;
  readonly value: NonUnionValue;
}

/** Values of different kinds, such as a record or `null`. Exactly one case applies. */
export class GuardedUnion {
  readonly cases: readonly UnionCase[];

  constructor(cases: readonly UnionCase[]) {
    this.cases = cases;
  }
}

/** The result of code that is never reached, or that throws. */
export const UNREACHABLE_VALUE = new GuardedUnion([]);

export const unionCasesOf = (value: Value): readonly UnionCase[] =>
  value instanceof GuardedUnion ? value.cases : [{ when: TRUE, value }];

export const valueKindOf = (value: NonUnionValue): unknown =>
  value instanceof Term ? value.sort : value instanceof SymbolicObject ? value.kind : value;

export function describeValueKind(value: NonUnionValue): string {
  if (value instanceof Term) return { Bool: "a boolean", Int: "a number" }[value.sort] ?? "a string";
  return value instanceof SymbolicObject ? value.noun : String(value);
}

export function javaScriptTypeOf(value: NonUnionValue): string {
  if (value instanceof Term) return { Bool: "boolean", Int: "number" }[value.sort] ?? "string";
  return value instanceof SymbolicObject ? value.type : typeof value;
}

function union(all: readonly UnionCase[]): Value {
  const cases = all.filter(({ when }) => when !== FALSE);
  return cases.length === 1
    ? cases[0]!.value
    : cases.length === 0
      ? UNREACHABLE_VALUE
      : new GuardedUnion(cases);
}

/** `yes` where `condition` holds, and `no` elsewhere. */
export function mergeValuesByCondition(condition: Term, yes: Value, no: Value): Value {
  if (condition === TRUE || yes === no) return yes;
  if (condition === FALSE || yes === UNREACHABLE_VALUE) return no;
  if (no === UNREACHABLE_VALUE) return yes;
  const others = [...unionCasesOf(no)];
  const cases = unionCasesOf(yes).map(({ when, value }): UnionCase => {
    const at = others.findIndex((one) => valueKindOf(one.value) === valueKindOf(value));
    const [other] = at < 0 ? [] : others.splice(at, 1);
    if (other === undefined) return { when: and(condition, when), value };
    return { when: ite(condition, when, other.when), value: mergeAlike(condition, value, other.value) };
  });
  return union([...cases, ...others.map(({ when, value }) => ({ when: and(not(condition), when), value }))]);
}

function mergeAlike(condition: Term, yes: NonUnionValue, no: NonUnionValue): NonUnionValue {
  if (yes instanceof Term) return ite(condition, yes, no as Term);
  return yes instanceof SymbolicObject && yes !== no ? yes.merged(condition, no as SymbolicObject) : yes;
}

/** The value of the first choice whose condition holds; the last one needs none. */
export const firstMatchingValue = (
  choices: readonly { readonly when: Term; readonly value: Value }[],
): Value =>
  choices.reduceRight<Value>(
    (rest, { when, value }) => mergeValuesByCondition(when, value, rest),
    UNREACHABLE_VALUE,
  );

export function substituteInValue(value: Value, replace: Substitution): Value {
  if (value instanceof Term) return replace(value);
  if (!(value instanceof GuardedUnion))
    return value instanceof SymbolicObject ? value.replaced(replace) : value;
  return union(
    value.cases.map((one) => ({
      when: replace(one.when),
      value: substituteInValue(one.value, replace) as NonUnionValue,
    })),
  );
}

/** All terms of a value. */
export function termsOfValue(value: Value): Term[] {
  if (value instanceof GuardedUnion)
    return value.cases.flatMap((one) => [one.when, ...termsOfValue(one.value)]);
  return value instanceof Term ? [value] : (value?.terms() ?? []);
}

/** The value without the cases that the path excludes, as after `if (x === null) return`. */
export function narrowToPathCondition(value: Value): Value {
  if (!(value instanceof GuardedUnion)) return value;
  return union(value.cases.map((one) => ({ ...one, when: simplifyGiven(one.when, symbolicExecution.path) })));
}

/** Runs `code` for each case of a value that the path allows, and merges the results. */
export function mapUnionCases(value: Value, code: (single: NonUnionValue) => Value): Value {
  if (!(value instanceof GuardedUnion)) return code(value);
  const results = value.cases.map(({ when, value }) => ({
    when,
    value: runUnderCondition(when, () => code(value), UNREACHABLE_VALUE),
  }));
  return firstMatchingValue(results);
}

/** Runs both sides of a conditional expression, and merges their results. */
export function runBothBranches(condition: Term, yes: () => Value, no: () => Value): Value {
  const test = simplifyGiven(condition, symbolicExecution.path);
  return mergeValuesByCondition(
    test,
    runUnderCondition(test, yes, UNREACHABLE_VALUE),
    runUnderCondition(not(test), no, UNREACHABLE_VALUE),
  );
}

/** Whether the case that applies passes `test`. */
export const activeUnionCaseSatisfies = (value: Value, test: (single: NonUnionValue) => Term): Term =>
  or(...unionCasesOf(value).map(({ when, value }) => and(when, test(value))));

/** Whether a value counts as true in a condition. */
export const isTruthy = (value: Value): Term =>
  activeUnionCaseSatisfies(value, (single) => {
    if (!(single instanceof Term)) return single?.truth() ?? FALSE;
    return single.sort === "Bool" ? single : not(equals(single, single.sort === "Int" ? ZERO : literal("")));
  });

export const isNullish = (value: Value): Term =>
  activeUnionCaseSatisfies(value, (single) => literal(single === null || single === undefined));

/** Whether a value is exactly `term`. */
export const valueEqualsTerm = (value: Value, term: Term): Term =>
  activeUnionCaseSatisfies(value, (single) => {
    if (javaScriptTypeOf(single) !== javaScriptTypeOf(term)) return FALSE;
    return single instanceof Term
      ? equals(single, term)
      : refuseToProve(`a proof cannot compare ${describeValueKind(single)} for equality`);
  });

/** The value without what is `null` or `undefined`. */
export const withoutNullish = (value: Value): Value =>
  union(unionCasesOf(value).filter((one) => one.value !== null && one.value !== undefined));

/** The value without one of its cases. */
export const removeUnionCase = (value: Value, single: NonUnionValue): Value =>
  union(unionCasesOf(value).filter((one) => one.value !== single));

/** The cases of a value that pass `test`; any other is a hazard.  @throws Unprovable if there are only others */
export function narrowToExpectedCases(
  value: Value,
  noun: string,
  test: (single: NonUnionValue) => boolean,
): Value {
  return mapUnionCases(value, (single) => {
    if (test(single)) return single;
    const message = `a proof needs ${noun} here, and this ${value === single ? "is" : "may be"} ${describeValueKind(single)}`;
    if (value === single && value !== null && value !== undefined) refuseToProve(message);
    noteHazard("limit", TRUE, message, { isOfValues: single === null || single === undefined });
    return UNREACHABLE_VALUE;
  });
}

export function integerTermOf(value: Value): Term {
  const found = narrowToExpectedCases(value, "a whole number", (single) => valueKindOf(single) === "Int");
  return found instanceof Term ? found : ZERO;
}

/** A value that must be one and the same in all states. */
export function requireConstantValue<T extends NonUnionValue>(
  value: Value,
  noun: string,
  test: (single: NonUnionValue) => single is T,
): T {
  const found = narrowToExpectedCases(value, noun, test);
  return found instanceof GuardedUnion
    ? refuseToProve(`a proof needs ${noun} here that depends on neither state nor bounds`)
    : (found as T);
}

export const requireConstantString = (value: Value): string =>
  requireConstantValue(
    value,
    "a constant string",
    (single): single is Term => single instanceof Term && typeof single.literal === "string",
  ).literal as string;

/** The value with the current contents of each part of the state in its place. */
export const resolveDraftsToValues = (value: Value): Value =>
  mapUnionCases(value, (single) => (single instanceof SymbolicObject ? single.contents() : single));
