/**
 * Detects bodies and properties that depend on more than the state, by running them again after a complete search. Some change
 * only after many runs, such as a body that counts outside of the state. A property that reads no state is asked only once.
 */

import { type Instance, packState, propertiesNamed } from "../instance.ts";
import { enabledSteps, initialStates, isSameState, plainDraftOf } from "../plain.ts";
import { isPassingPropertyResult } from "../property.ts";
import { actionPurityError, Breach, PURITY_BREACH_MESSAGES } from "./breach.ts";
import { unguardedNowMilliseconds } from "./built-ins/impure-calls.ts";

/** The number of states whose steps are taken again, each at least once. */
const STATES_REVISITED = 8;
/** The number of first states that are created again, and how often. */
const FIRST_STATES = 16;
const FIRST_VISITS = 16;
/**
 * The total number of revisits, and their time limit. A small run gives randomness few chances to show, so states are
 * repeated.
 */
const VISITS = 64;
const MILLISECONDS = 10;

/** A state, and the steps that it had. */
interface Visit {
  readonly words: Int32Array;
  readonly depth: number;
  readonly steps: { readonly action: number; readonly after: Int32Array }[];
}

/** A state whose steps or property results differ from those of the search. */
export interface DivergentState {
  readonly breach: Breach;
  readonly words: Int32Array;
  readonly depth: number;
}

export class DeterminismCheck {
  readonly #instance: Instance;
  readonly #properties: readonly string[];
  readonly #visits: Visit[] = [];
  /** The visit whose steps are being taken. */
  #open: Visit | undefined;
  /** The first states, where this worker made them. */
  readonly #first: Int32Array[] = [];

  /** @param properties the names of those that are checked. */
  constructor(instance: Instance, properties: readonly string[]) {
    this.#instance = instance;
    this.#properties = properties;
  }

  /** Notes a state whose steps are taken now. */
  begin(words: Int32Array, depth: number): void {
    this.#open =
      this.#visits.length < STATES_REVISITED ? { words: words.slice(), depth, steps: [] } : undefined;
    if (this.#open !== undefined) this.#visits.push(this.#open);
  }

  /** Notes a step of that state by the index of its action, or a first state if `action` is −1. */
  note(action: number, after: Int32Array): void {
    if (action >= 0) this.#open?.steps.push({ action, after: after.slice() });
    else if (this.#first.length < FIRST_STATES) this.#first.push(after.slice());
  }

  // The methods below run bodies on plain data, so they are called last: V8 optimizes a body less well once it has seen two
  // kinds of draft.

  /**
   * Recomputes the first states, and the steps and properties of the noted states, on plain data.
   * @param isViolated whether some state violates a property. Properties are then skipped, since they may fail in the noted
   * states.
   */
  findChange(isViolated: boolean): DivergentState | undefined {
    const properties = isViolated ? [] : this.#properties;
    const again = (): string => JSON.stringify(initialStates(this.#instance, FIRST_STATES));
    const first =
      this.#first.length > 0 ? JSON.stringify(this.#first.map((words) => this.#plain(words))) : again();
    const deadline = unguardedNowMilliseconds() + MILLISECONDS;
    for (let i = 0; i < FIRST_VISITS && (i === 0 || unguardedNowMilliseconds() < deadline); i++) {
      if (again() !== first)
        return {
          breach: actionPurityError(this.#instance.init.name, PURITY_BREACH_MESSAGES.differs),
          words: packState(this.#instance, this.#instance.root.initial),
          depth: -1,
        };
    }
    for (let i = 0; i < (this.#visits.length === 0 ? 0 : VISITS); i++) {
      if (i >= this.#visits.length && unguardedNowMilliseconds() > deadline + MILLISECONDS) break;
      const visit = this.#visits[i % this.#visits.length]!;
      const { words, depth } = visit;
      const breach =
        findStepDivergence(this.#instance, words, visit.steps) ??
        findInvariantDivergence(this.#instance, words, properties);
      if (breach !== undefined) return { breach, words, depth };
    }
    return undefined;
  }

  #plain(words: Int32Array): object {
    return this.#instance.root.load(words, this.#instance.address);
  }
}

/** Names the action whose steps on plain data are not those that were `taken` on the packed state; `undefined` if none. */
export function findStepDivergence(
  instance: Instance,
  words: Int32Array,
  taken: Visit["steps"],
): Breach | undefined {
  const { root, address, transitions } = instance;
  const found = [...enabledSteps(instance, root.load(words, address))];
  const changed =
    transitions.find(({ name }, i) => {
      const before = taken.filter(({ action }) => action === i);
      return before.length !== found.filter(({ label }) => label.action === name).length;
    })?.name ??
    found.find(({ after }, i) => !isSameState(after, root.load(taken[i]!.after, address)))?.label.action;
  return changed === undefined ? undefined : actionPurityError(changed, PURITY_BREACH_MESSAGES.differs);
}

/** Names the invariant that fails on plain data, though no packed state has violated it; `undefined` if none. */
export function findInvariantDivergence(
  instance: Instance,
  words: Int32Array,
  properties: readonly string[],
): Breach | undefined {
  const { root, address } = instance;
  for (const [name, property] of propertiesNamed(instance, properties)) {
    if (property.kind !== "always") continue;
    const draft = plainDraftOf(instance, { state: root.load(words, address) });
    for (let part = 0; part < property.parts; part++)
      if (!isPassingPropertyResult(property.test(draft, part)))
        return new Breach("answered something else when it was asked again", { kind: "property", name });
  }
  return undefined;
}
