/** The typed program that the type checker hands to the compiler. */

import type {
  AdoDeclaration,
  DappDeclaration,
  Expression,
  FieldInitializer,
  Program,
  Span,
  Theorem,
} from "../syntax/ast.ts";
import type { LanguageError } from "../syntax/errors.ts";
import type { DeclarationsByName } from "../syntax/names.ts";
import type { AdoInstantiation, Type, Unifier } from "./types.ts";

/** A program whose names are resolved and whose expressions have types. `flow.ts` compiles it. */
export interface TypedProgram {
  readonly program: Program;
  readonly names: DeclarationsByName;
  readonly unifier: Unifier;
  readonly types: ReadonlyMap<Expression, Type>;
  /** The expressions of invariants that name something which only a proof keeps track of; see `ghosts.ts`. */
  readonly ghosts: ReadonlySet<Expression>;
  /** The fields of each record, in the order of their declaration. */
  readonly records: ReadonlyMap<string, readonly (readonly [string, Type])[]>;
  readonly ados: ReadonlyMap<string, TypedAdo>;
  readonly dapps: ReadonlyMap<string, TypedDapp>;
  /** For each theorem whose clients call an ADO directly, that ADO with the types that the theorem's calls give to it. */
  readonly subjects: ReadonlyMap<Theorem, AdoInstantiation>;
  /** For each `implements` theorem, its specification with the types that the application gives to it. */
  readonly specifications: ReadonlyMap<Theorem, AdoInstantiation>;
  readonly uses: readonly TypeVariableUse[];
  readonly pushes: readonly PushResultTypes[];
  readonly mismatches: readonly LateTypeMismatch[];
  /** In the order of the text. */
  readonly warnings: readonly Warning[];
}

/** A likely mistake in a program that still has a meaning. */
export interface Warning extends LanguageError {
  /** The only theorem that it concerns, if it is written in one. */
  readonly theorem?: string;
}

/** A field, element or entry whose type became known only after a body had used it as another type. */
export interface LateTypeMismatch {
  readonly found: Type;
  readonly wanted: Type;
  readonly span: Span;
  readonly warning: Warning;
}

/**
 * A push answers with the result of a method that it commits. This pairs the type at which the program uses that answer (`taken`)
 * with the result type of one invocation that the push may commit (`invoked`).
 */
export interface PushResultTypes {
  readonly taken: Type;
  readonly invoked: Type;
}

/** One instantiation of the type variable `id`, which a signature or a field leaves open, by a call or an object. */
export interface TypeVariableUse {
  readonly id: number;
  readonly type: Type;
  readonly caller: DappDeclaration | Theorem | undefined;
}

/** The program with only those {@link TypeVariableUse}s that `theorem` and its application make. */
export function restrictTypeUsesToTheorem(typed: TypedProgram, theorem: Theorem): TypedProgram {
  const dapp = typed.names.dapps.get(theorem.claim.subject.text);
  return { ...typed, uses: typed.uses.filter(({ caller }) => caller === theorem || caller === dapp) };
}

export interface TypedAdo {
  readonly declaration: AdoDeclaration;
  readonly fields: ReadonlyMap<string, Type>;
  readonly methods: ReadonlyMap<string, CallSignature>;
  /** The types that each use of the ADO must supply: its type parameters, and the open type variables of its fields, as `#id`. */
  readonly open: readonly string[];
}

export interface TypedDapp {
  readonly declaration: DappDeclaration;
  readonly objects: ReadonlyMap<string, TypedObjectParameter>;
  /** Constants that every theorem about the application gives: counts of families, and bounds of `for` that are
   *  declared nowhere. */
  readonly constants: ReadonlySet<string>;
  readonly variables: ReadonlyMap<string, Type>;
  readonly procedures: ReadonlyMap<string, CallSignature>;
  /** The places that may hold FAIL, spelt `procedure.local`, `this.variable`, or `procedure` for its result. */
  readonly failing: ReadonlySet<string>;
  /** The single members of families that its procedures name. */
  readonly members: readonly ObjectFamilyMember[];
}

/** A member of a family that is named by its number, such as `rm_2`. It exists only in theorems that make the family that large. */
export interface ObjectFamilyMember {
  readonly name: string;
  readonly stem: string;
  /** A number, or the name of a constant. */
  readonly count: string;
  readonly number: number;
  readonly span: Span;
}

/** An object or a family of objects that an application takes. Only a family has a `count`: a number, or the name of a constant. */
export interface TypedObjectParameter {
  readonly instance: AdoInstantiation;
  /** Initial values of some fields, which override the ADO's. */
  readonly initial: readonly FieldInitializer[];
  readonly count?: string;
}

export interface CallSignature {
  readonly parameters: readonly Type[];
  readonly result: Type;
}

/** Whether a procedure has an object as a parameter. Only other procedures can call it then, and no workload. */
export const hasObjectParameter = ({ parameters }: CallSignature): boolean =>
  parameters.some(({ kind }) => kind === "object");

/**
 * The object or family that `name` refers to, as in `lk`, `rm_1` or `rm_n`. A number above the count is reported later, once the
 * count is known.
 */
export function resolveObjectName(
  objects: ReadonlyMap<string, TypedObjectParameter>,
  name: string,
): { object: TypedObjectParameter; stem: string; index?: string } | undefined {
  const single = objects.get(name);
  if (single !== undefined && single.count === undefined) return { object: single, stem: name };
  const cut = name.lastIndexOf("_");
  const family = objects.get(name.slice(0, Math.max(0, cut)));
  const index = name.slice(cut + 1);
  if (family?.count === undefined) return undefined;
  if (index !== family.count && !/^[1-9][0-9]*$/.test(index)) return undefined;
  return { object: family, stem: name.slice(0, cut), index };
}
