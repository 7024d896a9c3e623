/** Infers the types of calls to built-in functions, procedures and methods. */

import { didYouMean } from "../../../base/suggestion.ts";
import type { Expression, OperationCall, Span } from "../syntax/ast.ts";
import { builtInFunctionNames, builtInOperations } from "../syntax/names.ts";
import { countPhrase, type TypeCheckerState } from "./checker-state.ts";
import {
  otherLanguageFunctionHint,
  otherLanguageMemberHint,
  otherLanguageValueHint,
} from "./foreign-names.ts";
import { type InferSubexpression, type NameScope, resolveNameInScope } from "./scope.ts";
import type { CallSignature, TypedAdo } from "./typed.ts";
import { type AdoInstantiation, intType, nothingType, type Type, typeName } from "./types.ts";

/** `hash(k)`, `len(v)`, `the(x)`, or a procedure of the same application. */
export function inferFunctionCallType(
  checking: TypeCheckerState,
  scope: NameScope,
  apply: Expression & { kind: "apply" },
  inferPart: InferSubexpression,
): Type {
  const { text, span } = apply.name;
  const isBuiltIn = !apply.isOwn && (builtInFunctionNames as readonly string[]).includes(text);
  const signature = scope.place === "procedure" && !isBuiltIn ? scope.procedures.get(text) : undefined;
  const given = apply.arguments.map((argument, i) =>
    inferPart(argument, signature?.parameters[i]?.kind === "object" ? "object" : "value"),
  );
  if (isBuiltIn) return inferBuiltIn(checking, apply, given);
  if (signature !== undefined) {
    typeCheckArguments(checking, span, text, apply.arguments, given, signature);
    return signature.result;
  }
  if (scope.place === "method") {
    const hint =
      "a method is a function of the object's state and its arguments; only hash, len and the are there";
    const meant = otherLanguageFunctionHint(text) ?? didYouMean(text, builtInFunctionNames);
    checking.error(span, `a method cannot call \`${text}\``, meant ?? hint);
  } else {
    const known = [...builtInFunctionNames, ...(scope.place === "procedure" ? scope.procedures.keys() : [])];
    checking.unknown(
      span,
      "function or procedure",
      text,
      known,
      otherLanguageFunctionHint(text) ?? "operations are called on an object: `o.m(…)!`",
    );
  }
  return checking.unifier.fresh();
}

function inferBuiltIn(
  checking: TypeCheckerState,
  apply: Expression & { kind: "apply" },
  given: Type[],
): Type {
  const { text, span } = apply.name;
  if (given.length !== 1) {
    checking.error(span, `\`${text}\` takes 1 argument, not ${given.length}`);
    return text === "the" ? checking.unifier.fresh() : intType;
  }
  const [argument] = given;
  if (text === "len") {
    checking.postpone((isLast) => settleLength(checking, apply, argument!) || isLast);
    return intType;
  }
  if (text === "hash") return intType;
  const value = checking.unifier.fresh();
  checking.expect(
    apply.arguments[0]!.span,
    argument!,
    { kind: "option", of: value },
    "what `the` is applied to",
  );
  return value;
}

function settleLength(
  checking: TypeCheckerState,
  apply: Expression & { kind: "apply" },
  argument: Type,
): boolean {
  const known = checking.unifier.look(argument);
  if (known.kind === "variable") return false;
  if (known.kind !== "string" && known.kind !== "map") {
    const name = typeName(checking.unifier, known);
    checking.error(apply.arguments[0]!.span, `${name} has no length`, "strings and `[T]` have");
  }
  return true;
}

