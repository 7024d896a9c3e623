/** The entry point of the type checker: checks every declaration of a program. */

import type {
  AdoDeclaration,
  DappDeclaration,
  Expression,
  FieldInitializer,
  IdentifierWithSpan,
  Procedure,
  Program,
  RecordDeclaration,
  TypeExpression,
  VariableDeclaration,
} from "../syntax/ast.ts";
import { errorAt, type LanguageError, sortErrors } from "../syntax/errors.ts";
import {
  builtInFunctionNames,
  builtInOperations,
  collectDeclarations,
  type DeclarationsByName,
} from "../syntax/names.ts";
import { statementsIn } from "../syntax/visit.ts";
import { typeCheckInvariant, typeCheckProcedureBody } from "./check-body.ts";
import { checkProcedureInlining } from "./check-expansion.ts";
import { typeCheckTheorem } from "./check-theorem.ts";
import { basicTypes, TypeCheckerState } from "./checker-state.ts";
import { sortConstantsTopologically } from "./constants.ts";
import { mayEvaluateToFail, namesThatMayFail } from "./failing.ts";
import { expectExpressionType, inferType } from "./infer.ts";
import { harmfulTypeMismatches } from "./late-mismatches.ts";
import { pushResultTypesOf } from "./push-answers.ts";
import { constantScope, type NameScope } from "./scope.ts";
import type { CallSignature, TypedAdo, TypedDapp, TypedObjectParameter, TypedProgram } from "./typed.ts";
import type { AdoInstantiation, Type } from "./types.ts";

export interface TypeCheckResult {
  /** To be compiled only if there are no errors. */
  readonly typed: TypedProgram;
  /** Every error of names and types, in the order of the text. */
  readonly errors: readonly LanguageError[];
}

/** Resolves the names of `program`, infers its types, and checks its theorems. `client` is the type to give to client numbers. */
export function typeCheckProgram(program: Program, client?: Type): TypeCheckResult {
  const { names: declared, errors } = collectDeclarations(program);
  const { ordered, circular } = sortConstantsTopologically(declared.constants);
  const names = { ...declared, constants: ordered };
  const checking = new TypeCheckerState(program, names, client);
  for (const { name } of circular)
    checking.error(name.span, `\`${name.text}\` depends on itself`, "give it a value that does not use it");
  for (const record of names.records.values())
    checking.records.set(record.name.text, checkRecord(checking, record));
  for (const { name } of names.records.values()) reportRecursiveRecord(checking, name);
  for (const constant of names.constants.values()) inferType(checking, constantScope, constant.value);
  for (const ado of names.ados.values()) checking.ados.set(ado.name.text, checkAdo(checking, ado));
  const dapps = new Map([...names.dapps].map(([name, dapp]) => [name, checkDapp(checking, dapp)] as const));
  const specifications = new Map(
    [...names.theorems.values()].flatMap((theorem) => {
      const specification = typeCheckTheorem(checking, theorem, dapps);
      return specification === undefined ? [] : [[theorem, specification] as const];
    }),
  );
  const { ados, records, subjects, types, ghosts, unifier, uses, pushes, mismatches } = checking;
  const typed: TypedProgram = {
    program,
    names,
    unifier,
    types,
    ghosts,
    records,
    ados,
    dapps,
    subjects,
    specifications,
    uses,
    pushes,
    mismatches,
    warnings: [],
  };
  const harmful = harmfulTypeMismatches(typed);
  const wrong = [...errors, ...checking.errors, ...[...harmful].map(({ warning }) => warning)];
  const doubtful = mismatches.filter((one) => !harmful.has(one)).map(({ warning }) => warning);
  // A hidden type may be the cause of the errors, so it is listed with them.
  const isRefused = wrong.length > 0 && client === undefined;
  (isRefused ? wrong : doubtful).push(...hiddenTypeErrors(program, names));
  return {
    typed: { ...typed, warnings: sortErrors([...checking.warnings, ...doubtful]) },
    errors: sortErrors(wrong),
  };
}

/** Records and enumerations that no annotation can name, because a built-in type has their name. */
function hiddenTypeErrors(program: Program, { records, enumerations }: DeclarationsByName): LanguageError[] {
  return [...records.values(), ...enumerations.values()]
    .filter(({ name }) => basicTypes.has(name.text))
    .map(({ name: { text, span } }) => {
      const message = `\`${text}\` is built in, and means the built-in type wherever a type is written`;
      return errorAt(program, span, message, "choose another name for the type");
    });
}

