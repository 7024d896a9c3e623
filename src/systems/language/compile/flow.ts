/** Compiles the applications and ADOs of a typed program to control-flow graphs. */

import { cartesianProduct } from "../../../base/cartesian-product.ts";
import type {
  AdoDeclaration,
  BoundOrConstantSetting,
  DappDeclaration,
  Expression,
  FieldInitializer,
  Procedure,
  VariableDeclaration,
} from "../syntax/ast.ts";
import type { ProgramSource } from "../syntax/errors.ts";
import { expressionsIn } from "../syntax/visit.ts";
import { isBoundName } from "../types/check-theorem.ts";
import { type ConstantDefinition, constantsIn, transitiveConstantsOf } from "../types/constants.ts";
import { hasObjectParameter, type TypedDapp, type TypedProgram } from "../types/typed.ts";
import type { AdoInstantiation } from "../types/types.ts";
import { emitCall } from "./calling-forms.ts";
import type { ControlFlowGraph } from "./control-flow-graph.ts";
import { evaluateTerm } from "./evaluate.ts";
import { lowerProcedureBody } from "./lower-body.ts";
import { lowerExpression } from "./lower-expression.ts";
import { type BodyCompilationContext, EFFECT_VARIABLE_NAME, LoweringContext } from "./lowering.ts";
import { unitValue, type Value } from "./values.ts";

/** An application ready to run: its objects, its clients' variables, and its procedures as control-flow graphs. */
export interface CompiledApplication {
  readonly name: string;
  /** The source text that the spans of its code refer to. */
  readonly source: ProgramSource;
  readonly objects: readonly CompiledAdoObject[];
  readonly variables: readonly { readonly name: string; readonly initial: Value }[];
  readonly procedures: ReadonlyMap<string, ControlFlowGraph>;
}

/** One object by name; the members of a family share `type`. */
export interface CompiledAdoObject {
  readonly name: string;
  readonly type: CompiledAdo;
}

export interface CompiledAdo {
  readonly name: string;
  /** The source text that the spans of its methods refer to. */
  readonly source: ProgramSource;
  readonly fields: readonly string[];
  /** The states in which the object may begin: one, unless a field begins as `any`. */
  readonly initialStates: readonly (readonly Value[])[];
  readonly methods: ReadonlyMap<string, ControlFlowGraph>;
}

/** The procedures of the application `name`, with its constants given. `typed` must be free of errors.
 *  @throws Error if a constant has no value, or a family no members. */
export function compileProcedures(
  typed: TypedProgram,
  name: string,
  constants: ReadonlyMap<string, Value> = new Map(),
  { isForProof = false } = {},
): CompiledApplication {
  const dapp = typed.dapps.get(name);
  if (dapp === undefined) throw new Error(`there is no DApp called ${name}`);
  const usual = dappCompilationContext(typed, dapp, allConstants(typed, constants));
  const owner = isForProof ? { ...usual, isForProof, owned: [...usual.owned, EFFECT_VARIABLE_NAME] } : usual;
  const variables = dapp.declaration.variables.map((variable) => ({
    name: variable.name.text,
    initial: constantValue(owner, variable.initial),
  }));
  if (owner.requestSlot !== undefined) variables.push({ name: "#requests", initial: 0 });
  if (isForProof) variables.push({ name: EFFECT_VARIABLE_NAME, initial: false });
  // A procedure that takes objects is only inlined into its callers, and gets no code of its own.
  const called = dapp.declaration.procedures.filter(
    ({ name }) => !hasObjectParameter(dapp.procedures.get(name.text)!),
  );
  const procedures = called.map((procedure) => [procedure.name.text, compileBody(owner, procedure)] as const);
  return {
    name,
    source: typed.program,
    objects: objectsOf(typed, dapp.declaration, dapp, owner),
    variables,
    procedures: new Map(procedures),
  };
}

/** Compiles an ADO as an application, for a theorem about the object itself. Each method gets a procedure that calls it at most once. */
export function compileAdoAsApplication(
  typed: TypedProgram,
  instance: AdoInstantiation,
  constants: ReadonlyMap<string, Value> = new Map(),
): CompiledApplication {
  const name = instance.ado;
  const { declaration } = typed.ados.get(name)!;
  const all = allConstants(typed, constants);
  const asksRequest = declaration.methods.some((method) => readsRequest(method));
  const owned = asksRequest ? ["#requests"] : [];
  const owner: BodyCompilationContext = {
    ...constantsOnlyContext(typed, all),
    owned,
    ...(asksRequest ? { requestSlot: 0 } : {}),
  };
  const procedures = declaration.methods.map(
    (method) => [method.name.text, compileWrapper(owner, method)] as const,
  );
  return {
    name,
    source: typed.program,
    objects: [{ name, type: compileAdo(typed, instance, all) }],
    variables: owned.map((variable) => ({ name: variable, initial: 0 })),
    procedures: new Map(procedures),
  };
}

