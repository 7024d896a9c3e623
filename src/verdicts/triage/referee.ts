/** Tells which properties the last step of a trail violates, and why. */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { SafetyProperty } from "../../modelling/model/property.ts";
import { DEFAULT_VIOLATION_MESSAGE, violationReasonAt } from "../../modelling/model/violation.ts";
import { EnabledStepEnumerator } from "../../search/explore/steps/enabled-steps.ts";
import { WorkerActivity } from "../../search/explore/steps/worker-activity.ts";
import { PropertyMonitor } from "../../search/simulate/property-monitor.ts";
import { newThreadBuffers } from "../../search/simulate/shared.ts";
import type { Trail } from "./trail.ts";

/** The monitor of one property, and the state whose steps it is ready for. */
interface Watch {
  readonly property: SafetyProperty<unknown>;
  readonly monitor: PropertyMonitor;
  source?: Int32Array;
}

export class TrailPropertyChecker {
  readonly #instance: Instance;
  readonly #activity: WorkerActivity;
  readonly #watches = new Map<string, Watch>();
  #steps: EnabledStepEnumerator | undefined;

  constructor(instance: Instance) {
    this.#instance = instance;
    this.#activity = new WorkerActivity(newThreadBuffers(instance.words).activity, 0, instance.words);
  }

  /** Whether the last step violates a property. */
  isViolated(name: string, trail: Trail): boolean {
    const { state, before, action } = trail;
    const watch = this.#watchOf(name);
    const { property, monitor } = watch;
    if (property.kind === "atEnd") return this.#isEnd(state) && this.#violationAt(name, trail) !== undefined;
    if (before === undefined || property.kind === "always")
      return Boolean(monitor.first(state)?.violated.length);
    if (watch.source !== before.state) monitor.source(before.state);
    watch.source = before.state;
    return Boolean(monitor.step(action, before.state, state)?.violated.length);
  }

  /** Why the last step violates a property. */
  why(name: string, trail: Trail): string {
    return this.#violationAt(name, trail) ?? DEFAULT_VIOLATION_MESSAGE;
  }

  #violationAt(name: string, { state, before }: Trail): string | undefined {
    const { root, address } = this.#instance;
    const arrival = { before: before && root.load(before.state, address), after: root.load(state, address) };
    return violationReasonAt(this.#instance, this.#watchOf(name).property, arrival);
  }

  #watchOf(name: string): Watch {
    return getOrCreate(this.#watches, name, () => ({
      property: this.#instance.properties.find(([other]) => other === name)![1] as SafetyProperty<unknown>,
      monitor: new PropertyMonitor(this.#instance, [name], this.#activity),
    }));
  }

  #isEnd(state: Int32Array): boolean {
    this.#steps ??= new EnabledStepEnumerator(this.#instance);
    const steps = this.#steps;
    steps.before.set(state);
    steps.list();
    const isFault = (action: number): boolean => this.#instance.transitions[action]!.budget !== undefined;
    return steps.actions.subarray(0, steps.count).every((action, i) => isFault(action) || !steps.changes(i));
  }
}