function checkRecord(checking: TypeCheckerState, record: RecordDeclaration): (readonly [string, Type])[] {
  reportDuplicates(
    checking,
    record.fields.map((field) => field.name),
    "fields",
  );
  return record.fields.map((field) => [field.name.text, checking.typeOf(field.type)] as const);
}

/** A record that contains itself outside of an option or a map has no value, and so no default. */
function reportRecursiveRecord(checking: TypeCheckerState, { text, span }: IdentifierWithSpan): void {
  const recordsIn = (type: Type): string[] =>
    type.kind === "tuple" ? type.elements.flatMap(recordsIn) : type.kind === "record" ? [type.name] : [];
  const partsOf = (record: string) => checking.records.get(record)!.flatMap(([, type]) => recordsIn(type));
  const parts = new Set(partsOf(text));
  for (const part of parts) for (const inner of partsOf(part)) parts.add(inner);
  if (parts.has(text))
    checking.error(span, `\`${text}\` contains itself`, `write \`option ${text}\` inside it`);
}

function checkAdo(checking: TypeCheckerState, ado: AdoDeclaration): TypedAdo {
  const parameters = ado.parameters.map((parameter) => parameter.text);
  reportDuplicates(checking, ado.parameters, "type parameters");
  reportDuplicates(
    checking,
    ado.fields.map((field) => field.name),
    "fields",
  );
  reportDuplicates(
    checking,
    ado.methods.map((method) => method.name),
    "methods",
  );
  const fields = new Map(
    ado.fields.map((field) => [field.name.text, checkVariable(checking, field, parameters)] as const),
  );
  const methods = new Map(
    ado.methods.map(
      (method) =>
        [
          method.name.text,
          signatureOf(checking, method, (type) => checking.typeOf(type, parameters)),
        ] as const,
    ),
  );
  for (const method of ado.methods) {
    if (builtInOperations.includes(method.name.text)) {
      const hint = "every object has `pull` and `push` already";
      checking.error(method.name.span, `a method cannot be called \`${method.name.text}\``, hint);
    }
    const scope: NameScope = { ...constantScope, place: "method", own: fields };
    typeCheckProcedureBody(checking, scope, method, methods.get(method.name.text)!);
  }
  checking.settle();
  const left = new Set<number>();
  for (const type of fields.values()) checking.unifier.variablesOf(type, left);
  return { declaration: ado, fields, methods, open: [...parameters, ...[...left].map((id) => `#${id}`)] };
}

/** The type of a field or of a client's variable, inferred from its annotation and its initial value. */
function checkVariable(
  checking: TypeCheckerState,
  variable: VariableDeclaration,
  parameters: readonly string[],
): Type {
  const type =
    variable.type === undefined ? checking.unifier.fresh() : checking.typeOf(variable.type, parameters);
  checkFirstValue(checking, variable.initial, type);
  return type;
}

function checkFirstValue(checking: TypeCheckerState, value: Expression, type: Type): void {
  if (value.kind !== "any") {
    expectExpressionType(checking, constantScope, value, type, "the first value");
    return;
  }
  checking.types.set(value, type);
  const known = checking.unifier.look(type);
  if (known.kind !== "bool" && known.kind !== "enumeration") {
    const hint = "give it a type of few values: bool or an enumeration";
    checking.error(value.span, "`any` must be a bool or a member of an enumeration", hint);
  }
}

/** Checks the initial values that an application gives to the fields of one object. */
function checkInitial(
  checking: TypeCheckerState,
  initial: readonly FieldInitializer[],
  { ado, substitution }: AdoInstantiation,
): void {
  reportDuplicates(
    checking,
    initial.map(({ name }) => name),
    "fields",
  );
  const { fields } = checking.ados.get(ado)!;
  for (const { name, value } of initial) {
    const type = fields.get(name.text);
    if (type === undefined)
      checking.unknown(
        name.span,
        "field",
        name.text,
        fields.keys(),
        `\`${ado}\` has ${[...fields.keys()].join(", ") || "none"}`,
      );
    else checkFirstValue(checking, value, checking.unifier.substitute(type, substitution));
  }
}

function signatureOf(
  checking: TypeCheckerState,
  procedure: Procedure,
  typeOf: (written: TypeExpression) => Type,
): CallSignature {
  return {
    parameters: procedure.parameters.map(({ type }) =>
      type === undefined ? checking.unifier.fresh() : typeOf(type),
    ),
    result: checking.unifier.fresh(),
  };
}