/**
 * Compiles one use of an ADO: its first states, in which `initial` may set some fields, and its methods. An object knows
 * only the constants that the program declares.
 */
export function compileAdo(
  typed: TypedProgram,
  instance: AdoInstantiation,
  constants: ReadonlyMap<string, Value>,
  initial: readonly FieldInitializer[] = [],
): CompiledAdo {
  const { declaration, fields } = typed.ados.get(instance.ado)!;
  const declared = [...constants].filter(([name]) => typed.names.constants.has(name));
  const plain = constantsOnlyContext(typed, new Map(declared));
  const owner: BodyCompilationContext = {
    ...plain,
    place: "method",
    substitution: instance.substitution,
    owned: [...fields.keys()],
  };
  return {
    name: instance.ado,
    source: typed.program,
    fields: owner.owned,
    initialStates: initialStatesOf(declaration, (field) => {
      const own = initial.find(({ name }) => name.text === field.name.text);
      return own === undefined ? initialValuesOf(owner, field.initial) : initialValuesOf(plain, own.value);
    }),
    methods: new Map(
      declaration.methods.map((method) => [method.name.text, compileBody(owner, method)] as const),
    ),
  };
}

/** The value of an expression that has only constants in it; `me` is the client it is evaluated for. */
export function constantValue(owner: BodyCompilationContext, expression: Expression, me?: number): Value {
  const term = lowerExpression(new LoweringContext(owner, lowerProcedureBody), expression);
  return evaluateTerm(term, [], me === undefined ? {} : { me });
}

/** A context for compiling that has constants, but no variables, objects or procedures. */
export function constantsOnlyContext(
  typed: TypedProgram,
  constants: ReadonlyMap<string, Value>,
): BodyCompilationContext {
  return {
    typed,
    substitution: new Map(),
    constants,
    owned: [],
    place: "procedure",
    objects: new Map(),
    families: new Map(),
    procedures: new Map(),
    asksRequest: () => false,
  };
}

/** The values of all constants: those that the program declares, and those in `given`, which take precedence. */
export function allConstants(
  typed: TypedProgram,
  given: ReadonlyMap<string, Value>,
): ReadonlyMap<string, Value> {
  const constants = new Map<string, Value>();
  for (const [name, constant] of typed.names.constants) {
    constants.set(
      name,
      given.has(name)
        ? given.get(name)!
        : constantValue(constantsOnlyContext(typed, constants), constant.value),
    );
  }
  return new Map([...constants, ...given]);
}

/**
 * The values of a theorem's settings. A constant in a setting has the value that it has in the theorem, unless that depends
 * on the setting itself, as in `N = N + 1`. Then it has its declared value. A bound never changes a constant of its name.
 */
export function evaluateTheoremSettings(
  typed: TypedProgram,
  settings: readonly BoundOrConstantSetting[],
): ReadonlyMap<string, Value> {
  const declared = allConstants(typed, new Map());
  const given = new Map(
    settings.flatMap((one) =>
      isBoundName(one.name.text, typed.names.constants) ? [] : [[one.name.text, one]],
    ),
  );
  const definitions = new Map<string, ConstantDefinition>([...typed.names.constants, ...given]);
  const values = new Map<ConstantDefinition, Value>();
  const compute = (own: ConstantDefinition): Value => {
    if (!values.has(own)) {
      const constants = constantsIn(own.value, definitions).map((used) => {
        const isCircular =
          given.has(own.name.text) && transitiveConstantsOf(used.value, definitions).has(own);
        return [used.name.text, isCircular ? declared.get(used.name.text)! : compute(used)] as const;
      });
      values.set(own, constantValue(constantsOnlyContext(typed, new Map(constants)), own.value));
    }
    return values.get(own)!;
  };
  return new Map(settings.map((setting) => [setting.name.text, compute(setting)]));
}

