/** A walker for black-box nodes, where each step costs a real call: it runs only the step that the strategy has chosen. */

import type { NamedStep } from "../explore/steps/enabled-steps.ts";
import { pack } from "../model/instance.ts";
import { choices, Stage } from "../model/plain.ts";
import { isSame } from "../schema/plain/same.ts";
import { type PackedPath, Walker } from "./walker.ts";

/** A step that may or may not be enabled. Without a choice, it stands for all steps of a fault, which take calls to list. */
type Candidate = NamedStep | { readonly action: number; readonly choice?: undefined };

/** The steps of each path, for the walker that shrinks it. */
const namesOf = new WeakMap<PackedPath, NamedStep[]>();

export class LazyWalker extends Walker {
  readonly state = new Int32Array(this.instance.words);
  readonly #stage = new Stage(this.instance);
  #plain!: object;
  #candidates: Candidate[] = [];
  /** The other candidates, while the strategy chooses among the steps of one fault. */
  #postponed: Candidate[] = [];
  readonly #names: NamedStep[] = [];

  get count(): number {
    return this.#candidates.length;
  }

  action(i: number): number {
    return this.#candidates[i]!.action;
  }

  agent(i: number): number {
    const { action, choice } = this.#candidates[i]!;
    const { name, parameters } = this.instance.transitions[action]!;
    const nodes = this.isFault(i) ? [] : parameters.flatMap(([key, domain]) => domain.nodesIn(choice![key]));
    return this.agents.names.indexOf(nodes[0] ?? name);
  }

  take(i: number): void {
    const [candidate] = this.#candidates.splice(i, 1) as [Candidate];
    if (candidate.choice === undefined) {
      this.#postponed = this.#candidates;
      this.#candidates = this.#stepsOf(candidate.action);
    } else if (this.#step(candidate)) return;
    if (this.count === 0) [this.#candidates, this.#postponed] = [this.#postponed, []];
    const hasActions = [...this.#candidates, ...this.#postponed].some(
      ({ action }) => this.instance.transitions[action]!.budget === undefined,
    );
    if (!hasActions) this.report(this.monitor.left(this.state));
  }

  find({ action, choice }: NamedStep): number {
    return this.#offer(action, (other) => isSame(other.choice, choice));
  }

  findLike(name: NamedStep): number {
    const exact = this.find(name);
    return exact >= 0 ? exact : this.#offer(name.action, () => true);
  }

  nameSteps(path: PackedPath): NamedStep[] {
    return namesOf.get(path)!;
  }

  stepsAt({ states }: PackedPath, i: number): NamedStep[] {
    const { root, address, words, transitions } = this.instance;
    this.#plain = root.load(states.subarray(i * words, (i + 1) * words), address);
    return transitions.flatMap((_, action) => this.#stepsOf(action));
  }

  protected look(): void {
    const { root, address, transitions } = this.instance;
    this.#plain = root.load(this.state, address);
    const { spent } = this.#plain as { readonly spent: { readonly [fault: string]: number } };
    this.monitor.source(this.state);
    this.#postponed = [];
    this.#candidates = transitions.flatMap(({ name, budget }, action): Candidate[] => {
      if (budget === undefined) return this.#stepsOf(action);
      return spent[name]! < budget ? [{ action }] : [];
    });
    if (this.count === 0) this.report(this.monitor.left(this.state));
  }

  protected override path(more = 0): PackedPath {
    const path = super.path(more);
    namesOf.set(path, this.#names.slice(0, this.length + more));
    return path;
  }

  /** Adds the first enabled step of an action that passes a test to the candidates.  @returns its index, or −1 */
  #offer(action: number, test: (step: NamedStep) => boolean): number {
    const step = this.#stepsOf(action).find((one) => test(one) && this.#after(one) !== undefined);
    return step === undefined ? -1 : this.#candidates.push(step) - 1;
  }

  #stepsOf(action: number): NamedStep[] {
    return Array.from(choices(this.#stage, this.instance.transitions[action]!, this.#plain), (choice) => ({
      action,
      choice,
    }));
  }

  #after({ action, choice }: NamedStep): Int32Array | undefined {
    const { body, makeChoice } = this.instance.transitions[action]!;
    this.activity.takeStepsOf(this.state);
    const isEnabled = body(this.#stage.show(this.#plain), makeChoice(choice)) !== false;
    return isEnabled ? pack(this.instance, this.#stage.state) : undefined;
  }

  /** Checks a step, and takes it if it changes the state.  @returns whether it did */
  #step(step: NamedStep): boolean {
    const after = this.#after(step);
    if (after === undefined) return false;
    this.fired[step.action]!++;
    this.note(step.action, after);
    this.#names[this.length] = step;
    this.report(this.monitor.step(step.action, this.state, after), 1);
    if (this.hasEnded || after.every((word, i) => word === this.state[i])) return this.hasEnded;
    this.state.set(after);
    this.length++;
    this.look();
    return true;
  }
}
