/** Calls the code of properties, and remembers the current call in case it throws or never returns. */

import { Abandoned, propertyCancellation, throwIfAbandoned } from "../../../modelling/model/abandoned.ts";
import { auditSensorReadings } from "../../../modelling/model/audit/sensors.ts";
import { pendingModelCodeReports, takePendingError } from "../../../modelling/schema/drafts/alarm.ts";
import type { WorkerActivity } from "./worker-activity.ts";

/** A call of a property on a state or a step. */
export interface PropertyCall {
  readonly property: string;
  readonly before: Int32Array;
  readonly after: Int32Array | undefined;
}

/** Runs `answer`, which is the model's code for one property, on a state or a step. */
export type PropertyInvoker = <R>(answer: () => R, before: Int32Array, after?: Int32Array) => R;

export class PropertyCallTracker {
  readonly #activity: WorkerActivity;
  readonly #isAbandoned: (() => boolean) | undefined;
  #open: PropertyCall | undefined;

  /** @param isAbandoned once it returns `true`, calls throw {@link Abandoned} */
  constructor(activity: WorkerActivity, isAbandoned?: () => boolean) {
    this.#activity = activity;
    this.#isAbandoned = isAbandoned;
  }

  /** The call that did not return, because its property threw. */
  get open(): PropertyCall | undefined {
    return this.#open;
  }

  /** Returns the function through which a property is called.  @param index the property's index in the instance */
  to(property: string, index: number): PropertyInvoker {
    return (answer, before, after) => {
      this.#open = { property, before, after };
      this.#activity.ask(index, before, after);
      // A property may run while another state is being expanded, so that state's alarm is saved and restored.
      const { error, wantsAudit } = pendingModelCodeReports;
      pendingModelCodeReports.error = undefined;
      pendingModelCodeReports.wantsAudit = false;
      const given = this.#call(answer);
      if (pendingModelCodeReports.wantsAudit)
        auditSensorReadings.states.push({ state: before.slice(), hasSteps: after !== undefined });
      pendingModelCodeReports.error = error;
      pendingModelCodeReports.wantsAudit ||= wantsAudit;
      this.#activity.answered();
      this.#open = undefined;
      return given;
    };
  }

  /** @throws what the property throws, or has swallowed */
  #call<R>(answer: () => R): R {
    propertyCancellation.isAbandoned = this.#isAbandoned;
    try {
      throwIfAbandoned();
      const given = answer();
      if (pendingModelCodeReports.error !== undefined) throw pendingModelCodeReports.error;
      return given;
    } catch (error) {
      if (!(pendingModelCodeReports.error instanceof Abandoned)) throw error;
      // The property is not to blame, whatever it has made of the error.
      this.#activity.answered();
      this.#open = undefined;
      throw takePendingError();
    } finally {
      propertyCancellation.isAbandoned = undefined;
    }
  }
}
