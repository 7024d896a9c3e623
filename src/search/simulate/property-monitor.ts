/** Checks properties on the states and steps of a walk, and returns findings immediately. */

import { type Instance, propertiesNamed } from "../../modelling/model/instance.ts";
import { PropertyChecks } from "../explore/properties/property-checks.ts";
import type { PropertyCall } from "../explore/steps/property-calls.ts";
import type { WorkerActivity } from "../explore/steps/worker-activity.ts";

/** The cache is cleared after this many states and steps, because it would otherwise grow without bound. */
const KEPT_ANSWERS = 1 << 18;

/** The findings of one check. */
export interface MonitorFindings {
  /** Names of the properties that are violated. */
  readonly violated: readonly string[];
  /** Names of `sometimes` properties, and of events as `property/event`, that are witnessed. */
  readonly witnessed: readonly string[];
}

export class PropertyMonitor {
  readonly #checks: PropertyChecks;
  readonly #asksOfAllSteps: boolean;
  readonly #stateMask: Int32Array;
  readonly #edgeMask: Int32Array;
  #asked = 0;

  /** @param isStopped once it returns `true`, a check throws `Abandoned`, unless it has a violation to return */
  constructor(
    instance: Instance,
    properties: readonly string[],
    activity: WorkerActivity,
    isStopped?: () => boolean,
  ) {
    const { words } = instance;
    const masks = { stateMask: new Int32Array(words), edgeMask: new Int32Array(words) };
    const isAbandoned = isStopped && ((): boolean => isStopped() && !this.#checks.hasViolation);
    this.#checks = new PropertyChecks(instance, properties, masks, activity, isAbandoned);
    this.#stateMask = masks.stateMask;
    this.#edgeMask = masks.edgeMask;
    this.#asksOfAllSteps = propertiesNamed(instance, properties).some(([, { kind }]) => kind === "step");
  }

  /** The property evaluation that was in progress when an exception was thrown. */
  get openCall(): PropertyCall | undefined {
    return this.#checks.openCall;
  }

  /** How many steps showed each event. */
  get events(): { readonly [event: string]: number } {
    return this.#checks.events;
  }

  first(state: Int32Array): MonitorFindings | undefined {
    this.#checks.state(state, 0);
    return this.#take();
  }

  /** Call this before checking the steps of a state. */
  source(state: Int32Array): void {
    if (this.#asked > KEPT_ANSWERS) {
      this.#checks.forget();
      this.#asked = 0;
    }
    if (this.#checks.asksAboutSteps) this.#checks.source(state);
  }

  /** Checks a step. Skips properties whose bits it leaves unchanged, because the previous state was already checked. */
  step(action: number, before: Int32Array, after: Int32Array): MonitorFindings | undefined {
    if (this.#asksOfAllSteps || differ(before, after, this.#edgeMask)) {
      this.#checks.edge(action, before, after, 1);
      this.#asked++;
    }
    if (differ(before, after, this.#stateMask)) {
      this.#checks.state(after, 1);
      this.#asked++;
    }
    return this.#take();
  }

  /** Call this after checking the steps of a state. */
  left(state: Int32Array): MonitorFindings | undefined {
    this.#checks.afterSteps(state, 0);
    return this.#take();
  }

  #take(): MonitorFindings | undefined {
    if (!this.#checks.hasViolation && !this.#checks.hasWitness) return undefined;
    const { violations, witnesses } = this.#checks.findings;
    this.#checks.clear();
    return {
      violated: violations.map(({ property }) => property),
      witnessed: witnesses.map(({ property }) => property),
    };
  }
}

function differ(a: Int32Array, b: Int32Array, mask: Int32Array): boolean {
  for (let i = 0; i < mask.length; i++) if (((a[i]! ^ b[i]!) & mask[i]!) !== 0) return true;
  return false;
}
