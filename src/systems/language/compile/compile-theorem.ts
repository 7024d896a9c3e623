/** Compiles the claim, workloads and bounds of a theorem. */

import { type Assignments, assignmentsText } from "../../../modelling/model/assignments.ts";
import { BoundsError } from "../../../modelling/model/model.ts";
import {
  type BoundOrConstantSetting,
  type Expression,
  type GivenClauseItem,
  LIVENESS_CLAIM_KINDS,
  type LivenessClaimKind,
  type Theorem,
  type WorkloadStep,
} from "../syntax/ast.ts";
import { formatWarning } from "../syntax/errors.ts";
import { printTheoremLine } from "../syntax/print.ts";
import { printExpression } from "../syntax/print-expression.ts";
import { expressionsIn, statementsIn } from "../syntax/visit.ts";
import { boundValueErrorMessage, isBoundName } from "../types/check-theorem.ts";
import { typeCheckAtBounds } from "../types/recheck-with-numbers.ts";
import { restrictTypeUsesToTheorem, type TypedDapp, type TypedProgram } from "../types/typed.ts";
import { type ClientRenamingOrReason, clientRenamingOf } from "./client-names.ts";
import type { Term } from "./control-flow-graph.ts";
import { EvaluationError, evaluateCondition, type PredicateStateView } from "./evaluate.ts";
import {
  allConstants,
  type CompiledAdo,
  type CompiledApplication,
  compileAdo,
  compileAdoAsApplication,
  compileProcedures,
  constantsOnlyContext,
  constantValue,
  dappCompilationContext,
  evaluateTheoremSettings,
} from "./flow.ts";
import { freshArgumentReuseErrors } from "./fresh-arguments.ts";
import { lowerProcedureBody } from "./lower-body.ts";
import { lowerExpression } from "./lower-expression.ts";
import { type BodyCompilationContext, LoweringContext } from "./lowering.ts";
import { areLateInvokesUnobservable, areLatePullsUnobservable } from "./pre-empted.ts";
import type { RuntimeError } from "./run-procedure.ts";
import { unsetValue, type Value } from "./values.ts";

/** The aspects of logical time that a search must cover; see {@link timesThatMatter}. */
interface TimesThatMatter {
  /** Whether pulls can skip times when no step is omitted. It enters the digest, so certificates and checkpoints depend on it. */
  readonly canSkipTimes: boolean;
  /** Whether the search lets a pull take any free time. If no client or claim could observe that, a pull skips no time. */
  readonly skipsTimes: boolean;
  /** Whether the search lets a failed pull use up times. If no client or claim could observe that, it changes nothing. */
  readonly spendsTimes: boolean;
  /** Whether a late pull, one at a time before the latest, may lead a client to a state that no other step leads to. */
  readonly showsLatePulls: boolean;
  /** Whether a pre-empted client's position in the ADO's tree can be dropped, provided that no client pulls late. */
  readonly invokesAsOwner: boolean;
}

/** A theorem with all that its model is built from: compiled code, claim, workloads and bounds. */
export interface CompiledTheorem extends TimesThatMatter {
  readonly name: string;
  readonly expected: "holds" | "violated";
  readonly application: CompiledApplication;
  /** Whether no client acts on an answer that a deposed leader may give; see {@link actsOnlyOnPushAnswers}. */
  readonly trustsPushesOnly: boolean;
  readonly claim: CompiledClaim;
  /** For each client, its calls in order. Each call is a list of alternatives. Client 1 is at index 0. */
  readonly workloads: readonly (readonly (readonly CompiledCall[])[])[];
  readonly bounds: TheoremBounds;
  /** The claim and the rest of `given` without the bounds, printed in one line. */
  readonly text: string;
  readonly protocol?: { readonly name: string; readonly bounds: ReadonlyMap<string, number> };
  /** How to rename clients for symmetry reduction, or why they are not interchangeable. It is computed on demand. */
  readonly clientNames: () => ClientRenamingOrReason;
  /** The warnings about the program and about this theorem, each with its place in the source. */
  readonly warnings: readonly string[];
  /** The numbers that a run may change, besides `clients`, `calls`, `times` and the faults: `methods`, and given constants. */
  readonly adjustable: readonly string[];
  /** The theorem with other numbers in its `given`.  @throws BoundsError if it makes no sense with them */
  restated(numbers: Assignments): CompiledTheorem;
  /** What it was compiled from, with the values of all constants. A proof compiles that in its own way. */
  sources(): TheoremCompilationInput;
}

