/**
 * Blames the rules of dead values for code that does not end. A loop that is right for every real value of a field may be
 * endless for the one that it was reset to. Giving up a rule is always sound, so this need not wait long.
 */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { SearchReport } from "../breadth-first/report.ts";
import { compileDeadValueRules } from "../dead/applied-rules.ts";
import { readGuardValuation } from "../dead/cells.ts";
import { stateBitLayoutOf } from "../dead/state-map.ts";
import type { StateReductionOptions } from "../kernel/merge-options.ts";
import { readStoredState } from "../kernel/read-state.ts";
import { SearchControlIndex, type SearchMemory, StopReason, stopSearch } from "../kernel/search-memory.ts";
import { WorkerActivity } from "../steps/worker-activity.ts";
import { Watchdog } from "./watchdog.ts";

/** The findings of a search whose workers cannot report them. */
type Blame = Pick<SearchReport, "refutations" | "fault" | "accessPatterns">;

export class DeadValueHangWatch {
  /** Resolves when {@link look} finds a rule to blame. */
  readonly outcome: Promise<Blame>;
  readonly #instance: Instance;
  readonly #search: StateReductionOptions & { readonly memory: SearchMemory };
  readonly #activities: readonly WorkerActivity[];
  readonly #watchdog: Watchdog;
  #tell: (blame: Blame) => void = () => {};

  constructor(instance: Instance, search: StateReductionOptions & { readonly memory: SearchMemory }) {
    const { memory } = search;
    this.#instance = instance;
    this.#search = search;
    this.#activities = Array.from(
      { length: search.dead?.rules.length ? memory.workers : 0 },
      (_, worker) => new WorkerActivity(memory.activity, worker, memory.words),
    );
    this.#watchdog = new Watchdog(this.#activities);
    this.outcome = new Promise((resolve) => {
      this.#tell = resolve;
    });
  }

  /** Call this at regular intervals.  @param patience after so many calls without progress, a worker counts as stuck */
  look(patience: number): void {
    const stuck = this.#watchdog.look().filter(({ looks }) => looks >= patience);
    const blame = this.blame(stuck.map(({ worker }) => this.#activities[worker]!));
    if (blame !== undefined) this.#tell(blame);
  }

  /** An endless loop may use up the heap of its thread before the time is over.  @throws the error, if no rule is to blame */
  readonly excuse = (error: unknown): Blame => {
    const blame = this.blame();
    if (blame === undefined) throw error;
    return blame;
  };

  /** Ends the attempt, if a rule may be why some of these workers are stuck. A guess is refuted, and a declaration is a fault. */
  blame(stuck = this.#activities): Blame | undefined {
    const { memory, dead } = this.#search;
    const suspects = stuck.flatMap((activity) => activity.suspect ?? this.#readByProperty(activity));
    if (dead === undefined || suspects.length === 0) return undefined;
    const accessPatterns = { ...this.#instance.accessPatterns };
    const declared = suspects.find((rule) => dead.rules[rule]!.isDeclared);
    if (declared === undefined) {
      memory.control[SearchControlIndex.refuted] = 1;
      stopSearch(memory, StopReason.restart);
      const refutations = suspects.flatMap((rule) =>
        dead.rules[rule]!.dead.map((one) => [rule, one] as const),
      );
      return { refutations, fault: undefined, accessPatterns };
    }
    const { path, pattern } = stateBitLayoutOf(this.#instance).leaves[dead.rules[declared]!.part.leaf]!;
    const message = `a step depends on ${path}, and does not end once that is reset, so it is not dead here: correct the declaration for ${pattern}`;
    const worker = this.#activities.indexOf(stuck.find(({ suspect }) => suspect === declared)!);
    const { running } = new WorkerActivity(memory.activity, worker, memory.words, (index) =>
      readStoredState(memory, index),
    );
    const state = running?.kind === "steps" ? running.state : new Int32Array(memory.words);
    stopSearch(memory, StopReason.fault);
    return { fault: { message, step: null, state, depth: -1 }, accessPatterns };
  }

  /** A property's reads are known only when it returns, so all guesses that reset something in its states are suspect. */
  #readByProperty({ running }: WorkerActivity): number[] {
    const { dead, groups } = this.#search;
    if (running?.kind !== "property" || dead === undefined) return [];
    const states = [running.before, running.after ?? running.before];
    return compileDeadValueRules(stateBitLayoutOf(this.#instance), dead.rules, groups).flatMap(
      ({ rule, guards, table, isDeclared }) =>
        !isDeclared && states.some((state) => table[readGuardValuation(state, guards)] === 1) ? rule : [],
    );
  }
}
