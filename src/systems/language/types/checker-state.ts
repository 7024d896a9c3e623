/** The type checker's shared state: inferred types, deferred constraints and errors. */

import { didYouMean } from "../../../base/suggestion.ts";
import type { Expression, Program, Span, Theorem, TypeExpression } from "../syntax/ast.ts";
import { errorAt, type LanguageError } from "../syntax/errors.ts";
import type { DeclarationsByName } from "../syntax/names.ts";
import type {
  CallSignature,
  LateTypeMismatch,
  ObjectFamilyMember,
  PushResultTypes,
  TypedAdo,
  TypeVariableUse,
  Warning,
} from "./typed.ts";
import {
  type AdoInstantiation,
  boolType,
  intType,
  stringType,
  type Type,
  typeName,
  Unifier,
} from "./types.ts";

/** Whether what it asks is known, so that what follows has been done. When asked for the last time it must do without. */
export type DeferredTypeCheck = (isLast: boolean) => boolean;

const ONE_TYPE = "a name has one type throughout";

/** One run of the checker: what it has found out so far, and what is wrong. */
export class TypeCheckerState {
  readonly program: Program;
  readonly names: DeclarationsByName;
  readonly unifier = new Unifier();
  readonly types = new Map<Expression, Type>();
  readonly ghosts = new Set<Expression>();
  readonly ados = new Map<string, TypedAdo>();
  /** The fields of each record, in the order of their declaration. */
  readonly records = new Map<string, readonly (readonly [string, Type])[]>();
  readonly subjects = new Map<Theorem, AdoInstantiation>();
  readonly uses: TypeVariableUse[] = [];
  readonly pushes: PushResultTypes[] = [];
  /** The declaration whose calls are being checked. */
  caller: TypeVariableUse["caller"];
  readonly errors: LanguageError[] = [];
  readonly warnings: Warning[] = [];
  readonly mismatches: LateTypeMismatch[] = [];
  /** The members of families named since they were last taken out. */
  readonly members: ObjectFamilyMember[] = [];
  /** The type of the numbers of clients. */
  readonly client: Type;
  readonly #postponed: DeferredTypeCheck[] = [];

  /** `client` is a type of its own where it is asked whether clients are numbers to the program, or no more than names. */
  constructor(program: Program, names: DeclarationsByName, client: Type = intType) {
    this.program = program;
    this.names = names;
    this.client = client;
  }

  error(at: Span, message: string, hint?: string): void {
    this.errors.push(errorAt(this.program, at, message, hint));
  }

  warn(at: Span, message: string, hint: string): void {
    this.warnings.push(this.#warningAt(at, message, hint));
  }

  #warningAt(at: Span, message: string, hint: string): Warning {
    const { caller } = this;
    const warning = errorAt(this.program, at, message, hint);
    return caller?.kind === "theorem" ? { ...warning, theorem: caller.name.text } : warning;
  }

  /** Reports that nothing is called `name`. */
  unknown(at: Span, what: string, name: string, candidates: Iterable<string>, otherwise?: string): void {
    this.error(at, `there is no ${what} called \`${name}\``, didYouMean(name, candidates) ?? otherwise);
  }

  /** Reports the members that their families do not have; `countOf` knows the constants, as far as they are numbers. */
  reportMissing(
    members: readonly ObjectFamilyMember[],
    countOf: (constant: string) => number | undefined,
  ): void {
    for (const { name, stem, count, number, span } of members) {
      const isNumber = /^[0-9]+$/.test(count);
      const last = isNumber ? Number(count) : countOf(count);
      if (last === undefined || number <= last) continue;
      const where = isNumber ? "" : ` where ${count} = ${last}`;
      const known = last === 1 ? `the only one is ${stem}_1` : `the last one is ${stem}_${last}`;
      this.error(span, `there is no \`${name}\`${where}`, last === 0 ? "the family is empty" : known);
    }
  }

  /** Reports unless `found` can be `wanted`; `of` says what has the type. */
  expect(at: Span, found: Type, wanted: Type, of: string, hint = ONE_TYPE): void {
    const message = this.#unify(found, wanted, of);
    if (message !== undefined) this.error(at, message, hint);
  }

