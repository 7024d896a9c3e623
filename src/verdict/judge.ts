/** Turns the findings of a search into a verdict: rebuilds and replays traces, explains violations, detects vacuity. */

import type { Exploration } from "../explore/explore.ts";
import { type Breakable, BrokenOff, finish } from "../explore/paths/breakable.ts";
import { Disagreement, type Path, Paths } from "../explore/paths/find-paths.ts";
import type { Finding } from "../explore/properties/finding.ts";
import { namesOf } from "../explore/reduce/symmetry.ts";
import { growingFields } from "../explore/search/growing.ts";
import type { Fault } from "../explore/steps/fault.ts";
import { auditPath } from "../model/audit/audit.ts";
import { type Instance, propertiesNamed } from "../model/instance.ts";
import { ActionError } from "../model/plain.ts";
import { isOfRuns, type Property, type StepProperty, witnessesOf } from "../model/property.ts";
import { violationAt } from "../model/violation.ts";
import { Misread } from "../schema/drafts/errors.ts";
import { viewOf } from "../trace/abstraction.ts";
import { describing } from "../trace/describe-path.ts";
import { blankRun, type Circumstances } from "./blank-run.ts";
import { cover } from "./coverage.ts";
import { idsAskedAsTruth } from "./ids-as-truth.ts";
import { judgeRuns } from "./judge-runs.ts";
import {
  bareFailure,
  type Failure,
  type Limit,
  type PropertyResult,
  type Reduction,
  type Run,
  type Verdict,
} from "./run.ts";
import { findVacuity } from "./vacuity.ts";

/**
 * The verdict of a search, with its traces rebuilt and replayed on plain data. A trace that does not replay becomes a
 * failure of the run. Exceptions from properties propagate.
 */
export function judge(instance: Instance, exploration: Exploration, circumstances: Circumstances): Run {
  return finish(judging(instance, exploration, circumstances));
}

/** The interruptible form of {@link judge}. An interruption keeps the verdict and omits unfinished traces. */
export function* judging(
  instance: Instance,
  exploration: Exploration,
  circumstances: Circumstances,
): Breakable<Run> {
  const { ending, events, states, transitions, bytes, memory, groups, violations, witnesses } = exploration;
  const isComplete = ending === "complete";
  const coverage = cover(instance, exploration);
  const paths = new Paths(instance, exploration, [...violations, ...witnesses]);
  const answers = yield* judgeAll(instance, circumstances, function* (name, property) {
    const results: Judged[] = [];
    if (isOfRuns(property)) results.push(yield* judgeRuns(instance, exploration, name, property));
    else if (property.kind !== "sometimes")
      results.push(yield* judgeProperty(instance, exploration, paths, name, property));
    for (const key of witnessesOf(name, property))
      results.push(yield* judgeWitness(instance, exploration, paths, key, property));
    return results;
  });
  const { results, failure: disagreement } = answers;
  const failure = (yield* explainFault(instance, exploration)) ?? disagreement;
  const verdict = overall(results, isComplete && failure === null);
  const account = accountOf(instance, exploration);
  const remarks = [...(account?.remarks ?? []), ...idsAskedAsTruth(instance)];
  const growing = verdict === "inconclusive" ? growingFields(instance, memory) : [];
  const isCut = !isComplete && ending !== "violation" && ending !== "fault";
  return {
    ...blankRun(instance, circumstances),
    reductions: reductionsOf(exploration),
    interchangeable: groups.map((group) => namesOf(instance, group)),
    verdict,
    limit: isCut ? ending : verdict === "holds" ? null : answers.limit,
    ...(growing.length > 0 && { growing }),
    vacuous: isComplete
      ? [
          ...noFirstState(exploration),
          ...findVacuity(instance, { coverage, events }, results),
          ...(account?.vacuous ?? []),
        ]
      : [],
    failure,
    properties: results,
    ...((account !== undefined || remarks.length > 0) && { remarks }),
    ...(account?.usedUp?.length && { usedUp: account.usedUp }),
    ...(account?.unchanged?.length && { unchanged: account.unchanged }),
    states,
    transitions,
    // The depth is negative if the search stopped before its first state.
    depth: Math.max(0, exploration.depth),
    bytes,
    coverage,
  };
}

/** The result for one property. `limit` is set if a limit prevented building its trace. */
export interface Judged {
  readonly result: PropertyResult;
  readonly limit?: Limit;
}

/** The results for all checked properties. */
interface Answers {
  readonly results: readonly PropertyResult[];
  readonly failure: Failure | null;
  /** The limit that prevented building some trace. */
  readonly limit: Limit | null;
}

/** Applies `judgeOne` to each checked property. Returns a failure instead if a trace does not replay. */
export function* judgeAll(
  instance: Instance,
  { properties }: Pick<Circumstances, "properties">,
  judgeOne: (name: string, property: Property<unknown>) => Breakable<readonly Judged[]>,
): Breakable<Answers> {
  const judged: Judged[] = [];
  const failed = (failure: Failure): Answers => ({ results: [], failure, limit: null });
  for (const [name, property] of propertiesNamed(instance, properties)) {
    try {
      judged.push(...(yield* judgeOne(name, property)));
    } catch (error) {
      if (error instanceof ActionError) {
        const { message, label, state } = error;
        return failed(failureIn(instance, { message, step: label.text, state }));
      }
      if (error instanceof Misread) return failed(bareFailure(error.message));
      if (!(error instanceof Disagreement)) throw error;
      const message = `${error.message}; is some action or property not a function of the state?`;
      return failed(bareFailure(`property ${name}: ${message}`));
    }
  }
  const limit = judged.find((one) => one.limit !== undefined)?.limit ?? null;
  return { results: judged.map(({ result }) => result), failure: null, limit };
}

