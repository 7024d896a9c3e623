/**
 * Model-based testing, the entry point `muchado/testing`: tests of a real system that are drawn from a model.
 *
 * fast-check draws a first state and a sequence of actions, and shrinks a sequence that fails. `driven-run.ts` takes each step on
 * the model, and on the system through the user's adapter (`driven-system.ts`). `observed.ts` compares the two at the start and
 * after every step. The system is only ever asked to take a step that is enabled in the model.
 */

import * as fc from "fast-check";
import { type Instance, instantiateUninstrumented } from "../../modelling/model/instance.ts";
import type { Model } from "../../modelling/model/model.ts";
import { initialStates } from "../../modelling/model/plain.ts";
import { ModelBasedTestCommand, ModelBasedTestRun } from "./driven-run.ts";
import type { DrivenSystem } from "./driven-system.ts";
import { type RunnerOptions, runnerParameters } from "./runner-options.ts";

export type { DrivenSystem };

/** The options of `fc.assert`, and what is drawn. */
export interface DriveOptions extends RunnerOptions {
  /** Bounds of the model; those that are not given are at their defaults. */
  readonly bounds?: { readonly [name: string]: number };
  /** How often each fault may occur in a run. */
  readonly faults?: { readonly [name: string]: number };
  /** The most steps of a run: 50 unless given. */
  readonly steps?: number;
  /** Repeats one run, with `seed` and `path`: all three stand in the report of a failure. */
  readonly replayPath?: string;
}

const STEPS = 50;

/**
 * Draws runs of a model, takes each step on the system as well, and compares what can be seen of it with the model's state.
 * Rejects as `fc.assert` does where they differ or the system throws; the message has the shortest such run that was found, step by step.
 * @throws TypeError if an action has no function, or nothing was ever observed; BoundsError if the model does not have such bounds
 */
export async function drive<S, M extends Model>(
  model: M,
  system: DrivenSystem<S, M>,
  { bounds, faults, steps = STEPS, replayPath, ...parameters }: DriveOptions = {},
): Promise<void> {
  const instance = instantiateUninstrumented(model, bounds, faults);
  requireFunctions(instance, system);
  const firstStates = initialStates(instance);
  const drawnSteps = instance.transitions.map((transition) =>
    fc.nat().map((pick) => new ModelBasedTestCommand<S>(instance, transition, pick)),
  );
  const runs = fc.commands(drawnSteps, {
    maxCommands: steps,
    size: "max",
    ...(replayPath !== undefined && { replayPath }),
  });
  const seen = { isAsked: false, isCompared: false, audited: new Set<string>() };
  const starts = fc.constantFrom(...firstStates.map((state, i) => new Start(state, i)));
  const property = fc.property(starts, runs, async ({ state }, commands) => {
    const real = await system.start();
    try {
      const run = new ModelBasedTestRun(instance, system, state, seen);
      await run.compare(real);
      await fc.asyncModelRun(async () => ({ model: run, real }), commands);
    } finally {
      await system.end?.(real);
    }
  });
  await fc.assert<unknown>(property, runnerParameters(parameters));
  if (seen.isAsked && !seen.isCompared) {
    const fields = instance.root.names.filter((name) => name !== "spent").join(", ");
    throw new TypeError(
      `observe never returned anything to compare with ${model.name}: return some of its fields, ${fields}`,
    );
  }
}

/** Where a run begins. */
class Start {
  readonly state: object;
  readonly #number: number;

  constructor(state: object, number: number) {
    this.state = state;
    this.#number = number;
  }

  [fc.toStringMethod](): string {
    return this.#number === 0 ? "first state" : `first state ${this.#number + 1}`;
  }
}

function requireFunctions<S>({ model, transitions }: Instance, { actions }: DrivenSystem<S>): void {
  const names = transitions.map(({ name }) => name);
  const missing = names.filter((name) => !Object.hasOwn(actions, name));
  if (missing.length > 0) {
    const how = "write a function that takes the step on the system, or null where only the model takes it";
    throw new TypeError(`the system has nothing for ${missing.join(", ")} of ${model.name}: ${how}`);
  }
  const stray = Object.keys(actions).find((name) => !names.includes(name));
  if (stray !== undefined)
    throw new TypeError(
      `${model.name} has no action ${stray} at these bounds and faults; it has ${names.join(", ")}`,
    );
}
