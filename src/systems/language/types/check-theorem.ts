/** Type-checks the claim, settings and workloads of a theorem. */

import { didYouMean } from "../../../base/suggestion.ts";
import {
  type BoundOrConstantSetting,
  type Expression,
  type GivenClauseItem,
  type IdentifierWithSpan,
  MAX_LOGICAL_TIMES,
  type Theorem,
  type WorkloadCall,
} from "../syntax/ast.ts";
import { countPhrase, type TypeCheckerState } from "./checker-state.ts";
import { expectExpressionType, inferType } from "./infer.ts";
import { instantiateMethodSignature, typeCheckArguments } from "./infer-call.ts";
import { constantScope, type NameScope } from "./scope.ts";
import { type CallSignature, hasObjectParameter, type TypedAdo, type TypedDapp } from "./typed.ts";
import { type AdoInstantiation, boolType, intType, type Type, typeName } from "./types.ts";

/** The bounds that every theorem may give. */
const bounds = ["clients", "times", "calls", "methods", "fails", "crashes", "lost", "late"] as const;

/**
 * Whether a name in `given` sets a bound, in a program that declares these constants. Programs that are older than the fault `late`
 * may have a constant of that name, and their `given` goes on setting it.
 */
export const isBoundName = (name: string, constants: { has(name: string): boolean }): boolean =>
  (bounds as readonly string[]).includes(name) && !(name === "late" && constants.has(name));

/** Type-checks one theorem. For an `implements` claim, it returns the specification with the types that the calls give to it. */
export function typeCheckTheorem(
  checking: TypeCheckerState,
  theorem: Theorem,
  dapps: ReadonlyMap<string, TypedDapp>,
): AdoInstantiation | undefined {
  checking.caller = theorem;
  const subject = subjectOf(checking, theorem, dapps);
  if (subject === undefined) {
    for (const given of theorem.given) checkSettingValue(checking, given);
    return undefined;
  }
  if (subject.instance !== undefined) checking.subjects.set(theorem, subject.instance);
  checkSettings(checking, theorem, subject);
  const specification = checkClaim(checking, theorem, subject);
  const members = [...(subject.dapp?.members ?? []), ...checking.members.splice(0)];
  checking.reportMissing(members, (constant) => givenNumber(checking, theorem, constant));
  return specification;
}

/** The value of a constant in a theorem, if it is an integer literal. */
function givenNumber(checking: TypeCheckerState, theorem: Theorem, constant: string): number | undefined {
  const settings = theorem.given.filter((given) => given.kind === "setting");
  const setting = settings.find(({ name }) => name.text === constant);
  const declared = checking.names.constants.get(constant);
  const { value } =
    (isBoundName(constant, checking.names.constants) ? (declared ?? setting) : (setting ?? declared)) ?? {};
  return value?.kind === "integer" ? value.value : undefined;
}

function checkClaim(
  checking: TypeCheckerState,
  theorem: Theorem,
  subject: Subject,
): AdoInstantiation | undefined {
  const calls = theorem.given.flatMap((given) => (given.kind === "setting" ? [] : given.steps.flat()));
  const signatures = checkCalls(checking, calls, subject);
  if (theorem.expected === "violated" && theorem.claim.kind === "sometimes") {
    const { text, span } = theorem.name;
    const message = "no single run is a counterexample to `sometimes`";
    checking.error(span, message, `write \`theorem ${text}: never …\`, with the same predicate`);
  }
  switch (theorem.claim.kind) {
    case "implements":
      return checkImplements(checking, theorem.claim.specification, calls, signatures, subject);
    case "returns":
    case "every":
    case "some":
    case "unopposed":
      return undefined;
    default:
      expectExpressionType(
        checking,
        predicateScope(subject),
        theorem.claim.predicate,
        boolType,
        "a predicate",
      );
      checking.settle();
      return undefined;
  }
}

