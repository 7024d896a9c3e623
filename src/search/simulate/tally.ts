/**
 * Adds up a simulation whose runs are distributed in ranges. A range counts once, even if it ran several times. Runs that a
 * single thread would not have reached do not count.
 */

import { sumEventCounts } from "../explore/breadth-first/report.ts";
import type { SimulationProgress, SimulationResult } from "./simulate.ts";

/** A range of run numbers. */
export interface RunRange {
  readonly from: number;
  readonly to: number;
}

/** The result of a range of runs, as plain data. It omits paths, which can be reproduced from the run number. */
export interface RunRangeReport extends RunRange, SimulationProgress {
  readonly fired: readonly number[];
  readonly events: { readonly [event: string]: number };
  /** The run that found a violation or an error in the model. It is the last run that was executed. */
  readonly failing: { readonly run: number; readonly why: string } | null;
  /** Each witnessed property, with the first run that witnessed it. */
  readonly witnesses: readonly (readonly [property: string, run: number])[];
}

/** Summarizes a single-threaded simulation, without its paths. */
export function runRangeReportOf({ from, to }: RunRange, result: SimulationResult): RunRangeReport {
  const { runs, taken, longest, fired, events, violation, fault, witnesses } = result;
  const failing = fault
    ? { run: fault.run, why: fault.message }
    : violation
      ? { run: violation.run, why: `${violation.property} is violated` }
      : null;
  return {
    from,
    to,
    runs,
    taken,
    longest,
    fired,
    events,
    failing,
    witnesses: witnesses.map(({ property, run }) => [property, run] as const),
  };
}

export interface SimulationTotal
  extends SimulationProgress,
    Pick<RunRangeReport, "fired" | "events" | "failing"> {
  readonly witnesses: ReadonlyMap<string, number>;
}

export class RunRangeTally {
  /** The first run that is not counted yet. */
  #next: number;
  /** Reports that arrived out of order, by their first run. */
  readonly #early = new Map<number, RunRangeReport>();
  #total: SimulationTotal;

  /** @param transitions the number of transitions in the model */
  constructor(from: number, transitions: number) {
    this.#next = from;
    const fired = new Array<number>(transitions).fill(0);
    const nothing = { runs: 0, taken: 0, longest: 0, fired, events: {}, failing: null };
    this.#total = { ...nothing, witnesses: new Map() };
  }

  /** All runs before this one are counted. */
  get next(): number {
    return this.#next;
  }

  /** The number of completed runs, including those that arrived out of order. */
  get runs(): number {
    return [...this.#early.values()].reduce((sum, { runs }) => sum + runs, this.#total.runs);
  }

  /** Whether a run failed, so that later ones need not be done. */
  get hasFailed(): boolean {
    return this.isDecided || [...this.#early.values()].some(({ failing }) => failing !== null);
  }

  /** Whether the first run that fails is known, and all before it are counted. */
  get isDecided(): boolean {
    return this.#total.failing !== null;
  }

  has({ from }: RunRange): boolean {
    return from < this.#next || this.#early.has(from);
  }

  add(report: RunRangeReport): void {
    if (this.has(report) || this.isDecided) return;
    this.#early.set(report.from, report);
    for (;;) {
      const due = this.#early.get(this.#next);
      if (due === undefined || this.isDecided) return;
      this.#count(due);
    }
  }

  /** The final total, including reports that arrived out of order. */
  finish(): SimulationTotal {
    for (const report of [...this.#early.values()].sort((a, b) => a.from - b.from)) {
      if (this.isDecided) break;
      this.#count(report);
    }
    return this.#total;
  }

  #count(report: RunRangeReport): void {
    this.#early.delete(report.from);
    this.#next = report.to;
    const { runs, taken, longest, fired, events, witnesses } = this.#total;
    this.#total = {
      runs: runs + report.runs,
      taken: taken + report.taken,
      longest: Math.max(longest, report.longest),
      fired: fired.map((count, i) => count + report.fired[i]!),
      events: sumEventCounts([events, report.events]),
      failing: report.failing,
      witnesses: new Map([...report.witnesses, ...witnesses]),
    };
  }
}
