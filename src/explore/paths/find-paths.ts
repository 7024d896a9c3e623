/** From states that were found back to a first state, and forward again on the plain implementation. */

import { Breach } from "../../model/audit/breach.ts";
import type { Instance } from "../../model/instance.ts";
import { isSameState, type PlainStep, steps, stepsOf } from "../../model/plain.ts";
import type { Memory } from "../kernel/memory.ts";
import { shortened } from "../reduce/shortened.ts";
import { Canonicalizer, type IdGroup } from "../reduce/symmetry.ts";
import { EnabledSteps } from "../steps/enabled-steps.ts";
import { type Breakable, finish } from "./breakable.ts";
import { PathsBack, type Place } from "./paths-back.ts";

/** A shortest way to a state, as plain data. */
export interface Path {
  readonly first: object;
  readonly steps: readonly PlainStep[];
}

/** The packed and the plain implementation disagree: a defect of the tool, or a body that is not deterministic. */
export class Disagreement extends Error {
  override readonly name = "Disagreement";
}

/** The end of a path that is asked for: a state at a depth, and perhaps one more step by a given action. */
export interface Goal {
  readonly depth: number;
  readonly state: Int32Array;
  readonly step: { readonly action: number; readonly after: Int32Array } | undefined;
}

/** What a search leaves for finding ways. */
interface Searched {
  readonly memory: Memory;
  readonly groups: readonly IdGroup[];
}

/**
 * The path to a goal; the same for any number of workers: of the states that lead on, the least is taken, then the first
 * step in the order of actions and choices. Costs about one more pass over the levels before the goal's.
 * @throws Disagreement if the plain implementation cannot follow.
 */
export function retrace(instance: Instance, searched: Searched, goal: Goal): Path {
  return finish(new Paths(instance, searched, [goal]).to(goal));
}

/** A place as a run comes there that begins in a first state: with symmetry, it may only stand for the states of that run. */
interface Visit {
  /** Exchanges of ids that make of the place's state that of the run. */
  readonly exchanges: readonly number[];
  readonly state: object;
  /** The step that led here; missing in a first state. */
  readonly step: PlainStep | undefined;
}

/** The paths to a number of goals: each is found when it is asked for, with those that cost little more. */
export class Paths {
  readonly #instance: Instance;
  readonly #groups: readonly IdGroup[];
  readonly #places: ReadonlyMap<Goal, Place>;
  readonly #waysBack: PathsBack;
  readonly #visits = new Map<Place, Visit>();
  readonly #words: Int32Array;
  #canonicalizer: Canonicalizer | undefined;
  #steps: EnabledSteps | undefined;