/** What a theorem is about: an application, or an object whose methods are called directly, each at most once. */
interface Subject {
  readonly name: IdentifierWithSpan;
  readonly dapp?: TypedDapp;
  readonly instance?: AdoInstantiation;
  readonly procedures: ReadonlyMap<string, CallSignature>;
  readonly constants: ReadonlySet<string>;
  readonly fields: ReadonlyMap<string, Type>;
}

function subjectOf(
  checking: TypeCheckerState,
  theorem: Theorem,
  dapps: ReadonlyMap<string, TypedDapp>,
): Subject | undefined {
  const name = theorem.claim.subject;
  const dapp = dapps.get(name.text);
  if (dapp !== undefined) {
    return { name, dapp, procedures: dapp.procedures, constants: dapp.constants, fields: new Map() };
  }
  const ado = checking.ados.get(name.text);
  if (ado !== undefined) return objectSubject(checking, name, ado);
  const known = [...dapps.keys(), ...checking.ados.keys()];
  checking.unknown(name.span, "DApp or ADO", name.text, known, "declare it: `DApp Name(…) { … }`");
  return undefined;
}

function objectSubject(checking: TypeCheckerState, name: IdentifierWithSpan, ado: TypedAdo): Subject {
  const instance = checking.instantiate(ado);
  const procedures = new Map(
    [...ado.methods.keys()].map(
      (method) => [method, instantiateMethodSignature(checking, ado, instance, method)!] as const,
    ),
  );
  const fields = new Map(
    [...ado.fields].map(
      ([field, type]) => [field, checking.unifier.substitute(type, instance.substitution)] as const,
    ),
  );
  return { name, instance, procedures, constants: new Set(), fields };
}

function predicateScope(subject: Subject): NameScope {
  return {
    ...constantScope,
    place: "predicate",
    own: subject.fields,
    objects: subject.dapp?.objects ?? new Map(),
    constants: subject.constants,
    clientVariables: subject.dapp?.variables ?? new Map(),
  };
}

function checkSettingValue(checking: TypeCheckerState, given: GivenClauseItem): void {
  if (given.kind === "setting") inferType(checking, constantScope, given.value);
}

/** Checks that each bound and constant is known, is given once and has the right type, and that no required one is missing. */
function checkSettings(checking: TypeCheckerState, theorem: Theorem, subject: Subject): void {
  const settings = new Map<string, BoundOrConstantSetting>();
  for (const given of theorem.given) {
    if (given.kind !== "setting") continue;
    checkSetting(checking, given, subject);
    if (settings.has(given.name.text))
      checking.error(given.name.span, `\`${given.name.text}\` is given twice`);
    settings.set(given.name.text, given);
  }
  for (const bound of theorem.protocol?.bounds ?? []) checkCount(checking, bound);
  const clients = settings.get("clients");
  if (clients === undefined) {
    const message = "this theorem does not say how many clients there are";
    checking.error(theorem.name.span, message, "add `clients = 2`");
  }
  for (const constant of subject.constants) {
    if (settings.has(constant)) continue;
    const message = `this theorem gives no value for \`${constant}\` of ${subject.name.text}`;
    checking.error(theorem.name.span, message, `add \`${constant} = 2\` to what is given`);
  }
  checkWorkloads(checking, theorem, clients?.value);
}

function checkSetting(checking: TypeCheckerState, setting: BoundOrConstantSetting, subject: Subject): void {
  const { text, span } = setting.name;
  const declared = checking.names.constants.get(text);
  if (declared !== undefined && isBoundName(text, checking.names.constants)) {
    checkBoundAndConstant(checking, setting, declared.value);
  } else if (declared !== undefined) {
    const type = checking.types.get(declared.value) ?? checking.unifier.fresh();
    const scope = { ...constantScope, constants: subject.constants };
    expectExpressionType(checking, scope, setting.value, type, `the constant \`${text}\``);
  } else if (isBoundName(text, checking.names.constants) || subject.constants.has(text)) {
    checkCount(checking, setting);
  } else {
    inferType(checking, constantScope, setting.value);
    const known = [...bounds, ...subject.constants, ...checking.names.constants.keys()];
    checking.unknown(span, "bound or constant", text, known, `bounds are ${bounds.join(", ")}`);
  }
}

