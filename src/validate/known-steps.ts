/** Enumerates the steps of a model that match an event, and the steps that may be filled in between events. */

import type { Instance, Transition } from "../model/instance.ts";
import { attempts, type PlainStep, Stage, type StepLabel, stepsOf } from "../model/plain.ts";
import { didYouMean } from "../schema/plain/suggestion.ts";
import type { ModelEvent } from "./log.ts";
import { type Known, MappingError } from "./mapping.ts";
import { withRecent } from "./old-messages.ts";
import { narrow, typedPattern } from "./patterns.ts";

/** An action that an event may stand for. */
export interface Candidate {
  readonly transition: Transition;
  /** The same transition, with its parameters restricted to the known values. */
  readonly only: Transition;
}

/** Stands for the step of an event that changed nothing. */
export const NO_STEP: StepLabel = { action: "", choice: {}, text: "" };

/** Matches partly known steps against the transitions of an instance. */
export class KnownSteps {
  readonly instance: Instance;
  readonly #stage: Stage;
  readonly #candidates = new WeakMap<Known, readonly Candidate[]>();
  #older: object | undefined;
  /** The transitions that may be filled in. */
  readonly #unlogged: readonly Transition[];
  #hidden: readonly Transition[];

  /** @throws MappingError if `logged` names an unknown action */
  constructor(instance: Instance, logged: readonly string[] = []) {
    this.instance = instance;
    for (const name of logged) this.#named(name, "the mapping's logged");
    this.#unlogged = this.#hidden = instance.transitions.filter(({ name }) => !logged.includes(name));
    this.#stage = new Stage(instance, {});
  }

  /** The steps from a state that match an event. */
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

  /** Repeats a step in another state. Returns the successor, or `undefined` if the step is not enabled there. */
  again(label: StepLabel, state: object): object | undefined {
    if (label === NO_STEP) return state;
    const { action, choice } = label;
    const transition = this.instance.transitions.find(({ name }) => name === action)!;
    for (const { after } of attempts(this.instance, state, narrowed(transition, choice)))
      if (after !== undefined) return after;
    return undefined;
  }

  /** The actions and faults that match `known`.  @throws MappingError if none has that name or those parameters */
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
    // The parameter may have another type in some of these actions; skip those.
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

  /** The steps that may be filled in at `state`. With `older`, omits those that receive a message which `older` had. */
  *hidden(state: object, older: object | undefined): Generator<PlainStep> {
    if (this.#older !== older) {
      this.#older = older;
      this.#hidden =
        older === undefined ? this.#unlogged : withRecent(this.instance.root, this.#unlogged, older);
    }
    for (const transition of this.#hidden) yield* stepsOf(this.instance, transition, state);
  }

  /** Whether the state after a step agrees with the event: `true`, `false`, or a description of the difference. */
  answerAfter({ after }: Known, state: object): boolean | string {
    return after === undefined || after(this.#stage.show(state));
  }
}

/** Restricts the parameters of a transition to the given values. */
function narrowed(transition: Transition, given: NonNullable<Known["with"]>): Transition {
  const parameters = transition.parameters.map(
    ([name, domain]) => [name, name in given ? narrow(domain, given[name]) : domain] as const,
  );
  return { ...transition, parameters };
}

/** Converts the given parameter values to the action's types.  @throws MappingError for an unknown parameter */
function valuesOf(
  { name: action, parameters }: Transition,
  given: NonNullable<Known["with"]>,
  place: string,
): NonNullable<Known["with"]> {
  const domains = new Map(parameters);
  const values = Object.entries(given).map(([name, pattern]) => {
    const domain = domains.get(name);
    if (domain !== undefined)
      return [name, typedPattern(domain, pattern, `${place}: the mapping's with.${name}`)];
    const names = [...domains.keys()];
    const hint = didYouMean(name, names) ?? `it has ${names.join(", ") || "none"}`;
    throw new MappingError(`${place}: ${action} has no parameter ${JSON.stringify(name)}; ${hint}`);
  });
  return Object.fromEntries(values);
}
