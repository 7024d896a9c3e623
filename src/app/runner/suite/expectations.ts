/** Plans what an entry of the configuration expects: a verdict, and perhaps certain violations. */

import type { ConfiguredRun } from "../../../verdicts/gate/config.ts";
import { propertyOfViolationId } from "../../../verdicts/triage/signature.ts";
import { type PlannedRun, planRun, type RunOptions } from "../plan/plan.ts";
import { UsageError } from "../process/usage-error.ts";
import type { CheckTarget } from "../targets/targets.ts";

/** @throws UsageError for a violation that the run cannot have */
export function planExpectedViolations(
  target: CheckTarget,
  options: RunOptions,
  { expected, violation }: Pick<ConfiguredRun, "expected" | "violation">,
): PlannedRun {
  if (violation === undefined)
    return withExpectedVerdict(planRun(target, { ...options, expected }), expected);
  if (expected === "holds") throw new UsageError('it names a violation, so it cannot expect "holds"');
  // The run fails with any other violation, as one that expects none does. Its command shows them all.
  const limits = { typed: [...options.limits.typed, "--all"] };
  const plan = planRun(target, { ...options, limits, expected: "holds" });
  const names = [violation].flat();
  const { properties } = plan;
  const stray = names.find(
    (name) => !properties.includes(name) && !properties.includes(propertyOfViolationId(name)),
  );
  if (stray !== undefined)
    throw new UsageError(
      `the violation ${JSON.stringify(stray)} is neither an id that \`muchado check --all\` prints, nor one of the properties ${properties.join(", ")}`,
    );
  return withExpectedVerdict(
    { ...plan, known: { signatures: [], ...plan.known, expected: names } },
    "violated",
  );
}

/** Overrides the verdict that the plan's model expects, if the configuration names one. */
export function withExpectedVerdict(plan: PlannedRun, expected: ConfiguredRun["expected"]): PlannedRun {
  if (expected === undefined) return plan;
  const { expected: _, ...model } = plan.instance.model;
  return {
    ...plan,
    instance: { ...plan.instance, model: expected === "holds" ? model : { ...model, expected } },
  };
}