/** Checks a setting whose name is both a bound and a declared constant. Its value may be computed; the compiler then checks its range. */
function checkBoundAndConstant(
  checking: TypeCheckerState,
  setting: BoundOrConstantSetting,
  declared: Expression,
): void {
  const { name, value } = setting;
  if (value.kind === "integer") checkCount(checking, setting);
  else
    expectExpressionType(
      checking,
      constantScope,
      value,
      intType,
      `the bound \`${name.text}\``,
      "a bound is a number",
    );
  const isSame =
    value.kind === "name"
      ? value.name === name.text
      : value.kind === "integer" && declared.kind === "integer" && value.value === declared.value;
  if (isSame) return;
  const message = `this sets the bound \`${name.text}\`, and the constant \`${name.text}\` keeps its declared value`;
  checking.warn(name.span, message, "choose another name for the constant");
}

function checkCount(checking: TypeCheckerState, setting: BoundOrConstantSetting): void {
  inferType(checking, constantScope, setting.value);
  const { name, value } = setting;
  const message = boundValueErrorMessage(name.text, value.kind === "integer" ? value.value : Number.NaN);
  if (message !== undefined) checking.error(value.span, message, `write \`${name.text} = 2\``);
}

/** The error message if a bound or a size cannot have this value, and otherwise `undefined`. */
export function boundValueErrorMessage(name: string, value: number): string | undefined {
  const least = ["clients", "times", "calls"].includes(name) ? 1 : 0;
  const most = name === "times" ? MAX_LOGICAL_TIMES : Number.POSITIVE_INFINITY;
  if (value >= least && value <= most) return undefined;
  const range = most < Number.POSITIVE_INFINITY ? `from ${least} to ${most}` : `of at least ${least}`;
  return `\`${name}\` must be a number ${range}`;
}

function checkWorkloads(checking: TypeCheckerState, theorem: Theorem, clients: Expression | undefined): void {
  const workloads = theorem.given.filter((given) => given.kind !== "setting");
  if (workloads.length === 0) {
    const hint = "add `each p() | q()`, or `client 1 p() then q()`";
    checking.error(theorem.name.span, "this theorem does not say what the clients call", hint);
  }
  const count = clients?.kind === "integer" ? clients.value : Number.POSITIVE_INFINITY;
  const seen = new Set<number>();
  for (const given of workloads) {
    const client = given.kind === "client" ? given.client : 0;
    if (seen.has(client)) {
      const whose = client === 0 ? "`each`" : `client ${client}`;
      checking.error(
        given.span,
        `the workload of ${whose} is given twice`,
        "join the calls with `then` or `|`",
      );
    }
    seen.add(client);
    if (given.kind === "client" && (client < 1 || client > count)) {
      checking.error(given.span, `there is no client ${client}`, `clients are numbered from 1 to ${count}`);
    }
  }
  if (seen.size === 0 || seen.has(0) || count === Number.POSITIVE_INFINITY) return;
  for (let client = 1; client <= count; client++) {
    if (seen.has(client)) continue;
    const hint = `say what it calls: \`client ${client} …\`, or \`each …\` for all that are not named`;
    checking.error(theorem.name.span, `client ${client} has no calls`, hint);
    return;
  }
}

