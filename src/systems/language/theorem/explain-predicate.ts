/** Explains why a predicate is false, or true where it must never be: which of its parts decide that, and the values that they read. */

import type { CompiledPredicate, CompiledTheorem } from "../compile/compile-theorem.ts";
import { directSubterms, type Term, termAndSubterms } from "../compile/control-flow-graph.ts";
import {
  EvaluationError,
  evaluateTerm,
  type PredicateStateView,
  quantifierDomainValues,
} from "../compile/evaluate.ts";
import { printValue, unsetValue, type Value } from "../compile/values.ts";
import { printExpression } from "../syntax/print-expression.ts";
import { expressionsIn } from "../syntax/visit.ts";

type Quantifier = Term & { readonly kind: "quantifier" };

/** A part of the predicate, with the quantifiers around it. `frame` has the values of their variables. */
interface Part {
  readonly term: Term;
  readonly frame: readonly Value[];
  readonly around: readonly Quantifier[];
}

/** One sentence, such as `seats.held[i] <= 1 is false, where i = 1 and seats.held[i] = 2.` */
export function explainPredicateValue(
  theorem: CompiledTheorem,
  predicate: CompiledPredicate,
  world: PredicateStateView,
): string {
  const whole = {
    term: predicate.term,
    frame: new Array<Value>(predicate.locals).fill(unsetValue),
    around: [],
  };
  const deciding = decidingParts(whole, world);
  const parts = deciding.filter((part) => !isShownByOthers(part, deciding));
  const textOf = sourceTexts(theorem);
  const verdicts = parts.map((part) => `${textOf(part.term)} is ${valueIn(part, world)}`);
  const bindings = parts.flatMap((part) => bindingsOf(theorem, part));
  const readings = parts.flatMap((part) =>
    readingsIn(part.term)
      .filter((term) => term !== part.term && !isStatedBy(part, term, world))
      .flatMap((term) => knownPathsOf({ ...part, term }, world))
      .map((term) => `${textOf(term)} = ${printValue(valueIn({ ...part, term }, world)!)}`),
  );
  const values = [...new Set([...bindings, ...readings])];
  return `${verdicts.join(", and ")}${values.length === 0 ? "" : `, where ${inWords(values)}`}.`;
}

const inWords = (items: readonly string[]): string =>
  items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} and ${items.at(-1)}`;

/** The value of a part; `undefined` if it has none, as one behind a guard that is false. */
function valueIn({ term, frame }: Part, world: PredicateStateView): Value | undefined {
  try {
    return evaluateTerm(term, frame, { world });
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** The smallest parts whose values suffice to give `part` its value. */
function decidingParts(part: Part, world: PredicateStateView): Part[] {
  const { term, frame, around } = part;
  const truth = valueIn(part, world);
  const within = (inner: Term): Part[] => decidingParts({ ...part, term: inner }, world);
  if (term.kind === "unary" && term.operator === "!") return within(term.operand);
  if (term.kind === "binary" && ["&&", "||", "==>"].includes(term.operator)) {
    const needsBoth = truth === (term.operator === "&&");
    if (needsBoth) return [...within(term.left), ...within(term.right)];
    const doesLeftDecide = valueIn({ ...part, term: term.left }, world) === (term.operator === "||");
    return within(doesLeftDecide ? term.left : term.right);
  }
  if (term.kind === "quantifier" && truth === (term.quantifier === "exists")) {
    const witness = quantifierDomainValues(term, world, (inner) => evaluateTerm(inner, frame, { world }))
      .map((value) => ({ term: term.body, frame: frame.with(term.slot, value), around: [...around, term] }))
      .find((one) => valueIn(one, world) === truth);
    return decidingParts(witness!, world);
  }
  return [part];
}

/** Whether the part only compares variables, as `c != d` does, whose values are shown for the parts that read the state. */
function isShownByOthers({ term }: Part, parts: readonly Part[]): boolean {
  const read = parts.flatMap((part) => (readingsIn(part.term).length > 0 ? termAndSubterms(part.term) : []));
  const isShown = (side: Term): boolean =>
    side.kind === "slot" && read.some((one) => one.kind === "slot" && one.slot === side.slot);
  return term.kind === "binary" && isShown(term.left) && isShown(term.right);
}

/** The longest beginning of a path that has a value, if any: `seats.held` for `seats.held[i]`, where no single `i` decides. */
function knownPathsOf(path: Part, world: PredicateStateView): Term[] {
  const { term } = path;
  if (valueIn(path, world) !== undefined) return [term];
  return "of" in term ? knownPathsOf({ ...path, term: term.of }, world) : [];
}

/** Whether the part is a true equation that gives this reading a value, so that it need not be shown again. */
function isStatedBy(part: Part, reading: Term, world: PredicateStateView): boolean {
  const { term } = part;
  if (term.kind !== "binary" || term.left !== reading || readingsIn(term.right).length > 0) return false;
  return term.operator === (valueIn(part, world) ? "==" : "!=");
}

/** `i = 1` for each variable of a quantifier that the part reads. */
function bindingsOf({ application }: CompiledTheorem, { term, frame, around }: Part): string[] {
  return around.flatMap(({ slot, domain, body }) => {
    const isVariable = (one: Term): one is Term & { kind: "slot" } =>
      one.kind === "slot" && one.slot === slot;
    const name = termAndSubterms(term).find(isVariable)?.name;
    if (name === undefined) return [];
    const value = frame[slot]!;
    if (domain.kind === "clients") return `${name} = c${value}`;
    const isObject = termAndSubterms(body).some(
      (one) => one.kind === "object-field" && isVariable(one.object),
    );
    return `${name} = ${isObject ? application.objects[value as number]!.name : printValue(value)}`;
  });
}

/** The longest paths into the state that a term reads, such as `seats.held[i]`. */
function readingsIn(term: Term): Term[] {
  if (!isPathIntoState(term)) return directSubterms(term).flatMap(readingsIn);
  return [term, ...(term.kind === "entry" ? readingsIn(term.key) : [])];
}

function isPathIntoState(term: Term): boolean {
  if (term.kind === "field" || term.kind === "component" || term.kind === "entry")
    return isPathIntoState(term.of);
  if (term.kind === "apply") return term.builtIn === "the" && isPathIntoState(term.argument);
  return term.kind === "object-field" || term.kind === "client-variable" || term.kind === "client-status";
}

/** Gives the terms of the claim as the theorem writes them. */
function sourceTexts({ sources }: CompiledTheorem): (term: Term) => string {
  const { claim } = sources().theorem;
  const expressions = "predicate" in claim ? expressionsIn(claim.predicate) : [];
  return ({ span }) =>
    printExpression(expressions.find((one) => one.span.start === span.start && one.span.end === span.end)!);
}
