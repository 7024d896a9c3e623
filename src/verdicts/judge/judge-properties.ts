/** The parts of a verdict that searches and simulations share: results of single properties, and their traces. */

import { auditTraceSteps } from "../../modelling/model/audit/audit.ts";
import { PropertyMisuse } from "../../modelling/model/audit/breach.ts";
import type { FailureBlame } from "../../modelling/model/blame.ts";
import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { propertiesNamed } from "../../modelling/model/instance.ts";
import { ActionError } from "../../modelling/model/plain.ts";
import type { Property, SafetyProperty } from "../../modelling/model/property.ts";
import {
  type StateWithPredecessor,
  traceOfLastStep,
  violationReasonAt,
} from "../../modelling/model/violation.ts";
import { StateMisuse } from "../../modelling/schema/drafts/errors.ts";
import type { PlainDataPath } from "../../search/explore/paths/find-paths.ts";
import { Disagreement } from "../../search/explore/paths/find-paths.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { Interrupted } from "../../search/explore/paths/interruptible.ts";
import { explainViolation } from "../../specifications/refine/explain-violation.ts";
import { abstractViewOf } from "../trace/abstraction.ts";
import type { Circumstances } from "./blank-run.ts";
import type { PropertyResult, SearchLimitKind, ToolOrModelFailure } from "./run.ts";
import { failureFromMessage } from "./run.ts";

/** The result for one property. `limit` is set if a limit prevented building its trace. */
export interface PropertyResultWithLimit {
  readonly result: PropertyResult;
  readonly limit?: SearchLimitKind;
}

/** The results for all checked properties. */
export interface PropertyResultsWithFailure {
  readonly results: readonly PropertyResult[];
  readonly failure: ToolOrModelFailure | null;
  /** Whether a trace failed to replay. There are no results then. */
  readonly hasDisagreed: boolean;
  /** The limit that prevented building some trace. */
  readonly limit: SearchLimitKind | null;
}

/** Applies `judgeOne` to each checked property. Returns a failure instead if a trace does not replay. */
export function* judgeAllProperties(
  instance: Instance,
  { properties }: Pick<Circumstances, "properties">,
  judgeOne: (name: string, property: Property<unknown>) => Interruptible<readonly PropertyResultWithLimit[]>,
): Interruptible<PropertyResultsWithFailure> {
  const judged: PropertyResultWithLimit[] = [];
  const failed = (failure: ToolOrModelFailure): PropertyResultsWithFailure => ({
    results: [],
    failure,
    hasDisagreed: true,
    limit: null,
  });
  for (const [name, property] of propertiesNamed(instance, properties)) {
    try {
      judged.push(...(yield* judgeOne(name, property)));
    } catch (error) {
      if (error instanceof ActionError) {
        const { message, blame, label, state } = error;
        return failed(failureAtState(instance, { message, blame, step: label.text, state }));
      }
      if (error instanceof PropertyMisuse)
        return failed({ ...failureFromMessage(error.message), blame: error.blame });
      if (error instanceof StateMisuse) return failed(failureFromMessage(error.message));
      if (!(error instanceof Disagreement)) throw error;
      const message = `${error.message}; is some action or property not a function of the state?`;
      return failed(failureFromMessage(`property ${name}: ${message}`));
    }
  }
  const limit = judged.find((one) => one.limit !== undefined)?.limit ?? null;
  return { results: judged.map(({ result }) => result), failure: null, hasDisagreed: false, limit };
}

/** Adds the trace from `describe` to a result. If that is interrupted, records only the number of `steps`. */
export function* attachTraceToResult(
  result: Omit<PropertyResult, "trace">,
  steps: number,
  describe: () => Interruptible<Pick<PropertyResult, "trace"> & Partial<PropertyResult>>,
): Interruptible<PropertyResultWithLimit> {
  try {
    return { result: { ...result, ...(yield* describe()) } };
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    return { result: { ...result, trace: null, missingSteps: steps }, limit: error.limit };
  }
}

/** A failure in a state, with the state's fields printed. */
export function failureAtState(
  { root }: Instance,
  {
    message,
    blame,
    step,
    state,
  }: { message: string; blame?: FailureBlame | undefined; step: string | null; state: object },
  way: ToolOrModelFailure["way"] = null,
): ToolOrModelFailure {
  const values = state as { readonly [field: string]: unknown };
  const fields = root.fields.map(([name, type]) => `${name}: ${type.print(values[name])}`);
  return { message, ...(blame && { blame }), step, state, fields, way };
}

type Reason = Pick<PropertyResult, "why" | "explanation">;

/** Says why a state, or the step to it, violates a property, if there is no time to build the whole path. */
export function violationReasonAtStep(
  instance: Instance,
  arrival: StateWithPredecessor,
  property: SafetyProperty<unknown>,
): Reason {
  const why = violationReasonAt(instance, property, arrival);
  if (why === undefined) return { why: null };
  return { why, ...explainViolation(instance, property, why, traceOfLastStep(arrival)) };
}

/** Rechecks on plain states that the end of a path violates a property, and says why. @throws Disagreement if it does not. */
export function confirmViolation(
  instance: Instance,
  path: PlainDataPath,
  property: SafetyProperty<unknown>,
): Reason {
  const states = [path.first, ...path.steps.map(({ after }) => after)];
  auditTraceSteps(
    instance,
    path,
    instance.properties.filter(([, other]) => other === property),
  );
  const disagreement = blackBoxOf(instance)?.disagreementOn(path);
  if (disagreement !== undefined) throw new StateMisuse(disagreement);
  const why = violationReasonAt(
    instance,
    property,
    { before: states.at(-2), after: states.at(-1)! },
    abstractViewOf,
  );
  if (why !== undefined) return { why, ...explainViolation(instance, property, why, path, abstractViewOf) };
  throw new Disagreement("the property is violated on packed states and holds on plain ones");
}
