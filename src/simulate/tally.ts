/**
 * A simulation whose runs are done in stretches, by whoever takes one: adds up what they came to. A stretch counts once,
 * however often it was done, and nothing counts that a single thread would not have come to.
 */

import { addEvents } from "../explore/report.ts";
import type { SimulationProgress, SimulationResult } from "./simulate.ts";

/** Some runs of a simulation, by number. */
export interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** What a stretch came to, as plain data. The ways are left out: whoever has the model finds them again by the run. */
export interface StretchReport extends Stretch, SimulationProgress {
  readonly fired: readonly number[];
  readonly events: { readonly [event: string]: number };
  /** The run that found a violation, or a model at fault; it is the last one that was done. */
  readonly failing: { readonly run: number; readonly why: string } | null;
  /** What was witnessed, and in which run first. */
  readonly witnesses: readonly (readonly [property: string, run: number])[];
}

/** What a simulation of one thread came to, without the ways. */
export function reportOf({ from, to }: Stretch, result: SimulationResult): StretchReport {
  const { runs, taken, longest, fired, events, violation, fault, witnesses } = result;
  const failing = fault
    ? { run: fault.run, why: fault.message }
    : violation
      ? { run: violation.run, why: `${violation.property} is violated` }
      : null;
  return {
    ...{ from, to, runs, taken, longest, fired, events, failing },
    witnesses: witnesses.map(({ property, run }) => [property, run] as const),
  };
}

export interface Total extends SimulationProgress, Pick<StretchReport, "fired" | "events" | "failing"> {
  readonly witnesses: ReadonlyMap<string, number>;
}

export class Tally {
  /** The first run that is not counted yet. */
  #next: number;
  /** What was done before its turn, by its first run. */
  readonly #early = new Map<number, StretchReport>();
  #total: Total;

  /** @param transitions that the model has */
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

  /** Runs that were done, whether or not their turn has come. */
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

  has({ from }: Stretch): boolean {
    return from < this.#next || this.#early.has(from);
  }

  add(report: StretchReport): void {
    if (this.has(report) || this.isDecided) return;
    this.#early.set(report.from, report);
    for (;;) {
      const due = this.#early.get(this.#next);
      if (due === undefined || this.isDecided) return;
      this.#count(due);
    }
  }

  /** What there is, that included which was done before its turn: nothing is added any more. */
  finish(): Total {
    for (const report of [...this.#early.values()].sort((a, b) => a.from - b.from)) {
      if (this.isDecided) break;
      this.#count(report);
    }
    return this.#total;
  }

  #count(report: StretchReport): void {
    this.#early.delete(report.from);
    this.#next = report.to;
    const { runs, taken, longest, fired, events, witnesses } = this.#total;
    this.#total = {
      runs: runs + report.runs,
      taken: taken + report.taken,
      longest: Math.max(longest, report.longest),
      fired: fired.map((count, i) => count + report.fired[i]!),
      events: addEvents([events, report.events]),
      failing: report.failing,
      witnesses: new Map([...report.witnesses, ...witnesses]),
    };
  }
}
