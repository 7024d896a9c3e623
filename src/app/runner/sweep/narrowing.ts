/** Finds small bounds at which a check can repeat what a scout or a random run has found. */

import type { Assignments } from "../../../modelling/model/assignments.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import type { Violation } from "../../../verdicts/judge/violations.ts";
import {
  assignmentsOfSweepPoint,
  type BudgetUsage,
  isSwarmFeatureValue,
  type SweepAxis,
  type SweepPoint,
  shrinkBudgetsToUsage,
  sweepPointOfAssignments,
} from "../../../verdicts/sweep/axes.ts";
import type { SweepSearchTask } from "../../../verdicts/sweep/turn.ts";
import type { SuspectedViolation } from "./scout-worker.ts";

/** The least slice of a scout that tries smaller bounds. */
const MIN_WORK = 0.3;

/** The turn of each scout that looks for a suspect again. */
export const sweepRetryTask = (turn: SweepSearchTask, { work }: SuspectedViolation): SweepSearchTask => ({
  ...turn,
  work: Math.max(MIN_WORK, 2 * work),
});

export class ViolationBoundsShrinker {
  readonly #axes: readonly SweepAxis[];
  readonly #isSuspect: (turn: SweepSearchTask) => Promise<SuspectedViolation | undefined>;

  /** @param isSuspect tells whether a scout meets a violation or a fault in a turn */
  constructor(
    axes: readonly SweepAxis[],
    isSuspect: (turn: SweepSearchTask) => Promise<SuspectedViolation | undefined>,
  ) {
    this.#axes = axes;
    this.#isSuspect = isSuspect;
  }

  /** A suspect with just the budgets that a violating run has used, if a scout finds one in a short turn. */
  async ofRun(
    generous: SweepSearchTask,
    usage: BudgetUsage,
  ): Promise<[SweepSearchTask, BudgetUsage | undefined] | undefined> {
    const turn = { ...generous, choice: shrinkBudgetsToUsage(this.#axes, generous.choice, usage) };
    const suspect = await this.#isSuspect(turn);
    return suspect && [sweepRetryTask(turn, suspect), suspect.usage];
  }

  /** Leaves out the budgets and features that a violation does not need. Each further scout searches as the turn says. */
  async leastChoice(suspect: SweepSearchTask, usage?: BudgetUsage): Promise<SweepPoint> {
    const axes = this.#axes;
    let least = suspect.choice;
    const tryWith = async (choice: SweepPoint): Promise<void> => {
      if (!hasSameJsonText(choice, least) && (await this.#isSuspect({ ...suspect, choice }))) least = choice;
    };
    if (usage !== undefined) {
      await tryWith(shrinkBudgetsToUsage(axes, least, usage));
      // A feature may matter although its budget was not used. The other budgets can still fall.
      await tryWith(keepingFeatures(axes, least, shrinkBudgetsToUsage(axes, least, usage)));
    }
    for (const [i, axis] of axes.entries())
      if (isSwarmFeatureValue(axis, least[i]!)) await tryWith(least.with(i, axis.usual));
    return least;
  }
}

/** The bounds of a violation with only the budgets that its trace has used. A check can then rule out one that a random run has found. */
export function boundsUsedByViolation(
  axes: readonly SweepAxis[],
  violation: Violation,
): Pick<Violation, "bounds" | "faults"> {
  const { bounds, faults, trace } = violation;
  const choice = sweepPointOfAssignments(axes, bounds, faults);
  const usage = trace?.steps.at(-1)?.state;
  if (choice === undefined || usage === undefined) return { bounds, faults };
  const least = assignmentsOfSweepPoint(
    axes,
    keepingFeatures(axes, choice, shrinkBudgetsToUsage(axes, choice, usage)),
  );
  const lowered = (all: Assignments, to: Assignments): Assignments =>
    Object.fromEntries(Object.entries(all).map(([name, value]) => [name, to[name] ?? value]));
  return { bounds: lowered(bounds, least.bounds), faults: lowered(faults, least.faults) };
}

const keepingFeatures = (axes: readonly SweepAxis[], choice: SweepPoint, fitted: SweepPoint): SweepPoint =>
  fitted.map((value, i) => (axes[i]!.kind === "feature" && choice[i]! > 0 ? Math.max(1, value) : value));
