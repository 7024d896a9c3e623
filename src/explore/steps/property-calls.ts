/** Calls the code of properties, and remembers the current call in case it throws or never returns. */

import { seen } from "../../model/audit/sensors.ts";
import { alarm } from "../../schema/drafts/alarm.ts";
import type { Activity } from "./activity.ts";

/** A call of a property on a state or a step. */
export interface PropertyCall {
  readonly property: string;
  readonly before: Int32Array;
  readonly after: Int32Array | undefined;
}

/** Runs `answer`, which is the model's code for one property, on a state or a step. */
export type Ask = <R>(answer: () => R, before: Int32Array, after?: Int32Array) => R;

export class PropertyCalls {
  readonly #activity: Activity;
  #open: PropertyCall | undefined;

  constructor(activity: Activity) {
    this.#activity = activity;
  }

  /** The call that did not return, because its property threw. */
  get open(): PropertyCall | undefined {
    return this.#open;
  }

  /** Returns the function through which a property is called.  @param index the property's index in the instance */
  to(property: string, index: number): Ask {
    return (answer, before, after) => {
      this.#open = { property, before, after };
      this.#activity.ask(index, before, after);
      // A property may run while another state is being expanded, so that state's alarm is saved and restored.
      const { error, wantsAudit } = alarm;
      alarm.error = undefined;
      alarm.wantsAudit = false;
      const given = answer();
      if (alarm.error !== undefined) throw alarm.error;
      if (alarm.wantsAudit) seen.states.push({ state: before.slice(), hasSteps: after !== undefined });
      alarm.error = error;
      alarm.wantsAudit ||= wantsAudit;
      this.#activity.answered();
      this.#open = undefined;
      return given;
    };
  }
}
