/** Finds small bounds at which a check can repeat what a scout or a random run has found. */

import type { Assignments } from "../../model/assignments.ts";
import { isSame } from "../../schema/plain/same.ts";
import {
  type Axis,
  assignmentsOf,
  type Choice,
  choiceOf,
  fittedTo,
  isFeature,
  type Usage,
} from "../../sweep/axes.ts";
import type { Turn } from "../../sweep/turn.ts";
import type { Run } from "../../verdict/run.ts";
import type { Violation } from "../../verdict/violations.ts";

/** The time for a search of a violation that a random run has found. */
const FITTED_SECONDS = 4;

export class Narrowing {
  readonly #axes: readonly Axis[];
  readonly #isSuspect: (turn: Turn) => Promise<boolean>;

  /** @param isSuspect tells whether a scout meets a violation or a fault in a turn */
  constructor(axes: readonly Axis[], isSuspect: (turn: Turn) => Promise<boolean>) {
    this.#axes = axes;
    this.#isSuspect = isSuspect;
  }

  /** The turn with just the budgets that a violating run has used, if a scout soon finds a violation there. */
  async ofRun({ properties }: Run, generous: Choice): Promise<Turn | undefined> {
    const steps = properties.find(({ verdict }) => verdict === "violated")?.trace?.steps;
    if (steps === undefined) return undefined;
    const choice = fittedTo(this.#axes, generous, steps.at(-1)?.state ?? {});
    const turn = { choice, seconds: FITTED_SECONDS };
    return (await this.#isSuspect(turn)) ? turn : undefined;
  }

  /** Leaves out the budgets and features that a violation does not need. Each further scout searches as the turn says. */
  async leastChoice(suspect: Turn, usage?: Usage): Promise<Choice> {
    const axes = this.#axes;
    let least = suspect.choice;
    const tryWith = async (choice: Choice): Promise<void> => {
      if (!isSame(choice, least) && (await this.#isSuspect({ ...suspect, choice }))) least = choice;
    };
    if (usage !== undefined) await tryWith(fittedTo(axes, least, usage));
    for (const [i, axis] of axes.entries())
      if (isFeature(axis, least[i]!)) await tryWith(least.with(i, axis.usual));
    // A feature may have mattered although its budget was not used. The other budgets can still fall.
    if (usage !== undefined) await tryWith(keepingFeatures(axes, least, fittedTo(axes, least, usage)));
    return least;
  }
}

/** The bounds of a violation with only the budgets that its trace has used. A check can then rule out one that a random run has found. */
export function leastPlaceOf(
  axes: readonly Axis[],
  violation: Violation,
): Pick<Violation, "bounds" | "faults"> {
  const { bounds, faults, trace } = violation;
  const [choice, usage] = [choiceOf(axes, bounds, faults), trace?.steps.at(-1)?.state];
  if (choice === undefined || usage === undefined) return { bounds, faults };
  const least = assignmentsOf(axes, keepingFeatures(axes, choice, fittedTo(axes, choice, usage)));
  const lowered = (all: Assignments, to: Assignments): Assignments =>
    Object.fromEntries(Object.entries(all).map(([name, value]) => [name, to[name] ?? value]));
  return { bounds: lowered(bounds, least.bounds), faults: lowered(faults, least.faults) };
}

const keepingFeatures = (axes: readonly Axis[], choice: Choice, fitted: Choice): Choice =>
  fitted.map((value, i) => (axes[i]!.kind === "feature" && choice[i]! > 0 ? Math.max(1, value) : value));