export interface TheoremCompilationInput {
  readonly typed: TypedProgram;
  readonly theorem: Theorem;
  readonly constants: ReadonlyMap<string, Value>;
}

export type CompiledClaim =
  | { readonly kind: "implements"; readonly specification: CompiledAdo }
  | { readonly kind: "always" | "never" | "sometimes"; readonly predicate: CompiledPredicate }
  | { readonly kind: "returns" }
  | { readonly kind: LivenessClaimKind };

export interface CompiledPredicate {
  readonly term: Term;
  /** The source of the predicate, in one line. */
  readonly text: string;
  /** How many locals its quantifiers need. */
  readonly locals: number;
}

export interface CompiledCall {
  readonly procedure: string;
  readonly arguments: readonly Value[];
}

/**
 * The bounds of a theorem, except `calls`, which is compiled into the workloads. An omitted bound is unlimited, but an omitted
 * fault never happens.
 */
export interface TheoremBounds {
  readonly clients: number;
  readonly times?: number;
  readonly methods?: number;
  readonly fails?: number;
  readonly crashes: number;
  readonly lost: number;
  /** How many requests may still be on their way when their calls fail or are repeated. */
  readonly late: number;
}

/** Compiles one theorem of a program that is free of errors. */
export function compileTheorem(program: TypedProgram, theorem: Theorem): CompiledTheorem {
  const typed = restrictTypeUsesToTheorem(program, theorem);
  const settings = theorem.given.filter((given): given is BoundOrConstantSetting => given.kind === "setting");
  const given = evaluateTheoremSettings(typed, settings);
  const constants = new Map([...given].filter(([name]) => !isBoundName(name, typed.names.constants)));
  const givenBounds = new Map([...given].filter(([name]) => !constants.has(name)));
  checkComputedBounds(theorem, givenBounds);
  const bounds = boundsOf(givenBounds);
  const subject = theorem.claim.subject.text;
  const isObject = !typed.dapps.has(subject);
  const application = isObject
    ? compileAdoAsApplication(typed, typed.subjects.get(theorem)!, constants)
    : compileProcedures(typed, subject, constants);
  const owner = constantsOnlyContext(typed, allConstants(typed, constants));
  const protocol = theorem.protocol;
  const workloads = Array.from({ length: bounds.clients }, (_, i) =>
    compileWorkload(owner, theorem.given, i + 1, given.get("calls") as number | undefined),
  );
  return {
    name: theorem.name.text,
    expected: theorem.expected,
    application,
    trustsPushesOnly: isObject || actsOnlyOnPushAnswers(typed.dapps.get(subject)!, bounds.clients),
    ...timesThatMatter(theorem, typed.dapps.get(subject), application, bounds),
    claim: compileClaim(typed, theorem, owner.constants),
    workloads,
    clientNames: () => workloadAsymmetry(workloads) ?? clientRenamingOf(typed, theorem, application),
    bounds,
    adjustable: [
      "methods",
      ...[...constants].flatMap(([name, value]) => (typeof value === "number" ? name : [])),
    ],
    restated: (numbers) => compileWithNumbers(program, theorem, numbers),
    sources: () => ({ typed, theorem, constants: owner.constants }),
    warnings: [
      ...typed.warnings.filter((warning) => (warning.theorem ?? theorem.name.text) === theorem.name.text),
      ...freshArgumentReuseErrors(typed, theorem, workloads),
    ].map(formatWarning),
    text: printTheoremLine({
      ...theorem,
      ...(protocol === undefined ? {} : { protocol: { ...protocol, bounds: [] } }),
      given: theorem.given.filter((item) => item.kind !== "setting" || constants.has(item.name.text)),
    }),
    ...(protocol === undefined
      ? {}
      : { protocol: { name: protocol.name.text, bounds: numbersOf(owner, protocol.bounds) } }),
  };
}

