/** Runs model code for one worker, so that an exception stops all workers and becomes the model's fault. */

import { Abandoned } from "../../../modelling/model/abandoned.ts";
import { runWithPurityGuards } from "../../../modelling/model/audit/audit.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { enabledSteps, initialStates } from "../../../modelling/model/plain.ts";
import type { SearchKernel } from "../kernel/kernel.ts";
import { type SearchMemory, StopReason, stopSearch } from "../kernel/search-memory.ts";
import type { PropertyChecks } from "../properties/property-checks.ts";
import { type ModelError, modelErrorOf } from "../steps/model-error.ts";
import type { WorkerActivity } from "../steps/worker-activity.ts";
import { stopReasonOfError } from "./reason-to-stop.ts";

/** The parts of a worker that a guard stops, or asks where an error arose. */
interface GuardedWorker {
  readonly memory: SearchMemory;
  readonly kernel: SearchKernel;
  readonly checks: PropertyChecks;
  readonly activity: WorkerActivity;
  /** The depth of the successors that are being found. */
  readonly newDepth: () => number;
}

export class ModelExceptionGuard {
  /** The first error for which the model is to blame. */
  fault: ModelError | undefined;
  readonly #instance: Instance;
  readonly #worker: GuardedWorker;

  constructor(instance: Instance, worker: GuardedWorker) {
    this.#instance = instance;
    this.#worker = worker;
  }

  /** Runs model code.  @param isFirst whether the code generates the initial states */
  run(code: () => void, { isFirst = false } = {}): void {
    const { memory, kernel, checks, activity, newDepth } = this.#worker;
    try {
      runWithPurityGuards(code);
    } catch (error) {
      if (error instanceof Abandoned) return;
      const reason = stopReasonOfError(error, this.#instance);
      if (reason !== undefined) {
        stopSearch(memory, reason);
        return;
      }
      const call = checks.openCall;
      const state = kernel.before;
      const depth = Math.max(0, newDepth() - 1);
      const onPlain = (): unknown => this.#repeatOnPlainData(isFirst);
      this.fault ??= modelErrorOf(error, this.#instance, { call, state, depth, isFirst, onPlain });
      stopSearch(memory, StopReason.fault);
    } finally {
      activity.idle();
    }
  }

  /** Repeats the work on plain data, to find the step that threw. */
  #repeatOnPlainData(isFirst: boolean): unknown {
    if (isFirst) return initialStates(this.#instance);
    const { root, address } = this.#instance;
    return [...enabledSteps(this.#instance, root.load(this.#worker.kernel.before, address))];
  }
}
