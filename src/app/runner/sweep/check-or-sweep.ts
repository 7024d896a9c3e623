/** Carries out a planned run, which may be a sweep. */

import type { Run } from "../../../verdicts/judge/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { carryOut } from "../run/carry-out.ts";
import type { Resources, RunSettings } from "../run/run-context.ts";
import type { Sharing } from "./scouts.ts";

/** A check does not load the code of sweeps.  @throws UsageError */
export async function checkOrSweep(
  plan: PlannedRun,
  settings: RunSettings & Sharing,
  resources: Resources,
): Promise<Run> {
  if (plan.sweep === undefined) return carryOut(plan, settings, resources);
  return (await import("./sweep.ts")).sweep(plan, settings, resources);
}
