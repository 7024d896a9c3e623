/**
 * The two ways in which a sweep searches a choice. A *check* is an ordinary run. Most of a small check goes into starting threads
 * and a harness, and into testing the model and the harness. A *scout* does none of that, so only checks give verdicts.
 */

import type { Run } from "../../../verdicts/judge/run.ts";
import type { SweepSearchTask, SweepTaskReport } from "../../../verdicts/sweep/turn.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { releaseMemory, releaseReservedMemory } from "../process/release-memory.ts";
import { executeRunPlan } from "../run/carry-out.ts";
import { SILENT_PROGRESS_DISPLAY } from "../run/progress.ts";
import { type RunResources, type RunSettings, wholeMachineResources } from "../run/run-context.ts";
import { runSimulationPlan } from "../run/simulate-one.ts";
import type { SweepFindings } from "./findings.ts";
import {
  MAX_RANDOM_RUN_STEPS,
  type RandomRunsReport,
  type SeededRun,
  type SuspectedViolation,
  type SweepScoutResult,
  type SweepScoutTask,
} from "./scout-worker.ts";
import type { SweepScoutPool } from "./scouts.ts";

/** No search fills more memory in a second. */
const BYTES_PER_SECOND = 2 ** 27;
/** The states of finished checks that may wait for the collector. */
const MAX_LEFT_BYTES = 2 ** 28;
const SHRINKING_SECONDS = 30;

/** The limits of a check; by default it has none. */
export interface SweepCheckLimits {
  readonly seconds?: number;
  readonly depth?: number;
  readonly states?: number;
}

/** What a sweep runs with. */
export interface SweepResources {
  readonly settings: RunSettings;
  readonly resources: RunResources;
  readonly scouts: SweepScoutPool;
}

type Asked = Omit<SweepSearchTask, "choice">;

const silently = (signal: AbortSignal): RunResources =>
  wholeMachineResources(signal, SILENT_PROGRESS_DISPLAY.begin(""));

/** Each search has one thread, and its part of the memory. */
export class SweepSearches {
  checksUnderWay = 0;
  readonly #settings: RunSettings;
  readonly #maxBytes: number;
  readonly #findings: SweepFindings;
  readonly #scouts: SweepScoutPool;
  #leftBytes = 0;

  constructor({ settings, resources: { maxBytes }, scouts }: SweepResources, findings: SweepFindings) {
    this.#scouts = scouts;
    this.#findings = findings;
    this.#settings = settings;
    this.#maxBytes = Math.floor(Math.min(maxBytes, settings.limits.maxBytes) / settings.workers);
  }

  check(plan: PlannedRun, share: SweepCheckLimits, signal: AbortSignal): Promise<Run> {
    this.checksUnderWay++;
    return this.#check(plan, share, signal).finally(() => this.checksUnderWay--);
  }

  async #check(plan: PlannedRun, share: SweepCheckLimits, signal: AbortSignal): Promise<Run> {
    if (this.#leftBytes > MAX_LEFT_BYTES) {
      this.#leftBytes = 0;
      await releaseMemory();
    }
    await releaseReservedMemory();
    const known = this.#findings.passing;
    const limit = share.depth === undefined ? "" : ` --max-depth ${share.depth}`;
    // Without `--all`, the command would end at a violation that this sweep has found before.
    const repeat = `${plan.repeat}${limit}${this.#findings.hasNew ? " --all" : ""}`;
    const run = await executeRunPlan({ ...plan, known, repeat }, this.#settingsFor(share), silently(signal));
    this.#findings.noteCheck(plan, run);
    this.#leftBytes += run.bytes;
    return run;
  }

  /** A choice needs a check if it is suspect, or if the scout has broken or hung. */
  async scout(
    plan: PlannedRun,
    asked: Asked,
    signal: AbortSignal,
  ): Promise<SweepTaskReport | SuspectedViolation | { readonly ending: "broken" }> {
    const report = await this.#ask<SweepTaskReport | SuspectedViolation>(plan, asked, signal);
    return report ?? (signal.aborted ? { ending: "cut", states: 0, work: 0 } : { ending: "broken" });
  }

  /** Has a scout make random runs, until one violates a property. */
  async runAtRandom(plan: PlannedRun, asked: Asked, signal: AbortSignal): Promise<RandomRunsReport> {
    return (await this.#ask<RandomRunsReport>(plan, asked, signal)) ?? { runs: 0, work: asked.work };
  }

  /** Judges and shrinks a random run, as `simulate` does. */
  async repeat(plan: PlannedRun, { seed, number }: SeededRun, signal: AbortSignal): Promise<Run> {
    const seeded = { ...plan, repeat: `${plan.repeat} --seed ${seed} --steps ${MAX_RANDOM_RUN_STEPS}` };
    const one = { from: number, to: number + 1, budget: `--path ${number}`, hasDefaultRuns: false };
    const asked = { seed, steps: MAX_RANDOM_RUN_STEPS, ...one, strategy: undefined, awaitsTrace: true };
    const simulate = (share: SweepCheckLimits, isRaw: boolean): Promise<Run> =>
      runSimulationPlan(seeded, { ...this.#settingsFor(share), ...asked, isRaw }, silently(signal));
    const run = await simulate({ seconds: SHRINKING_SECONDS }, false);
    // The run itself may take longer than its shrinking may.
    return run.limit === "time" && run.verdict !== "violated" ? simulate({}, true) : run;
  }

  /** `undefined` if the scout has broken, hung or been stopped. */
  #ask<Answer extends SweepScoutResult>(
    { reference, properties, instance }: PlannedRun,
    { method, work, seed }: Asked,
    signal: AbortSignal,
  ): Promise<Answer | undefined> {
    const task: SweepScoutTask = {
      method,
      work,
      ...(seed !== undefined && { seed }),
      reference,
      bounds: instance.bounds,
      faults: instance.budgets,
      properties,
      known: this.#findings.unsuspected,
      maxBytes: this.#bytesFor(work),
    };
    return this.#scouts.ask(task, signal) as Promise<Answer | undefined>;
  }

  #settingsFor({ seconds = Infinity, depth, states }: SweepCheckLimits): RunSettings {
    const maxBytes = this.#bytesFor(seconds);
    const maxSeconds = seconds === Infinity ? undefined : seconds;
    const limits = { maxStates: states, maxDepth: depth, maxSeconds, maxBytes, typed: [] };
    return { workers: 1, limits, seeksViolations: true, stepSeconds: this.#settings.stepSeconds };
  }

  #bytesFor(seconds: number): number {
    return Math.min(this.#maxBytes, Math.ceil(seconds) * BYTES_PER_SECOND);
  }
}
