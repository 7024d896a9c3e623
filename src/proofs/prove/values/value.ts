/** Symbolic values: what a JavaScript expression evaluates to, in all states at once. */

import { and, equals, ite, not, or, simplifyGiven } from "../logic/formulas.ts";
import type { Substitution } from "../logic/quantifiers.ts";
import { FALSE, literal, Term, TRUE, ZERO } from "../logic/term.ts";
import { execution, noteHazard, refuseToProve, runWhere } from "./execution.ts";

/** A term stands for a boolean, an integer or a string. */
export type SingleValue = undefined | null | Term | SymbolicObject;
export type Value = SingleValue | Union;

/** An object, or a primitive that no term stands for. */
export abstract class SymbolicObject {
  /** What it is, for messages: "an array". */
  abstract readonly noun: string;
  /** The result of `typeof`. */
  readonly type: string = "object";
  /** Whether it is a part of the state that changes in place. */
  readonly isDraft: boolean = false;
  /** If it is a number, a string or {@link Opaque}: whether it is one certain value, which nothing else stands for. */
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
export class Opaque extends SymbolicObject {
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
  readonly value: SingleValue;
}

/** Values of different kinds, such as a record or `null`. Exactly one case applies. */
export class Union {
  readonly cases: readonly UnionCase[];

