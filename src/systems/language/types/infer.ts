/** Type inference for expressions. */

import type { Expression, Span } from "../syntax/ast.ts";
import type { TypeCheckerState } from "./checker-state.ts";
import { otherLanguageValueHint } from "./foreign-names.ts";
import { inferGhostDomainType, inferGhostExpressionType } from "./ghosts.ts";
import { inferFunctionCallType, inferOperationCallType } from "./infer-call.ts";
import { inferFieldAccessType, inferIndexAccessType, inferRecordLiteralType } from "./infer-parts.ts";
import {
  type AllowedOperandKind,
  type InferSubexpression,
  type NameScope,
  namesInScope,
  resolveNameInScope,
} from "./scope.ts";
import { resolveObjectName } from "./typed.ts";
import { boolType, intType, requestType, stringType, type Type } from "./types.ts";

/** The type of `expression`; what is wrong with it is reported. A type that cannot be told is a fresh variable, so that one
 *  mistake gives one error. */
export function inferType(
  checking: TypeCheckerState,
  scope: NameScope,
  expression: Expression,
  allowed: AllowedOperandKind = "value",
): Type {
  const type = inferBare(checking, scope, expression, allowed);
  checking.types.set(expression, type);
  const known = checking.unifier.look(type);
  if (known.kind !== "object" || allowed === "object") return type;
  checking.error(
    expression.span,
    "an object is not a value",
    "call one of its operations: `o.pull()`, `o.m(…)!`, `o.push()`",
  );
  return checking.unifier.fresh();
}

/** Infers `expression` and reports unless it is `wanted`. */
export function expectExpressionType(
  checking: TypeCheckerState,
  scope: NameScope,
  expression: Expression,
  wanted: Type,
  of: string,
  hint?: string,
): void {
  checking.expect(expression.span, inferType(checking, scope, expression), wanted, of, hint);
}

function inferBare(
  checking: TypeCheckerState,
  scope: NameScope,
  expression: Expression,
  allowed: AllowedOperandKind,
): Type {
  const fresh = () => checking.unifier.fresh();
  const inferPart: InferSubexpression = (part, allowed) => inferType(checking, scope, part, allowed);
  const ghost = scope.invariant && inferGhostExpressionType(checking, scope, expression, inferPart);
  if (ghost !== undefined) return ghost;
  switch (expression.kind) {
    case "integer":
      return intType;
    case "boolean":
      return boolType;
    case "text":
      return stringType;
    case "none":
      return { kind: "option", of: fresh() };
    case "fail":
      if (allowed !== "fail") reportFail(checking, scope, expression.span);
      return fresh();
    case "any":
      checking.error(
        expression.span,
        "`any` is only the beginning of a field",
        "write `shared x : bool := any;`",
      );
      return fresh();
    case "me":
      if (scope.place === "constant" || (scope.place === "predicate" && !scope.invariant?.result)) {
        checking.error(
          expression.span,
          "`me` is the client that calls: there is none here",
          "use it in methods and procedures",
        );
      }
      return checking.client;
    case "request":
      if (scope.place !== "method") {
        const hint = "a method may remember the answers that it gave, by request";
        checking.error(
          expression.span,
          "`request` is the call that a method answers: there is none here",
          hint,
        );
      }
      return requestType;
    case "name":
      return inferName(checking, scope, expression);
    case "some":
      return { kind: "option", of: inferPart(expression.value) };
    case "tuple":
      return { kind: "tuple", elements: expression.elements.map((e) => inferPart(e)) };
    case "list":
      return inferList(checking, scope, expression, allowed);
    case "series":
      return inferSeries(checking, scope, expression, allowed);
    case "record":
      return inferRecordLiteralType(checking, expression, inferPart);
    case "field":
      return inferFieldAccessType(checking, scope, expression, inferPart);
    case "index":
      return inferIndexAccessType(checking, expression, inferPart);
    case "apply":
      return inferFunctionCallType(checking, scope, expression, inferPart);
    case "call":
      return inferOperationCallType(checking, scope, expression, inferPart);
    case "unary":
      return inferUnary(checking, scope, expression);
    case "binary":
      return inferBinary(checking, scope, expression);
    case "quantifier":
      return inferQuantifier(checking, scope, expression);
  }
}

function reportFail(checking: TypeCheckerState, scope: NameScope, at: Span): void {
  const hint =
    scope.place === "method"
      ? "only operations on objects fail; a method answers `None` or a value of its own"
      : "compare with it (`x == FAIL`), assign it to a local, or return it";
  checking.error(at, "FAIL cannot stand here", hint);
}

