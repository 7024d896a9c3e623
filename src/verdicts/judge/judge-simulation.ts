/** Turns the findings of a simulation into a verdict, which is never "holds". */

import type { Instance } from "../../modelling/model/instance.ts";
import { isLivenessProperty, type Property, witnessNamesOf } from "../../modelling/model/property.ts";
import { replayStates } from "../../search/explore/paths/find-paths.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import type { SimulationResult } from "../../search/simulate/simulate.ts";
import { describePathInterruptibly } from "../trace/describe-path.ts";
import { makeCallStepsContiguous } from "../trace/gather-calls.ts";
import { blankRunResult, type Circumstances } from "./blank-run.ts";
import { coverageOf } from "./coverage.ts";
import type { PropertyResultWithLimit } from "./judge-properties.ts";
import {
  attachTraceToResult,
  confirmViolation,
  failureAtState,
  judgeAllProperties,
  violationReasonAtStep,
} from "./judge-properties.ts";
import type { Run, SimulationFigures } from "./run.ts";
import { findVacuity, vacuityMessages } from "./vacuity.ts";

/** Facts about a run that the caller supplies, because the simulation does not know them. */
export interface SimulationRunContext extends Circumstances {
  readonly simulation: Pick<SimulationFigures, "seed" | "strategy" | "maxSteps">;
}

/** The verdict of random runs. An interruption keeps the verdict and omits unfinished traces. */
export function* judgeSimulation(
  instance: Instance,
  result: SimulationResult,
  circumstances: SimulationRunContext,
): Interruptible<Run> {
  const { ending, fault, violation, fired, taken, runs, longest, events } = result;
  const {
    results,
    failure: disagreement,
    limit,
  } = yield* judgeAllProperties(instance, circumstances, (name, property) =>
    resultsOf(instance, result, name, property),
  );
  const failure = fault ? failureAtState(instance, fault) : disagreement;
  const coverage = coverageOf(instance, result);
  const unwitnessed = results.filter(({ kind, verdict }) => kind === "sometimes" && verdict !== "holds");
  const isViolated = results.some(({ verdict }) => verdict === "violated");
  return {
    ...blankRunResult(instance, circumstances),
    theorem: null,
    verdict: isViolated ? "violated" : "inconclusive",
    limit: ending === "violation" || ending === "fault" ? limit : ending,
    failure,
    properties: results,
    states: taken + runs,
    transitions: fired.reduce((sum, count) => sum + count, 0),
    depth: longest,
    coverage,
    simulation: {
      ...circumstances.simulation,
      runs,
      failingRun: violation?.run ?? fault?.run ?? null,
      stepsBeforeShrinking: violation?.stepsBefore ?? null,
      // After a failure, missing coverage means nothing.
      unseen:
        failure !== null
          ? []
          : [
              ...findVacuity(instance, { coverage, events }, results),
              ...unwitnessed.map(({ name }) => vacuityMessages.witness(name)),
            ],
    },
  };
}

function* resultsOf(
  instance: Instance,
  { violation, witnesses }: SimulationResult,
  name: string,
  property: Property<unknown>,
): Interruptible<readonly PropertyResultWithLimit[]> {
  const results: PropertyResultWithLimit[] = [];
  if (property.kind !== "sometimes") {
    const common = { name, kind: property.kind };
    if (violation?.property !== name || isLivenessProperty(property))
      results.push({ result: { ...common, verdict: "inconclusive", why: null, trace: null } });
    else {
      const { states, actions } = violation;
      const violated = { ...common, verdict: "violated", why: null } as const;
      const judged = yield* attachTraceToResult(violated, states.length - 1, function* () {
        const path = yield* makeCallStepsContiguous(
          instance,
          yield* replayStates(instance, states, actions),
          property,
        );
        return {
          ...confirmViolation(instance, path, property),
          trace: yield* describePathInterruptibly(instance, path, property),
        };
      });
      // Without a trace, the last step alone gives the reason.
      const arrival = { before: states.at(-2), after: states.at(-1)! };
      const late = judged.result.why === null && violationReasonAtStep(instance, arrival, property);
      results.push({ ...judged, result: { ...judged.result, ...late } });
    }
  }
  for (const key of witnessNamesOf(name, property)) {
    const found = witnesses.find((witness) => witness.property === key);
    const common = { name: key, kind: "sometimes", why: null } as const;
    if (found === undefined) {
      results.push({ result: { ...common, verdict: "inconclusive", trace: null } });
      continue;
    }
    results.push(
      yield* attachTraceToResult({ ...common, verdict: "holds" }, found.states.length - 1, function* () {
        const path = yield* replayStates(instance, found.states, found.actions);
        return { trace: yield* describePathInterruptibly(instance, path, property) };
      }),
    );
  }
  return results;
}
