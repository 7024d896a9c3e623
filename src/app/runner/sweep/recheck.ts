/**
 * The start of a sweep: it looks for the violations that earlier sweeps have kept, and then at the bounds of the known ones. Only a
 * complete check shows that one is gone.
 */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { type SweepPoint, sweepPointOfAssignments } from "../../../verdicts/sweep/axes.ts";
import type { SavedSweepViolation } from "./kept-violations.ts";
import type { SweepRow } from "./table.ts";
import type { ActiveSweepContext, SweepVerdicts } from "./verdicts.ts";

/** The most of a sweep's time that this takes. */
const TIME_PART = 1 / 4;
/** The part of its time that a check has for its search. It needs the rest to sort and trace what it has found. */
const SEARCH_PART = 2 / 3;

/** The time of one recheck. The signal ends whatever is still under way then. */
interface Slot {
  readonly seconds: number;
  readonly signal: AbortSignal;
}

type RecheckSettings = { readonly bounds: Assignments; readonly faults: Assignments };

/** A rough measure, so that a check that cannot end does not take the time of those that can. */
const sizeOf = ({ bounds, faults }: RecheckSettings): number =>
  [...Object.values(bounds), ...Object.values(faults)].reduce((sum, value) => sum + value, 0);

/** @param addRow gets the checks that are complete and find nothing new */
export async function recheckEarlierViolations(
  sweep: ActiveSweepContext,
  verdicts: SweepVerdicts,
  addRow: (choice: SweepPoint, row: SweepRow) => void,
): Promise<void> {
  const { axes, kept, findings } = sweep;
  const check = async ({ bounds, faults }: RecheckSettings, slot: Slot): Promise<SweepRow | undefined> => {
    const choice = sweepPointOfAssignments(axes, bounds, faults);
    // A model may have further faults at these bounds.
    const plan = choice && !slot.signal.aborted ? sweep.planAt(choice, { faults }) : undefined;
    const result = plan && (await verdicts.check(plan, { seconds: SEARCH_PART * slot.seconds }, slot.signal));
    if (result?.row !== undefined) addRow(choice!, result.row);
    return result?.row;
  };
  const ofKept = (kept?.all ?? []).map((earlier) => async (slot: Slot) => {
    await repeatAsFound(earlier, sweep, verdicts, slot);
    const row = await check(earlier, slot);
    // With `--all`, a check goes past a violation that has recurred.
    if (row !== undefined && !findings.hasNewOf(earlier.property) && rulesOut(row, earlier, sweep))
      kept!.drop(earlier);
  });
  const ofKnown = findings.entries
    .toSorted((a, b) => sizeOf(a) - sizeOf(b))
    .map((entry) => async (slot: Slot) => {
      if (!findings.isSettled(entry)) await check(entry, slot);
    });
  const tasks = [...ofKept, ...ofKnown];
  const leftAtEnd = (1 - TIME_PART) * sweep.secondsLeft();
  for (const [i, task] of tasks.entries()) {
    const left = sweep.secondsLeft() - leftAtEnd;
    if (left <= 0 || verdicts.ending.aborted) return;
    // Most rechecks need little time, so an even split would waste it. Each leaves half to the others.
    const seconds = i === tasks.length - 1 ? left : left / 2;
    const timeout = AbortSignal.timeout(Math.ceil(1000 * seconds));
    await task({ seconds, signal: AbortSignal.any([verdicts.ending, timeout]) });
  }
}

/** Repeats a random run, or a check with other reductions than this sweep has. */
async function repeatAsFound(
  { bounds, faults, random, reductions = [] }: SavedSweepViolation,
  sweep: ActiveSweepContext,
  verdicts: SweepVerdicts,
  { seconds, signal }: Slot,
): Promise<void> {
  const choice = sweepPointOfAssignments(sweep.axes, bounds, faults);
  if (choice === undefined) return;
  const share = { seconds: seconds / 2 };
  if (random === undefined) {
    if (!hasSameJsonText(reductions, sweep.reductions))
      await verdicts.checkOtherwise(choice, { faults, reductions }, share, signal);
    return;
  }
  const plan = sweep.planAt(choice, { faults, isRandom: true });
  if (plan === undefined) return;
  await verdicts.ofRandomRun(plan, choice, random, { signal });
  // After a change to the model, a seed stands for other runs.
  const { violating } = await sweep.searches.runAtRandom(
    plan,
    { method: "random", seed: random.seed, work: share.seconds },
    signal,
  );
  if (violating !== undefined) await verdicts.ofRandomRun(plan, choice, violating);
}

/** Whether a check of a kept violation's bounds would have met it. */
function rulesOut(
  row: SweepRow,
  { property, bounds, faults }: SavedSweepViolation,
  sweep: ActiveSweepContext,
): boolean {
  const plan = sweep.planAt(sweepPointOfAssignments(sweep.axes, bounds, faults)!, { faults })!;
  // A new bound may have been a constant of another value.
  return plan.properties.includes(property) && Object.keys(row.bounds).every((name) => name in bounds);
}
