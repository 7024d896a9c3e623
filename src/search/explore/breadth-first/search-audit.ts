/** Audits one worker's part of a search: passes its states to `ModelCodeAudit`, and compares packed steps with plain ones. */

import {
  AUDIT_WORK_BUDGET,
  type AuditRequestedState,
  ModelCodeAudit,
  type StateAtDepth,
} from "../../../modelling/model/audit/audit.ts";
import {
  actionPurityError,
  type Breach,
  PURITY_BREACH_MESSAGES,
} from "../../../modelling/model/audit/breach.ts";
import {
  DeterminismCheck,
  findInvariantDivergence,
  findStepDivergence,
} from "../../../modelling/model/audit/nondeterminism.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { runDiscardingModelReports } from "../../../modelling/schema/drafts/alarm.ts";
import { countStates, SearchControlIndex, type SearchMemory, StopReason } from "../kernel/search-memory.ts";
import { EnabledStepEnumerator } from "../steps/enabled-steps.ts";
import { successorsUnlessThrown } from "../steps/sample.ts";
import { isOutOfTime } from "./out-of-time.ts";
import { visitedStates } from "./visited-states.ts";

/** The time for auditing a sample of a large search: a fraction of the search's time, and a minimum. */
const SAMPLE_SHARE = 0.01;
const MIN_MILLISECONDS = 5;

interface Options {
  readonly memory: SearchMemory;
  readonly properties: readonly string[];
  readonly worker: number;
  readonly order: object | undefined;
  readonly auditWork?: number | undefined;
}

export class SearchAudit extends ModelCodeAudit {
  /** Set if the search takes all steps of a state. */
  readonly determinism: DeterminismCheck | undefined;
  readonly #instance: Instance;
  readonly #options: Options;
  readonly #onState: (reached: StateAtDepth) => void;
  #steps: EnabledStepEnumerator | undefined;

  constructor(
    instance: Instance,
    options: Options,
    fired: Float64Array,
    onState: (reached: StateAtDepth) => void,
  ) {
    super(instance, options.properties, fired, onState);
    this.#instance = instance;
    this.#options = options;
    this.#onState = onState;
    if (options.order === undefined && !instance.isPure)
      this.determinism = new DeterminismCheck(instance, options.properties);
  }

  /** @throws for a mistake in the states that sensors have asked for */
  beforeSnapshot(): void {
    if (this.isWanted) this.auditNoted((wanted) => this.#requireSameAgain(wanted, false));
  }

  /** Call this when the search has ended, with the time that it took.  @throws for a mistake */
  finish(milliseconds: number): void {
    const { memory, worker, auditWork = AUDIT_WORK_BUDGET } = this.#options;
    const isComplete = memory.control[SearchControlIndex.stop] === StopReason.complete;
    const isViolated = memory.control[SearchControlIndex.violated] === 1;
    const change = isComplete ? this.determinism?.findChange(isViolated) : undefined;
    if (change !== undefined) {
      this.#onState({ state: change.words, depth: change.depth });
      throw change.breach;
    }
    // Other workers look at the visited states only to see whether a constant is a sentinel there.
    if (worker === 0 || this.hasComparedConstants)
      this.auditVisited({
        count: countStates(memory),
        states: () => visitedStates(memory),
        // Only the verdict "holds" depends on every state, so an incomplete search gets the audit of a sample.
        maxWork: isComplete ? auditWork : 0,
        sampleMilliseconds: Math.max(MIN_MILLISECONDS, SAMPLE_SHARE * milliseconds),
        isHurried: isOutOfTime(memory),
      });
    this.auditNoted((wanted) => this.#requireSameAgain(wanted, isComplete && !isViolated));
  }

  /**
   * Repeats the steps of a state, packed and plain, and evaluates the invariants again.
   * @param holds whether the state is known to violate no invariant
   * @throws Breach
   */
  #requireSameAgain(wanted: AuditRequestedState, holds: boolean): void {
    const properties = holds ? this.#options.properties : [];
    const change = runDiscardingModelReports(
      () => this.#changeOfSteps(wanted) ?? findInvariantDivergence(this.#instance, wanted.state, properties),
    );
    if (change !== undefined) throw change;
  }

  #changeOfSteps({ state, hasSteps, fired }: AuditRequestedState): Breach | undefined {
    if (!hasSteps) return undefined;
    this.#steps ??= new EnabledStepEnumerator(this.#instance);
    const taken = successorsUnlessThrown(this.#steps, state);
    if (taken === undefined) return undefined;
    // Partial-order reduction leaves steps out, so its counts cannot be compared.
    const counts = this.determinism && fired ? [...fired] : [];
    const other = counts.findIndex((count, i) => count !== taken.filter(({ action }) => action === i).length);
    if (other >= 0)
      return actionPurityError(this.#instance.transitions[other]!.name, PURITY_BREACH_MESSAGES.differs);
    return findStepDivergence(this.#instance, state, taken);
  }
}
