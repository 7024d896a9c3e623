/** Compares whole states with their images under exchanges of ids. Each test returns the reason for a failure, or `undefined`. */

import { firstDefined } from "../../../base/first-defined.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { runDiscardingModelReports } from "../../../modelling/schema/drafts/alarm.ts";
import { EnabledStepEnumerator } from "../steps/enabled-steps.ts";
import type { SwapSequence } from "./permutations.ts";
import { PermutedStates } from "./permuted-states.ts";
import { actionSymmetrySubjects, PropertySymmetrySubject, type SymmetryTestSubject } from "./subjects.ts";
import type { IdGroup } from "./symmetry.ts";

export class SymmetryTest {
  readonly #images: PermutedStates;
  readonly #steps: EnabledStepEnumerator;
  readonly #actions: readonly SymmetryTestSubject[];
  readonly #properties: readonly SymmetryTestSubject[];
  readonly #firstViews: readonly SymmetryTestSubject[];

  constructor(instance: Instance, groups: readonly IdGroup[], properties: readonly string[]) {
    const named = propertiesNamed(instance, properties);
    this.#images = new PermutedStates(instance, groups);
    this.#steps = new EnabledStepEnumerator(instance);
    this.#actions = actionSymmetrySubjects(instance);
    this.#properties = named.map((one) => new PropertySymmetrySubject(instance, one));
    this.#firstViews = named.flatMap((one) =>
      one[1].kind === "refines" ? new PropertySymmetrySubject(instance, one, { isFirst: true }) : [],
    );
  }

  /** How many exchanges of neighbours there are. */
  get count(): number {
    return this.#images.exchanges.length;
  }

  /** Tests that an exchange maps the set of initial states to itself. */
  firstStates(exchange: number, states: readonly Int32Array[]): string | undefined {
    const known = new Set(states.map((state) => state.join()));
    const imageOf = (state: Int32Array): string =>
      this.#images
        .make([[exchange]], state)
        .all.subarray(state.length, 2 * state.length)
        .join();
    return states.every((state) => known.has(imageOf(state)))
      ? undefined
      : "the initial states tell them apart";
  }

  /** Tests what specifications say about the initial states. */
  firstViews(exchange: number, states: readonly Int32Array[]): string | undefined {
    return firstDefined(states, (state) => this.#difference(this.#firstViews, [[exchange]], state));
  }

  /** Tests the steps of a state.  @throws what an action throws in `state` itself, or Breach */
  steps(tour: SwapSequence, state: Int32Array): string | undefined {
    return this.#difference(this.#actions, tour, state);
  }

  /** Tests the properties in a state, on its steps, and in the states that they lead to. */
  answers(tour: SwapSequence, state: Int32Array): string | undefined {
    const ends = [state, ...this.#steps.of(state).map(({ after }) => after)];
    return firstDefined(this.#properties, (subject) =>
      firstDefined(ends, (after) =>
        subject.kind === "step"
          ? this.#difference([subject], tour, state, after)
          : this.#difference([subject], tour, after),
      ),
    );
  }

  /** Tests steps and properties under each single exchange. */
  all(state: Int32Array): string | undefined {
    const tours = this.#images.exchanges.map((_, exchange) => [[exchange]]);
    return firstDefined(tours, (tour) => this.steps(tour, state) ?? this.answers(tour, state));
  }

  #difference(
    subjects: readonly SymmetryTestSubject[],
    tour: SwapSequence,
    before: Int32Array,
    after?: Int32Array,
  ) {
    if (subjects.length === 0) return undefined;
    const images = this.#images.make(tour, before, after);
    return runDiscardingModelReports(() => firstDefined(subjects, (subject) => subject.difference(images)));
  }
}
