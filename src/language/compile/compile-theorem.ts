/** Compiles the claim, workloads and bounds of a theorem. */

import { type Assignments, assignmentsText } from "../../model/assignments.ts";
import { BoundsError } from "../../model/model.ts";
import {
  type CheckItem,
  type Expression,
  RETURNING,
  type Returning,
  type Setting,
  type Theorem,
  type WorkloadStep,
} from "../syntax/ast.ts";
import { formatWarning } from "../syntax/errors.ts";
import { printTheoremLine } from "../syntax/print.ts";
import { printExpression } from "../syntax/print-expression.ts";
import { expressionsIn, statementsIn } from "../syntax/visit.ts";
import { isBound, wrongCount } from "../types/check-theorem.ts";
import { type TypedDapp, type TypedProgram, withUsesOf } from "../types/typed.ts";
import { withNumbers } from "../types/with-numbers.ts";
import { type ClientNames, clientNames } from "./client-names.ts";
import type { Term } from "./code.ts";
import { EvaluationError, evaluateTruth, type PredicateView } from "./evaluate.ts";
import {
  type Application,
  type CompiledAdo,
  compileAdo,
  compileObjectAlone,
  compileProcedures,
  constantValue,
  emptyOwner,
  givenValues,
  ownerOf,
  withDeclared,
} from "./flow.ts";
import { expandBody } from "./lower-body.ts";
import { lowerExpression } from "./lower-expression.ts";
import { Lowering, type Owner } from "./lowering.ts";
import { hidesLateInvocations, hidesLatePulls } from "./pre-empted.ts";
import type { Fault } from "./run-procedure.ts";
import { unset, type Value } from "./values.ts";

/** The aspects of logical time that a search must cover; see {@link timesThatMatter}. */
interface TimesThatMatter {
  /** Whether pulls can skip times in all that there is: certificates and checkpoints count on it. */
  readonly canSkipTimes: boolean;
  /** Whether pulls may take any free time; where nobody could tell, they skip none. */
  readonly skipsTimes: boolean;
  /** Whether pulls that fail may spend times; where nobody could tell, they change nothing. */
  readonly spendsTimes: boolean;
  /** Whether a pull that comes late may lead a client somewhere that no other step does. */
  readonly showsLatePulls: boolean;
  /** Whether clients that were pre-empted need no place in the tree, if none of them pulls late. */
  readonly invokesAsOwner: boolean;
}

/** A theorem as a run needs it. */
export interface CompiledTheorem extends TimesThatMatter {
  readonly name: string;
  readonly expected: "holds" | "violated";
  readonly application: Application;
  /** Whether what clients do depends on nothing that a leader may say who was deposed; see {@link trustsPushesOnly}. */
  readonly trustsPushesOnly: boolean;
  readonly claim: CompiledClaim;
  /** By client, from 1: its calls in order; each is one of several alternatives. */
  readonly workloads: readonly (readonly (readonly CompiledCall[])[])[];
  readonly bounds: Bounds;
  /** What it claims, and what is given besides the bounds, in one line. */
  readonly text: string;
  readonly protocol?: { readonly name: string; readonly bounds: ReadonlyMap<string, number> };
  /** How clients are renamed, where all are interchangeable. Found out when it is asked. */
  readonly clientNames: () => ClientNames;
  /** Those of the program and of this theorem, each with its place. */
  readonly warnings: readonly string[];
  /** The numbers that a run may change, besides `clients`, `calls`, `times` and the faults: `methods`, and given constants. */
  readonly adjustable: readonly string[];
  /** The theorem with other numbers in its `given`.  @throws BoundsError if it makes no sense with them */
  restated(numbers: Assignments): CompiledTheorem;
}

export type CompiledClaim =
  | { readonly kind: "implements"; readonly specification: CompiledAdo }
  | { readonly kind: "always" | "never" | "sometimes"; readonly predicate: Predicate }
  | { readonly kind: "returns" }
  | { readonly kind: Returning };

export interface Predicate {
  readonly term: Term;
  /** As it is written, in one line. */
  readonly text: string;
  /** How many locals its quantifiers need. */
  readonly locals: number;
}

export interface CompiledCall {
  readonly procedure: string;
  readonly arguments: readonly Value[];
}

/** `calls` is already part of the workloads. An omitted bound is unlimited, but an omitted fault never happens. */
export interface Bounds {
  readonly clients: number;
  readonly times?: number;
  readonly methods?: number;
  readonly fails?: number;
  readonly crashes: number;
  readonly lost: number;
}

