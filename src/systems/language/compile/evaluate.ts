/** The interpreter for compiled expressions. */

import type { BinaryOperator, Span } from "../syntax/ast.ts";
import { numberRangeHint } from "../syntax/tokens.ts";
import type {
  AccessPathSegment,
  BuiltInFunctionName,
  GhostQuantifierDomain,
  GlobalStateTerm,
  Term,
} from "./control-flow-graph.ts";
import {
  hashOf,
  isFail,
  isValueOfKind,
  listValueOf,
  lookUpMapEntry,
  type MapValue,
  mapValueWithEntry,
  printValue,
  type RecordOfValues,
  sameValue,
  type Value,
} from "./values.ts";

/** What a term may look at beside the frame. */
export interface EvaluationContext {
  /** The client that calls, from 1. */
  readonly me?: number;
  /** The call that a method answers. */
  readonly request?: Value;
  /** The whole system, for predicates. */
  readonly world?: PredicateStateView;
}

/** What a predicate looks at: the committed state of every object and every client's variables. */
export interface PredicateStateView {
  /** By number of the object: the values of its fields. */
  readonly objects: readonly (readonly Value[])[];
  /** By number of the client, less one. */
  readonly clients: readonly ClientStateView[];
  /** What invariants read besides. */
  readonly ghosts?: {
    value(term: Term & { kind: "ghost" }, operands: readonly Value[]): Value;
    /** Finitely many values stand in for all numbers or strings. */
    members(domain: GhostQuantifierDomain): Value[];
  };
}

export interface ClientStateView {
  readonly variables: readonly Value[];
  readonly isCrashed: boolean;
  /** Whether no call of the client is in progress. */
  readonly isIdle: boolean;
}

/** A mistake of the program that shows only when it runs. Thrown by `evaluate` and caught where code is run. */
export class EvaluationError extends Error {
  readonly span: Span;
  readonly hint: string | undefined;

  constructor(span: Span, message: string, hint?: string) {
    super(message);
    this.span = span;
    this.hint = hint;
  }
}

/** The value of `term`. Deterministic.  @throws EvaluationError where the program goes wrong. */
export function evaluateTerm(term: Term, frame: readonly Value[], surroundings: EvaluationContext): Value {
  const inner = (part: Term) => evaluateTerm(part, frame, surroundings);
  switch (term.kind) {
    case "literal":
      return term.value;
    case "slot":
      return slotValue(term, frame);
    case "me":
      return present(surroundings.me, term, "me");
    case "request":
      return present(surroundings.request, term, "request");
    case "some":
      return { kind: "some", value: plain(inner(term.value), term.value) };
    case "tuple":
      return term.elements.map((element) => plain(inner(element), element));
    case "list":
      return listValueOf(term.elements.map((element) => plain(inner(element), element)));
    case "record": {
      const fields = term.fields.map(([name, field]) => [name, plain(inner(field), field)]);
      return { kind: "record", name: term.name, fields: Object.fromEntries(fields) };
    }
    case "field":
    case "component":
    case "entry":
      return partOf(
        inner(term.of),
        term.kind === "entry" ? { ...term, key: plain(inner(term.key), term.key) } : term,
        term.span,
      );
    case "nth":
      return nth(inner(term.of), inner(term.position), term.span);
    case "unary":
      if (term.operator === "!") return !truth(inner(term.operand), term.operand.span);
      return wholeNumber(-number(inner(term.operand), term.operand.span), term.span);
    case "binary":
      return binary(term.operator, term, inner);
    case "apply":
      return apply(term.builtIn, plain(inner(term.argument), term.argument), term.span);
    default:
      return evaluateWorld(term, frame, surroundings);
  }
}

/** `evaluate`, where a condition belongs. */
export function evaluateCondition(
  term: Term,
  frame: readonly Value[],
  surroundings: EvaluationContext,
): boolean {
  return truth(evaluateTerm(term, frame, surroundings), term.span);
}

/** `evaluate`, where FAIL is not a value. */
export function evaluateNonFailValue(
  term: Term,
  frame: readonly Value[],
  surroundings: EvaluationContext,
): Value {
  return plain(evaluateTerm(term, frame, surroundings), term);
}

