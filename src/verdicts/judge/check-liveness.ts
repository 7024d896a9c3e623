/** Checks the liveness properties of a run, after its search. */

import type { Instance } from "../../modelling/model/instance.ts";
import type { LivenessProperty } from "../../modelling/model/property.ts";
import { isLivenessProperty } from "../../modelling/model/property.ts";
import type { Exploration, FinishedSearch } from "../../search/explore/explore.ts";
import { Interrupted, type Interruptible } from "../../search/explore/paths/interruptible.ts";
import { findViolatingRun, isLeadsToTriggerReachable } from "../../search/liveness/check-runs.ts";
import { lassoLoopOf, lassoViolationText } from "../../search/liveness/describe-run.ts";
import { describePathInterruptibly } from "../trace/describe-path.ts";
import type { Circumstances } from "./blank-run.ts";
import type { PropertyResultsWithFailure, PropertyResultWithLimit } from "./judge-properties.ts";
import { attachTraceToResult, judgeAllProperties } from "./judge-properties.ts";

/** The results for the liveness properties, each violation with its fair loop. */
export function checkLiveness(
  { instance, exploration }: FinishedSearch,
  circumstances: Pick<Circumstances, "properties">,
): Interruptible<PropertyResultsWithFailure> {
  return judgeAllProperties(instance, circumstances, function* (name, property) {
    return isLivenessProperty(property) ? [yield* checkProperty(instance, exploration, name, property)] : [];
  });
}

/** Liveness needs all states, so the result is inconclusive if the search was incomplete or this check is interrupted. */
function* checkProperty(
  instance: Instance,
  exploration: Exploration,
  name: string,
  property: LivenessProperty<unknown>,
): Interruptible<PropertyResultWithLimit> {
  const undecided = { name, kind: property.kind, verdict: "inconclusive", why: null, trace: null } as const;
  if (exploration.ending !== "complete") return { result: undecided };
  try {
    const run = yield* findViolatingRun(instance, exploration, property);
    if (run !== undefined && "why" in run) return { result: { ...undecided, why: run.why } };
    if (
      run === undefined &&
      property.kind === "leadsTo" &&
      !(yield* isLeadsToTriggerReachable(instance, exploration, property))
    )
      return {
        result: { ...undecided, verdict: "vacuous", why: "no reachable state passes its first test" },
      };
    if (run === undefined)
      return { result: { ...undecided, verdict: "holds", ...remarkOnFairness(instance) } };
    const violated = { ...undecided, verdict: "violated", why: lassoViolationText(run) } as const;
    return yield* attachTraceToResult(violated, run.path.steps.length, function* () {
      return { trace: { ...(yield* describePathInterruptibly(instance, run.path)), loop: lassoLoopOf(run) } };
    });
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    return { result: undecided, limit: error.limit };
  }
}

function remarkOnFairness({ transitions }: Instance): { readonly remark?: string } {
  if (transitions.some(({ fairness }) => fairness !== undefined)) return {};
  return { remark: "no action is fair, so it holds even if actions are postponed for ever" };
}
