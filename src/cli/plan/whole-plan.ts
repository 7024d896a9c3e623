import type { TheoremSource } from "../../language/theorem/load-theorem.ts";
import { wholeOf } from "../../model/instance.ts";
import type { PlannedRun } from "./plan.ts";

/** The run with all steps, where its model leaves out some that nobody can tell: as versions before searched it. */
export function wholePlan(plan: PlannedRun): PlannedRun | undefined {
  const instance = wholeOf(plan.instance);
  if (instance === undefined) return undefined;
  const argument: TheoremSource = { ...(plan.reference.argument as TheoremSource), isWhole: true };
  return { ...plan, instance, reference: { ...plan.reference, argument } };
}