function checkDapp(checking: TypeCheckerState, dapp: DappDeclaration): TypedDapp {
  checking.caller = dapp;
  const objects = new Map<string, TypedObjectParameter>();
  for (const object of dapp.objects) {
    const instance = checking.instanceOf(object.type);
    if (instance === undefined) continue;
    const { initial = [] } = object;
    checkInitial(checking, initial, instance);
    if (object.kind === "object") objects.set(object.name.text, { instance, initial });
    else objects.set(object.stem.text, { instance, initial, count: object.count.text });
  }
  const own = [
    ...dapp.objects.map((o) => (o.kind === "object" ? o.name : o.stem)),
    ...dapp.variables.map((v) => v.name),
  ];
  reportDuplicates(checking, own, "objects or variables");
  reportDuplicates(
    checking,
    dapp.procedures.map((procedure) => procedure.name),
    "procedures",
  );
  const variables = new Map(
    dapp.variables.map((variable) => {
      if (variable.initial.kind === "any") {
        checking.error(
          variable.initial.span,
          "a client's variable begins in one way",
          "`any` is for `shared` fields",
        );
        return [variable.name.text, checking.unifier.fresh()] as const;
      }
      return [variable.name.text, checkVariable(checking, variable, [])] as const;
    }),
  );
  const constants = constantsOf(checking, dapp);
  // A procedure may be handed an object by another one.
  const typeOf = (written: TypeExpression): Type => {
    const isObject = written.kind === "named" && checking.ados.has(written.name.text);
    return isObject ? { kind: "object", instance: checking.instanceOf(written)! } : checking.typeOf(written);
  };
  const procedures = new Map(
    dapp.procedures.map((p) => [p.name.text, signatureOf(checking, p, typeOf)] as const),
  );
  const failing = namesThatMayFail(dapp);
  for (const procedure of dapp.procedures) {
    reportBuiltIn(checking, procedure.name);
    const scope: NameScope = {
      ...constantScope,
      place: "procedure",
      own: variables,
      objects,
      constants,
      procedures,
      mayFail: (expression: Expression) => mayEvaluateToFail(expression, procedure, dapp, failing),
    };
    typeCheckProcedureBody(checking, scope, procedure, procedures.get(procedure.name.text)!);
  }
  for (const invariant of dapp.invariants ?? [])
    typeCheckInvariant(
      checking,
      { ...constantScope, objects, constants, clientVariables: variables },
      invariant,
    );
  checkProcedureInlining(checking, dapp);
  for (const answer of pushResultTypesOf(checking, dapp)) checking.pushes.push(answer);
  checking.settle();
  const members = checking.members.splice(0);
  checking.reportMissing(members, () => undefined);
  return { declaration: dapp, objects, constants, variables, procedures, failing, members };
}

/** The open constants of an application: the sizes of its families, and undeclared capitalised names that bound a `for`. */
function constantsOf(checking: TypeCheckerState, dapp: DappDeclaration): Set<string> {
  const { constants, members } = checking.names;
  const found = new Set<string>();
  const add = (name: string) => {
    if (!constants.has(name) && !members.has(name)) found.add(name);
  };
  for (const object of dapp.objects) {
    if (object.kind === "family" && !/^[0-9]+$/.test(object.count.text)) add(object.count.text);
  }
  for (const statement of dapp.procedures.flatMap(({ body }) => statementsIn(body))) {
    if (statement.kind !== "for-range" || statement.to.kind !== "name" || statement.to.isOwn) continue;
    if (/^[A-Z][A-Z0-9_]*$/.test(statement.to.name)) add(statement.to.name);
  }
  return found;
}

function reportBuiltIn(checking: TypeCheckerState, name: IdentifierWithSpan): void {
  if (!(builtInFunctionNames as readonly string[]).includes(name.text)) return;
  checking.error(name.span, `\`${name.text}\` is built in`, "choose another name for the procedure");
}

function reportDuplicates(
  checking: TypeCheckerState,
  names: readonly IdentifierWithSpan[],
  what: string,
): void {
  const seen = new Map<string, IdentifierWithSpan>();
  for (const name of names) {
    const first = seen.get(name.text);
    if (first === undefined) seen.set(name.text, name);
    else {
      checking.error(
        name.span,
        `two ${what} are called \`${name.text}\``,
        `the first is in line ${first.span.line}`,
      );
    }
  }
}