/** Adds the trace from `describe` to a result. If that is interrupted, records only the number of `steps`. */
export function* withTrace(
  result: Omit<PropertyResult, "trace">,
  steps: number,
  describe: () => Breakable<Pick<PropertyResult, "trace"> & Partial<PropertyResult>>,
): Breakable<Judged> {
  try {
    return { result: { ...result, ...(yield* describe()) } };
  } catch (error) {
    if (!(error instanceof BrokenOff)) throw error;
    return { result: { ...result, trace: null, missingSteps: steps }, limit: error.limit };
  }
}

/** A failure in a state, with the state's fields printed. */
export function failureIn(
  { root }: Instance,
  { message, step, state }: { message: string; step: string | null; state: object },
  way: Failure["way"] = null,
): Failure {
  const values = state as { readonly [field: string]: unknown };
  const fields = root.fields.map(([name, type]) => `${name}: ${type.print(values[name])}`);
  return { message, step, state, fields, way };
}

/** The model's own summary of a run; available only if the run took every step and counted all its notes. */
function accountOf(
  { account }: Instance,
  { ending, told, order }: Exploration,
): ReturnType<NonNullable<Instance["account"]>> | undefined {
  return ending === "complete" && order === undefined && told[""] === 0 ? account?.(told) : undefined;
}

function noFirstState({ states }: Exploration): string[] {
  return states === 0 ? ["there is no first state"] : [];
}

function overall(results: readonly PropertyResult[], isComplete: boolean): Verdict {
  if (results.some(({ verdict }) => verdict === "violated")) return "violated";
  const isDecided = results.every(({ verdict }) => verdict !== "inconclusive");
  return isComplete && isDecided ? "holds" : "inconclusive";
}

function* judgeProperty(
  instance: Instance,
  { ending, violations, ends }: Exploration,
  paths: Paths,
  name: string,
  property: StepProperty<unknown>,
): Breakable<Judged> {
  const common = { name, kind: property.kind };
  const violation = violations.find((finding) => finding.property === name);
  if (violation === undefined) {
    const verdict = ending === "complete" ? "holds" : "inconclusive";
    const remark =
      verdict === "holds" && ends[name] === 0
        ? { remark: "nothing ever ends here, so it was asked of no state and says nothing" }
        : {};
    return { result: { ...common, verdict, why: null, trace: null, ...remark } };
  }
  const violated = { ...common, verdict: "violated", why: null } as const;
  const judged = yield* withTrace(violated, stepsTo(violation), function* () {
    const path = yield* paths.to(violation);
    return {
      why: reason(instance, path, property),
      trace: yield* describing(instance, path, property),
    };
  });
  const { result, limit } = judged;
  return limit === undefined
    ? judged
    : { limit, result: { ...result, why: reasonAt(instance, violation, property) } };
}

/** Whether a witness was found, with a shortest trace to it. `property` supplies the trace's abstract level. */
function* judgeWitness(
  instance: Instance,
  { ending, witnesses }: Exploration,
  paths: Paths,
  name: string,
  property: Property<unknown>,
): Breakable<Judged> {
  const common = { name, kind: "sometimes" as const };
  const witness = witnesses.find((finding) => finding.property === name);
  if (witness !== undefined) {
    return yield* withTrace({ ...common, verdict: "holds", why: null }, stepsTo(witness), function* () {
      return { trace: yield* describing(instance, yield* paths.to(witness), property) };
    });
  }
  if (ending !== "complete")
    return { result: { ...common, verdict: "inconclusive", why: null, trace: null } };
  const why = "no reachable state or step is a witness";
  return { result: { ...common, verdict: "vacuous", why, trace: null } };
}

const stepsTo = ({ depth, step }: Finding): number => depth + (step === undefined ? 0 : 1);

/** Explains a violation from the offending state or step alone, without a path. */
function reasonAt(
  instance: Instance,
  { state, step }: Finding,
  property: StepProperty<unknown>,
): string | null {
  const found = instance.root.load(state, instance.address);
  const arrival =
    step === undefined
      ? { before: undefined, after: found }
      : { before: found, after: instance.root.load(step.after, instance.address) };
  return violationAt(instance, property, arrival) ?? null;
}

/** Rechecks on plain states that the end of a path violates a property, and says why. @throws Disagreement if it does not. */
export function reason(instance: Instance, path: Path, property: StepProperty<unknown>): string {
  const states = [path.first, ...path.steps.map(({ after }) => after)];
  auditPath(
    instance,
    path,
    instance.properties.filter(([, other]) => other === property),
  );
  const why = violationAt(instance, property, { before: states.at(-2), after: states.at(-1)! }, viewOf);
  if (why !== undefined) return why;
  throw new Disagreement("the property is violated on packed states and holds on plain ones");
}

function* explainFault(instance: Instance, exploration: Exploration): Breakable<Failure | null> {
  const { fault } = exploration;
  if (fault === undefined) return null;
  const state = instance.root.load(fault.state, instance.address);
  return failureIn(instance, { ...fault, state }, yield* labelsTo(instance, exploration, fault));
}

function* labelsTo(
  instance: Instance,
  exploration: Exploration,
  { state, depth }: Fault,
): Breakable<Failure["way"]> {
  if (depth < 0) return null;
  for (const at of [depth, depth + 1]) {
    const goal = { depth: at, state, step: undefined };
    try {
      const { steps } = yield* new Paths(instance, exploration, [goal]).to(goal);
      return steps.map(({ label }) => label.text);
    } catch {
      // The same error may recur along the path, or time may have run out.
    }
  }
  return null;
}

function reductionsOf({ groups, order }: Exploration): Reduction[] {
  return [...(groups.length > 0 ? (["symmetry"] as const) : []), ...(order ? (["order"] as const) : [])];
}
