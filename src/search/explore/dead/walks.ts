/** Gathers the evidence for dead values on random walks through the model as written. The walks are the same each time. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { propertiesNamed } from "../../../modelling/model/instance.ts";
import type { Property } from "../../../modelling/model/property.ts";
import { runDiscardingModelReports } from "../../../modelling/schema/drafts/alarm.ts";
import { Unforeseen } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { WordArrayInterner } from "../steps/interner.ts";
import { PackedStateView } from "../steps/packed-view.ts";
import { makeFixedSeedRandom, packedInitialStatesOrNone } from "../steps/sample.ts";
import { withinTime } from "../steps/within-time.ts";
import { readPackedBitField } from "./cells.ts";
import type { ReadDependency } from "./need-log.ts";
import type { ResettableStatePart } from "./rules.ts";
import type { StateBitLayout } from "./state-map.ts";
import { type ObservedStep, StepAccessObserver } from "./step-access-observer.ts";
import { SPECULATIVE_RUN_MILLISECONDS } from "./watched-call.ts";
import type { WholeSetReadLog } from "./whole-reads.ts";

export interface SampledAccessEvidence {
  readonly states: readonly Int32Array[];
  /** The steps of each state. */
  readonly steps: readonly (readonly ObservedStep[])[];
  readonly needs: readonly ReadDependency[];
  /** Sets of bits that a property has read together, and the states in which it has. */
  readonly looks: readonly { readonly touched: Int32Array; readonly states: readonly number[] }[];
  readonly hasFired: readonly boolean[];
  readonly wholeReads: WholeSetReadLog;
  /** The parts of a leaf that the steps of any state need. */
  neededIn(state: Int32Array, leaf: number): readonly ResettableStatePart[];
  /** Runs work that asks {@link neededIn}.  @throws TimedOut */
  readonly inTime: <T>(work: () => T) => T;
  /** Whether the walks have found all the states that they can. */
  readonly isComplete: boolean;
}

/** The walks end at this many states. */
const MAX_STATES = 1200;
/** They also end after this many reads of a state. */
const MAX_READS = 3_000_000;
/** They also end after this many walks in a row that find no new state. */
const MAX_IN_VAIN = 40;
const LONGEST_WALK = 200;
const MAX_FIRST_STATES = 200;

/**
 * @param patience how many milliseconds a walk may take on which bodies also get made-up values; with 0, none are made up
 * @throws TimedOut
 */
export function sampleAccessEvidence(
  map: StateBitLayout,
  properties: readonly string[],
  maxStates = MAX_STATES,
  patience = SPECULATIVE_RUN_MILLISECONDS,
): SampledAccessEvidence {
  try {
    return new Walks(map, properties, patience).take(maxStates);
  } catch (error) {
    if (!(error instanceof Unforeseen)) throw error;
    map.instance.accessPatterns[error.pattern] = true;
    return sampleAccessEvidence(map, properties, maxStates, patience);
  }
}

class Walks {
  readonly #map: StateBitLayout;
  readonly #observer: StepAccessObserver;
  readonly #properties: readonly Property<unknown>[];
  readonly #views: readonly [PackedStateView, PackedStateView];
  readonly #numbers: WordArrayInterner;
  readonly #states: Int32Array[] = [];
  readonly #steps: ObservedStep[][] = [];
  readonly #lookNumbers: WordArrayInterner;
  readonly #looks: { readonly touched: Int32Array; readonly states: number[] }[] = [];
  /** The codes that each cell has had, and the states that first showed one. Half of the walks begin there. */
  readonly #seen = new Map<number, Set<number>>();
  readonly #novel: Int32Array[] = [];
  readonly #random = makeFixedSeedRandom();
  readonly #patience: number;

  constructor(map: StateBitLayout, properties: readonly string[], patience: number) {
    this.#patience = patience;
    const { instance } = map;
    this.#map = map;
    this.#observer = new StepAccessObserver(map, patience > 0);
    this.#properties = propertiesNamed(instance, properties).map(([, property]) => property);
    this.#views = [new PackedStateView(instance), new PackedStateView(instance)];
    this.#numbers = new WordArrayInterner(instance.words);
    this.#lookNumbers = new WordArrayInterner(instance.words);
  }