  constructor(instance: Instance, searched: Searched, goals: readonly Goal[]) {
    this.#instance = instance;
    this.#groups = searched.groups;
    this.#words = new Int32Array(instance.words);
    this.#places = new Map(
      goals.map((goal) => [goal, { state: goal.state, depth: goal.depth, before: undefined }]),
    );
    this.#waysBack = new PathsBack(instance, searched, [...this.#places.values()]);
  }

  /** The path to one of the goals.  @throws Disagreement if the plain implementation cannot follow. */
  *to(goal: Goal): Breakable<Path> {
    const end = this.#places.get(goal)!;
    yield* this.#waysBack.find(end);
    const places: Place[] = [];
    for (let place: Place | undefined = end; place !== undefined; place = place.before) places.push(place);
    const [first] = places.reverse();
    if (first!.depth > 0)
      throw new Disagreement(`no state at depth ${first!.depth - 1} leads to the next one of the trace`);
    const taken: PlainStep[] = [];
    let visit = yield* this.#begin(first!);
    for (const place of places.slice(1)) {
      yield;
      visit = this.#follow(visit, place);
      taken.push(visit.step!);
    }
    const { step } = goal;
    if (step !== undefined) {
      // The state it leads to is as it was found beside the last one: the ids in it are exchanged likewise.
      const after = this.#plain(this.#exchanged(step.after, visit.exchanges));
      taken.push(followStep(this.#instance, visit.state, after, step.action));
    }
    return { first: this.#visits.get(first!)!.state, steps: taken };
  }

  *#begin(place: Place): Breakable<Visit> {
    const known = this.#visits.get(place);
    if (known !== undefined) return known;
    const state = yield* firstState(this.#instance, this.#plain(place.state));
    const visit = { exchanges: [], state, step: undefined };
    this.#visits.set(place, visit);
    return visit;
  }

  /** Goes on from where the run is to the place after that. */
  #follow({ exchanges, state }: Visit, place: Place): Visit {
    const known = this.#visits.get(place);
    if (known !== undefined) return known;
    const { action, after } = this.#stepTo(place);
    const next = this.#plain(this.#exchanged(after, exchanges));
    this.#standsFor(after);
    const trail = this.#canonicalizer!.trail!.toReversed();
    const step = followStep(this.#instance, state, next, action);
    const visit = {
      exchanges: shortened([...trail, ...exchanges], this.#groups),
      state: step.after,
      step,
    };
    this.#visits.set(place, visit);
    return visit;
  }

  /** The first step from the place before to a state that `place` stands for. */
  #stepTo({ state, depth, before }: Place): { readonly action: number; readonly after: Int32Array } {
    this.#steps ??= new EnabledSteps(this.#instance);
    let thrown: unknown;
    try {
      this.#steps.of(before!.state);
    } catch (error) {
      thrown = error;
    }
    const found = this.#steps.found.find(({ after }) =>
      this.#standsFor(after).every((word, at) => word === state[at]),
    );
    if (found !== undefined) return found;
    throw new Disagreement(
      thrown instanceof Breach ? thrown.message : `no step leads on at depth ${depth - 1}`,
    );
  }

  #standsFor(state: Int32Array): Int32Array {
    this.#canonicalizer ??= new Canonicalizer(this.#instance, this.#words, this.#groups);
    this.#words.set(state);
    this.#canonicalizer.trail = [];
    this.#canonicalizer.canonicalize();
    return this.#words;
  }

  #exchanged(state: Int32Array, exchanges: readonly number[]): Int32Array {
    this.#words.set(state);
    for (const exchange of exchanges) this.#canonicalizer!.exchanges[exchange]!();
    return this.#words;
  }

  #plain(words: Int32Array): object {
    return this.#instance.root.load(words, this.#instance.address);
  }
}

/**
 * The path through plain states, run again on the plain implementation; of several steps between two states the first,
 * by the action that `actions` names there if it names one.
 * @throws Disagreement if the plain implementation cannot follow.
 */
export function followPath(
  instance: Instance,
  states: readonly object[],
  actions: readonly (string | undefined)[] = [],
): Path {
  return finish(following(instance, states, actions));
}

/** Does what {@link followPath} does. */
export function* following(
  instance: Instance,
  [first, ...rest]: readonly object[],
  actions: readonly (string | undefined)[] = [],
): Breakable<Path> {
  const taken: PlainStep[] = [];
  const start = yield* firstState(instance, first!);
  let state = start;
  for (const [i, next] of rest.entries()) {
    yield;
    const action = instance.transitions.findIndex(({ name }) => name === actions[i]);
    const step = followStep(instance, state, next, action);
    taken.push(step);
    state = step.after;
  }
  return { first: start, steps: taken };
}

/** The first state of the plain implementation that is equal to `state`. */
function* firstState(instance: Instance, state: object): Breakable<object> {
  for (const { after } of stepsOf(instance, instance.init, instance.root.initial)) {
    if (isSameState(after, state)) return after;
    yield;
  }
  throw new Disagreement("the plain implementation does not start in the trace's first state");
}

/** The first step between two states, by an action if one is given; −1 means any. */
function followStep(instance: Instance, from: object, to: object, action: number): PlainStep {
  const named = instance.transitions[action];
  const enabled = named === undefined ? steps(instance, from) : stepsOf(instance, named, from);
  for (const step of enabled) if (isSameState(step.after, to)) return step;
  throw new Disagreement("the plain implementation has no step where the packed one took one");
}
