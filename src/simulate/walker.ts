/** Walks through a model: holds the current state, lists its steps, and checks the properties on each. */

import { spread } from "../explore/search/visited-states.ts";
import type { Activity } from "../explore/steps/activity.ts";
import { EnabledSteps, type NamedStep } from "../explore/steps/enabled-steps.ts";
import { Audit, WHOLE_WORK, watching } from "../model/audit/audit.ts";
import { type Instance, pack } from "../model/instance.ts";
import { initialStates } from "../model/plain.ts";
import { Agents } from "./agents.ts";
import { type Found, PropertyMonitor } from "./property-monitor.ts";
import type { Candidates } from "./strategy.ts";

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

/** The steps of this many states are computed twice at the start, to check that bodies are deterministic. */
const AUDITED_STATES = 1024;

/**
 * Checks every enabled step of the current state, not only the one that the walk takes. They are computed anyway, and
 * this finds violations one step off the path.
 */
export class Walker implements Candidates {
  readonly instance: Instance;
  readonly agents: Agents;
  readonly monitor: PropertyMonitor;
  /** The number of checked steps, by transition. */
  readonly fired: Float64Array;
  /** Called with the path to each violation or witness. Returns whether to end the walk. */
  onFound: (found: Found, path: PackedPath) => boolean = () => false;
  /** Whether `onFound` has ended the walk. */
  hasEnded = false;
  readonly #activity: Activity;
  readonly #steps: EnabledSteps;
  readonly #firstStates: readonly Int32Array[];
  readonly #after: Int32Array;
  /** The listed steps that change the state. */
  #moves = new Int32Array(64);
  #count = 0;
  #first = 0;
  #length = 0;
  #states: Int32Array;
  #actions = new Int32Array(64);
  #audited = 0;
  readonly #audit: Audit | undefined;