  /** Like `expect`, for a part whose whole may have got its type after the use. `harmfulTypeMismatches` judges a mismatch. */
  expectPart(at: Span, found: Type, wanted: Type, of: string): void {
    const message = this.#unify(found, wanted, of);
    if (message !== undefined)
      this.mismatches.push({ found, wanted, span: at, warning: this.#warningAt(at, message, ONE_TYPE) });
  }

  /** Makes the types the same, or says how they differ. */
  #unify(found: Type, wanted: Type, of: string): string | undefined {
    const [isName, wasName] = [typeName(this.unifier, found), typeName(this.unifier, wanted)];
    if (this.unifier.unify(found, wanted)) return undefined;
    return isName === wasName
      ? `${of} is ${isName} with keys or parameters of another type`
      : `${of} is ${isName}, not ${wasName}`;
  }

  /** Asks `question` now, and again whenever more may be known, until it is settled. */
  postpone(question: DeferredTypeCheck): void {
    if (!question(false)) this.#postponed.push(question);
  }

  /** Settles all questions; those that nothing more is learnt about, as they see fit. */
  settle(): void {
    for (let isLast = false; this.#postponed.length > 0;) {
      const waiting = this.#postponed.splice(0);
      const left = waiting.filter((question) => !question(isLast));
      this.#postponed.push(...(isLast ? [] : left));
      isLast = left.length === waiting.length;
    }
  }

  /** The type that `written` names. `parameters` are the type parameters in scope. */
  typeOf(written: TypeExpression, parameters: readonly string[] = []): Type {
    switch (written.kind) {
      case "option":
        return { kind: "option", of: this.typeOf(written.of, parameters) };
      case "product":
        return { kind: "tuple", elements: written.elements.map((e) => this.typeOf(e, parameters)) };
      case "map":
        return { kind: "map", key: this.unifier.fresh(), value: this.typeOf(written.of, parameters) };
      case "named":
        return this.#namedType(written, parameters);
    }
  }

  #namedType(written: TypeExpression & { kind: "named" }, parameters: readonly string[]): Type {
    const { text, span } = written.name;
    if (written.parameters.length > 0) {
      const hint = this.names.ados.has(text)
        ? "objects are not values: they stand in the head of a DApp"
        : undefined;
      this.error(span, `\`${text}\` takes no type parameters here`, hint);
    }
    if (parameters.includes(text)) return { kind: "parameter", name: text };
    const basic = basicTypes.get(text);
    // A value that is declared as a number may be a client's.
    if (basic !== undefined)
      return basic === intType && this.client !== intType ? this.unifier.fresh() : basic;
    if (this.names.records.has(text)) return { kind: "record", name: text };
    if (this.names.enumerations.has(text)) return { kind: "enumeration", name: text };
    if (this.names.ados.has(text)) {
      this.error(span, `\`${text}\` is an object, not a value`, "objects stand in the head of a DApp");
    } else {
      const known = [...basicTypes.keys(), ...this.names.records.keys(), ...this.names.enumerations.keys()];
      const hint = "types are int, N, bool, string, option T, T * T, [T], records and enumerations";
      this.unknown(span, "type", text, [...known, ...parameters], hint);
    }
    return this.unifier.fresh();
  }

  /** A use of the ADO that `written` names, with its type parameters filled in. */
  instanceOf(written: TypeExpression): AdoInstantiation | undefined {
    if (written.kind !== "named" || !this.ados.has(written.name.text)) {
      if (written.kind === "named") {
        this.unknown(
          written.span,
          "ADO",
          written.name.text,
          this.ados.keys(),
          "declare it: `ADO Name { … }`",
        );
      } else this.error(written.span, "an application runs over objects", "name an ADO: `lk: DLock`");
      return undefined;
    }
    const ado = this.ados.get(written.name.text)!;
    const { parameters } = ado.declaration;
    if (parameters.length !== written.parameters.length) {
      const wants = parameters.length === 0 ? "no type parameters" : parameters.map((p) => p.text).join(", ");
      this.error(
        written.span,
        `\`${written.name.text}\` has ${countPhrase(parameters.length, "type parameter")}, not ${written.parameters.length}`,
        `it takes ${wants}`,
      );
    }
    return this.instantiate(
      ado,
      written.parameters.map((parameter) => this.typeOf(parameter)),
    );
  }

  /** A use of `ado`; type arguments that are not given are found out later. */
  instantiate(ado: TypedAdo, typeArguments: readonly Type[] = []): AdoInstantiation {
    const anew = (name: string) =>
      name.startsWith("#") ? this.#copyOf(Number(name.slice(1))) : this.unifier.fresh();
    const substitution = new Map(ado.open.map((name, i) => [name, typeArguments[i] ?? anew(name)] as const));
    return { ado: ado.declaration.name.text, substitution };
  }

  /** A new variable that stands for variable `id` in one use. */
  #copyOf(id: number): Type {
    const type = this.unifier.fresh();
    this.uses.push({ id, type, caller: this.caller });
    return type;
  }

  /** `signature` as one call of it sees it: variables that are nobody else's are made anew. */
  freshen(
    signature: CallSignature,
    substitution: ReadonlyMap<string, Type>,
    shared: ReadonlySet<number>,
  ): CallSignature {
    const all = new Map(substitution);
    for (const type of [...signature.parameters, signature.result]) {
      for (const id of this.unifier.variablesOf(type)) {
        if (!shared.has(id) && !all.has(`#${id}`)) all.set(`#${id}`, this.#copyOf(id));
      }
    }
    return {
      parameters: signature.parameters.map((type) => this.unifier.substitute(type, all)),
      result: this.unifier.substitute(signature.result, all),
    };
  }
}

/** The types that every program has. */
export const basicTypes: ReadonlyMap<string, Type> = new Map<string, Type>([
  ["int", intType],
  ["N", intType],
  ["bool", boolType],
  ["string", stringType],
]);

/** `1 argument`, `2 arguments`, `no argument`. */
export function countPhrase(count: number, what: string): string {
  return `${count === 0 ? "no" : count} ${what}${count === 1 || count === 0 ? "" : "s"}`;
}
