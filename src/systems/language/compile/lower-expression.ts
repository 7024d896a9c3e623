/** Lowers expressions to pure terms and emits their side effects as instructions. Procedures are inlined. */

import type { Expression, OperationCall, Procedure, Span } from "../syntax/ast.ts";
import { assignedNames, expressionsIn } from "../syntax/visit.ts";
import { emitCall } from "./calling-forms.ts";
import type { LiteralOrigin, Term } from "./control-flow-graph.ts";
import { lowerGhostDomain, lowerGhostExpression } from "./lower-ghost.ts";
import type { LoweringContext } from "./lowering.ts";
import { failValue, unitValue } from "./values.ts";

/** The term that answers what `expression` does. Operations and procedures inside it are emitted first, in the order of
 *  the text; what they answer waits in hidden locals. */
export function lowerExpression(lowering: LoweringContext, expression: Expression): Term {
  const { span } = expression;
  const lower = (part: Expression) => lowerExpression(lowering, part);
  if (lowering.owner.typed.ghosts.has(expression)) return lowerGhostExpression(expression, lower);
  switch (expression.kind) {
    case "integer":
    case "boolean":
    case "text":
      return { kind: "literal", value: expression.value, span };
    case "none":
      return { kind: "literal", value: null, span };
    case "fail":
      return { kind: "literal", value: failValue, span };
    case "me":
    case "request":
      return { kind: expression.kind, span };
    case "any":
      throw new Error("`any` is no expression: the initial states spell it out");
    case "name":
      return lowerName(lowering, expression);
    case "some":
      return { kind: "some", value: lower(expression.value), span };
    case "tuple":
    case "list":
      return { kind: expression.kind, elements: lowerExpressions(lowering, expression.elements), span };
    case "series":
      return lowerFamily(lowering, expression);
    case "record":
      return lowerRecord(lowering, expression);
    case "field":
      return lowerField(lowering, expression);
    case "index":
      return lowerIndex(lowering, expression);
    case "apply":
      return lowerApply(lowering, expression);
    case "call":
      return lowerCall(lowering, expression, true);
    case "unary":
      return { kind: "unary", operator: expression.operator, operand: lower(expression.operand), span };
    case "binary":
      return lowerBinary(lowering, expression);
    case "quantifier":
      return lowerQuantifier(lowering, expression);
  }
}

/** Lowers several expressions. Where a later one runs a procedure, which may change variables, the earlier ones are put
 *  by first; but a variable that is handed to a procedure (`areHanded`) stays that variable. */
export function lowerExpressions(
  lowering: LoweringContext,
  expressions: readonly Expression[],
  areHanded = false,
): Term[] {
  return expressions.map((expression, i) => {
    const term = lowerExpression(lowering, expression);
    if (areHanded && expression.kind === "name") return term;
    const isSafe = term.kind === "literal" || !containsProcedureCall(lowering, expressions.slice(i + 1));
    return isSafe ? term : storeInHiddenLocal(lowering, term);
  });
}

/** The value of `term` at this point, in a hidden local. */
export function storeInHiddenLocal(lowering: LoweringContext, term: Term): Term {
  const slot = lowering.slot("#value");
  lowering.set(slot, term, term.span);
  return lowering.term(slot, term.span);
}

export function containsProcedureCall(
  lowering: LoweringContext,
  expressions: readonly Expression[],
): boolean {
  const { procedures, typed } = lowering.owner;
  return expressionsIn(expressions).some(
    (one) => one.kind === "apply" && procedures.has(one.name.text) && !typed.ghosts.has(one),
  );
}

function lowerName(lowering: LoweringContext, name: Expression & { kind: "name" }): Term {
  const { owner } = lowering;
  const { span } = name;
  const handed = name.isOwn ? undefined : lowering.handed.get(name.name);
  if (handed !== undefined) return { ...handed, span };
  const local = name.isOwn ? undefined : lowering.locals.get(name.name);
  if (local !== undefined) return lowering.term(local, span);
  const owned = owner.owned.indexOf(name.name);
  if (owned >= 0) return lowering.term(owned, span);
  const field = owner.objectFields?.indexOf(name.name) ?? -1;
  if (field >= 0)
    return { kind: "object-field", object: { kind: "literal", value: 0, span }, index: field, span };
  const object = objectNumber(lowering, name.name);
  if (object !== undefined) return { kind: "literal", ...object, span };
  if (owner.typed.names.members.has(name.name)) {
    return { kind: "literal", value: { kind: "member", name: name.name }, span };
  }
  const constant = owner.constants.get(name.name);
  if (constant === undefined) throw new Error(`the constant ${name.name} has no value`);
  return { kind: "literal", value: constant, origin: { kind: "constant", name: name.name }, span };
}