/** `whole` with the part at `path` replaced. */
export function replaceAtPath(
  whole: Value,
  path: readonly AccessPathSegment[],
  value: Value,
  at: Span,
  keyOf: (term: Term) => Value,
): Value {
  const [access, ...rest] = path;
  if (access === undefined) return value;
  const step = access.kind === "entry" ? { ...access, key: keyOf(access.key) } : access;
  if (step.kind === "entry" && rest.length === 0 && isValueOfKind(whole, "map"))
    return mapValueWithEntry(whole, step.key, value);
  const part = replaceAtPath(partOf(whole, step, at), rest, value, at, keyOf);
  switch (step.kind) {
    case "field": {
      const record = whole as RecordOfValues;
      return { ...record, fields: { ...record.fields, [step.name]: part } };
    }
    case "component":
      return (whole as readonly Value[]).map((element, i) => (i === step.index ? part : element));
    case "entry":
      return mapValueWithEntry(whole as MapValue, step.key, part);
  }
}

type ValuePathStep =
  | { readonly kind: "field"; readonly name: string }
  | { readonly kind: "component"; readonly index: number }
  | { readonly kind: "entry"; readonly key: Value; readonly absent: Value };

function partOf(whole: Value, step: ValuePathStep, at: Span): Value {
  if (isValueOfKind(whole, "unset"))
    throw new EvaluationError(at, "this has no value yet", "assign to it first");
  if (isFail(whole)) throw new EvaluationError(at, "FAIL has no parts", "test for FAIL first");
  if (whole === null) throw new EvaluationError(at, "None has no parts", "test for None first");
  if (step.kind === "field" && isValueOfKind(whole, "record")) {
    const field = whole.fields[step.name];
    if (field !== undefined) return field;
  }
  if (step.kind === "component" && Array.isArray(whole)) {
    const element = (whole as readonly Value[])[step.index];
    if (element !== undefined) return element;
  }
  if (step.kind === "entry" && isValueOfKind(whole, "map")) {
    const entry = lookUpMapEntry(whole, step.key);
    if (entry !== undefined) return entry;
    if (!isValueOfKind(step.absent, "unset")) return step.absent;
    throw new EvaluationError(
      at,
      "this entry was never written, and has no default because calls give it different types",
      "write the entry first, or use one method or procedure for each type",
    );
  }
  throw new EvaluationError(at, `${printValue(whole)} has no such part`);
}

function slotValue(term: Term & { kind: "slot" }, frame: readonly Value[]): Value {
  const value = frame[term.slot] ?? null;
  if (!isValueOfKind(value, "unset")) return value;
  throw new EvaluationError(
    term.span,
    `\`${term.name}\` has no value yet`,
    "assign to it on every way to here",
  );
}

function present(value: Value | undefined, term: Term, name: string): Value {
  if (value !== undefined) return value;
  throw new EvaluationError(term.span, `\`${name}\` means nothing here`);
}

/** The value, unless it is FAIL, which only locals, comparisons and returns may hold. */
function plain(value: Value, term: Term): Value {
  if (!isFail(value)) return value;
  throw new EvaluationError(term.span, "this is FAIL where a value is wanted", "test for FAIL first");
}

function truth(value: Value, at: Span): boolean {
  if (typeof value === "boolean") return value;
  throw new EvaluationError(at, `this is ${printValue(value)}, not true or false`, failHint(value));
}

function number(value: Value, at: Span): number {
  if (typeof value === "number") return value;
  throw new EvaluationError(at, `this is ${printValue(value)}, not a number`, failHint(value));
}

function failHint(value: Value): string | undefined {
  return isFail(value) ? "test for FAIL first" : undefined;
}

function wholeNumber(value: number, at: Span): number {
  if (Number.isSafeInteger(value)) return value === 0 ? 0 : value;
  throw new EvaluationError(at, "this number is too large", numberRangeHint);
}

function nth(list: Value, position: Value, at: Span): Value {
  const entry = isValueOfKind(list, "map") ? list.entries[number(position, at)] : undefined;
  if (entry !== undefined) return entry[1];
  throw new EvaluationError(at, `${printValue(list)} is no list to go through`);
}

function binary(
  operator: BinaryOperator,
  term: Term & { kind: "binary" },
  inner: (term: Term) => Value,
): Value {
  const left = inner(term.left);
  const rightTruth = () => truth(inner(term.right), term.right.span);
  switch (operator) {
    case "&&":
      return truth(left, term.left.span) && rightTruth();
    case "||":
      return truth(left, term.left.span) || rightTruth();
    case "==>":
      return !truth(left, term.left.span) || rightTruth();
    case "==":
      return sameValue(left, inner(term.right));
    case "!=":
      return !sameValue(left, inner(term.right));
    default: {
      const a = number(left, term.left.span);
      return calculate(operator, a, number(inner(term.right), term.right.span), term.span);
    }
  }
}

