/**
 * Walks, which fast-check executes as model runs of commands. A random walk is drawn lazily, because its choices depend on
 * the current state.
 */

import * as fc from "fast-check";
import { canRunScenarios } from "../../modelling/model/generated-parts.ts";
import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import { MAX_SEED } from "./shared.ts";
import { type ChooseStep, type StrategyName, stepChooser } from "./strategy.ts";
import type { PackedPath, StateSpaceWalker } from "./walker.ts";

/** The path to a violation or a witness. */
export interface WalkFinding {
  readonly property: string;
  readonly path: PackedPath;
}

/** A walk that can be executed repeatedly, with the same steps each time. */
export interface ReplayableWalk {
  /** The finding that ended its last execution. */
  finding: WalkFinding | undefined;
  /** Whether a violation or witness of this property ends the walk. */
  isSought(property: string, isViolated: boolean): boolean;
  /** Index of its first state. */
  first(walker: StateSpaceWalker): number;
  commands(walker: StateSpaceWalker): Iterable<StepCommand>;
}

/**
 * One step of a model run. In fast-check's terms, the walker is the model (it knows the guards) and the walk is the
 * real system.
 */
type StepCommand = fc.Command<StateSpaceWalker, ReplayableWalk>;

/** The goal of a walk: any violation, or a witness of one property. */
export type WalkGoal = "violation" | { readonly witness: string };

/** A walk with predetermined steps. */
export interface ScriptedWalk {
  readonly first: number;
  readonly steps: readonly ActionWithChoice[];
  /** Whether to replace a disabled step with another choice of the same action. */
  readonly isLoose?: boolean;
}

/** Executes predetermined steps, skipping those that are disabled when the walk reaches them. */
export class ScriptedWalkRunner implements ReplayableWalk {
  finding: WalkFinding | undefined;
  readonly #goal: WalkGoal;
  readonly #given: ScriptedWalk;

  constructor(goal: WalkGoal, given: ScriptedWalk) {
    this.#goal = goal;
    this.#given = given;
  }

  isSought(property: string, isViolated: boolean): boolean {
    return this.#goal === "violation" ? isViolated : !isViolated && property === this.#goal.witness;
  }

  first(): number {
    return this.#given.first;
  }

  *commands(walker: StateSpaceWalker): Iterable<StepCommand> {
    const { steps, isLoose = false } = this.#given;
    for (const step of steps) {
      if (walker.hasEnded) return;
      yield stepCommand((there) => there.follow(step, isLoose));
    }
  }
}

/** A walk of at most `steps` steps, each chosen when it is taken. */
export class DrawnWalk implements ReplayableWalk {
  finding: WalkFinding | undefined;
  readonly #random: fc.Random;
  readonly #options: WalkOptions;

  constructor(random: fc.Random, options: WalkOptions) {
    this.#random = random;
    this.#options = options;
  }

  isSought(_property: string, isViolated: boolean): boolean {
    return isViolated;
  }

  first({ firstStates }: StateSpaceWalker): number {
    return firstStates === 1 ? 0 : this.#random.clone().nextInt(0, firstStates - 1);
  }

  *commands(walker: StateSpaceWalker): Iterable<StepCommand> {
    const { strategy, steps, isStopped } = this.#options;
    const random = this.#random.clone();
    random.nextInt(0, 1); // what the first state was drawn from
    const goesOn = (): boolean => walker.length < steps && !walker.hasEnded && !isStopped();
    if (strategy === "scenarios" && canRunScenarios(walker.instance)) {
      for (const step of walker.scenario!(random.nextInt(0, MAX_SEED))) {
        if (!goesOn()) return;
        yield stepCommand((there) => there.follow(step, false));
      }
      return;
    }
    const agents = walker.agents.names.length;
    const hasFaults = walker.instance.transitions.some(({ budget }) => budget !== undefined);
    const choose: ChooseStep = stepChooser(strategy, random, { steps, agents, hasFaults });
    const chosen = stepCommand((there) => there.take(choose(there, there.length)));
    while (goesOn() && walker.count > 0) yield chosen;
  }
}

/** The walker itself skips a step that is not enabled. */
const stepCommand = (run: (walker: StateSpaceWalker) => void): StepCommand => ({ check: () => true, run });

export interface WalkOptions {
  readonly strategy: StrategyName;
  /** The maximum length of a walk. */
  readonly steps: number;
  /** Called before each step; `true` stops the walk. */
  isStopped(): boolean;
}

/**
 * Executes a walk as a model run, calling `onWitness` for every witness along the path.
 * @returns whether it ended without reaching its goal
 */
export function runWalk(
  walker: StateSpaceWalker,
  walk: ReplayableWalk,
  onWitness: (witness: WalkFinding) => void = () => {},
): boolean {
  walk.finding = undefined;
  walker.onFound = ({ violated, witnessed }, path) => {
    const property =
      violated.find((name) => walk.isSought(name, true)) ??
      witnessed.find((name) => walk.isSought(name, false));
    if (property !== undefined) walk.finding = { property, path };
    else for (const witness of witnessed) onWitness({ property: witness, path });
    return property !== undefined;
  };
  walker.begin(walk.first(walker));
  fc.modelRun(() => ({ model: walker, real: walk }), walk.commands(walker));
  return walk.finding === undefined;
}