  constructor(cases: readonly UnionCase[]) {
    this.cases = cases;
  }
}

/** The result of code that is never reached, or that throws. */
export const NEVER = new Union([]);

export const casesOf = (value: Value): readonly UnionCase[] =>
  value instanceof Union ? value.cases : [{ when: TRUE, value }];

export const valueKindOf = (value: SingleValue): unknown =>
  value instanceof Term ? value.sort : value instanceof SymbolicObject ? value.kind : value;

export function nounOf(value: SingleValue): string {
  if (value instanceof Term) return { Bool: "a boolean", Int: "a number" }[value.sort] ?? "a string";
  return value instanceof SymbolicObject ? value.noun : String(value);
}

export function typeOf(value: SingleValue): string {
  if (value instanceof Term) return { Bool: "boolean", Int: "number" }[value.sort] ?? "string";
  return value instanceof SymbolicObject ? value.type : typeof value;
}

function union(all: readonly UnionCase[]): Value {
  const cases = all.filter(({ when }) => when !== FALSE);
  return cases.length === 1 ? cases[0]!.value : cases.length === 0 ? NEVER : new Union(cases);
}

/** `yes` where `condition` holds, and `no` elsewhere. */
export function mergeValues(condition: Term, yes: Value, no: Value): Value {
  if (condition === TRUE || yes === no) return yes;
  if (condition === FALSE || yes === NEVER) return no;
  if (no === NEVER) return yes;
  const others = [...casesOf(no)];
  const cases = casesOf(yes).map(({ when, value }): UnionCase => {
    const at = others.findIndex((one) => valueKindOf(one.value) === valueKindOf(value));
    const [other] = at < 0 ? [] : others.splice(at, 1);
    if (other === undefined) return { when: and(condition, when), value };
    return { when: ite(condition, when, other.when), value: mergeAlike(condition, value, other.value) };
  });
  return union([...cases, ...others.map(({ when, value }) => ({ when: and(not(condition), when), value }))]);
}

function mergeAlike(condition: Term, yes: SingleValue, no: SingleValue): SingleValue {
  if (yes instanceof Term) return ite(condition, yes, no as Term);
  return yes instanceof SymbolicObject && yes !== no ? yes.merged(condition, no as SymbolicObject) : yes;
}

/** The value of the first choice whose condition holds; the last one needs none. */
export const firstMatchingValue = (
  choices: readonly { readonly when: Term; readonly value: Value }[],
): Value => choices.reduceRight<Value>((rest, { when, value }) => mergeValues(when, value, rest), NEVER);

export function substituteInValue(value: Value, replace: Substitution): Value {
  if (value instanceof Term) return replace(value);
  if (!(value instanceof Union)) return value instanceof SymbolicObject ? value.replaced(replace) : value;
  return union(
    value.cases.map((one) => ({
      when: replace(one.when),
      value: substituteInValue(one.value, replace) as SingleValue,
    })),
  );
}

/** All terms of a value. */
export function termsOfValue(value: Value): Term[] {
  if (value instanceof Union) return value.cases.flatMap((one) => [one.when, ...termsOfValue(one.value)]);
  return value instanceof Term ? [value] : (value?.terms() ?? []);
}

/** The value without the cases that the path excludes, as after `if (x === null) return`. */
export function narrowToPath(value: Value): Value {
  if (!(value instanceof Union)) return value;
  return union(value.cases.map((one) => ({ ...one, when: simplifyGiven(one.when, execution.path) })));
}

/** Runs `code` for each case of a value that the path allows, and merges the results. */
export function mapCases(value: Value, code: (single: SingleValue) => Value): Value {
  if (!(value instanceof Union)) return code(value);
  const results = value.cases.map(({ when, value }) => ({
    when,
    value: runWhere(when, () => code(value), NEVER),
  }));
  return firstMatchingValue(results);
}

/** Runs both sides of a conditional expression, and merges their results. */
export function runBothBranches(condition: Term, yes: () => Value, no: () => Value): Value {
  const test = simplifyGiven(condition, execution.path);
  return mergeValues(test, runWhere(test, yes, NEVER), runWhere(not(test), no, NEVER));
}

/** Whether the case that applies passes `test`. */
export const holdsForCase = (value: Value, test: (single: SingleValue) => Term): Term =>
  or(...casesOf(value).map(({ when, value }) => and(when, test(value))));

/** Whether a value counts as true in a condition. */
export const isTruthy = (value: Value): Term =>
  holdsForCase(value, (single) => {
    if (!(single instanceof Term)) return single?.truth() ?? FALSE;
    return single.sort === "Bool" ? single : not(equals(single, single.sort === "Int" ? ZERO : literal("")));
  });

export const isNullish = (value: Value): Term =>
  holdsForCase(value, (single) => literal(single === null || single === undefined));

/** Whether a value is exactly `term`. */
export const isExactly = (value: Value, term: Term): Term =>
  holdsForCase(value, (single) => {
    if (typeOf(single) !== typeOf(term)) return FALSE;
    return single instanceof Term
      ? equals(single, term)
      : refuseToProve(`a proof cannot compare ${nounOf(single)} for equality`);
  });

/** The value without what is `null` or `undefined`. */
export const withoutNullish = (value: Value): Value =>
  union(casesOf(value).filter((one) => one.value !== null && one.value !== undefined));

/** The value without one of its cases. */
export const withoutCase = (value: Value, single: SingleValue): Value =>
  union(casesOf(value).filter((one) => one.value !== single));

/** The cases of a value that pass `test`; any other is a hazard.  @throws Unprovable if there are only others */
export function expectCases(value: Value, noun: string, test: (single: SingleValue) => boolean): Value {
  return mapCases(value, (single) => {
    if (test(single)) return single;
    const message = `a proof needs ${noun} here, and this ${value === single ? "is" : "may be"} ${nounOf(single)}`;
    if (value === single && value !== null && value !== undefined) refuseToProve(message);
    noteHazard("limit", TRUE, message, { isOfValues: single === null || single === undefined });
    return NEVER;
  });
}

export function integerTermOf(value: Value): Term {
  const found = expectCases(value, "a whole number", (single) => valueKindOf(single) === "Int");
  return found instanceof Term ? found : ZERO;
}

/** A value that must be one and the same in all states. */
export function requireFixed<T extends SingleValue>(
  value: Value,
  noun: string,
  test: (single: SingleValue) => single is T,
): T {
  const found = expectCases(value, noun, test);
  return found instanceof Union
    ? refuseToProve(`a proof needs ${noun} here that depends on neither state nor bounds`)
    : (found as T);
}

export const fixedText = (value: Value): string =>
  requireFixed(
    value,
    "a constant string",
    (single): single is Term => single instanceof Term && typeof single.literal === "string",
  ).literal as string;

/** The value with the current contents of each part of the state in its place. */
export const withDraftContents = (value: Value): Value =>
  mapCases(value, (single) => (single instanceof SymbolicObject ? single.contents() : single));