/** Compiles one theorem of a program that is free of errors. */
export function compileTheorem(program: TypedProgram, theorem: Theorem): CompiledTheorem {
  const typed = withUsesOf(program, theorem);
  const settings = theorem.given.filter((given): given is Setting => given.kind === "setting");
  const given = givenValues(typed, settings);
  checkComputedBounds(theorem, given);
  const constants = new Map([...given].filter(([name]) => !isBound(name)));
  const bounds = boundsOf(given);
  const subject = theorem.claim.subject.text;
  const isObject = !typed.dapps.has(subject);
  const application = isObject
    ? compileObjectAlone(typed, typed.subjects.get(theorem)!, constants)
    : compileProcedures(typed, subject, constants);
  const owner = emptyOwner(typed, withDeclared(typed, constants));
  const protocol = theorem.protocol;
  const workloads = Array.from({ length: bounds.clients }, (_, i) =>
    compileWorkload(owner, theorem.given, i + 1, given.get("calls") as number | undefined),
  );
  return {
    name: theorem.name.text,
    expected: theorem.expected,
    application,
    trustsPushesOnly: isObject || trustsPushesOnly(typed.dapps.get(subject)!, bounds.clients),
    ...timesThatMatter(theorem, typed.dapps.get(subject), application, bounds),
    claim: compileClaim(typed, theorem, owner.constants),
    workloads,
    clientNames: () => whyUnlike(workloads) ?? clientNames(typed, theorem, application),
    bounds,
    adjustable: [
      "methods",
      ...[...constants].flatMap(([name, value]) => (typeof value === "number" ? name : [])),
    ],
    restated: (numbers) => compileWith(program, theorem, numbers),
    warnings: typed.warnings
      .filter((warning) => (warning.theorem ?? theorem.name.text) === theorem.name.text)
      .map(formatWarning),
    text: printTheoremLine({
      ...theorem,
      ...(protocol === undefined ? {} : { protocol: { ...protocol, bounds: [] } }),
      given: theorem.given.filter((item) => item.kind !== "setting" || !isBound(item.name.text)),
    }),
    ...(protocol === undefined
      ? {}
      : { protocol: { name: protocol.name.text, bounds: numbersOf(owner, protocol.bounds) } }),
  };
}

/** @throws BoundsError with the first error that these numbers cause */
function compileWith(program: TypedProgram, stated: Theorem, numbers: Assignments): CompiledTheorem {
  const refusal = ({ message }: { readonly message: string }): BoundsError =>
    new BoundsError(`${stated.name.text}: with ${assignmentsText(numbers)}, ${message}`);
  const { typed, theorem, errors } = withNumbers(program, stated, numbers);
  if (errors[0] !== undefined) throw refusal(errors[0]);
  try {
    return compileTheorem(typed, theorem);
  } catch (error) {
    throw error instanceof EvaluationError ? refusal(error) : error;
  }
}

/** Why the calls of clients tell them apart, if they do. */
function whyUnlike(workloads: CompiledTheorem["workloads"]): string | undefined {
  if (workloads.length === 1) return "it has one client only";
  const isShared = workloads.every((workload) => JSON.stringify(workload) === JSON.stringify(workloads[0]));
  return isShared ? undefined : "its clients make different calls";
}

/** Whether the predicate holds in `world`. */
export function evaluatePredicate(predicate: Predicate, world: PredicateView): boolean | Fault {
  try {
    return evaluateTruth(predicate.term, new Array<Value>(predicate.locals).fill(unset), { world });
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return { kind: "fault", message: error.message, span: error.span };
  }
}

/**
 * Whether all operations have a calling form. A form pulls, invokes and pushes, and what comes of it is the push's answer or
 * FAIL; so it is all the same whether a client that cannot push any more learns so from its pull, its invocation or its push.
 * A client that is alone is not deposed, but its node may crash: it only must not look at what an invocation answers.
 */
export function trustsPushesOnly({ declaration }: TypedDapp, clients: number): boolean {
  return declaration.procedures.every(({ body }) => {
    const unread = statementsIn(body).flatMap((one) => (one.kind === "evaluate" ? [one.expression] : []));
    return expressionsIn(body).every((expression) => {
      if (expression.kind !== "call" || expression.form !== "") return true;
      const { text } = expression.operation;
      return clients === 1 && (text === "pull" || text === "push" || unread.includes(expression));
    });
  });
}

/**
 * Whether anybody could tell that pulls skip times, on which others may then come late, or that pulls that fail spend times.
 *
 * Where failures are not counted, whoever would lose what he owns to a pull that fails may as well fail by himself, and times
 * that it would spend can as well be skipped. Nor does it then show that a pull came late, where all operations have a calling
 * form: all that is seen of one is whether its method is committed, those that are were pulled for in the order of their times, and
 * every other one might as well have failed. Other programs are looked at by {@link hidesLatePulls}. But one who comes late may be stuck,
 * which claims about calls that return ask about.
 */
function timesThatMatter(
  { claim, protocol }: Theorem,
  dapp: TypedDapp | undefined,
  { procedures, objects }: Application,
  { fails }: Bounds,
): TimesThatMatter {
  const isBare = (expression: Expression) => expression.kind === "call" && expression.form === "";
  const hasBare = dapp?.declaration.procedures.some(({ body }) => expressionsIn(body).some(isBare)) ?? false;
  const asksWhoIsStuck = claim.kind === "returns" || (RETURNING as readonly string[]).includes(claim.kind);
  const isCounted = fails !== undefined;
  const canSkipTimes = protocol === undefined && (hasBare || isCounted || claim.kind === "returns");
  const showsLatePulls =
    canSkipTimes && (isCounted || (hasBare && !hidesLatePulls(procedures.values(), objects.length)));
  return {
    canSkipTimes,
    showsLatePulls,
    skipsTimes: showsLatePulls || (canSkipTimes && asksWhoIsStuck),
    spendsTimes: asksWhoIsStuck || isCounted,
    invokesAsOwner: protocol === undefined && !asksWhoIsStuck && hidesLateInvocations(procedures.values()),
  };
}

