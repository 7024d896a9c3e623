/** Finds small bounds at which a check can repeat what a scout or a random run has found. */

import { isSame } from "../../schema/plain/same.ts";
import { type Axis, type Choice, fittedTo, isFeature, type Usage } from "../../sweep/axes.ts";
import type { Turn } from "../../sweep/turn.ts";
import type { Run } from "../../verdict/run.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { Searches } from "./searches.ts";

/** The time for a search of a violation that a random run has found. */
const FITTED_SECONDS = 4;

export interface NarrowingContext {
  readonly axes: readonly Axis[];
  readonly searches: Searches;
  /** Ends the scouts. */
  readonly signal: AbortSignal;
  planAt(choice: Choice): PlannedRun | undefined;
}

export class Narrowing {
  readonly #context: NarrowingContext;

  constructor(context: NarrowingContext) {
    this.#context = context;
  }

  /** The turn with just the budgets that a violating run has used, if a scout soon finds a violation there. */
  async ofRun({ properties }: Run, generous: Choice): Promise<Turn | undefined> {
    const steps = properties.find(({ verdict }) => verdict === "violated")?.trace?.steps;
    if (steps === undefined) return undefined;
    const choice = fittedTo(this.#context.axes, generous, steps.at(-1)?.state ?? {});
    const turn = { choice, seconds: FITTED_SECONDS };
    return (await this.#isSuspect(turn)) ? turn : undefined;
  }

  /** Leaves out the budgets and features that a violation does not need. Each further scout searches as the turn says. */
  async leastChoice(suspect: Turn, usage: Usage = {}): Promise<Choice> {
    const { axes, planAt } = this.#context;
    let least = suspect.choice;
    const tryWith = async (choice: Choice): Promise<void> => {
      if (!isSame(choice, least) && (await this.#isSuspect({ ...suspect, choice }))) least = choice;
    };
    const fitted = usage.used === undefined ? least : fittedTo(axes, least, usage);
    // A second skim might miss the run, and a check of the whole survey would take far too long.
    if (suspect.isSkim && planAt(fitted) !== undefined) least = fitted;
    else await tryWith(fitted);
    for (const [i, axis] of axes.entries())
      if (isFeature(axis, least[i]!)) await tryWith(least.with(i, axis.usual));
    return least;
  }

  async #isSuspect({ choice, seconds, isSkim = false }: Turn): Promise<boolean> {
    const { searches, signal, planAt } = this.#context;
    const plan = signal.aborted ? undefined : planAt(choice);
    return (
      plan !== undefined && (await searches.scout(plan, { seconds, isSkim }, signal)).ending === "suspect"
    );
  }
}