/** The number of the object that `name` means. The checker has refused members that a family lacks. */
function objectNumber(
  lowering: LoweringContext,
  name: string,
): { value: number; origin: LiteralOrigin } | undefined {
  const { owner } = lowering;
  const cut = name.lastIndexOf("_");
  const stem = name.slice(0, Math.max(0, cut));
  const index = name.slice(cut + 1);
  const family = owner.families.get(stem);
  const named = owner.objects.get(name);
  if (named !== undefined && !family?.includes(named))
    return { value: named, origin: { kind: "object", name, member: 1 } };
  const member = /^[0-9]+$/.test(index) ? Number(index) : "last";
  const value = family?.[(member === "last" ? (owner.constants.get(index) as number) : member) - 1];
  return value === undefined ? undefined : { value, origin: { kind: "object", name: stem, member } };
}

function lowerFamily(lowering: LoweringContext, series: Expression & { kind: "series" }): Term {
  const { first, span } = series;
  const family = first.kind === "name" ? first.name.slice(0, -2) : "";
  const members = lowering.owner.families.get(family) ?? [];
  return { kind: "list", elements: members.map((value) => ({ kind: "literal", value, span })), family, span };
}

/** The fields are evaluated as written and stored as declared. */
function lowerRecord(lowering: LoweringContext, record: Expression & { kind: "record" }): Term {
  const values = lowerExpressions(
    lowering,
    record.fields.map((field) => field.value),
  );
  const given = new Map(record.fields.map((field, i) => [field.name.text, values[i]!] as const));
  const declared = lowering.owner.typed.records.get(record.name.text) ?? [];
  return {
    kind: "record",
    name: record.name.text,
    fields: declared.map(([name]) => [name, given.get(name)!] as const),
    span: record.span,
  };
}

function lowerField(lowering: LoweringContext, field: Expression & { kind: "field" }): Term {
  const { of, span } = field;
  const name = field.name.text;
  if (of.kind === "name" && !of.isOwn && lowering.clients.has(of.name)) {
    const client = lowerName(lowering, of);
    const index = lowering.owner.clientVariables?.indexOf(name) ?? -1;
    if (index >= 0) return { kind: "client-variable", client, index, span };
    return { kind: "client-status", client, status: name as "crashed" | "idle", span };
  }
  const type = lowering.typeOf(of);
  const inner = lowerExpression(lowering, of);
  if (type.kind !== "state" && type.kind !== "object") return { kind: "field", of: inner, name, span };
  const index = [...lowering.owner.typed.ados.get(type.instance.ado)!.fields.keys()].indexOf(name);
  return type.kind === "state"
    ? { kind: "component", of: inner, index, span }
    : { kind: "object-field", object: inner, index, ado: type.instance.ado, span };
}

function lowerIndex(lowering: LoweringContext, index: Expression & { kind: "index" }): Term {
  const type = lowering.typeOf(index.of);
  if (type.kind === "tuple" && index.key.kind === "integer") {
    const of = lowerExpression(lowering, index.of);
    return { kind: "component", of, index: index.key.value, span: index.span };
  }
  const [of, key] = lowerExpressions(lowering, [index.of, index.key]);
  return { kind: "entry", of: of!, key: key!, absent: lowering.absentOf(type), span: index.span };
}

/** Logic goes no further than it must: what stands right of `&&` is only done if the left holds. */
function lowerBinary(lowering: LoweringContext, binary: Expression & { kind: "binary" }): Term {
  const { operator, left, right, span } = binary;
  const isLogic = operator === "&&" || operator === "||" || operator === "==>";
  if (!isLogic || !acts(lowering, right)) {
    const [a, b] = lowerExpressions(lowering, [left, right]);
    return { kind: "binary", operator, left: a!, right: b!, span };
  }
  const slot = lowering.slot("#value");
  const value = lowering.term(slot, span);
  const first = lowerExpression(lowering, left);
  const start: Term =
    operator === "==>" ? { kind: "unary", operator: "!", operand: first, span: left.span } : first;
  lowering.set(slot, start, left.span);
  const goesOn: Term = operator === "&&" ? value : { kind: "unary", operator: "!", operand: value, span };
  const skip = lowering.branch(goesOn, span);
  lowering.set(slot, lowerExpression(lowering, right), right.span);
  lowering.patchJumps([skip], lowering.here);
  return value;
}

/** Whether evaluating the expression does more than look: it calls an object or a procedure. */
function acts(lowering: LoweringContext, expression: Expression): boolean {
  return (
    expressionsIn(expression).some((part) => part.kind === "call") ||
    containsProcedureCall(lowering, [expression])
  );
}

