/** Walks through a model: holds the current state, offers its steps to a strategy, and records the path. */

import { runWithPurityGuards } from "../../modelling/model/audit/audit.ts";
import { type Instance, packState } from "../../modelling/model/instance.ts";
import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import { initialStates } from "../../modelling/model/plain.ts";
import { growWords } from "../explore/steps/words.ts";
import type { WorkerActivity } from "../explore/steps/worker-activity.ts";
import { SchedulingAgents } from "./agents.ts";
import { type MonitorFindings, PropertyMonitor } from "./property-monitor.ts";
import type { CandidateSteps } from "./strategy.ts";

/** A path of packed states. */
export interface PackedPath {
  /** Index of the first state. */
  readonly first: number;
  /** The state before each step, and the last one, `words` each. */
  readonly states: Int32Array;
  /** The action of each step. */
  readonly actions: Int32Array;
  /** The number of steps taken. The finding may lie one step further, on a step that was only checked. */
  readonly taken: number;
}

export abstract class StateSpaceWalker implements CandidateSteps {
  readonly instance: Instance;
  readonly agents: SchedulingAgents;
  readonly monitor: PropertyMonitor;
  /** The number of checked steps, by transition. */
  readonly fired: Float64Array;
  /** Called with the path to each violation or witness. Returns whether to end the walk. */
  onFound: (found: MonitorFindings, path: PackedPath) => boolean = () => false;
  /** Whether `onFound` has ended the walk. */
  hasEnded = false;
  /** Steps taken. */
  length = 0;
  /** The current state. */
  abstract readonly state: Int32Array;
  protected readonly activity: WorkerActivity;
  readonly #firstStates: readonly Int32Array[];
  #first = 0;
  #states: Int32Array;
  #actions = new Int32Array(64);

  constructor(
    instance: Instance,
    properties: readonly string[],
    activity: WorkerActivity,
    isStopped?: () => boolean,
  ) {
    this.activity = activity;
    this.instance = instance;
    this.agents = new SchedulingAgents(instance);
    this.monitor = new PropertyMonitor(instance, properties, activity, isStopped);
    this.fired = new Float64Array(instance.transitions.length);
    this.#states = new Int32Array(65 * instance.words);
    activity.makeFirstStates();
    this.#firstStates = runWithPurityGuards(() => initialStates(instance)).map((state) =>
      packState(instance, state),
    );
  }

  /** How many first states there are. */
  get firstStates(): number {
    return this.#firstStates.length;
  }

  /** The number of candidate steps. */
  abstract get count(): number;
  abstract action(i: number): number;
  abstract agent(i: number): number;

  isFault(i: number): boolean {
    return this.instance.transitions[this.action(i)]!.budget !== undefined;
  }

  /** Begins a walk. */
  begin(first: number): void {
    this.#first = first;
    this.length = 0;
    this.hasEnded = false;
    this.state.set(this.#firstStates[first]!);
    this.#states.set(this.state);
    this.report(this.monitor.first(this.state));
    if (!this.hasEnded) this.look();
  }

  /** Asks further properties about the current state.  @returns whether the walk may go on */
  satisfies(monitor: PropertyMonitor): boolean {
    this.report(monitor.first(this.state));
    return !this.hasEnded;
  }

  /** Takes the i-th candidate step, or strikes it out if it turns out not to be enabled. */
  abstract take(i: number): void;
  /** Takes a step if it is enabled.  @param isLoose whether the most similar step of the same action will do otherwise */
  abstract follow(name: ActionWithChoice, isLoose: boolean): void;
  /** The steps of a walk that the model itself draws, if it can. */
  scenario?(seed: number): Iterable<ActionWithChoice>;
  /** Names the steps that a path takes, without a last step that is only checked. Discards the current walk. */
  abstract nameSteps(path: PackedPath): ActionWithChoice[];
  /** The alternatives to the i-th step of a path. Discards the current walk. */
  abstract stepsAt(path: PackedPath, i: number): ActionWithChoice[];
  /** Looks for mistakes in the model's code.  @throws ActionError or Misread */
  audit(): void {}

  /** Finds the candidate steps of the current state. */
  protected abstract look(): void;

  /** Passes on a finding, at the end of the steps taken and `more` steps that were only recorded. */
  protected report(found: MonitorFindings | undefined, more = 0): void {
    if (found !== undefined) this.hasEnded ||= this.onFound(found, this.path(more));
  }

  /** Records a step after those taken. */
  protected note(action: number, after: Int32Array): void {
    const { words } = this.instance;
    if (this.length === this.#actions.length) {
      this.#actions = growWords(this.#actions, 2 * this.length);
      this.#states = growWords(this.#states, (2 * this.length + 1) * words);
    }
    this.#actions[this.length] = action;
    this.#states.set(after, (this.length + 1) * words);
  }

  protected path(more = 0): PackedPath {
    const length = this.length + more;
    return {
      first: this.#first,
      states: this.#states.slice(0, (length + 1) * this.instance.words),
      actions: this.#actions.slice(0, length),
      taken: this.length,
    };
  }
}