function calculate(operator: BinaryOperator, a: number, b: number, at: Span): Value {
  switch (operator) {
    case "<":
      return a < b;
    case "<=":
      return a <= b;
    case ">":
      return a > b;
    case ">=":
      return a >= b;
    case "+":
      return wholeNumber(a + b, at);
    case "-":
      return wholeNumber(a - b, at);
    case "*":
      return wholeNumber(a * b, at);
    default: {
      if (b === 0) throw new EvaluationError(at, "this is divided by 0", "test for 0 first");
      if (operator === "/") return wholeNumber(Math.floor(a / b), at);
      const rest = a % b;
      return wholeNumber(rest * b < 0 ? rest + b : rest, at);
    }
  }
}

function apply(builtIn: BuiltInFunctionName, argument: Value, at: Span): Value {
  switch (builtIn) {
    case "assert":
      if (truth(argument, at)) return true;
      throw new EvaluationError(at, "this assertion is false");
    case "hash":
      return hashOf(argument);
    case "len":
      if (typeof argument === "string") return [...argument].length;
      if (isValueOfKind(argument, "map")) return argument.entries.length;
      throw new EvaluationError(at, `${printValue(argument)} has no length`);
    case "the":
      if (isValueOfKind(argument, "some")) return argument.value;
      throw new EvaluationError(at, `${printValue(argument)} has no value to take`, "test for None first");
  }
}

/** The value of a term that looks at the whole system. */
function evaluateWorld(
  term: Term & GlobalStateTerm,
  frame: readonly Value[],
  surroundings: EvaluationContext,
): Value {
  const { world } = surroundings;
  if (world === undefined) throw new EvaluationError(term.span, "this belongs to the predicate of a theorem");
  const inner = (part: Term) => evaluateTerm(part, frame, surroundings);
  switch (term.kind) {
    case "object-field":
      return world.objects[inner(term.object) as number]![term.index]!;
    case "ghost":
      return world.ghosts!.value(term, term.operands.map(inner));
    case "client-variable":
      return clientOf(world, term.client, inner).variables[term.index]!;
    case "client-status": {
      const client = clientOf(world, term.client, inner);
      return term.status === "crashed" ? client.isCrashed : client.isIdle;
    }
    case "quantifier": {
      const extended = [...frame];
      const holds = (value: Value) => {
        extended[term.slot] = value;
        return evaluateCondition(term.body, extended, surroundings);
      };
      const values = quantifierDomainValues(term, world, inner);
      if (term.domain.kind !== "range" && term.domain.kind !== "members")
        return decideInAnyOrder(values, holds, term.quantifier === "exists");
      return term.quantifier === "forall" ? values.every(holds) : values.some(holds);
    }
  }
}

/** Clients have no order, so one whose answer is `decisive` decides a quantifier even if its body goes wrong for another. */
function decideInAnyOrder(
  clients: readonly Value[],
  holds: (client: Value) => boolean,
  decisive: boolean,
): boolean {
  let mistake: EvaluationError | undefined;
  for (const client of clients) {
    try {
      if (holds(client) === decisive) return decisive;
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      mistake ??= error;
    }
  }
  if (mistake !== undefined) throw mistake;
  return !decisive;
}

function clientOf(world: PredicateStateView, term: Term, inner: (term: Term) => Value): ClientStateView {
  const number = inner(term);
  const client = world.clients[(number as number) - 1];
  if (client === undefined) throw new EvaluationError(term.span, `there is no client ${number}`);
  return client;
}

/** The values that the variable of a quantifier takes. */
export function quantifierDomainValues(
  term: GlobalStateTerm & { kind: "quantifier" },
  world: PredicateStateView,
  inner: (term: Term) => Value,
): Value[] {
  const { domain } = term;
  switch (domain.kind) {
    case "clients":
      return world.clients.map((_, i) => i + 1);
    case "range": {
      const from = inner(domain.from) as number;
      return Array.from({ length: Math.max(0, (inner(domain.to) as number) - from) }, (_, i) => from + i);
    }
    case "members": {
      const list = inner(domain.list);
      return isValueOfKind(list, "map") ? list.entries.map(([, value]) => value) : [];
    }
    default:
      return world.ghosts!.members(domain);
  }
}