/** `o.m(args)` in any form, `o.pull()`, `o.push()`. */
export function inferOperationCallType(
  checking: TypeCheckerState,
  scope: NameScope,
  call: OperationCall,
  inferPart: InferSubexpression,
): Type {
  const given = call.arguments.map((argument) => inferPart(argument));
  if (reportPart(checking, scope, call)) return checking.unifier.fresh();
  if (scope.place !== "procedure") {
    const hint =
      scope.place === "method"
        ? "a method is a function of the object's own state and its arguments; a DApp calls objects"
        : "a predicate looks at fields: `lk.owner`";
    checking.error(call.span, "objects are called from procedures only", hint);
    return checking.unifier.fresh();
  }
  const type = checking.unifier.look(inferPart(call.object, "object"));
  if (type.kind !== "object") {
    const isUnknown =
      call.object.kind === "name" && resolveNameInScope(checking, scope, call.object) === undefined;
    if (!isUnknown) {
      const name = type.kind === "variable" ? "something else" : typeName(checking.unifier, type);
      const isParameter = type.kind === "variable" && call.object.kind === "name";
      const hint = isParameter
        ? `a parameter that is an object says of what kind: \`${call.object.name} : Counter\``
        : "objects stand in the head of a DApp; go through several with `for`";
      checking.error(call.object.span, `only objects have operations, and this is ${name}`, hint);
    }
    return checking.unifier.fresh();
  }
  const ado = checking.ados.get(type.instance.ado)!;
  if (builtInOperations.includes(call.operation.text)) {
    return inferBuiltInOperation(checking, call, ado, type.instance);
  }
  const signature = instantiateMethodSignature(checking, ado, type.instance, call.operation.text);
  if (signature === undefined) {
    const known = [...ado.methods.keys(), ...builtInOperations];
    checking.unknown(call.operation.span, `method of ${type.instance.ado}`, call.operation.text, known);
    return checking.unifier.fresh();
  }
  typeCheckArguments(checking, call.operation.span, call.operation.text, call.arguments, given, signature);
  return signature.result;
}

/** Reports `xs.append(x)` and the like of a value, and calls of what other languages have. */
function reportPart(
  checking: TypeCheckerState,
  scope: NameScope,
  { object, operation, span }: OperationCall,
): boolean {
  if (object.kind === "name" && !object.isOwn && resolveNameInScope(checking, scope, object) === undefined) {
    const foreign = otherLanguageValueHint(object.name);
    if (foreign !== undefined) checking.error(object.span, `there is no \`${object.name}\``, foreign);
    return foreign !== undefined;
  }
  const hint = otherLanguageMemberHint(operation.text);
  const place = object.kind === "name" ? resolveNameInScope(checking, scope, object)?.type : undefined;
  const known = place && checking.unifier.look(place);
  if (hint === undefined || known === undefined || (known.kind !== "map" && known.kind !== "string"))
    return false;
  checking.error(span, `${typeName(checking.unifier, known)} has no operations`, hint);
  return true;
}

/** The method as `instance` has it; the variables that only the method knows are new each time. */
export function instantiateMethodSignature(
  checking: TypeCheckerState,
  ado: TypedAdo,
  instance: AdoInstantiation,
  name: string,
): CallSignature | undefined {
  const signature = ado.methods.get(name);
  return signature && checking.freshen(signature, instance.substitution, new Set());
}

function inferBuiltInOperation(
  checking: TypeCheckerState,
  call: OperationCall,
  ado: TypedAdo,
  instance: AdoInstantiation,
): Type {
  const { text, span } = call.operation;
  if (call.arguments.length > 0) checking.error(span, `\`${text}\` takes no arguments`);
  if (call.form !== "") {
    const hint = `\`${call.form}\` is for methods; repeat it yourself: \`while (o.${text}() == FAIL) {}\``;
    checking.error(span, `\`${text}\` has no form \`${call.form}\``, hint);
  }
  if (text === "pull") return { kind: "state", instance };
  return answerOf(checking, ado, instance);
}

/**
 * The type of a push, which returns the result of the last committed method. If the methods have different result types,
 * it is inferred from its use.
 */
function answerOf(checking: TypeCheckerState, ado: TypedAdo, instance: AdoInstantiation): Type {
  const names = new Map<string, Type>();
  for (const method of ado.methods.keys()) {
    const { result } = instantiateMethodSignature(checking, ado, instance, method)!;
    if (checking.unifier.look(result).kind !== "nothing")
      names.set(typeName(checking.unifier, result), result);
  }
  if (names.size === 0) return nothingType;
  return names.size === 1 ? [...names.values()][0]! : checking.unifier.fresh();
}

/** Reports unless `given` fits the parameters of `signature`. */
export function typeCheckArguments(
  checking: TypeCheckerState,
  at: Span,
  name: string,
  written: readonly { readonly span: Span }[],
  given: readonly Type[],
  signature: CallSignature,
): void {
  const { parameters } = signature;
  if (parameters.length !== given.length) {
    checking.error(
      at,
      `\`${name}\` takes ${countPhrase(parameters.length, "argument")}, not ${given.length}`,
      parameters.length < given.length
        ? "leave out what it does not take"
        : "give a value for each parameter",
    );
    return;
  }
  parameters.forEach((parameter, i) => {
    const hint = `the body of \`${name}\` tells the type, or another call of it`;
    checking.expect(written[i]!.span, given[i]!, parameter, `argument ${i + 1} of \`${name}\``, hint);
  });
}