function inferName(checking: TypeCheckerState, scope: NameScope, name: Expression & { kind: "name" }): Type {
  const meaning = resolveNameInScope(checking, scope, name);
  if (meaning?.kind === "object") noteMember(checking, scope, name);
  if (meaning !== undefined) return meaning.type;
  const what = name.isOwn ? (scope.place === "method" ? "field" : "object or variable") : "name";
  const known = namesInScope(checking, scope, name.isOwn);
  const isClient = scope.place === "predicate" && /^c[0-9]+$/.test(name.name);
  const foreign = name.isOwn
    ? undefined
    : isClient
      ? "clients are their numbers: `exists c: c == 1 && …` speaks of the first"
      : otherLanguageValueHint(name.name);
  if (foreign !== undefined) checking.error(name.span, `there is no \`${name.name}\``, foreign);
  else checking.unknown(name.span, what, name.name, known, unknownHint(scope, name, known));
  return checking.unifier.fresh();
}

function unknownHint(
  scope: NameScope,
  { name, isOwn }: Expression & { kind: "name" },
  known: readonly string[],
): string {
  if (isOwn) {
    if (known.length > 0) return `it has ${known.join(", ")}`;
    return `declare it: \`${scope.place === "method" ? "shared" : "var"} ${name} : type := value;\``;
  }
  if (/^[A-Z][A-Z0-9_]*$/.test(name)) return `declare it: \`const ${name} = 2;\` or in an \`enum\``;
  return unknownHints[scope.place].replace("NAME", name);
}

/** A family whose count is not known yet may lack the member; even `rm_n`, if it is empty. */
function noteMember(
  checking: TypeCheckerState,
  scope: NameScope,
  { name, span }: Expression & { kind: "name" },
): void {
  const { object, stem, index } = resolveObjectName(scope.objects, name)!;
  if (object.count === undefined) return;
  const number = index === object.count ? 1 : Number(index);
  checking.members.push({ name, stem, count: object.count, number, span });
}

const unknownHints: Record<NameScope["place"], string> = {
  method: "a local begins with an assignment: `NAME := …;`",
  procedure: "a local begins with an assignment: `NAME := …;`",
  predicate: "a predicate reads `o.field` of objects, and `c.variable` of a client: `forall c: …`",
  constant: "only constants and members of enumerations are known here",
  workload: "only `me`, constants and members of enumerations are known here",
};

function inferList(
  checking: TypeCheckerState,
  scope: NameScope,
  list: Expression & { kind: "list" },
  allowed: AllowedOperandKind,
): Type {
  const value = checking.unifier.fresh();
  for (const element of list.elements) {
    const type = inferType(checking, scope, element, allowed === "object" ? "object" : "value");
    checking.expect(element.span, type, value, "this element", "the elements of a list have one type");
  }
  return { kind: "map", key: list.elements.length === 0 ? checking.unifier.fresh() : intType, value };
}

/** `[rm_1, ..., rm_n]`: all objects of a family. */
function inferSeries(
  checking: TypeCheckerState,
  scope: NameScope,
  series: Expression & { kind: "series" },
  allowed: AllowedOperandKind,
): Type {
  const { first, last } = series;
  const family = first.kind === "name" && first.name.endsWith("_1") ? first.name.slice(0, -2) : undefined;
  const object = family === undefined ? undefined : scope.objects.get(family);
  const names =
    object?.count !== undefined && last.kind === "name" && last.name === `${family}_${object.count}`;
  if (!names) {
    const hint = "write `[this.rm_1, ..., this.rm_n]` as the head of the DApp declares it";
    checking.error(series.span, "`...` stands for the objects of a family", hint);
    return { kind: "map", key: intType, value: checking.unifier.fresh() };
  }
  if (allowed !== "object") {
    checking.error(
      series.span,
      "an object is not a value",
      "go through a family with `for rm in [rm_1, ..., rm_n]`",
    );
  }
  return { kind: "map", key: intType, value: { kind: "object", instance: object!.instance } };
}

function inferUnary(
  checking: TypeCheckerState,
  scope: NameScope,
  unary: Expression & { kind: "unary" },
): Type {
  const type = unary.operator === "!" ? boolType : intType;
  expectExpressionType(checking, scope, unary.operand, type, `what \`${unary.operator}\` is applied to`);
  return type;
}

function inferBinary(
  checking: TypeCheckerState,
  scope: NameScope,
  binary: Expression & { kind: "binary" },
): Type {
  const { operator, left, right } = binary;
  switch (operator) {
    case "==":
    case "!=":
      return inferEquality(checking, scope, binary);
    case "&&":
    case "||":
    case "==>":
      expectExpressionType(
        checking,
        scope,
        left,
        boolType,
        `the left of \`${operator}\``,
        booleanConditionHint,
      );
      expectExpressionType(
        checking,
        scope,
        right,
        boolType,
        `the right of \`${operator}\``,
        booleanConditionHint,
      );
      return boolType;
    default:
      return inferArithmetic(checking, scope, binary);
  }
}

