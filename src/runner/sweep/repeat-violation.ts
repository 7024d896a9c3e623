/** Looks for a violation that an earlier sweep has found. Only a complete check shows that it is gone. */

import { type Choice, choiceOf } from "../../sweep/axes.ts";
import { MIN_SHARE_SECONDS, type Turn } from "../../sweep/turn.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { Result } from "./kept-results.ts";
import type { KeptViolation } from "./kept-violations.ts";
import type { Row } from "./table.ts";
import type { SweepUnderWay, Verdicts } from "./verdicts.ts";

/** The same search meets it after as many states each time. A changed model gets more, however long that takes. */
const STATES = { factor: 4, more: 10_000 };
/** The part of the sweep's time for each further attempt, and the most. */
const [TIME_PART, MAX_SECONDS] = [1 / 8, 300];

/** @returns the row of its bounds, if they now hold */
export async function repeatViolation(
  earlier: KeptViolation,
  sweep: SweepUnderWay,
  verdicts: Verdicts,
): Promise<{ readonly choice: Choice; readonly row: Row } | undefined> {
  const choice = choiceOf(sweep.axes, earlier.bounds, earlier.faults);
  const plan = choice && sweep.planAt(choice);
  if (choice === undefined || plan === undefined) return undefined;
  const seconds = Math.min(MAX_SECONDS, Math.max(MIN_SHARE_SECONDS, TIME_PART * sweep.secondsLeft()));
  let result = await repeatAsFound(earlier, { choice, plan, seconds }, sweep, verdicts);
  if (!verdicts.ending.aborted && (result === undefined || result.ending === "cut"))
    result = await verdicts.check(plan, { seconds });
  const { budgets } = plan.instance;
  const isSameCheck =
    plan.properties.includes(earlier.property) &&
    Object.entries(earlier.faults).every(([name, budget]) => budget === (budgets[name] ?? 0));
  return isSameCheck && result?.row !== undefined ? { choice, row: result.row } : undefined;
}

/** @returns the result, if that takes an ordinary check */
async function repeatAsFound(
  { random, isReduced, states }: KeptViolation,
  { choice, plan, seconds }: Turn & { readonly plan: PlannedRun },
  sweep: SweepUnderWay,
  verdicts: Verdicts,
): Promise<Result | undefined> {
  const share = { states: STATES.factor * states + STATES.more };
  if (random === undefined && !isReduced) return verdicts.check(plan, share, verdicts.cancel);
  const special = sweep.planAt(choice, random ? "simulate" : "reduced");
  if (special === undefined) return undefined;
  if (random === undefined) await verdicts.checkReduced(special, share);
  else {
    await verdicts.ofRandomRun(special, choice, random);
    // After a change to the model, a seed stands for other runs.
    const { violating } = await sweep.searches.runAtRandom(special, seconds, verdicts.ending);
    if (violating !== undefined) await verdicts.ofRandomRun(special, choice, violating);
  }
  return undefined;
}
