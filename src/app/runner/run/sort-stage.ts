/** The last stage of a check: tells its violations apart, if all are asked for or some are known. */

import type { FinishedSearch } from "../../../search/explore/explore.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { triageRunViolations } from "../../../verdicts/judge/sort-violations.ts";
import { startTraceBuildingTimer } from "./clock.ts";
import type { RunContext } from "./run-context.ts";

const PROGRESS_MILLISECONDS = 200;

export const needsViolationTriage = ({ plan, settings }: RunContext): boolean =>
  plan.known !== undefined || settings.limits.pastViolations === true;

/** Like the building of traces, it may go on for a while after the time limit. */
export async function runViolationTriageStage(
  context: RunContext,
  found: FinishedSearch,
  run: Run,
): Promise<Run> {
  if (!needsViolationTriage(context) || run.verdict !== "violated" || run.failure !== null) return run;
  const { plan, settings, resources, ending } = context;
  const progress = { states: 0 };
  const show = (): void => resources.line.showCount(progress.states, "sorted state", context.seconds);
  const timer = setInterval(show, PROGRESS_MILLISECONDS);
  const clock = startTraceBuildingTimer([ending, resources.signal], settings.limits);
  const maxBytes = Math.min(settings.limits.maxBytes, resources.maxBytes);
  try {
    const work = triageRunViolations(found, run, {
      known: plan.known ?? { signatures: [] },
      maxBytes,
      progress,
    });
    return { ...(await context.finish(work, clock.signal)), seconds: context.seconds };
  } finally {
    clearInterval(timer);
    clock.stop();
  }
}
