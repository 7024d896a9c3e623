/** Looks at the properties of a model along a run. */

import type { Instance } from "../model/instance.ts";
import { propertiesNamed } from "../model/instance.ts";
import { violationAt } from "../verdict/describe-path.ts";
import { NO_STEP } from "./known-steps.ts";
import type { ModelEvent } from "./log.ts";
import { type Place, wayBack } from "./search.ts";

/** A property that the run of a log violates. */
export interface LoggedViolation {
  readonly property: string;
  readonly why: string;
  /** The last event that was explained by then; none for a first state. */
  readonly event: ModelEvent | undefined;
}

/** Every state is looked at up to this many events; then fewer and fewer, since there is more and more to look at in each. */
const ALL_UP_TO = 1000;

export class Watch {
  readonly #instance: Instance;
  readonly #open: Set<string>;
  readonly #violations: LoggedViolation[] = [];
  #asked = 0;
  #last: Place | undefined;

  constructor(instance: Instance, properties: readonly string[]) {
    this.#instance = instance;
    this.#open = new Set(properties);
  }

  /** Looks at the steps that led to a place since the last one. */
  look(place: Place): void {
    const gap = place.count <= ALL_UP_TO ? 0 : 10 * (place.count / ALL_UP_TO) ** 2;
    if (this.#last !== undefined && gap > 1 && place.count - this.#last.count < gap) return;
    const since: Place[] = [];
    for (const at of wayBack(place)) {
      if (at === this.#last || (gap > 1 && since.length > 0)) break;
      since.push(at);
    }
    this.#last = place;
    for (const at of since.reverse()) this.#ask(at);
  }

  /** What was found, once the last state was looked at too. */
  end(place: Place): { readonly violations: readonly LoggedViolation[]; readonly asked: number } {
    if (this.#last !== place) this.#ask(place);
    return { violations: this.#violations, asked: this.#asked };
  }

  #ask(place: Place): void {
    this.#asked++;
    for (const [name, property] of propertiesNamed(this.#instance, [...this.#open])) {
      if (property.kind !== "always" && property.kind !== "step" && property.kind !== "refines") continue;
      if (property.kind === "step" && place.step?.label === NO_STEP) continue;
      const why = violationAt(this.#instance, property, { before: place.before?.state, after: place.state });
      if (why === undefined) continue;
      this.#open.delete(name);
      let event = place.event;
      for (const at of wayBack(place)) event ??= at.event;
      this.#violations.push({ property: name, why, event });
    }
  }
}
