/** Defines scopes and resolves names in them. */

import type { Expression } from "../syntax/ast.ts";
import type { TypeCheckerState } from "./checker-state.ts";
import { type CallSignature, resolveObjectName, type TypedObjectParameter } from "./typed.ts";
import { intType, type Type } from "./types.ts";

/** The names in scope within a body, a predicate or a constant. */
export interface NameScope {
  readonly place: "method" | "procedure" | "predicate" | "constant" | "workload";
  /** Parameters, locals and quantified variables. */
  readonly locals: ReadonlyMap<string, Type>;
  /** The fields of the object or the variables of the client: `this.x`. */
  readonly own: ReadonlyMap<string, Type>;
  readonly objects: ReadonlyMap<string, TypedObjectParameter>;
  /** Constants that the application leaves to its theorems. */
  readonly constants: ReadonlySet<string>;
  readonly procedures: ReadonlyMap<string, CallSignature>;
  /** In a predicate: the names that stand for clients, and what each client has. */
  readonly clients: ReadonlySet<string>;
  readonly clientVariables: ReadonlyMap<string, Type>;
  /** Set in an invariant, which may read more than the predicate of a theorem. */
  readonly invariant?: {
    /** The type of the procedure's result, if the invariant stands in one. */
    readonly result?: Type;
    /** The names that stand for pending invocations, and the parts of each. */
    readonly invocations: ReadonlyMap<string, ReadonlyMap<string, Type>>;
  };
  /** Whether the expression may be FAIL. */
  readonly mayFail: (expression: Expression) => boolean;
}

/** Whether a position also allows FAIL or an object, besides ordinary values. */
export type AllowedOperandKind = "value" | "fail" | "object";

/** Infers the type of a subexpression, in the scope of the expression that contains it. */
export type InferSubexpression = (part: Expression, allowed?: AllowedOperandKind) => Type;

/** The scope of a constant: members of enumerations and other constants only. */
export const constantScope: NameScope = {
  place: "constant",
  locals: new Map(),
  own: new Map(),
  objects: new Map(),
  constants: new Set(),
  procedures: new Map(),
  clients: new Set(),
  clientVariables: new Map(),
  mayFail: () => false,
};

/** The meaning of a name. Locals hide the names of the object or client, and those hide members and constants. */
export type NameResolution =
  | { readonly kind: "local" | "own" | "constant" | "member"; readonly type: Type }
  | { readonly kind: "object"; readonly type: Type };

export function resolveNameInScope(
  checking: TypeCheckerState,
  scope: NameScope,
  name: Expression & { kind: "name" },
): NameResolution | undefined {
  const local = name.isOwn ? undefined : scope.locals.get(name.name);
  if (local !== undefined) return { kind: "local", type: local };
  const own = scope.own.get(name.name);
  if (own !== undefined) return { kind: "own", type: own };
  const object = resolveObjectName(scope.objects, name.name);
  if (object !== undefined)
    return { kind: "object", type: { kind: "object", instance: object.object.instance } };
  if (name.isOwn) return undefined;
  const enumeration = checking.names.members.get(name.name);
  if (enumeration !== undefined) {
    return { kind: "member", type: { kind: "enumeration", name: enumeration.name.text } };
  }
  if (scope.constants.has(name.name)) return { kind: "constant", type: intType };
  const constant = checking.names.constants.get(name.name);
  if (constant === undefined) return undefined;
  return { kind: "constant", type: checking.types.get(constant.value) ?? checking.unifier.fresh() };
}

/** Every word that could stand where a name stands. */
export function namesInScope(checking: TypeCheckerState, scope: NameScope, isOwn: boolean): string[] {
  const own = [...scope.own.keys(), ...objectNames(scope)];
  if (isOwn) return own;
  const shared = [...checking.names.members.keys(), ...checking.names.constants.keys(), ...scope.constants];
  return [...scope.locals.keys(), ...own, ...shared];
}

function objectNames(scope: NameScope): string[] {
  return [...scope.objects].flatMap(([name, object]) =>
    object.count === undefined ? [name] : [`${name}_1`, `${name}_${object.count}`],
  );
}
