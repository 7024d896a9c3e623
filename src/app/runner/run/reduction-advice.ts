/** Tells the user when a reduction may help a run, or has not. */

import { blackBoxOf, runsClientCode } from "../../../modelling/model/generated-parts.ts";
import { whyNoDeadValues } from "../../../search/explore/dead/find-dead-values.ts";
import type { DeadValueObstacle } from "../../../search/explore/dead/obstacles.ts";
import type { WholeSetReadCause } from "../../../search/explore/dead/whole-reads.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { RunPlan } from "../plan/plan-model.ts";

/** After a search of more seconds than this, the result may advise a reduction. */
const LONG_SECONDS = 20;
/** A library with fewer states spends its time on its build and its calls, so a smaller dump would not help. */
const MANY_STATES = 100_000;

/** Adds advice to a result: that `--reduce all` may help, or that it was asked for and no reduction suits the run. */
export function withReductionAdvice(run: Run, { instance, properties, isChosen, dead, order }: RunPlan): Run {
  if (run.reductionAdvice !== undefined || run.failure !== null) return run;
  if (isChosen)
    return run.reductions.length > 0 || run.states === 0
      ? run
      : { ...run, reductionAdvice: "not reduced: no reduction suits this run" };
  const isLong =
    run.seconds > LONG_SECONDS ||
    (run.verdict === "inconclusive" && ![null, "interrupted"].includes(run.limit));
  const isLarge = run.verdict === "inconclusive" || run.states > MANY_STATES;
  const varied = isLong && isLarge ? blackBoxOf(instance)?.variedFields() : undefined;
  if (varied !== undefined) return { ...run, reductionAdvice: varied };
  const mayHelp =
    isLong &&
    !runsClientCode(instance) &&
    run.growing === undefined &&
    (dead ?? order) === undefined &&
    whyNoDeadValues(instance, properties) === undefined;
  return mayHelp ? { ...run, reductionAdvice: "--reduce all may make this search much smaller" } : run;
}

/** Adds to a result which code may keep values from being dead, and what to write instead. */
export function withDeadValueAdvice(run: Run, obstacles: readonly DeadValueObstacle[] = []): Run {
  if (obstacles.length === 0 || run.failure !== null) return run;
  return { ...run, deadValueAdvice: obstacles.map(obstacleText) };
}

const REMEDIES: { readonly [Cause in WholeSetReadCause]: string } = {
  noTest: "ask with match, some, count or find",
  largeType: "they have too many values to try a test on, so ask with match",
  impureTest: "write its test without calls and assignments, or ask with match",
  throwingTest: "its test throws for some possible message, so guard it, or ask with match",
};

function obstacleText(obstacle: DeadValueObstacle): string {
  switch (obstacle.kind) {
    case "query":
      return `${obstacle.place} keeps all messages of ${obstacle.set} live: ${REMEDIES[obstacle.cause]}`;
    case "rerun":
      return `${obstacle.place} keeps all values live: ${obstacle.action} uses an array, set or list after replacing it; copy it first, as in [...old]`;
  }
}
