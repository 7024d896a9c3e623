/** Rebuilds the runs of libraries as all releases up to 3383f2e made them, without the built-in properties that came later. */

import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import type { PlannedRun } from "../plan/plan.ts";

const LATER = ["commit-grows"];

/** `undefined` if the run checks no such property, or if the user has chosen its properties. */
export function planWithReleasedProperties(plan: PlannedRun): PlannedRun | undefined {
  const { instance, proof, sweep } = plan;
  if (!hasBlackBoxes(instance) || (proof ?? sweep) !== undefined) return undefined;
  if (plan.properties.join() !== instance.defaultProperties.join()) return undefined;
  const properties = plan.properties.filter((name) => !LATER.includes(name));
  return properties.length < plan.properties.length ? { ...plan, properties } : undefined;
}
