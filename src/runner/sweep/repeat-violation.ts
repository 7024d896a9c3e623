/** Looks for a violation that an earlier sweep has found. Only a complete check shows that it is gone. */

import { isSame } from "../../schema/plain/same.ts";
import { type Choice, choiceOf } from "../../sweep/axes.ts";
import { MIN_SHARE_SECONDS, type Turn } from "../../sweep/turn.ts";
import type { Departure } from "../plan/plan.ts";
import type { Result } from "./kept-results.ts";
import type { KeptViolation } from "./kept-violations.ts";
import type { RandomRun } from "./searches.ts";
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
  const { bounds, faults, random, reductions = [] } = earlier;
  const choice = choiceOf(sweep.axes, bounds, faults);
  // A model may have further faults at these bounds.
  const plan = choice && sweep.planAt(choice, { faults });
  if (choice === undefined || plan === undefined) return undefined;
  const seconds = Math.min(MAX_SECONDS, Math.max(MIN_SHARE_SECONDS, TIME_PART * sweep.secondsLeft()));
  const share = { states: STATES.factor * earlier.states + STATES.more };
  let result: Result | undefined;
  if (random !== undefined) await repeatRun(random, { choice, seconds, faults }, sweep, verdicts);
  else if (isSame(reductions, sweep.reductions)) result = await verdicts.check(plan, share, verdicts.cancel);
  else await verdicts.checkOtherwise(choice, { faults, reductions }, share);
  if (!verdicts.ending.aborted && (result === undefined || result.ending === "cut"))
    result = await verdicts.check(plan, { seconds });
  const row = plan.properties.includes(earlier.property) ? result?.row : undefined;
  // A new bound may have been a constant of another value.
  return row && Object.keys(row.bounds).every((name) => name in bounds) ? { choice, row } : undefined;
}

async function repeatRun(
  random: RandomRun,
  { choice, seconds, ...departure }: Turn & Departure,
  sweep: SweepUnderWay,
  verdicts: Verdicts,
): Promise<void> {
  const plan = sweep.planAt(choice, { ...departure, isRandom: true });
  if (plan === undefined) return;
  await verdicts.ofRandomRun(plan, choice, random);
  // After a change to the model, a seed stands for other runs.
  const { violating } = await sweep.searches.runAtRandom(plan, seconds, verdicts.ending);
  if (violating !== undefined) await verdicts.ofRandomRun(plan, choice, violating);
}