function lowerQuantifier(lowering: LoweringContext, quantifier: Expression & { kind: "quantifier" }): Term {
  const { bindings, span } = quantifier;
  const outer = { locals: lowering.locals, clients: [...lowering.clients] };
  lowering.locals = new Map(outer.locals);
  const heads = bindings.map(({ variable, domain }) => {
    const lowered =
      domain === undefined
        ? ({ kind: "clients" } as const)
        : domain.kind === "range"
          ? {
              kind: "range" as const,
              from: lowerExpression(lowering, domain.from),
              to: lowerExpression(lowering, domain.to),
            }
          : lowering.owner.typed.ghosts.has(domain.list)
            ? lowerGhostDomain(domain.list)
            : { kind: "members" as const, list: lowerExpression(lowering, domain.list) };
    const slot = lowering.slot(variable.text);
    lowering.locals.set(variable.text, slot);
    if (domain === undefined) lowering.clients.add(variable.text);
    else lowering.clients.delete(variable.text);
    return { slot, domain: lowered };
  });
  const body = lowerExpression(lowering, quantifier.body);
  lowering.locals = outer.locals;
  lowering.clients.clear();
  for (const name of outer.clients) lowering.clients.add(name);
  return heads.reduceRight<Term>(
    (inner, head) => ({ kind: "quantifier", quantifier: quantifier.quantifier, ...head, body: inner, span }),
    body,
  );
}

/** An operation on an object, in the form in which it is called. */
export function lowerCall(lowering: LoweringContext, call: OperationCall, isAnswerWanted: boolean): Term {
  const { span } = call;
  const [object, ...given] = lowerExpressions(lowering, [call.object, ...call.arguments]);
  const name = call.operation.text;
  const result = isAnswerWanted || call.form !== "" ? lowering.slot(`#${name}`) : -1;
  const answer: Term = result < 0 ? { kind: "literal", value: unitValue, span } : lowering.term(result, span);
  const type = lowering.typeOf(call.object);
  const ado = type.kind === "object" ? type.instance.ado : "";
  const from = lowering.here;
  if (name === "pull" || name === "push") lowering.operation({ kind: name, object: object!, result, span });
  else {
    const asksRequest = lowering.owner.asksRequest(ado, name);
    emitCall(
      lowering,
      { object: object!, method: name, arguments: given, asksRequest, result, span },
      call.form,
    );
  }
  lowering.notes.calls.push({ from, to: lowering.here, form: call.form, ado });
  return answer;
}

/** A built-in function, or a procedure, which is expanded here. A variable handed over is the procedure's own parameter:
 *  what it assigns to it is assigned to the variable. */
function lowerApply(lowering: LoweringContext, apply: Expression & { kind: "apply" }): Term {
  const { span } = apply;
  const name = apply.name.text;
  if (!apply.isOwn && (name === "hash" || name === "len" || name === "the")) {
    return { kind: "apply", builtIn: name, argument: lowerExpression(lowering, apply.arguments[0]!), span };
  }
  const procedure = lowering.owner.procedures.get(name)!;
  const given = lowerExpressions(lowering, apply.arguments, true);
  const parameters = new Map<string, number>();
  const handed = new Map<string, Term>();
  const assigned = new Set(assignedNames(procedure.body).map(({ text }) => text));
  procedure.parameters.forEach(({ name: { text } }, i) => {
    const argument = given[i]!;
    const isVariable = apply.arguments[i]!.kind === "name" && argument.kind === "slot";
    // Which object it is stays known, unless a loop gives the name to others.
    const isObject = lowering.typeOf(apply.arguments[i]!).kind === "object";
    if (isObject && !isVariable && !assigned.has(text)) handed.set(text, argument);
    else {
      const place = isVariable ? argument : storeInHiddenLocal(lowering, argument);
      parameters.set(text, (place as Term & { kind: "slot" }).slot);
    }
  });
  return expandProcedure(lowering, procedure, { parameters, handed }, span);
}

function expandProcedure(
  lowering: LoweringContext,
  procedure: Procedure,
  { parameters, handed }: { parameters: Map<string, number>; handed: Map<string, Term> },
  span: Span,
): Term {
  const { locals, handed: outer, expansion } = lowering;
  const loops = lowering.loops.splice(0);
  const result = lowering.slot(`#${procedure.name.text}`);
  lowering.locals = parameters;
  lowering.handed = handed;
  lowering.expansion = { result, returns: [] };
  lowering.expandInner(procedure);
  lowering.set(result, { kind: "literal", value: unitValue, span }, span);
  lowering.patchJumps(lowering.expansion.returns, lowering.here);
  lowering.locals = locals;
  lowering.handed = outer;
  lowering.expansion = expansion;
  lowering.loops.push(...loops);
  return lowering.term(result, span);
}