export const booleanConditionHint = "a condition is true or false, such as `x == 1`";

function inferArithmetic(
  checking: TypeCheckerState,
  scope: NameScope,
  binary: Expression & { kind: "binary" },
): Type {
  const { operator, left, right } = binary;
  const isComparison = ["<", "<=", ">", ">="].includes(operator);
  const allowed = isComparison && scope.invariant ? "object" : "value";
  const sides = [left, right].map((side) => [side, inferType(checking, scope, side, allowed)] as const);
  const joined = sides.map(([, type]) => checking.unifier.look(type).kind);
  if (joined.every((kind) => kind === "object")) return boolType;
  if (operator === "+" && (joined.includes("string") || joined.includes("map"))) {
    const [what, hint] = joined.includes("string")
      ? ["strings", "keep the parts side by side: `(a, b)`"]
      : ["lists", "append to one: `xs[len(xs)] := x;`"];
    checking.error(binary.span, `\`+\` adds numbers, and does not join ${what}`, hint);
    return checking.unifier.fresh();
  }
  sides.forEach(([side, type], i) => {
    const hint = `\`${operator}\` ${isComparison ? "compares" : "takes"} numbers`;
    checking.expect(side.span, type, intType, `the ${i === 0 ? "left" : "right"} of \`${operator}\``, hint);
  });
  return isComparison ? boolType : intType;
}

function inferEquality(
  checking: TypeCheckerState,
  scope: NameScope,
  binary: Expression & { kind: "binary" },
): Type {
  const { left, right } = binary;
  const canFail = scope.place === "procedure" || scope.invariant ? "fail" : "value";
  const [leftType, rightType] = [left, right].map((side) =>
    inferType(checking, scope, side, scope.invariant && side.kind !== "fail" ? "object" : canFail),
  ) as [Type, Type];
  if ([leftType, rightType].every((type) => checking.unifier.look(type).kind === "object")) return boolType;
  checking.expect(
    right.span,
    rightType,
    leftType,
    "the right side",
    "both sides of a comparison have one type",
  );
  const [fail, other] = left.kind === "fail" ? [left, right] : [right, left];
  if (fail.kind === "fail" && scope.place === "procedure" && !scope.mayFail(other)) {
    checking.error(
      other.span,
      "this is never FAIL",
      "`!`, `!!` and `+` answer only when they have succeeded; `?`, a plain call, `pull` and `push` may fail",
    );
  }
  return boolType;
}

function inferQuantifier(
  checking: TypeCheckerState,
  scope: NameScope,
  quantifier: Expression & { kind: "quantifier" },
): Type {
  if (scope.place !== "predicate") {
    checking.error(
      quantifier.span,
      `\`${quantifier.quantifier}\` belongs to theorems and invariants`,
      "use a `for` loop",
    );
  }
  const locals = new Map(scope.locals);
  const clients = new Set(scope.clients);
  const invocations = new Map(scope.invariant?.invocations);
  const invariant = scope.invariant && { ...scope.invariant, invocations };
  const inner: NameScope = { ...scope, locals, clients, ...(invariant && { invariant }) };
  for (const { variable, domain } of quantifier.bindings) {
    invocations.delete(variable.text);
    if (domain === undefined) {
      locals.set(variable.text, checking.client);
      clients.add(variable.text);
      continue;
    }
    clients.delete(variable.text);
    if (domain.kind === "range") {
      expectExpressionType(checking, inner, domain.from, intType, "the beginning of a range");
      expectExpressionType(checking, inner, domain.to, intType, "the end of a range");
      locals.set(variable.text, intType);
      continue;
    }
    const ghost = invariant && inferGhostDomainType(checking, inner, domain.list);
    if (ghost?.parts !== undefined) invocations.set(variable.text, ghost.parts);
    locals.set(variable.text, ghost?.type ?? inferElementType(checking, inner, domain.list));
  }
  expectExpressionType(checking, inner, quantifier.body, boolType, "the body of a quantifier");
  return boolType;
}

/** The type of the elements of a list, which may be objects. */
export function inferElementType(checking: TypeCheckerState, scope: NameScope, list: Expression): Type {
  const value = checking.unifier.fresh();
  const type = inferType(checking, scope, list, "object");
  const hint = "write `for i in 0..N` or `for x in [a, b]`";
  checking.expect(list.span, type, { kind: "map", key: checking.unifier.fresh(), value }, "this", hint);
  return value;
}