/** The theorem with all that can happen by the published rules, be it that nobody can tell; itself if nothing is left out. */
export function withAllSteps(theorem: CompiledTheorem): CompiledTheorem {
  const { protocol, canSkipTimes, skipsTimes, spendsTimes, invokesAsOwner } = theorem;
  if (protocol !== undefined || (skipsTimes === canSkipTimes && spendsTimes && !invokesAsOwner))
    return theorem;
  const restated: CompiledTheorem["restated"] = (numbers) => withAllSteps(theorem.restated(numbers));
  return { ...theorem, skipsTimes: canSkipTimes, spendsTimes: true, invokesAsOwner: false, restated };
}

/** The theorem with pulls that neither skip nor spend times, so that none comes late. */
export function withoutOpenTimes(theorem: CompiledTheorem): CompiledTheorem {
  return { ...theorem, skipsTimes: false, spendsTimes: false };
}

/** A bound with the name of a constant may be computed, and the type checker sees only literals.  @throws EvaluationError */
function checkComputedBounds(theorem: Theorem, values: ReadonlyMap<string, Value>): void {
  const clients = values.get("clients") as number;
  for (const item of theorem.given) {
    if (item.kind !== "setting" || !isBound(item.name.text)) continue;
    const { text } = item.name;
    const message = wrongCount(text, values.get(text) as number);
    if (message !== undefined) throw new EvaluationError(item.value.span, message, `write \`${text} = 2\``);
  }
  for (const item of theorem.given) {
    if (item.kind !== "client" || item.client <= clients) continue;
    const hint = `clients are numbered from 1 to ${clients}`;
    throw new EvaluationError(item.span, `there is no client ${item.client}`, hint);
  }
}

function boundsOf(given: ReadonlyMap<string, Value>): Bounds {
  const optional = (name: "times" | "methods" | "fails") =>
    given.has(name) ? { [name]: given.get(name) as number } : {};
  return {
    clients: given.get("clients") as number,
    ...optional("times"),
    ...optional("methods"),
    ...optional("fails"),
    crashes: (given.get("crashes") as number | undefined) ?? 0,
    lost: (given.get("lost") as number | undefined) ?? 0,
  };
}

function numbersOf(owner: Owner, settings: readonly Setting[]): ReadonlyMap<string, number> {
  return new Map(
    settings.map((setting) => [setting.name.text, constantValue(owner, setting.value) as number]),
  );
}

/** The calls of one client: its own, or what each does; `calls` repeats the last step, or cuts the sequence short. */
function compileWorkload(
  owner: Owner,
  given: readonly CheckItem[],
  client: number,
  calls: number | undefined,
): CompiledCall[][] {
  const own = given.find((item) => item.kind === "client" && item.client === client);
  const each = given.find((item) => item.kind === "each");
  const compile = (step: WorkloadStep) =>
    step.map((call) => ({
      procedure: call.procedure.text,
      arguments: call.arguments.map((argument) => constantValue(owner, argument, client)),
    }));
  if (own?.kind === "client") return own.steps.map(compile);
  const steps = each?.kind === "each" ? each.steps.map(compile) : [];
  const count = steps.length === 0 ? 0 : (calls ?? steps.length);
  return Array.from({ length: count }, (_, i) => steps[Math.min(i, steps.length - 1)]!);
}

function compileClaim(
  typed: TypedProgram,
  theorem: Theorem,
  constants: ReadonlyMap<string, Value>,
): CompiledClaim {
  const { claim } = theorem;
  if (!("predicate" in claim || "specification" in claim)) return { kind: claim.kind };
  if (claim.kind === "implements") {
    const instance = typed.specifications.get(theorem)!;
    return { kind: "implements", specification: compileAdo(typed, instance, constants) };
  }
  const lowering = new Lowering(predicateOwner(typed, claim.subject.text, constants), expandBody);
  const term = lowerExpression(lowering, claim.predicate);
  return {
    kind: claim.kind,
    predicate: { term, text: printExpression(claim.predicate), locals: lowering.slotCount },
  };
}

function predicateOwner(typed: TypedProgram, subject: string, constants: ReadonlyMap<string, Value>): Owner {
  const dapp = typed.dapps.get(subject);
  const base = dapp === undefined ? emptyOwner(typed, constants) : ownerOf(typed, dapp, constants);
  return {
    ...base,
    place: "predicate",
    owned: [],
    procedures: new Map(),
    clientVariables: dapp === undefined ? [] : [...dapp.variables.keys()],
    ...(dapp === undefined ? { objectFields: [...typed.ados.get(subject)!.fields.keys()] } : {}),
  };
}
