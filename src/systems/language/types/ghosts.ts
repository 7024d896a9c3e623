/**
 * Infers the types of *ghosts*: what an invariant may read although no program can, such as the state of the specification or the
 * pending invocations. Their names are not reserved, so anything that the program declares hides them.
 */

import type { Expression } from "../syntax/ast.ts";
import { basicTypes, type TypeCheckerState } from "./checker-state.ts";
import { instantiateMethodSignature, typeCheckArguments } from "./infer-call.ts";
import { type InferSubexpression, type NameScope, resolveNameInScope } from "./scope.ts";
import { boolType, intType, requestType, type Type } from "./types.ts";

/** The type of `expression` if it is a ghost, which it is then marked as. */
export function inferGhostExpressionType(
  checking: TypeCheckerState,
  scope: NameScope,
  expression: Expression,
  inferPart: InferSubexpression,
): Type | undefined {
  const type = typeOfGhost(checking, scope, expression, inferPart);
  if (type !== undefined) checking.ghosts.add(expression);
  return type;
}

function typeOfGhost(
  checking: TypeCheckerState,
  scope: NameScope,
  expression: Expression,
  inferPart: InferSubexpression,
): Type | undefined {
  const { result, invocations } = scope.invariant!;
  switch (expression.kind) {
    case "request":
      return result && requestType;
    case "name": {
      if (!isUndeclared(checking, scope, expression)) return undefined;
      if (expression.name === "done") return result && boolType;
      if (expression.name === "answer") return result;
      const specification = checking.ados.get(expression.name);
      return specification && { kind: "state", instance: checking.instantiate(specification) };
    }
    case "apply":
      return typeOfFunction(checking, expression, inferPart);
    case "field": {
      const { of, name } = expression;
      const parts = of.kind === "name" && !of.isOwn ? invocations.get(of.name) : undefined;
      if (parts === undefined) return undefined;
      const hint = "it has `by`, `object` and `pushable`, and in `pending(m)` the parameters of m";
      if (!parts.has(name.text))
        checking.unknown(name.span, "part of an invocation", name.text, parts.keys(), hint);
      return parts.get(name.text) ?? checking.unifier.fresh();
    }
    default:
      return undefined;
  }
}

const isUndeclared = (
  checking: TypeCheckerState,
  scope: NameScope,
  name: Expression & { kind: "name" },
): boolean => !name.isOwn && resolveNameInScope(checking, scope, name) === undefined;

/** `has(map, key)` and `issued(value)`. */
function typeOfFunction(
  checking: TypeCheckerState,
  { name, arguments: given }: Expression & { kind: "apply" },
  inferPart: InferSubexpression,
): Type | undefined {
  if (name.text !== "has" && name.text !== "issued") return undefined;
  const [key, value] = [checking.unifier.fresh(), checking.unifier.fresh()];
  const parameters: Type[] = name.text === "has" ? [{ kind: "map", key, value }, key] : [key];
  const types = given.map((argument) => inferPart(argument));
  typeCheckArguments(checking, name.span, name.text, given, types, { parameters, result: boolType });
  return boolType;
}

/** What a quantifier's variable stands for, if it ranges over `int`, `string`, `request`, `pending` or `pending(method)`. */
export function inferGhostDomainType(
  checking: TypeCheckerState,
  scope: NameScope,
  domain: Expression,
): { readonly type: Type; readonly parts?: ReadonlyMap<string, Type> } | undefined {
  if (domain.kind === "request") {
    checking.ghosts.add(domain);
    return { type: requestType };
  }
  const isBare = domain.kind === "name" && isUndeclared(checking, scope, domain);
  const word = isBare ? domain.name : undefined;
  const isPending = word === "pending" || (domain.kind === "apply" && domain.name.text === "pending");
  if (!isPending && word !== "int" && word !== "string") return undefined;
  checking.ghosts.add(domain);
  return isPending
    ? { type: intType, parts: partsOfInvocation(checking, scope, domain) }
    : { type: basicTypes.get(word!)! };
}

function partsOfInvocation(
  checking: TypeCheckerState,
  scope: NameScope,
  domain: Expression,
): ReadonlyMap<string, Type> {
  const instances = [...scope.objects.values()].map(({ instance }) => instance);
  const methodsOf = (ado: string) => checking.ados.get(ado)!.declaration.methods;
  const parts = new Map<string, Type>([
    ["by", intType],
    ["pushable", boolType],
  ]);
  if (instances[0] !== undefined) parts.set("object", { kind: "object", instance: instances[0] });
  if (domain.kind !== "apply") return parts;
  const [first, second] = domain.arguments;
  const wanted = first?.kind === "name" && second === undefined ? first.name : "";
  for (const instance of instances) {
    const method = methodsOf(instance.ado).find(({ name }) => name.text === wanted);
    if (method === undefined) continue;
    const { parameters } = instantiateMethodSignature(
      checking,
      checking.ados.get(instance.ado)!,
      instance,
      wanted,
    )!;
    parts.set("object", { kind: "object", instance });
    for (const [i, { name }] of method.parameters.entries()) parts.set(name.text, parameters[i]!);
    return parts;
  }
  const known = instances.flatMap(({ ado }) => methodsOf(ado).map(({ name }) => name.text));
  checking.error(
    domain.span,
    "`pending` takes the name of a method",
    `there are ${[...new Set(known)].join(", ")}`,
  );
  return parts;
}