/** Compiles a theorem again with `numbers` in its `given`.  @throws BoundsError with the first error that these numbers cause */
function compileWithNumbers(program: TypedProgram, stated: Theorem, numbers: Assignments): CompiledTheorem {
  const refusal = ({ message }: { readonly message: string }): BoundsError =>
    new BoundsError(`${stated.name.text}: with ${assignmentsText(numbers)}, ${message}`);
  const { typed, theorem, errors } = typeCheckAtBounds(program, stated, numbers);
  if (errors[0] !== undefined) throw refusal(errors[0]);
  try {
    return compileTheorem(typed, theorem);
  } catch (error) {
    throw error instanceof EvaluationError ? refusal(error) : error;
  }
}

/** The reason why the workloads rule out symmetry between clients; `undefined` if they do not. */
function workloadAsymmetry(workloads: CompiledTheorem["workloads"]): string | undefined {
  if (workloads.length === 1) return "it has one client only";
  const isShared = workloads.every((workload) => JSON.stringify(workload) === JSON.stringify(workloads[0]));
  return isShared ? undefined : "its clients make different calls";
}

/** Whether the predicate holds in `world`. */
export function evaluatePredicate(
  predicate: CompiledPredicate,
  world: PredicateStateView,
): boolean | RuntimeError {
  try {
    return evaluateCondition(predicate.term, new Array<Value>(predicate.locals).fill(unsetValue), { world });
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return { kind: "fault", message: error.message, span: error.span };
  }
}

/**
 * Whether clients act only on the answers of pushes. That is so if every operation is part of a calling form, such as `o.m()!`. A
 * form pulls, invokes and pushes, and its result is the push's answer or FAIL. So it does not matter whether a client that can no
 * longer push learns this from its pull, its invocation or its push.
 *
 * A single client is never deposed, but its node may crash. It may use bare operations, if it ignores the answers of invocations.
 */
