/** One run of a model and a system side by side. */

import * as fc from "fast-check";
import { auditTraceSteps } from "../../modelling/model/audit/audit.ts";
import type { Instance, Transition } from "../../modelling/model/instance.ts";
import { type PlainStep, stepsOfTransition } from "../../modelling/model/plain.ts";
import { thrownText } from "../../modelling/model/thrown.ts";
import { createTerminalStyler } from "../../reports/text/paint.ts";
import { traceLines } from "../../reports/traces/trace-text.ts";
import { describePath } from "../../verdicts/trace/describe-path.ts";
import type { Trace } from "../../verdicts/trace/trace.ts";
import type { DrivenSystem } from "./driven-system.ts";
import { firstObservedStateMismatch, hasComparableValues } from "./observed.ts";

/** The system did not do as the model: the message says what is different, and after which steps. */
class Difference extends Error {
  override readonly name = "Difference";

  constructor(what: string, trace: Trace, cause?: unknown) {
    const lines = traceLines(trace, {
      width: undefined,
      paint: createTerminalStyler(false),
      isVerbose: true,
    });
    super([what, ...lines].join("\n  "), { cause });
    // fast-check prints the stack, which is about this file and not about the system.
    this.stack = this.message;
  }
}

/** A summary of all observations of a test. */
export interface TestObservationSummary {
  isAsked: boolean;
  /** Whether some value was compared. */
  isCompared: boolean;
  /** The actions of which a step was audited. */
  readonly audited: Set<string>;
}

/** The model's side of a run. */
export class ModelBasedTestRun<S> {
  state: object;
  readonly #instance: Instance;
  readonly #system: DrivenSystem<S>;
  readonly #first: object;
  readonly #seen: TestObservationSummary;
  readonly #steps: PlainStep[] = [];

  constructor(instance: Instance, system: DrivenSystem<S>, first: object, seen: TestObservationSummary) {
    this.#seen = seen;
    this.#instance = instance;
    this.#system = system;
    this.#first = first;
    this.state = first;
  }

  /** Takes a step on both sides.  @throws Difference */
  async take(step: PlainStep, real: S): Promise<void> {
    const { audited } = this.#seen;
    if (!audited.has(step.label.action))
      auditTraceSteps(this.#instance, { first: this.state, steps: [step] }, []);
    audited.add(step.label.action);
    this.#steps.push(step);
    this.state = step.after;
    try {
      await this.#system.actions[step.label.action]?.(real, step.label.choice);
    } catch (error) {
      throw this.#difference(`the system cannot take ${step.label.text}: ${thrownText(error)}`, error);
    }
    await this.compare(real);
  }

  /** @throws Difference where the system is not as the model's state */
  async compare(real: S): Promise<void> {
    const observed = await this.#system.observe(real);
    const difference = firstObservedStateMismatch(this.#instance.root, this.state, observed);
    if (difference !== undefined) throw this.#difference(difference);
    this.#seen.isAsked = true;
    this.#seen.isCompared ||= hasComparableValues(this.#instance.root, observed);
  }

  #difference(what: string, cause?: unknown): Difference {
    return new Difference(
      what,
      describePath(this.#instance, { first: this.#first, steps: this.#steps }),
      cause,
    );
  }
}

/**
 * A step as fast-check draws it: an action, and a number that picks one of the action's enabled steps in the state that the run has
 * reached.
 */
export class ModelBasedTestCommand<S> implements fc.AsyncCommand<ModelBasedTestRun<S>, S> {
  readonly #instance: Instance;
  readonly #transition: Transition;
  readonly #pick: number;
  #step: PlainStep | undefined;

  constructor(instance: Instance, transition: Transition, pick: number) {
    this.#instance = instance;
    this.#transition = transition;
    this.#pick = pick;
  }

  /** Whether the action is enabled. */
  check({ state }: Readonly<ModelBasedTestRun<S>>): boolean {
    const steps = [...stepsOfTransition(this.#instance, this.#transition, state)];
    this.#step = steps[this.#pick % steps.length];
    return this.#step !== undefined;
  }

  run(run: ModelBasedTestRun<S>, real: S): Promise<void> {
    return run.take(this.#step!, real);
  }

  /** fast-check takes the steps of one run again in others, and prints all of them in the end. */
  [fc.cloneMethod](): ModelBasedTestCommand<S> {
    return new ModelBasedTestCommand(this.#instance, this.#transition, this.#pick);
  }

  toString(): string {
    return this.#step?.label.text ?? this.#transition.name;
  }
}
