/** A walker for black-box nodes, where each step costs a real call: it runs only the step that the strategy has chosen. */

import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import type { ActionWithChoice } from "../../modelling/model/plain.ts";
import { parameterChoices, ReusableDraft } from "../../modelling/model/plain.ts";
import { type PackedPath, StateSpaceWalker } from "./walker.ts";

/** A step that may or may not be enabled. Without a choice, it stands for all steps of a fault, which take calls to list. */
interface Candidate {
  readonly action: number;
  readonly choice?: ActionWithChoice["choice"];
  agent?: number;
}

/** The steps of each path, for the walker that shrinks it. */
const namesOf = new WeakMap<PackedPath, ActionWithChoice[]>();

export class ChosenStepOnlyWalker extends StateSpaceWalker {
  readonly state = new Int32Array(this.instance.words);
  readonly #after = new Int32Array(this.instance.words);
  readonly #stepper = blackBoxOf(this.instance)!.stepper(this.instance);
  readonly #stage = new ReusableDraft(this.instance);
  /** Both are made when a strategy asks for them. A given step needs neither. */
  #plain: object | undefined;
  #listed: Candidate[] | undefined;
  /** The other candidates, while the strategy chooses among the steps of one fault. */
  #postponed: Candidate[] = [];
  readonly #names: ActionWithChoice[] = [];

  get count(): number {
    return this.#candidates.length;
  }

  action(i: number): number {
    return this.#candidates[i]!.action;
  }

  agent(i: number): number {
    const candidate = this.#candidates[i]!;
    candidate.agent ??= this.#agentOf(candidate);
    return candidate.agent;
  }

  take(i: number): void {
    const [candidate] = this.#candidates.splice(i, 1) as [Candidate];
    if (candidate.choice === undefined) {
      this.#postponed = this.#candidates;
      this.#listed = this.#stepsOf(candidate.action);
    } else if (this.#try({ action: candidate.action, choice: candidate.choice }) === "taken") return;
    if (this.count === 0) [this.#listed, this.#postponed] = [this.#postponed, []];
    const hasActions = [...this.#candidates, ...this.#postponed].some(
      ({ action }) => this.instance.transitions[action]!.budget === undefined,
    );
    if (!hasActions) this.report(this.monitor.left(this.state));
  }

  follow(step: ActionWithChoice, isLoose: boolean): void {
    if (this.#try(step) !== "disabled" || !isLoose) return;
    for (const other of this.#stepsOf(step.action)) if (this.#try(other) !== "disabled") return;
  }

  override scenario(seed: number): Iterable<ActionWithChoice> {
    return this.#stepper.scenario(this.state, seed);
  }

  nameSteps(path: PackedPath): ActionWithChoice[] {
    return namesOf.get(path)!;
  }

  stepsAt({ states }: PackedPath, i: number): ActionWithChoice[] {
    const { root, address, words, transitions } = this.instance;
    this.#plain = root.load(states.subarray(i * words, (i + 1) * words), address);
    return transitions.flatMap((_, action) => this.#stepsOf(action));
  }

  protected look(): void {
    this.monitor.source(this.state);
    this.activity.takeStepsOf(this.state);
    [this.#plain, this.#listed, this.#postponed] = [undefined, undefined, []];
  }

  protected override path(more = 0): PackedPath {
    const path = super.path(more);
    namesOf.set(path, this.#names.slice(0, this.length + more));
    return path;
  }

  /** The node that a step names. A fault is an agent of its own. */
  #agentOf({ action, choice }: Candidate): number {
    const { name, parameters, budget } = this.instance.transitions[action]!;
    const [key, domain] = parameters[0] ?? [];
    const node = budget === undefined ? domain?.nodesIn(choice![key!])[0] : undefined;
    return this.agents.names.indexOf(node ?? name);
  }

  get #current(): object {
    this.#plain ??= this.instance.root.load(this.state, this.instance.address);
    return this.#plain;
  }

  get #candidates(): Candidate[] {
    this.#listed ??= this.instance.transitions.flatMap(({ name, budget }, action): Candidate[] => {
      if (budget === undefined) return this.#stepsOf(action);
      const { spent } = this.#current as { readonly spent: { readonly [fault: string]: number } };
      return spent[name]! < budget ? [{ action }] : [];
    });
    return this.#listed;
  }

  #stepsOf(action: number): ActionWithChoice[] {
    const all = parameterChoices(this.#stage, this.instance.transitions[action]!, this.#current);
    return Array.from(all, (choice) => ({ action, choice }));
  }

  /** Checks a step, and takes it if it changes the state. One that ends the walk counts as taken. */
  #try(step: ActionWithChoice): "taken" | "stutters" | "disabled" {
    const after = this.#after;
    this.activity.takeStepsOf(this.state);
    if (!this.#stepper.take(step, this.state, after)) return "disabled";
    this.fired[step.action]!++;
    this.note(step.action, after);
    this.#names[this.length] = step;
    this.report(this.monitor.step(step.action, this.state, after), 1);
    if (this.hasEnded) return "taken";
    if (after.every((word, i) => word === this.state[i])) return "stutters";
    this.state.set(after);
    this.length++;
    this.look();
    return "taken";
  }
}