/** Checks the calls of the workloads. Returns for each call the signature at its types, or `undefined` if no client can make that call. */
function checkCalls(
  checking: TypeCheckerState,
  calls: readonly WorkloadCall[],
  subject: Subject,
): (CallSignature | undefined)[] {
  const { dapp } = subject;
  const shared = new Set<number>();
  for (const type of dapp?.variables.values() ?? []) checking.unifier.variablesOf(type, shared);
  for (const { instance } of dapp?.objects.values() ?? []) {
    for (const type of instance.substitution.values()) checking.unifier.variablesOf(type, shared);
  }
  return calls.map((call) => {
    const scope: NameScope = { ...constantScope, place: "workload", constants: subject.constants };
    const given = call.arguments.map((argument) => inferType(checking, scope, argument));
    const { text, span } = call.procedure;
    const signature = subject.procedures.get(text);
    if (signature === undefined) {
      const what = dapp === undefined ? "method" : "procedure";
      const known = [...subject.procedures.keys()];
      checking.unknown(span, `${what} of ${subject.name.text}`, text, known, `it has ${known.join(", ")}`);
      return undefined;
    }
    if (hasObjectParameter(signature)) {
      const hint = "call it from a procedure that takes values only, and that one here";
      checking.error(span, `\`${text}\` takes an object, which only procedures have`, hint);
      return undefined;
    }
    const seen = dapp === undefined ? signature : checking.freshen(signature, new Map(), shared);
    typeCheckArguments(checking, span, text, call.arguments, given, seen);
    return seen;
  });
}

/**
 * Checks that the specification has, for each procedure that is called, a method with the same parameters and result. A procedure
 * without a result needs no such counterpart, and is then left out of the history.
 */
function checkImplements(
  checking: TypeCheckerState,
  name: IdentifierWithSpan,
  calls: readonly WorkloadCall[],
  signatures: readonly (CallSignature | undefined)[],
  subject: Subject,
): AdoInstantiation | undefined {
  if (subject.dapp === undefined) {
    const hint = "an object is a specification by itself; name the DApp that stands in for it";
    checking.error(subject.name.span, `${subject.name.text} is an object, not an application`, hint);
  }
  const ado = checking.ados.get(name.text);
  if (ado === undefined) {
    checking.unknown(name.span, "ADO", name.text, checking.ados.keys(), "a specification is an ADO");
    return undefined;
  }
  const open = ado.declaration.fields.find((field) => field.initial.kind === "any");
  if (open !== undefined) {
    const hint = `give \`${open.name.text}\` a value, or make another ADO the specification`;
    checking.error(name.span, `a specification begins in one state, and ${name.text} has \`any\``, hint);
  }
  const instance = checking.instantiate(ado);
  let compared = 0;
  calls.forEach((call, i) => {
    const signature = signatures[i];
    if (signature === undefined || checkCounterpart(checking, call, signature, ado, instance)) compared++;
  });
  if (compared === 0 && calls.length > 0) {
    checking.error(
      name.span,
      `no call of this theorem is a method of ${name.text}`,
      `it has ${[...ado.methods.keys()].join(", ")}`,
    );
  }
  return instance;
}

function checkCounterpart(
  checking: TypeCheckerState,
  call: WorkloadCall,
  signature: CallSignature,
  ado: TypedAdo,
  instance: AdoInstantiation,
): boolean {
  const { text, span } = call.procedure;
  const { unifier } = checking;
  const method = instantiateMethodSignature(checking, ado, instance, text);
  if (method === undefined) {
    if (unifier.look(signature.result).kind !== "nothing") {
      const hint =
        didYouMean(text, ado.methods.keys()) ??
        "only procedures that answer nothing are left out of the history";
      checking.error(span, `the specification ${instance.ado} has no method \`${text}\``, hint);
    }
    return false;
  }
  if (method.parameters.length !== signature.parameters.length) {
    const count = countPhrase(method.parameters.length, "argument");
    checking.error(span, `\`${text}\` of ${instance.ado} takes ${count}, not ${signature.parameters.length}`);
    return true;
  }
  const mine = typeName(unifier, signature.result);
  const theirs = typeName(unifier, method.result);
  if (!unifier.unify(signature.result, method.result)) {
    const hint = "application and specification answer alike";
    checking.error(span, `\`${text}\` answers ${mine}, and that of ${instance.ado} ${theirs}`, hint);
  }
  method.parameters.forEach((parameter, i) => {
    checking.expect(span, signature.parameters[i]!, parameter, `argument ${i + 1} of \`${text}\``);
  });
  return true;
}