  /** @param isAudited whether it notes states for {@link audit} */
  constructor(instance: Instance, properties: readonly string[], activity: Activity, isAudited = false) {
    this.#activity = activity;
    this.instance = instance;
    this.agents = new Agents(instance);
    this.monitor = new PropertyMonitor(instance, properties, activity);
    this.fired = new Float64Array(instance.transitions.length);
    this.#steps = new EnabledSteps(instance);
    this.#after = new Int32Array(instance.words);
    this.#states = new Int32Array(65 * instance.words);
    if (isAudited)
      this.#audit = new Audit(instance, properties, this.fired, ({ state }) => {
        this.#steps.before.set(state);
        activity.takeStepsOf(state);
      });
    activity.makeFirstStates();
    this.#firstStates = watching(() => initialStates(instance)).map((state) => pack(instance, state));
  }

  /** How many first states there are. */
  get firstStates(): number {
    return this.#firstStates.length;
  }

  /** The number of candidate steps. */
  get count(): number {
    return this.#count;
  }

  /** Steps taken. */
  get length(): number {
    return this.#length;
  }

  /** The current state. */
  get state(): Int32Array {
    return this.#steps.before;
  }

  action(i: number): number {
    return this.#steps.actions[this.#moves[i]!]!;
  }

  isFault(i: number): boolean {
    return this.instance.transitions[this.action(i)]!.budget !== undefined;
  }

  agent(i: number): number {
    const { before, after } = this.#steps;
    return this.agents.of(this.action(i), before, after, this.#moves[i]! * before.length);
  }

  /**
   * Audits the states in which the code did something for the first time, and those of the last walk.
   * @throws ActionError or Misread
   */
  audit(): void {
    const { words } = this.instance;
    const count = this.#length + 1;
    const states = [...spread(count)].map((i) => ({
      state: this.#states.subarray(i * words, (i + 1) * words),
      depth: i,
    }));
    this.#audit!.auditVisited({ count, states: () => states, mostWork: WHOLE_WORK, sampleMilliseconds: 0 });
    this.#audit!.auditNoted();
  }

  /** Begins a walk. */
  begin(first: number): void {
    const { before } = this.#steps;
    this.#first = first;
    this.#length = 0;
    this.hasEnded = false;
    before.set(this.#firstStates[first]!);
    this.#states.set(before);
    const found = this.monitor.first(before);
    if (found !== undefined) this.hasEnded = this.onFound(found, this.#path());
    if (!this.hasEnded) this.#look();
  }

  /** Takes the i-th candidate step. */
  take(i: number): void {
    const words = this.instance.words;
    const step = this.#moves[i]!;
    const { actions, after, before } = this.#steps;
    this.#note(actions[step]!, after.subarray(step * words, (step + 1) * words));
    before.set(after.subarray(step * words, (step + 1) * words));
    this.#length++;
    this.#look();
  }

  /** The index of the candidate step with this name, or −1. */
  find(name: NamedStep): number {
    return this.#offered(this.#steps.find(name));
  }

  /** Like `find`, but falls back to the most similar step of the same action. */
  findLike(name: NamedStep): number {
    const exact = this.find(name);
    return exact >= 0 ? exact : this.#offered(this.#steps.findLike(name));
  }

  #offered(step: number): number {
    return step < 0 ? -1 : this.#moves.subarray(0, this.#count).indexOf(step);
  }

  /** Names the steps that a path takes, without a last step that is only checked. Discards the current walk. */
  nameSteps({ actions, states, taken }: PackedPath): NamedStep[] {
    const { words } = this.instance;
    return Array.from(actions.subarray(0, taken), (action, i) => {
      this.#steps.before.set(states.subarray(i * words, (i + 1) * words));
      return this.#steps.nameOf(action, states.subarray((i + 1) * words, (i + 2) * words));
    });
  }

  /** The alternatives to the i-th step of a path. Discards the current walk. */
  stepsAt({ states }: PackedPath, i: number): NamedStep[] {
    const { words } = this.instance;
    const steps = this.#steps;
    steps.before.set(states.subarray(i * words, (i + 1) * words));
    steps.list();
    return Array.from({ length: steps.count }, (_, step) =>
      steps.nameOf(steps.actions[step]!, steps.after.subarray(step * words, (step + 1) * words)),
    );
  }

  /** Lists and checks the steps of the current state. */
  #look(): void {
    const { words } = this.instance;
    const steps = this.#steps;
    const after = this.#after;
    this.monitor.source(steps.before);
    this.#activity.takeStepsOf(steps.before);
    steps.list();
    if (this.#audited++ < AUDITED_STATES) steps.listAgain();
    if (this.#moves.length < steps.count) this.#moves = new Int32Array(steps.actions.length);
    this.#count = 0;
    for (let step = 0; step < steps.count; step++) {
      const action = steps.actions[step]!;
      this.fired[action]!++;
      for (let i = 0; i < words; i++) after[i] = steps.after[step * words + i]!;
      const found = this.monitor.step(action, steps.before, after);
      if (found !== undefined) {
        this.#note(action, after);
        this.hasEnded ||= this.onFound(found, this.#path(1));
        if (this.hasEnded) return;
      }
      if (steps.changes(step)) this.#moves[this.#count++] = step;
    }
    const found = this.monitor.left(steps.before);
    this.#audit?.afterSteps(steps.before, this.#length);
    if (found !== undefined) this.hasEnded ||= this.onFound(found, this.#path());
  }

  /** Records a step after those taken. */
  #note(action: number, after: Int32Array): void {
    const { words } = this.instance;
    if (this.#length === this.#actions.length) {
      this.#actions = grown(this.#actions, 2 * this.#length);
      this.#states = grown(this.#states, (2 * this.#length + 1) * words);
    }
    this.#actions[this.#length] = action;
    this.#states.set(after, (this.#length + 1) * words);
  }

  /** The path of the steps taken, followed by `more` steps that were only recorded. */
  #path(more = 0): PackedPath {
    const length = this.#length + more;
    return {
      first: this.#first,
      states: this.#states.slice(0, (length + 1) * this.instance.words),
      actions: this.#actions.slice(0, length),
      taken: this.#length,
    };
  }
}

function grown(words: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(length);
  larger.set(words);
  return larger;
}