  take(maxStates: number): SampledAccessEvidence {
    const observer = this.#observer;
    const states = this.#states;
    const first = packedInitialStatesOrNone(this.#map.instance, MAX_FIRST_STATES);
    const goesOn = (): boolean => states.length < maxStates && observer.looks < MAX_READS;
    const inTime = <T>(work: () => T): T => withinTime(this.#patience || Infinity, work);
    for (let walk = 0, inVain = 0; first.length > 0 && inVain < MAX_IN_VAIN && goesOn(); walk++) {
      const starts = walk % 2 === 0 || this.#novel.length === 0 ? first : this.#novel;
      const known = states.length;
      inTime(() => this.#walk(starts[this.#random(starts.length)]!, goesOn));
      inVain = states.length > known ? 0 : inVain + 1;
    }
    return {
      states,
      steps: this.#steps,
      needs: observer.log.needs,
      looks: this.#looks,
      hasFired: observer.hasFired,
      wholeReads: observer.wholeReads,
      neededIn: (state, leaf) => (this.#patience > 0 ? observer.neededIn(state, leaf) : []),
      inTime,
      isComplete: goesOn(),
    };
  }

  /** Each walk prefers other actions, since one that often times out or crashes never gets far. */
  #walk(start: Int32Array, goesOn: () => boolean): void {
    const weights = this.#map.instance.transitions.map(() => 4 ** this.#random(4));
    for (let length = 0, at = this.#visit(start); length < LONGEST_WALK && goesOn(); length++) {
      const steps = this.#steps[at]!;
      if (steps.length === 0) return;
      let lot = this.#random(steps.reduce((sum, { action }) => sum + weights[action]!, 0));
      const { after } = steps.find(({ action }) => {
        lot -= weights[action]!;
        return lot < 0;
      })!;
      at = this.#visit(after, at);
    }
  }

  /** @returns the number of the state */
  #visit(state: Int32Array, from?: number): number {
    const number = this.#numbers.intern(state);
    if (number < this.#states.length) return number;
    this.#states.push(state);
    this.#steps.push(this.#observer.stepsOf(state, number));
    const known = (cell: number): Set<number> => getOrCreate(this.#seen, cell, () => new Set());
    const fresh = this.#map.cells.filter(
      (cell, i) => known(i).size < known(i).add(readPackedBitField(state, cell)).size,
    );
    if (fresh.length > 0) this.#novel.push(state);
    for (const property of this.#properties) this.#ask(property, number, from ?? number);
    return number;
  }

  /** Notes what a property reads in a state, or on the step that has led there. */
  #ask(property: Property<unknown>, number: number, from: number): void {
    const [view, earlier] = this.#views;
    const { transitions } = this.#map.instance;
    const isEnd = (): boolean =>
      this.#steps[number]!.every(({ action }) => transitions[action]!.budget !== undefined);
    for (let part = 0; part < (property.kind === "always" ? property.parts : 1); part++) {
      view.show(this.#states[number]!);
      if (property.kind === "step") earlier.show(this.#states[from]!);
      try {
        runDiscardingModelReports(() => {
          if (property.kind === "always") property.test(view.draft, part);
          else if (property.kind === "refines") property.view(view.draft);
          else if (property.kind === "step") property.test(earlier.draft, view.draft);
          else if (property.kind !== "atEnd" || isEnd()) property.test(view.draft);
        });
      } catch {
        // The search will report it.
      }
      this.#noteLook(view, number);
      if (property.kind === "step") this.#noteLook(earlier, from);
    }
  }

  #noteLook({ touched }: PackedStateView, state: number): void {
    const number = this.#lookNumbers.intern(touched);
    this.#looks[number] ??= { touched: touched.slice(), states: [] };
    this.#looks[number].states.push(state);
  }
}
