/** Enumerates the steps of a model that match an event, and the steps that may be filled in between events. */

import { didYouMean } from "../../base/suggestion.ts";
import type { Instance, Transition } from "../../modelling/model/instance.ts";
import {
  attemptActionSteps,
  isSameState,
  type PlainStep,
  ReusableDraft,
  type StepLabel,
  stepsOfTransition,
} from "../../modelling/model/plain.ts";
import type { MappedLogEvent } from "./log.ts";
import {
  type EventInterpretation,
  isStepSequence,
  type Known,
  type KnownSequence,
  MappingError,
} from "./mapping.ts";
import { restrictToNewMessages } from "./old-messages.ts";
import { coercePatternToDomain, narrowDomain } from "./patterns.ts";
import { VisitedLogCuts } from "./seen-places.ts";

/** An action that an event may stand for. */
export interface CandidateAction {
  readonly transition: Transition;
  /** The same transition, with its parameters restricted to the known values. */
  readonly only: Transition;
}

/** Stands for the step of an event that changed nothing. */
export const STUTTER_STEP: StepLabel = { action: "", choice: {}, text: "" };

/** The label of several steps that together are one event. */
interface SequenceLabel extends StepLabel {
  readonly parts: readonly PlainStep[];
}

/** The steps of the model that a step of the search stands for: none, one or several. */
export function modelStepsOf(step: PlainStep): readonly PlainStep[] {
  return step.label === STUTTER_STEP ? [] : ((step.label as Partial<SequenceLabel>).parts ?? [step]);
}

const MAX_TRAILS = 10_000;

/** Steps in a row, from the last to the first. */
interface Trail {
  readonly state: object;
  readonly last?: { readonly step: PlainStep; readonly before: Trail };
}

function joinTrail({ state, last }: Trail): PlainStep {
  const parts: PlainStep[] = [];
  for (let at = last; at !== undefined; at = at.before.last)
    if (at.step.label !== STUTTER_STEP) parts.push(at.step);
  if (parts.length < 2) return parts[0] ?? { label: STUTTER_STEP, after: state };
  const label: SequenceLabel = { action: "", choice: {}, text: "", parts: parts.reverse() };
  return { label, after: state };
}

/** Matches partly known steps against the transitions of an instance. */
export class EventStepMatcher {
  readonly instance: Instance;
  readonly #stage: ReusableDraft;
  readonly #candidates = new WeakMap<Known, readonly CandidateAction[]>();
  #older: object | undefined;
  /** The transitions that may be filled in. */
  readonly #unlogged: readonly Transition[];
  #hidden: readonly Transition[];

  /** @throws MappingError if `logged` names an unknown action */
  constructor(instance: Instance, logged: readonly string[] = []) {
    this.instance = instance;
    for (const name of logged) this.#named(name, "the mapping's logged");
    this.#unlogged = this.#hidden = instance.transitions.filter(({ name }) => !logged.includes(name));
    this.#stage = new ReusableDraft(instance, {});
  }

  /** The actions and faults that may be filled in. */
  get unlogged(): readonly string[] {
    return this.#unlogged.map(({ name }) => name);
  }

  /** The steps from a state that match an event. */
  *of({ known, place }: MappedLogEvent, state: object): Generator<PlainStep> {
    for (const one of known) {
      if (!isStepSequence(one)) yield* this.#matching(one, state, place);
      else {
        for (const trail of this.through(this.stepsIn(one, state), state, place).trails)
          if (this.answerAfter(one, trail.state) === true) yield joinTrail(trail);
      }
    }
  }

