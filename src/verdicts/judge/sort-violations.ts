/** Adds to a violated run its distinct violations, and tells the known ones from the new. */

import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed } from "../../modelling/model/instance.ts";
import type { SafetyProperty } from "../../modelling/model/property.ts";
import type { FinishedSearch } from "../../search/explore/explore.ts";
import { replayStates } from "../../search/explore/paths/find-paths.ts";
import { Interrupted, type Interruptible } from "../../search/explore/paths/interruptible.ts";
import { describePathInterruptibly } from "../trace/describe-path.ts";
import { makeCallStepsContiguous } from "../trace/gather-calls.ts";
import { depthCovered, searchViolations, type ViolationSearchProgress } from "../triage/search-violations.ts";
import {
  NO_TRAP,
  normalizeExceptionText,
  normalizeViolationReason,
  type ViolationSignature,
  violationId,
} from "../triage/signature.ts";
import { type Trail, trailOfPlainStates, trailPrefixesOf } from "../triage/trail.ts";
import { type DistinctViolation, DistinctViolationCollector } from "../triage/triage.ts";
import { confirmViolation, violationReasonAtStep } from "./judge-properties.ts";
import { likelyCauseOf } from "./likely-cause.ts";
import type { PropertyResult, Run, SearchLimitKind } from "./run.ts";
import { isToleratedViolation, type ToleratedViolations, type Violation } from "./violations.ts";

export interface RunTriageOptions {
  readonly known: ToleratedViolations;
  readonly maxBytes: number;
  readonly progress?: ViolationSearchProgress;
}

/**
 * The run with each distinct violation among the runs that its search has covered. If a limit ends this early, the run has that limit,
 * so it does not pass.
 */
export function* triageRunViolations(
  { instance, exploration }: FinishedSearch,
  run: Run,
  { known, maxBytes, progress }: RunTriageOptions,
): Interruptible<Run> {
  const { violations, groups, dead } = exploration;
  const properties = violations.map(({ property }) => property);
  const triage = new DistinctViolationCollector(instance, properties, known.signatures, known.expected);
  const options = { groups, dead, maxDepth: depthCovered(exploration), maxBytes };
  let limit: SearchLimitKind | null = null;
  try {
    const end = violations.length > 0 && (yield* searchViolations(instance, triage, options, progress));
    if (end === "memory") limit = end;
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    limit = error.limit;
  }
  const sorted: Violation[] = [];
  for (const distinct of triage.found) sorted.push(yield* describe(instance, distinct, run, known));
  return withViolations({ ...run, limit: run.limit ?? limit }, sorted, known);
}

/** The violated run of a simulation, with the signature of its trace.  @param properties all that an earlier step may violate */
export function* addViolationSignature(
  instance: Instance,
  run: Run,
  { known, properties }: { readonly known: ToleratedViolations; readonly properties: readonly string[] },
): Interruptible<Run> {
  const result = run.properties.find(({ verdict }) => verdict === "violated");
  if (!result?.trace) return withViolations(run, [], known);
  const { first, steps } = result.trace;
  const states = [first, ...steps].map(({ state }) => state);
  const actions = steps.map(({ action }) => action);
  const triage = new DistinctViolationCollector(instance, properties, known.signatures);
  const { signature, trail } = (yield* triage.addRun(
    trailOfPlainStates(instance, states, actions),
    result.name,
  ))!;
  return withViolations(run, [withCause(instance, violationOf(signature, result, run, known), trail)], known);
}

function* describe(
  instance: Instance,
  { signature, trail }: DistinctViolation,
  run: Run,
  known: ToleratedViolations,
): Interruptible<Violation> {
  const property = propertiesNamed(instance, [signature.property])[0]![1] as SafetyProperty<unknown>;
  const prefixes = trailPrefixesOf(trail);
  const states = prefixes.map(({ state }) => instance.root.load(state, instance.address));
  const arrival = { before: states.at(-2), after: states.at(-1)! };
  const { kind } = property;
  const untraced = (): Violation =>
    violationOf(
      signature,
      { kind, ...violationReasonAtStep(instance, arrival, property), trace: null },
      run,
      known,
    );
  if (isToleratedViolation(signature, known)) return untraced();
  try {
    const actions = prefixes.slice(1).map(({ action }) => instance.transitions[action]!.name);
    const found = yield* makeCallStepsContiguous(
      instance,
      yield* replayStates(instance, states, actions),
      property,
    );
    const path = blackBoxOf(instance)?.withAllMessages(instance, found) ?? found;
    const trace = yield* describePathInterruptibly(instance, path, property);
    const shown = { kind, ...confirmViolation(instance, path, property), trace };
    return withCause(instance, violationOf(signature, shown, run, known), trail);
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    return untraced();
  }
}

function violationOf(
  signature: ViolationSignature,
  { kind, why, explanation, trace }: Pick<PropertyResult, "kind" | "why" | "explanation" | "trace">,
  { bounds, faults, repeat }: Run,
  known: ToleratedViolations,
): Violation {
  const passes = isToleratedViolation(signature, known);
  return {
    id: violationId(signature),
    signature,
    kind,
    isKnown: passes,
    why,
    ...(explanation && { explanation }),
    trace: passes ? null : trace,
    bounds,
    faults,
    repeat,
  };
}

function withCause(instance: Instance, violation: Violation, trail: Trail): Violation {
  const cause = violation.trace && likelyCauseOf(instance, violation.trace, trail);
  return cause ? { ...violation, cause } : violation;
}

/** Completes the violations by those of liveness, and by those that a limit has kept from being sorted or traced. */
function withViolations(run: Run, sorted: readonly Violation[], known: ToleratedViolations): Run {
  const results = run.properties.filter(({ verdict }) => verdict === "violated");
  const isShown = ({ name }: PropertyResult): boolean =>
    sorted.some((one) => one.signature.property === name && (one.isKnown || one.trace !== null));
  const added = results
    .filter((result) => !isShown(result))
    .map((result) => violationOf(signatureOfResult(result), result, run, known));
  const violations = [...sorted.filter(({ id }) => added.every((other) => other.id !== id)), ...added];
  return {
    ...run,
    violations,
    properties: run.properties.map((one) => propertyResultAfterTriage(one, violations)),
  };
}

/** The signature that a result shows by itself. No action is omitted from a run with a loop. */
function signatureOfResult({ name: property, why, trace }: PropertyResult): ViolationSignature {
  if (property === NO_TRAP && why !== null)
    return { property, exception: normalizeExceptionText(why).exception };
  if (trace?.loop === undefined) return { property };
  const needs = [...new Set(trace.steps.map(({ action }) => action))].sort();
  return { property, ...normalizeViolationReason(why ?? ""), needs };
}

/** A violated property is known if all its violations are. If only some are, it shows the first new one. */
export function propertyResultAfterTriage(
  result: PropertyResult,
  violations: readonly Violation[],
): PropertyResult {
  const own = violations.filter(({ signature }) => signature.property === result.name);
  if (!own.some((one) => one.isKnown)) return result;
  const fresh = own.find((one) => !one.isKnown);
  if (fresh === undefined) return { ...result, isKnown: true };
  const { name, kind, verdict } = result;
  const { why, explanation, trace } = fresh;
  return { name, kind, verdict, why, ...(explanation && { explanation }), trace };
}
