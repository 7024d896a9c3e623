/**
 * Rebuilds the path to a violation or witness: walks back to an initial state, then replays it on the plain
 * implementation.
 */

import { Breach } from "../../../modelling/model/audit/breach.ts";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { type Instance, packState } from "../../../modelling/model/instance.ts";
import {
  enabledSteps,
  isSameState,
  type PlainStep,
  stepsOfTransition,
} from "../../../modelling/model/plain.ts";
import { canonicalizerOf, deadValueResetter, type StateReductionOptions } from "../kernel/merge-options.ts";
import type { SearchMemory } from "../kernel/search-memory.ts";
import { shortestEquivalentSwaps } from "../reduce/shortest-exchanges.ts";
import type { Canonicalizer } from "../reduce/symmetry.ts";
import { EnabledStepEnumerator } from "../steps/enabled-steps.ts";
import { BackwardPathFinder, type PathNode } from "./backward-path-finder.ts";
import type { Interruptible } from "./interruptible.ts";

/** A shortest path to a state, as plain data. */
export interface PlainDataPath {
  readonly first: object;
  readonly steps: readonly PlainStep[];
}

/** The packed and the plain implementation disagree: a defect of the tool, or a body that is not deterministic. */
export class Disagreement extends Error {
  override readonly name = "Disagreement";
}

/** The end of a requested path: a state at a depth, and perhaps one more step by a given action. */
export interface PathGoal {
  readonly depth: number;
  readonly state: Int32Array;
  readonly step: { readonly action: number; readonly after: Int32Array } | undefined;
}

/** What path reconstruction needs from a search. */
interface Searched extends StateReductionOptions {
  readonly memory: SearchMemory;
}

/** The state that the replayed run has at a node. Where states are merged, the node's own state is only its representative. */
interface Visit {
  /** The exchanges of ids that turn the node's state into the run's, but for dead values. */
  readonly exchanges: readonly number[];
  readonly state: object;
  /** The step that led here; missing in an initial state. */
  readonly step: PlainStep | undefined;
}

/**
 * The paths to several goals. Each is rebuilt on demand, together with those that cost little more: about one more pass over
 * the levels before the goal's. A path is the same for any number of workers, because it takes the least predecessor, then the
 * first step in the order of actions and choices.
 */
export class ShortestPathBuilder {
  readonly #instance: Instance;
  readonly #merging: StateReductionOptions;
  readonly #nodes: ReadonlyMap<PathGoal, PathNode>;
  readonly #waysBack: BackwardPathFinder;
  readonly #visits = new Map<PathNode, Visit>();
  readonly #words: Int32Array;
  readonly #reset: (() => void) | undefined;
  #canonicalizer: Canonicalizer | undefined;
  #steps: EnabledStepEnumerator | undefined;

