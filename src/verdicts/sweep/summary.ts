/** What a sweep adds to a run: the choices of bounds that it has checked. */

import type { Assignments } from "../../modelling/model/assignments.ts";

/** The values that a sweep may give to a bound or a fault: one, or all from `min` to `max`. */
export type SweepRange = number | { readonly min?: number; readonly max?: number };

/** By the names of bounds or faults. Those that it does not name may take all their values. */
export interface SweepRanges {
  readonly [name: string]: SweepRange;
}

export interface SweepSummary {
  /** The largest choices whose check is complete, not vacuous, and without a new violation, with the most states first. */
  readonly held: readonly PassedSweepPoint[];
  /** How many choices were searched to their end without a new violation, with the vacuous ones and those that were only scouted. */
  readonly searched: number;
  /** How many of the searched choices have their results from earlier sweeps. */
  readonly recalled: number;
  /** How many of the searched choices are vacuous. */
  readonly vacuous: number;
  /** How many random runs it has made, at larger bounds. */
  readonly randomRuns: number;
  /** Why the model refused the first choice that was left out for that reason, if any was. */
  readonly refusal?: string;
  /** The commands of the checks that were to confirm what a scout has found, and that a limit has stopped. */
  readonly unconfirmed?: readonly string[];
  /** The commands of the violations of earlier sweeps that this one has neither repeated nor ruled out. */
  readonly unsettled?: readonly string[];
  /** The time of the whole sweep. */
  readonly seconds: number;
  /** With one worker, a sweep with this seed searches the same choices in the same order. Version 0.2.0 has neither this field nor the next. */
  readonly seed?: number;
  /** Whether the default bounds, or the nearest within its ranges, were searched to their end without a new violation. */
  readonly hasCompletedDefaults?: boolean;
  /** The bounds and faults whose ranges may have put another value in place of the default, with that value. */
  readonly movedDefaults?: Assignments;
  /** For a library with features, those that no complete search has had at the default size. */
  readonly uncoveredFeatures?: readonly string[];
  /** Present only if slow calls of a harness have taken much of the time. */
  readonly slowCalls?: SlowCalls;
}

/** The calls that the quick searches and random runs of this machine have made. */
export interface SlowCalls {
  readonly calls: number;
  /** The sum of their times. */
  readonly seconds: number;
  /** What takes most of that time. With `disk`, each call writes to one. On a busy machine, calls wait for a free core. Absent where the system does not tell. */
  readonly cause?: "computing" | "disk" | "waiting" | "busy-machine";
}

export interface PassedSweepPoint {
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly states: number;
  readonly seconds: number;
  /** How many known violations its check has met. Absent if it holds. */
  readonly known?: number;
  /** The command that repeats the check. */
  readonly repeat: string;
}