  /**
   * Steps that change the state come first. Where an event does not say whose message arrived, one that is new is more
   * likely than the same one again.
   */
  *#matching(known: Known, state: object, place: string): Generator<PlainStep> {
    if (known.action === null) {
      if (this.answerAfter(known, state) === true) yield { label: STUTTER_STEP, after: state };
      return;
    }
    const idle: PlainStep[] = [];
    for (const { only } of this.candidatesOf(known, place)) {
      for (const { label, after } of attemptActionSteps(this.instance, state, only)) {
        if (after === undefined || this.answerAfter(known, after) !== true) continue;
        if (isSameState(after, state)) idle.push({ label, after });
        else yield { label, after };
      }
    }
    yield* idle;
  }

  stepsIn({ steps }: KnownSequence, state: object): readonly Known[] {
    return typeof steps === "function" ? steps(this.#stage.show(state)) : steps;
  }

  /** The ways through some steps in a row, one to each state. If there is none: a state in which a step is refused. */
  through(
    steps: readonly Known[],
    state: object,
    place: string,
  ): {
    readonly trails: readonly Trail[];
    readonly stuck?: { readonly index: number; readonly state: object };
  } {
    let trails: readonly Trail[] = [{ state }];
    for (const [index, known] of steps.entries()) {
      const longer = trails.flatMap((before) =>
        Array.from(this.#matching(known, before.state, place), (step) => ({
          state: step.after,
          last: { step, before },
        })),
      );
      if (longer.length === 0) return { trails: [], stuck: { index, state: trails[0]!.state } };
      const seen = longer.length > 1 ? new VisitedLogCuts() : undefined;
      trails = longer.filter((trail) => seen?.add({ cut: [], state: trail.state }) ?? true);
      if (trails.length > MAX_TRAILS)
        throw new MappingError(
          `${place}: the mapping's steps can go more than ${MAX_TRAILS} ways: say more of each, in \`with\``,
        );
    }
    return { trails };
  }

  /** Repeats a step in another state. Returns the successor, or `undefined` if the step is not enabled there. */
  again(label: StepLabel, state: object): object | undefined {
    if (label === STUTTER_STEP) return state;
    if ("parts" in label)
      return (label as SequenceLabel).parts.reduce<object | undefined>(
        (at, part) => at && this.again(part.label, at),
        state,
      );
    const { action, choice } = label;
    const transition = this.instance.transitions.find(({ name }) => name === action)!;
    for (const { after } of attemptActionSteps(this.instance, state, restrictParameters(transition, choice)))
      if (after !== undefined) return after;
    return undefined;
  }

  /** The actions and faults that match `known`.  @throws MappingError if none has that name or those parameters */
  candidatesOf(known: Known, place: string): readonly CandidateAction[] {
    const candidates = this.#candidates.get(known) ?? this.#find(known, place);
    this.#candidates.set(known, candidates);
    return candidates;
  }

  #find({ action, with: given = {} }: Known, place: string): readonly CandidateAction[] {
    const { transitions, model } = this.instance;
    const candidateOf = (transition: Transition): CandidateAction => ({
      transition,
      only: restrictParameters(transition, valuesOf(transition, given, place)),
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
    const candidates: CandidateAction[] = [];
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
        older === undefined
          ? this.#unlogged
          : restrictToNewMessages(this.instance.root, this.#unlogged, older);
    }
    for (const transition of this.#hidden) yield* stepsOfTransition(this.instance, transition, state);
  }

  /** Whether the state after a step agrees with the event: `true`, `false`, or a description of the difference. */
  answerAfter({ after }: EventInterpretation, state: object): boolean | string {
    return after === undefined || after(this.#stage.show(state));
  }
}

/** Restricts the parameters of a transition to the given values. */
function restrictParameters(transition: Transition, given: NonNullable<Known["with"]>): Transition {
  const parameters = transition.parameters.map(
    ([name, domain]) => [name, name in given ? narrowDomain(domain, given[name]) : domain] as const,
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
      return [name, coercePatternToDomain(domain, pattern, `${place}: the mapping's with.${name}`)];
    const names = [...domains.keys()];
    const hint = didYouMean(name, names) ?? `it has ${names.join(", ") || "none"}`;
    throw new MappingError(`${place}: ${action} has no parameter ${JSON.stringify(name)}; ${hint}`);
  });
  return Object.fromEntries(values);
}
