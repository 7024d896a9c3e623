/** Evaluates a program's expressions on symbolic values. It mirrors `systems/language/compile/evaluate.ts`. */
import { OPAQUE_SUCCESS_ANSWER } from "../../../../systems/language/abstraction/tables.ts";
import type {
  AccessPathSegment,
  Term as Expression,
  GlobalStateTerm,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import { hashOf, isFail, isValueOfKind, type Value } from "../../../../systems/language/compile/values.ts";
import type { Span } from "../../../../systems/language/syntax/ast.ts";
import { and, atMost, equals, implies, lessThan, not, or } from "../../logic/formulas.ts";
import { forall } from "../../logic/quantifiers.ts";
import { minus, plus, quotient, times } from "../../logic/sums.ts";
import { compareTerms, FALSE, freshVariable, literal, type Term, TRUE, ZERO } from "../../logic/term.ts";
import type { ProgramFormulaContext } from "./setting.ts";
import { shapeContainsMap, singleVariantShape, variantNameOf } from "./shape.ts";
import {
  compoundValue,
  EMPTY_MAP,
  type GuardedVariant,
  hasVariant,
  ifThenElse,
  isTrue,
  lacksVariant,
  numberTermOf,
  type SymbolicValue,
  scalarValue,
  selectByFirstCondition,
  shapeOfSymbolic,
  symbolicBoolean,
  symbolicConstant,
  symbolicMapOf,
  symbolicMapValue,
  tupleValue,
  UNUSED_SYMBOLIC_VALUE,
  valuesEqual,
  withMapEntry,
} from "./symbolic.ts";

/** A run-time error, and when it happens. Values mean nothing after it, so a proof must exclude each. */
export interface ProgramHazard {
  readonly when: Term;
  readonly span: Span;
  readonly message: string;
  /** Set if the code is right, but goes beyond what the formulas say: what to write instead. */
  readonly remedy?: string | undefined;
}

/** That none of some hazards happens. */
export const noHazardHappens = (hazards: readonly ProgramHazard[] = []): Term =>
  not(or(...hazards.map(({ when }) => when)));

/** The program has code that a proof cannot follow. */
export class Refusal extends Error {
  override readonly name = "Refusal";
  readonly span: Span;
  readonly hint: string;

  constructor(span: Span, message: string, hint: string) {
    super(message);
    this.span = span;
    this.hint = hint;
  }
}

export interface ExpressionContext {
  readonly setting: ProgramFormulaContext;
  readonly me: Term;
  readonly request?: SymbolicValue | undefined;
  /** Evaluates the parts of a predicate that look at the whole system. */
  readonly world?: (evaluation: SymbolicEvaluator, expression: Expression & GlobalStateTerm) => SymbolicValue;
  /** Collects them. */
  readonly hazards: ProgramHazard[];
}

type Of<Kind> = Expression & { readonly kind: Kind };

/** Evaluates expressions in one frame, on one path through the code. */
export class SymbolicEvaluator {
  readonly context: ExpressionContext;
  readonly frame: readonly SymbolicValue[];
  readonly #path: Term;

  constructor(context: ExpressionContext, frame: readonly SymbolicValue[], path = TRUE) {
    this.context = context;
    this.frame = frame;
    this.#path = path;
  }

  under(condition: Term): SymbolicEvaluator {
    return new SymbolicEvaluator(this.context, this.frame, and(this.#path, condition));
  }

  failIf(condition: Term, span: Span, message: string, remedy?: string): void {
    const when = and(this.#path, condition);
    if (when !== FALSE) this.context.hazards.push({ when, span, message, remedy });
  }

  /** @throws Refusal */
  value(expression: Expression): SymbolicValue {
    const value = this.copy(expression);
    if (and(this.#path, hasVariant(value, variantNameOf(OPAQUE_SUCCESS_ANSWER))) === FALSE) return value;
    throw new Refusal(
      expression.span,
      "a proof cannot follow the answer of a pull or an invocation, which is tentative",
      "compare it only with FAIL, and use the answer of the push, or a calling form such as `!!`",
    );
  }

  /** The value of an expression that is only assigned, or compared with FAIL. It may be a tentative answer. */
  copy(expression: Expression): SymbolicValue {
    const { setting, me, request, world } = this.context;
    switch (expression.kind) {
      case "literal": {
        const open = expression.origin && setting.termFor(expression.origin);
        return open ? scalarValue(open) : symbolicConstant(expression.value);
      }
      case "slot":
        return this.without(
          this.frame[expression.slot]!,
          "unset",
          expression.span,
          `\`${expression.name}\` has no value yet`,
        );
      case "me":
        return scalarValue(me);
      case "request":
        this.failIf(literal(request === undefined), expression.span, "`request` means nothing here");
        return request ?? UNUSED_SYMBOLIC_VALUE;
      case "some":
        return compoundValue({ kind: "some", value: null }, [this.plain(expression.value)]);
      case "tuple":
        return tupleValue(expression.elements.map((element) => this.plain(element)));
      case "list":
        return this.#list(expression);
      case "record": {
        const fields = Object.fromEntries(expression.fields.map(([name]) => [name, null]));
        const parts = expression.fields.map(([, field]) => this.plain(field));
        return compoundValue({ kind: "record", name: expression.name, fields }, parts);
      }
      case "field":
      case "component":
      case "entry":
        return this.#part(this.value(expression.of), expression, expression.span);
      case "nth":
        return this.#nth(expression);
      case "unary":
        return expression.operator === "!"
          ? symbolicBoolean(not(this.truth(expression.operand)))
          : scalarValue(times(this.number(expression.operand), -1));
      case "binary":
        return this.#binary(expression);
      case "apply":
        return this.#builtIn(expression);
      default:
        return world!(this, expression);
    }
  }

  truth(expression: Expression): Term {
    const value = this.value(expression);
    this.failIf(lacksVariant(value, "true", "false"), expression.span, "this is not true or false");
    return isTrue(value);
  }

  number(expression: Expression): Term {
    const value = this.value(expression);
    this.failIf(lacksVariant(value, "number"), expression.span, "this is not a number");
    return numberTermOf(value);
  }

  plain(expression: Expression): SymbolicValue {
    return this.without(
      this.value(expression),
      "FAIL",
      expression.span,
      "this is FAIL where a value is wanted",
    );
  }

  /** A value that must not have some form. */
  without(value: SymbolicValue, form: string, span: Span, message: string): SymbolicValue {
    if (!value.has(form)) return value;
    this.failIf(hasVariant(value, form), span, message);
    const others = [...value].filter(([name]) => name !== form);
    return new Map(others.map(([name, one]) => [name, others.length === 1 ? { ...one, when: TRUE } : one]));
  }

  /** `whole` with the part at `path` replaced. */
  replace(
    whole: SymbolicValue,
    [step, ...rest]: readonly AccessPathSegment[],
    value: SymbolicValue,
    span: Span,
  ): SymbolicValue {
    if (step === undefined) return value;
    const isWritten = step.kind === "entry" && rest.length === 0;
    if (isWritten) this.failIf(lacksVariant(whole, "map"), span, NO_PART);
    const part = isWritten ? value : this.replace(this.#part(whole, step, span), rest, value, span);
    if (step.kind === "entry") return withMapEntry(symbolicMapOf(whole), this.#key(step.key), part);
    const cases = [...whole].flatMap(([form, one]): [string, GuardedVariant][] => {
      const at = positionOf(step, one.example);
      return at < 0 ? [] : [[form, { ...one, parts: one.parts.with(at, part) }]];
    });
    return new Map(cases);
  }

  #key(expression: Expression): SymbolicValue {
    const key = this.plain(expression);
    if (!shapeContainsMap(shapeOfSymbolic(key))) return key;
    throw new Refusal(
      expression.span,
      "a proof cannot follow a key that has a list or a map",
      "use a tuple or a record",
    );
  }

  #part(whole: SymbolicValue, step: AccessPathSegment, span: Span): SymbolicValue {
    if (step.kind !== "entry") {
      const fitting = [...whole].filter(([, { example }]) => positionOf(step, example) >= 0);
      this.failIf(lacksVariant(whole, ...fitting.map(([form]) => form)), span, NO_PART);
      return selectByFirstCondition(
        fitting.map(([, { when, example, parts }]) => [when, parts[positionOf(step, example)]!]),
      );
    }
    const map = symbolicMapOf(whole);
    const key = this.#key(step.key);
    this.failIf(lacksVariant(whole, "map"), span, NO_PART);
    if (!isValueOfKind(step.absent, "unset"))
      return ifThenElse(map.has(key), map.get(key), symbolicConstant(step.absent));
    this.failIf(not(map.has(key)), span, "this entry was never written, and has no default");
    return map.get(key);
  }

  #list({ elements, family }: Of<"tuple" | "list">): SymbolicValue {
    if (family === undefined)
      return elements.reduce(
        (list, one, i) => withMapEntry(symbolicMapOf(list), symbolicConstant(i), this.plain(one)),
        symbolicMapValue(EMPTY_MAP),
      );
    const { first, size } = this.context.setting.extentOf(family);
    return symbolicMapValue({
      keys: singleVariantShape(0),
      entries: singleVariantShape(0),
      size,
      has: (key) => and(hasVariant(key, "number"), isInRange(numberTermOf(key), ZERO, size)),
      get: (key) => scalarValue(plus(first, numberTermOf(key))),
    });
  }

  /** In a list, the position of an entry is its key. */
  #nth({ of, position, span }: Of<"nth">): SymbolicValue {
    const list = this.value(of);
    const at = this.number(position);
    const map = symbolicMapOf(list);
    this.failIf(
      or(lacksVariant(list, "map"), not(isInRange(at, ZERO, map.size))),
      span,
      "this is no list to go through",
    );
    if (of.kind !== "list") {
      const key = freshVariable("Int");
      const hasNoGaps = forall([key], equals(map.has(scalarValue(key)), isInRange(key, ZERO, map.size)));
      const isList = [...map.keys.keys()].every((form) => form === "number") ? hasNoGaps : FALSE;
      this.failIf(
        not(isList),
        span,
        "a proof follows this loop only if the keys are 0, 1, 2 and so on",
        "count with `for i in 0..N`, up to a constant",
      );
    }
    return map.get(scalarValue(at));
  }

  #binary({ operator, left, right, span }: Of<"binary">): SymbolicValue {
    if (operator === "==" || operator === "!=") {
      const isFailTest = [left, right].some((side) => side.kind === "literal" && isFail(side.value));
      const [a, b] = [left, right].map((side) => (isFailTest ? this.copy(side) : this.value(side)));
      return symbolicBoolean(operator === "==" ? valuesEqual(a!, b!) : not(valuesEqual(a!, b!)));
    }
    if (operator === "&&" || operator === "||" || operator === "==>") {
      const first = this.truth(left);
      const goesOn = operator === "||" ? not(first) : first;
      const second = goesOn === FALSE ? FALSE : this.under(goesOn).truth(right);
      return symbolicBoolean(operator === "&&" ? and(first, second) : implies(goesOn, second));
    }
    const [a, b] = [this.number(left), this.number(right)];
    switch (operator) {
      case "<":
        return symbolicBoolean(lessThan(a, b));
      case "<=":
        return symbolicBoolean(atMost(a, b));
      case ">":
        return symbolicBoolean(lessThan(b, a));
      case ">=":
        return symbolicBoolean(atMost(b, a));
      case "+":
        return scalarValue(plus(a, b));
      case "-":
        return scalarValue(minus(a, b));
      case "*":
        return scalarValue(this.#product(a, b));
      default:
        this.failIf(equals(b, ZERO), span, "this is divided by 0");
        return scalarValue(operator === "/" ? this.#quotient(a, b) : this.#remainder(a, b));
    }
  }

  #product(a: Term, b: Term): Term {
    if (a.operator === "literal") return times(b, a.literal as number);
    if (b.operator === "literal") return times(a, b.literal as number);
    const fact = (product: Term): Term => {
      const [x, y] = product.operands as [Term, Term];
      const swapped = product.details.symbol!.of(y, x);
      return and(
        equals(product, swapped),
        implies(and(atMost(ZERO, x), atMost(ZERO, y)), atMost(ZERO, product)),
      );
    };
    return this.#nonlinear("*", [a, b].sort(compareTerms), (x, y) => x * y, fact);
  }

  #quotient(a: Term, b: Term): Term {
    const divisor = (b.literal ?? 0) as number;
    if (divisor !== 0) return quotient(times(a, Math.sign(divisor)), Math.abs(divisor));
    return this.#nonlinear(
      "/",
      [a, b],
      (x, y) => (y === 0 ? 0 : Math.floor(x / y)),
      () => TRUE,
    );
  }

  #remainder(a: Term, b: Term): Term {
    if (b.operator === "literal") return minus(a, times(this.#quotient(a, b), b.literal as number));
    const fact = (rest: Term): Term =>
      implies(lessThan(ZERO, rest.operands[1]!), isInRange(rest, ZERO, rest.operands[1]!));
    return this.#nonlinear("%", [a, b], (x, y) => (y === 0 ? 0 : x - y * Math.floor(x / y)), fact);
  }

  /** The solver knows no more of such an operator than `fact`. */
  #nonlinear(
    sign: string,
    operands: Term[],
    compute: (a: number, b: number) => number,
    fact: (result: Term) => Term,
  ): Term {
    return this.context.setting.vocabulary.apply(`operator ${sign}`, "Int", operands, {
      roles: ["operand", "operand"],
      meaning: (_, [a, b]) => compute(a as number, b as number) + 0,
      fact,
      print: (given) => given.join(` ${sign} `),
    });
  }

  #builtIn({ builtIn, argument, span }: Of<"apply">): SymbolicValue {
    if (builtIn === "assert") {
      this.failIf(not(this.truth(argument)), span, "this assertion is false");
      return symbolicConstant(true);
    }
    const value = this.plain(argument);
    if (builtIn === "the") {
      this.failIf(lacksVariant(value, "some"), span, "None has no value to take");
      return value.get("some")?.parts[0] ?? UNUSED_SYMBOLIC_VALUE;
    }
    if (builtIn === "len") this.failIf(lacksVariant(value, "string", "map"), span, "this has no length");
    return selectByFirstCondition(
      [...value.values()].map((one) => [one.when, scalarValue(this.#measure(builtIn, one, span))]),
    );
  }

  #measure(builtIn: "hash" | "len", { example, parts, scalar: term, map }: GuardedVariant, span: Span): Term {
    if (typeof example === "string") return this.context.setting.vocabulary.ofString(builtIn, term!);
    if (builtIn === "len") return map?.size ?? ZERO;
    if (map === undefined && parts.length === 0) return term ?? literal(hashOf(example));
    throw new Refusal(
      span,
      "a proof cannot follow the hash of a value with parts",
      "use the value itself as the key",
    );
  }
}

const NO_PART = "this has no such part";

export const isInRange = (number: Term, from: Term, to: Term): Term =>
  and(atMost(from, number), lessThan(number, to));

/** Where a field or a component lies among the parts of a value; -1 if it has none. */
function positionOf(step: Exclude<AccessPathSegment, { kind: "entry" }>, example: Value): number {
  if (step.kind === "field")
    return isValueOfKind(example, "record") ? Object.keys(example.fields).indexOf(step.name) : -1;
  return Array.isArray(example) && step.index < example.length ? step.index : -1;
}
