/** The steps of a model that an event can be. */

import type { Instance, Transition } from "../model/instance.ts";
import { attempts, type PlainStep, Stage, type StepLabel, stepsOf } from "../model/plain.ts";
import { didYouMean } from "../schema/plain/suggestion.ts";
import type { ModelEvent } from "./log.ts";
import { type Known, MappingError } from "./mapping.ts";
import { withRecent } from "./old-messages.ts";
import { narrow, typed } from "./patterns.ts";

/** An action that something known can be. */
export interface Candidate {
  readonly transition: Transition;
  /** The same with the known values alone. */
  readonly only: Transition;
}

/** Stands for the step of an event that changed nothing. */
export const NO_STEP: StepLabel = { action: "", choice: {}, text: "" };

/** What an instance can do that is known in part. */
export class KnownSteps {
  readonly instance: Instance;
  readonly #stage: Stage;
  readonly #candidates = new WeakMap<Known, readonly Candidate[]>();
  #older: object | undefined;
  /** What can be filled in. */
  readonly #unlogged: readonly Transition[];
  #hidden: readonly Transition[];

  /** @throws MappingError for a name in `logged` that no action has */
  constructor(instance: Instance, logged: readonly string[] = []) {
    this.instance = instance;
    for (const name of logged) this.#named(name, "the mapping's logged");
    this.#unlogged = this.#hidden = instance.transitions.filter(({ name }) => !logged.includes(name));
    this.#stage = new Stage(instance, {});
  }

  /** The steps that an event can be in a state. */
  *of({ known, place }: ModelEvent, state: object): Generator<PlainStep> {
    for (const one of known) {
      if (one.action === null) {
        if (this.answerAfter(one, state) === true) yield { label: NO_STEP, after: state };
        continue;
      }
      for (const { only } of this.candidatesOf(one, place)) {
        for (const { label, after } of attempts(this.instance, state, only)) {
          if (after !== undefined && this.answerAfter(one, after) === true) yield { label, after };
        }
      }
    }
  }

  /** The state after a step that was taken elsewhere, if it can be taken here too. */
  again(label: StepLabel, state: object): object | undefined {
    if (label === NO_STEP) return state;
    const { action, choice } = label;
    const transition = this.instance.transitions.find(({ name }) => name === action)!;
    for (const { after } of attempts(this.instance, state, narrowed(transition, choice)))
      if (after !== undefined) return after;
    return undefined;
  }

  /** The actions and faults that something known can be.  @throws MappingError if there is none of the name, or with such parameters */
  candidatesOf(known: Known, place: string): readonly Candidate[] {
    const candidates = this.#candidates.get(known) ?? this.#find(known, place);
    this.#candidates.set(known, candidates);
    return candidates;
  }

  #find({ action, with: given = {} }: Known, place: string): readonly Candidate[] {
    const { transitions, model } = this.instance;
    const candidateOf = (transition: Transition): Candidate => ({
      transition,
      only: narrowed(transition, valuesOf(transition, given, place)),
    });
    if (action !== undefined)
      return [action ?? []].flat().map((name) => candidateOf(this.#named(name, place)));
    const wanted = Object.keys(given);
    const having = transitions.filter(({ parameters }) =>
      wanted.every((name) => parameters.some(([parameter]) => parameter === name)),
    );
    if (having.length === 0) {
      const names = transitions.flatMap(({ parameters }) => parameters.map(([name]) => name));
      const stray = wanted.find((name) => !names.includes(name));
      const what =
        stray === undefined ? `the parameters ${wanted.join(", ")}` : `a parameter ${JSON.stringify(stray)}`;
      const hint = didYouMean(stray ?? "", names) ?? `they have ${[...new Set(names)].join(", ") || "none"}`;
      throw new MappingError(`${place}: no action of ${model.name} has ${what}; ${hint}`);
    }
    // In some of them, a parameter of the name can be something else.
    const candidates: Candidate[] = [];
    let wrong: unknown;
    for (const transition of having) {
      try {
        candidates.push(candidateOf(transition));
      } catch (error) {
        wrong ??= error;
      }
    }
    if (candidates.length === 0) throw wrong;
    return candidates;
  }

  #named(name: string, place: string): Transition {
    const { transitions, model } = this.instance;
    const found = transitions.find((transition) => transition.name === name);
    if (found !== undefined) return found;
    const names = transitions.map(({ name }) => name);
    const hint = didYouMean(name, names) ?? `it has ${names.join(", ")}`;
    throw new MappingError(`${place}: ${model.name} has no action ${JSON.stringify(name)}; ${hint}`);
  }

  /** The steps of a state that receive no message that an older state had; all steps without one. */
  *hidden(state: object, older: object | undefined): Generator<PlainStep> {
    if (this.#older !== older) {
      this.#older = older;
      this.#hidden =
        older === undefined ? this.#unlogged : withRecent(this.instance.root, this.#unlogged, older);
    }
    for (const transition of this.#hidden) yield* stepsOf(this.instance, transition, state);
  }

  /** Whether the state after a step is as the event says: `true`, `false`, or what is wrong. */
  answerAfter({ after }: Known, state: object): boolean | string {
    return after === undefined || after(this.#stage.show(state));
  }
}

/** A transition whose parameters have only the values that are given. */
function narrowed(transition: Transition, given: NonNullable<Known["with"]>): Transition {
  const parameters = transition.parameters.map(
    ([name, domain]) => [name, name in given ? narrow(domain, given[name]) : domain] as const,
  );
  return { ...transition, parameters };
}

/** What is known of the parameters of an action, as their types have it.  @throws MappingError for one that it does not have */
function valuesOf(
  { name: action, parameters }: Transition,
  given: NonNullable<Known["with"]>,
  place: string,
): NonNullable<Known["with"]> {
  const domains = new Map(parameters);
  const values = Object.entries(given).map(([name, pattern]) => {
    const domain = domains.get(name);
    if (domain !== undefined) return [name, typed(domain, pattern, `${place}: the mapping's with.${name}`)];
    const names = [...domains.keys()];
    const hint = didYouMean(name, names) ?? `it has ${names.join(", ") || "none"}`;
    throw new MappingError(`${place}: ${action} has no parameter ${JSON.stringify(name)}; ${hint}`);
  });
  return Object.fromEntries(values);
}
