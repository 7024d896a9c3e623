/** Rebuilds and replays the traces of a search: to violations of safety properties, to witnesses, and to a fault of the model. */

import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { Property, SafetyProperty } from "../../modelling/model/property.ts";
import { isLivenessProperty, witnessNamesOf } from "../../modelling/model/property.ts";
import type { StateWithPredecessor } from "../../modelling/model/violation.ts";
import type { Exploration, FinishedSearch } from "../../search/explore/explore.ts";
import { type PlainDataPath, ShortestPathBuilder } from "../../search/explore/paths/find-paths.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import type { Finding } from "../../search/explore/properties/finding.ts";
import type { ModelError } from "../../search/explore/steps/model-error.ts";
import { describePathInterruptibly } from "../trace/describe-path.ts";
import { makeCallStepsContiguous } from "../trace/gather-calls.ts";
import type { Circumstances } from "./blank-run.ts";
import type { PropertyResultsWithFailure, PropertyResultWithLimit } from "./judge-properties.ts";
import {
  attachTraceToResult,
  confirmViolation,
  failureAtState,
  judgeAllProperties,
  violationReasonAtStep,
} from "./judge-properties.ts";
import type { ToolOrModelFailure } from "./run.ts";

/** The results for all properties but those of liveness. An interruption keeps the verdicts and omits unfinished traces. */
export function* buildTraces(
  { instance, exploration }: FinishedSearch,
  circumstances: Pick<Circumstances, "properties">,
): Interruptible<PropertyResultsWithFailure> {
  const paths = new ShortestPathBuilder(instance, exploration, [
    ...exploration.violations,
    ...exploration.witnesses,
  ]);
  const answers = yield* judgeAllProperties(instance, circumstances, function* (name, property) {
    const results: PropertyResultWithLimit[] = [];
    if (!isLivenessProperty(property) && property.kind !== "sometimes")
      results.push(yield* judgeProperty(instance, exploration, paths, name, property));
    for (const key of witnessNamesOf(name, property))
      results.push(yield* judgeWitness(instance, exploration, paths, key, property));
    return results;
  });
  const failure = exploration.groups.length > 0 ? withSymmetryHint(answers.failure) : answers.failure;
  return { ...answers, failure: (yield* explainModelError(instance, exploration)) ?? failure };
}

/** Adds a hint to the failure of a search with symmetry: if a trace does not replay, the model is probably not symmetric. */
function withSymmetryHint(failure: ToolOrModelFailure | null): ToolOrModelFailure | null {
  const doubt = "some ids may not be interchangeable; check it without the reduction";
  return failure && { ...failure, message: `${doubt}: ${failure.message}` };
}

function* judgeProperty(
  instance: Instance,
  { ending, violations, ends }: Exploration,
  paths: ShortestPathBuilder,
  name: string,
  property: SafetyProperty<unknown>,
): Interruptible<PropertyResultWithLimit> {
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
  const judged = yield* attachTraceToResult(violated, stepsTo(violation), function* () {
    const path = yield* makeCallStepsContiguous(
      instance,
      yield* wholePath(instance, paths, violation),
      property,
    );
    return {
      ...confirmViolation(instance, path, property),
      trace: yield* describePathInterruptibly(instance, path, property),
    };
  });
  const { result, limit } = judged;
  return limit === undefined
    ? judged
    : {
        limit,
        result: { ...result, ...violationReasonAtStep(instance, arrivalOf(instance, violation), property) },
      };
}

/** Whether a witness was found, with a shortest trace to it. `property` supplies the trace's abstract level. */
function* judgeWitness(
  instance: Instance,
  { ending, witnesses }: Exploration,
  paths: ShortestPathBuilder,
  name: string,
  property: Property<unknown>,
): Interruptible<PropertyResultWithLimit> {
  const common = { name, kind: "sometimes" as const };
  const witness = witnesses.find((finding) => finding.property === name);
  if (witness !== undefined) {
    return yield* attachTraceToResult(
      { ...common, verdict: "holds", why: null },
      stepsTo(witness),
      function* () {
        return {
          trace: yield* describePathInterruptibly(
            instance,
            yield* makeCallStepsContiguous(instance, yield* wholePath(instance, paths, witness), property),
            property,
          ),
        };
      },
    );
  }
  if (ending !== "complete")
    return { result: { ...common, verdict: "inconclusive", why: null, trace: null } };
  const why = "no reachable state or step is a witness";
  return { result: { ...common, verdict: "vacuous", why, trace: null } };
}

/** The path to a finding. For black-box nodes, the messages that the search has dropped are put back into its states. */
function* wholePath(
  instance: Instance,
  paths: ShortestPathBuilder,
  finding: Finding,
): Interruptible<PlainDataPath> {
  const path = yield* paths.to(finding);
  return blackBoxOf(instance)?.withAllMessages(instance, path) ?? path;
}

const stepsTo = ({ depth, step }: Finding): number => depth + (step === undefined ? 0 : 1);

/** The offending state or step alone, without a path. */
function arrivalOf(instance: Instance, { state, step }: Finding): StateWithPredecessor {
  const found = instance.root.load(state, instance.address);
  return step === undefined
    ? { before: undefined, after: found }
    : { before: found, after: instance.root.load(step.after, instance.address) };
}

function* explainModelError(
  instance: Instance,
  exploration: Exploration,
): Interruptible<ToolOrModelFailure | null> {
  const { fault } = exploration;
  if (fault === undefined) return null;
  const state = instance.root.load(fault.state, instance.address);
  return failureAtState(instance, { ...fault, state }, yield* stepLabelsTo(instance, exploration, fault));
}

function* stepLabelsTo(
  instance: Instance,
  exploration: Exploration,
  { state, depth }: ModelError,
): Interruptible<ToolOrModelFailure["way"]> {
  if (depth < 0) return null;
  // A property may have failed on a successor before a reduction changed it, so the path is sought to the state as it was stored.
  const merges = exploration.dead !== undefined || exploration.groups.length > 0;
  const stored = merges ? new ShortestPathBuilder(instance, exploration, []).stored(state) : state;
  for (const at of [depth, depth + 1]) {
    const goal = { depth: at, state: stored, step: undefined };
    try {
      const { steps } = yield* new ShortestPathBuilder(instance, exploration, [goal]).to(goal);
      return steps.map(({ label }) => label.text);
    } catch {
      // The same error may recur along the path, or time may have run out.
    }
  }
  return null;
}