/** The context in which the bodies of an application are compiled. */
export function dappCompilationContext(
  typed: TypedProgram,
  dapp: TypedDapp,
  constants: ReadonlyMap<string, Value>,
): BodyCompilationContext {
  const objects = new Map<string, number>();
  const families = new Map<string, number[]>();
  for (const { name, family } of objectNames(dapp.declaration, constants)) {
    if (family !== undefined) families.set(family, [...(families.get(family) ?? []), objects.size]);
    objects.set(name, objects.size);
  }
  const asksRequest = (ado: string, method: string) =>
    typed.names.ados.get(ado)!.methods.some((m) => m.name.text === method && readsRequest(m));
  const isAsked = [...dapp.objects.values()].some(({ instance }) =>
    typed.names.ados.get(instance.ado)!.methods.some(readsRequest),
  );
  const variables = [...dapp.variables.keys()];
  return {
    ...constantsOnlyContext(typed, constants),
    owned: isAsked ? [...variables, "#requests"] : variables,
    objects,
    families,
    procedures: new Map(dapp.declaration.procedures.map((procedure) => [procedure.name.text, procedure])),
    asksRequest,
    clientVariables: variables,
    ...(isAsked ? { requestSlot: variables.length } : {}),
  };
}

/** The names of the objects in the order of the DApp's parameters, with each family expanded into its members. */
function objectNames(
  dapp: DappDeclaration,
  constants: ReadonlyMap<string, Value>,
): { name: string; family?: string }[] {
  return dapp.objects.flatMap((object) => {
    if (object.kind === "object") return [{ name: object.name.text }];
    const { text } = object.count;
    const count = /^[0-9]+$/.test(text) ? Number(text) : constants.get(text);
    if (typeof count !== "number") throw new Error(`the constant ${text} has no value`);
    const family = object.stem.text;
    return Array.from({ length: count }, (_, i) => ({ name: `${family}_${i + 1}`, family }));
  });
}

function objectsOf(
  typed: TypedProgram,
  declaration: DappDeclaration,
  dapp: TypedDapp,
  owner: BodyCompilationContext,
): CompiledAdoObject[] {
  const types = new Map(
    [...dapp.objects].map(
      ([name, object]) =>
        [name, compileAdo(typed, object.instance, owner.constants, object.initial)] as const,
    ),
  );
  return objectNames(declaration, owner.constants).map(({ name, family }) => ({
    name,
    type: types.get(family ?? name)!,
  }));
}

function compileBody(owner: BodyCompilationContext, procedure: Procedure): ControlFlowGraph {
  const lowering = new LoweringContext(owner, lowerProcedureBody);
  for (const parameter of procedure.parameters) lowering.parameter(parameter.name.text);
  lowerProcedureBody(lowering, procedure);
  lowering.emit({
    kind: "return",
    value: { kind: "literal", value: unitValue, span: procedure.span },
    span: procedure.span,
  });
  return lowering.code(procedure.name.text);
}

/** Compiles the procedure `proc m(args) { return o.m(args)?; }` for a method `m`. */
function compileWrapper(owner: BodyCompilationContext, method: Procedure): ControlFlowGraph {
  const lowering = new LoweringContext(owner, lowerProcedureBody);
  const { span } = method.name;
  for (const parameter of method.parameters) lowering.parameter(parameter.name.text);
  const parameters = method.parameters.map((_, i) => lowering.term(owner.owned.length + i, span));
  const result = lowering.slot(`#${method.name.text}`);
  emitCall(
    lowering,
    {
      object: { kind: "literal", value: 0, span },
      method: method.name.text,
      arguments: parameters,
      asksRequest: readsRequest(method),
      result,
      span,
    },
    "?",
  );
  lowering.emit({ kind: "return", value: lowering.term(result, span), span });
  return lowering.code(method.name.text);
}

/** Whether the method reads `request`, the identity of the call that invoked it. */
function readsRequest(method: Procedure): boolean {
  return expressionsIn(method.body).some((expression) => expression.kind === "request");
}

/** The initial states of an ADO: every combination of its fields' initial values. */
function initialStatesOf(
  { fields }: AdoDeclaration,
  valuesOf: (field: VariableDeclaration) => readonly Value[],
): Value[][] {
  return cartesianProduct(fields.map(valuesOf));
}

function initialValuesOf(owner: BodyCompilationContext, initial: Expression): Value[] {
  if (initial.kind !== "any") return [constantValue(owner, initial)];
  const type = owner.typed.unifier.look(owner.typed.types.get(initial)!);
  if (type.kind !== "enumeration") return [false, true];
  const { members } = owner.typed.names.enumerations.get(type.name)!;
  return members.map((member) => ({ kind: "member", name: member.text }));
}