export function actsOnlyOnPushAnswers({ declaration }: TypedDapp, clients: number): boolean {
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
 * Decides whether a client or the claim could observe that pulls skip times, at which others may then pull late, or that failed
 * pulls use up times. The search omits the steps that nobody could observe.
 *
 * If failures are not counted, any operation may fail. An owner that a failed pull would pre-empt may as well fail by itself, and
 * the times that this pull would use up may as well be skipped. A late pull is then invisible too, if all operations are in calling
 * forms: a form shows only whether its method was committed, committed methods were pulled for in the order of their times, and
 * every other form might as well have failed. {@link areLatePullsUnobservable} analyses the programs that have bare operations. A client that
 * pulls late may be stuck, however, and claims that calls return observe this.
 */
function timesThatMatter(
  { claim, protocol }: Theorem,
  dapp: TypedDapp | undefined,
  { procedures, objects }: CompiledApplication,
  { fails }: TheoremBounds,
): TimesThatMatter {
  const isBare = (expression: Expression) => expression.kind === "call" && expression.form === "";
  const hasBare = dapp?.declaration.procedures.some(({ body }) => expressionsIn(body).some(isBare)) ?? false;
  const asksWhoIsStuck =
    claim.kind === "returns" || (LIVENESS_CLAIM_KINDS as readonly string[]).includes(claim.kind);
  const isCounted = fails !== undefined;
  const canSkipTimes = protocol === undefined && (hasBare || isCounted || claim.kind === "returns");
  const showsLatePulls =
    canSkipTimes &&
    (isCounted || (hasBare && !areLatePullsUnobservable(procedures.values(), objects.length)));
  return {
    canSkipTimes,
    showsLatePulls,
    skipsTimes: showsLatePulls || (canSkipTimes && asksWhoIsStuck),
    spendsTimes: asksWhoIsStuck || isCounted,
    invokesAsOwner:
      protocol === undefined && !asksWhoIsStuck && areLateInvokesUnobservable(procedures.values()),
  };
}

/** The theorem with every step that the ADO's published rules allow, even unobservable ones. Returns `theorem` if it omits none. */
export function restoreOmittedSteps(theorem: CompiledTheorem): CompiledTheorem {
  const { protocol, canSkipTimes, skipsTimes, spendsTimes, invokesAsOwner } = theorem;
  if (protocol !== undefined || (skipsTimes === canSkipTimes && spendsTimes && !invokesAsOwner))
    return theorem;
  const restated: CompiledTheorem["restated"] = (numbers) => restoreOmittedSteps(theorem.restated(numbers));
  return { ...theorem, skipsTimes: canSkipTimes, spendsTimes: true, invokesAsOwner: false, restated };
}

/** The theorem with pulls that neither skip times nor use them up by failing, so that no time is left open for a late pull. */
export function withConsecutivePullTimes(theorem: CompiledTheorem): CompiledTheorem {
  return { ...theorem, skipsTimes: false, spendsTimes: false };
}

/**
 * Checks the range of computed bounds. A bound that has the name of a constant may be computed, and the type checker sees only
 * literals.
 * @throws EvaluationError
 */
function checkComputedBounds(theorem: Theorem, values: ReadonlyMap<string, Value>): void {
  const clients = values.get("clients") as number;
  for (const item of theorem.given) {
    if (item.kind !== "setting" || !values.has(item.name.text)) continue;
    const { text } = item.name;
    const message = boundValueErrorMessage(text, values.get(text) as number);
    if (message !== undefined) throw new EvaluationError(item.value.span, message, `write \`${text} = 2\``);
  }
  for (const item of theorem.given) {
    if (item.kind !== "client" || item.client <= clients) continue;
    const hint = `clients are numbered from 1 to ${clients}`;
    throw new EvaluationError(item.span, `there is no client ${item.client}`, hint);
  }
}

function boundsOf(given: ReadonlyMap<string, Value>): TheoremBounds {
  const optional = (name: "times" | "methods" | "fails") =>
    given.has(name) ? { [name]: given.get(name) as number } : {};
  return {
    clients: given.get("clients") as number,
    ...optional("times"),
    ...optional("methods"),
    ...optional("fails"),
    crashes: (given.get("crashes") as number | undefined) ?? 0,
    lost: (given.get("lost") as number | undefined) ?? 0,
    late: (given.get("late") as number | undefined) ?? 0,
  };
}

function numbersOf(
  owner: BodyCompilationContext,
  settings: readonly BoundOrConstantSetting[],
): ReadonlyMap<string, number> {
  return new Map(
    settings.map((setting) => [setting.name.text, constantValue(owner, setting.value) as number]),
  );
}

/**
 * The calls of one client: those of its `client` clause, or else those of `each`. For `each`, the bound `calls` repeats the last
 * step or cuts the sequence short.
 */
function compileWorkload(
  owner: BodyCompilationContext,
  given: readonly GivenClauseItem[],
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
  return { kind: claim.kind, predicate: compilePredicate({ typed, theorem, constants }, claim.predicate) };
}

/** Compiles a predicate about the subject of a theorem. */
export function compilePredicate(
  { typed, theorem, constants }: TheoremCompilationInput,
  predicate: Expression,
): CompiledPredicate {
  const lowering = new LoweringContext(
    predicateOwner(typed, theorem.claim.subject.text, constants),
    lowerProcedureBody,
  );
  const term = lowerExpression(lowering, predicate);
  return { term, text: printExpression(predicate), locals: lowering.slotCount };
}

function predicateOwner(
  typed: TypedProgram,
  subject: string,
  constants: ReadonlyMap<string, Value>,
): BodyCompilationContext {
  const dapp = typed.dapps.get(subject);
  const base =
    dapp === undefined
      ? constantsOnlyContext(typed, constants)
      : dappCompilationContext(typed, dapp, constants);
  return {
    ...base,
    place: "predicate",
    owned: [],
    procedures: new Map(),
    ...(dapp === undefined ? { objectFields: [...typed.ados.get(subject)!.fields.keys()] } : {}),
  };
}