  constructor(instance: Instance, searched: Searched, goals: readonly PathGoal[]) {
    this.#instance = instance;
    this.#merging = searched;
    this.#words = new Int32Array(instance.words);
    this.#reset = deadValueResetter(instance, this.#words, searched);
    this.#nodes = new Map(
      goals.map((goal) => [goal, { state: goal.state, depth: goal.depth, before: undefined }]),
    );
    this.#waysBack = new BackwardPathFinder(instance, searched, [...this.#nodes.values()]);
  }

  /** The path to one of the goals.  @throws Disagreement if the plain implementation cannot follow. */
  *to(goal: PathGoal): Interruptible<PlainDataPath> {
    const end = this.#nodes.get(goal)!;
    yield* this.#waysBack.find(end);
    const nodes: PathNode[] = [];
    for (let node: PathNode | undefined = end; node !== undefined; node = node.before) nodes.push(node);
    const [first] = nodes.reverse();
    if (first!.depth > 0)
      throw new Disagreement(`no state at depth ${first!.depth - 1} leads to the next one of the trace`);
    const taken: PlainStep[] = [];
    let visit = yield* this.#begin(first!);
    for (const node of nodes.slice(1)) {
      yield;
      visit = this.#follow(visit, node);
      taken.push(visit.step!);
    }
    const { step } = goal;
    if (step !== undefined) {
      // The step was found from the representative, so its result needs the same exchanges.
      const after = this.#sameButForDead(this.#exchanged(step.after, visit.exchanges));
      taken.push(followStep(this.#instance, visit.state, after, step.action));
    }
    return { first: this.#visits.get(first!)!.state, steps: taken };
  }

  *#begin(node: PathNode): Interruptible<Visit> {
    const known = this.#visits.get(node);
    if (known !== undefined) return known;
    const state = yield* firstState(this.#instance, this.#sameButForDead(node.state));
    const visit = { exchanges: [], state, step: undefined };
    this.#visits.set(node, visit);
    return visit;
  }

  /** Extends the run by one step, to the next node. */
  #follow({ exchanges, state }: Visit, node: PathNode): Visit {
    const known = this.#visits.get(node);
    if (known !== undefined) return known;
    const { action, after } = this.#stepTo(node);
    const next = this.#sameButForDead(this.#exchanged(after, exchanges));
    this.#representativeOf(after);
    const trail = this.#canonicalizer!.trail!.toReversed();
    const step = followStep(this.#instance, state, next, action);
    const visit = {
      exchanges: shortestEquivalentSwaps([...trail, ...exchanges], this.#merging.groups),
      state: step.after,
      step,
    };
    this.#visits.set(node, visit);
    return visit;
  }

  /** The first step from the node's predecessor to a state that the node represents. */
  #stepTo({ state, depth, before }: PathNode): { readonly action: number; readonly after: Int32Array } {
    this.#steps ??= new EnabledStepEnumerator(this.#instance);
    let thrown: unknown;
    try {
      this.#steps.of(before!.state);
    } catch (error) {
      thrown = error;
    }
    const found = this.#steps.found.find(({ after }) =>
      this.#representativeOf(after).every((word, at) => word === state[at]),
    );
    if (found !== undefined) return found;
    throw new Disagreement(
      thrown instanceof Breach
        ? thrown.message
        : `no step at depth ${depth - 1} leads to the next state of the trace`,
    );
  }

  /** The state that the search has stored for this one. */
  stored(state: Int32Array): Int32Array {
    return this.#representativeOf(state).slice();
  }

  #representativeOf(state: Int32Array): Int32Array {
    this.#canonicalizer ??= canonicalizerOf(this.#instance, this.#words, this.#merging);
    this.#words.set(state);
    this.#reset?.();
    this.#canonicalizer.trail = [];
    this.#canonicalizer.canonicalize();
    return this.#words;
  }

  #exchanged(state: Int32Array, exchanges: readonly number[]): Int32Array {
    this.#words.set(state);
    for (const exchange of exchanges) this.#canonicalizer!.exchanges[exchange]!();
    return this.#words;
  }

  /** Tests whether a plain state is this one, but for dead values. The run keeps those as the model has written them. */
  #sameButForDead(state: Int32Array): IsSought {
    const { root, address } = this.#instance;
    const reset = this.#reset;
    if (reset === undefined) return sameAs(root.load(state, address));
    const resetText = (words: Int32Array): string => {
      this.#words.set(words);
      reset();
      return this.#words.join();
    };
    const sought = resetText(state);
    return (other) => resetText(packState(this.#instance, other)) === sought;
  }
}

type IsSought = (state: object) => boolean;

const sameAs =
  (state: object): IsSought =>
  (other) =>
    isSameState(other, state);

/**
 * Replays a sequence of plain states on the plain implementation. Between two states it takes the first step, by the
 * action that `actions` names at that position, if any.
 * @throws Disagreement if the plain implementation cannot follow.
 */
export function* replayStates(
  instance: Instance,
  [first, ...rest]: readonly object[],
  actions: readonly (string | undefined)[] = [],
): Interruptible<PlainDataPath> {
  const taken: PlainStep[] = [];
  const nodes = blackBoxOf(instance);
  const like = (state: object): IsSought => (nodes ? (other) => nodes.areAlike(other, state) : sameAs(state));
  const start = yield* firstState(instance, like(first!));
  let state = start;
  for (const [i, next] of rest.entries()) {
    yield;
    const action = instance.transitions.findIndex(({ name }) => name === actions[i]);
    const step = followStep(instance, state, like(next), action);
    taken.push(step);
    state = step.after;
  }
  return { first: start, steps: taken };
}

/** The initial state of the plain implementation that is sought. */
function* firstState(instance: Instance, isSought: IsSought): Interruptible<object> {
  for (const { after } of stepsOfTransition(instance, instance.init, instance.root.initial)) {
    if (isSought(after)) return after;
    yield;
  }
  throw new Disagreement("the plain implementation does not start in the trace's first state");
}

/** The first step to a state that is sought, by an action if one is given; −1 means any. */
function followStep(instance: Instance, from: object, isSought: IsSought, action: number): PlainStep {
  const named = instance.transitions[action];
  const enabled =
    named === undefined ? enabledSteps(instance, from) : stepsOfTransition(instance, named, from);
  for (const step of enabled) if (isSought(step.after)) return step;
  throw new Disagreement("the plain implementation has no step where the packed one took one");
}
