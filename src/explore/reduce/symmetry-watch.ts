/** Keeps testing during a search that the ids which it treats as interchangeable really are. */

import { Breach } from "../../model/audit/breach.ts";
import type { Instance } from "../../model/instance.ts";
import { isProgram } from "../../model/packed-steps.ts";
import { muted } from "../../schema/drafts/alarm.ts";
import { SymmetryTest } from "./interchangeable.ts";
import type { IdGroup } from "./symmetry.ts";

/** For each action, this many states in which it is enabled are tested under every exchange. */
const STATES_TESTED = 100;
/** Fewer for a program, whose type check has shown that its ids are interchangeable. */
const STATES_OF_PROGRAM = 3;
/** Besides, one state in this many is tested under a sequence of exchanges. */
const STATES_PER_TEST = 512;

export class SymmetryWatch {
  readonly #test: SymmetryTest;
  readonly #isProgram: boolean;
  /** The kernel's counts of steps, by transition. */
  readonly #fired: Float64Array;
  readonly #firedBefore: Float64Array;
  /** For each transition, how many tested states had a step by it. */
  readonly #tested: Int32Array;
  /** Transitions that still need more tested states. */
  #scarce: readonly number[];

  constructor(
    instance: Instance,
    groups: readonly IdGroup[],
    properties: readonly string[],
    fired: Float64Array,
  ) {
    this.#isProgram = isProgram(instance);
    this.#test = new SymmetryTest(instance, groups, properties);
    this.#fired = fired;
    this.#firedBefore = new Float64Array(fired.length);
    this.#tested = new Int32Array(fired.length);
    this.#scarce = [...fired.keys()];
  }

  /**
   * Called after the steps of `state`, which has this `index`, were counted.
   * @param isEarly whether it is one of the first few thousand states, in all of which the properties are tested
   * @throws Breach if some ids are not interchangeable
   */
  afterSteps(index: number, isEarly: boolean, state: Int32Array): void {
    const isRare = this.#hasScarceStep();
    const isChosen = index % STATES_PER_TEST === 0;
    if (!isRare && !isChosen && (this.#isProgram || !isEarly)) return;
    this.#require(state, isRare, isChosen ? index / STATES_PER_TEST : undefined);
  }

  /** @param seed selects a sequence of exchanges to test, unless `isRare` asks for all tests */
  #require(state: Int32Array, isRare: boolean, seed: number | undefined): void {
    const test = this.#test;
    const reason = muted(() =>
      isRare
        ? test.all(state)
        : ((seed === undefined ? undefined : test.some(seed, state)) ?? test.answersAt(state)),
    );
    if (reason !== undefined)
      throw new Breach(`some ids are not interchangeable: ${reason}; check it without the reduction`);
  }

  /** Whether the state just expanded had a step by a transition that needs more tested states. */
  #hasScarceStep(): boolean {
    let isRare = false;
    for (const transition of this.#scarce) {
      const fired = this.#fired[transition]!;
      if (fired > this.#firedBefore[transition]!) {
        isRare = true;
        this.#tested[transition]!++;
      }
      this.#firedBefore[transition] = fired;
    }
    const wanted = this.#isProgram ? STATES_OF_PROGRAM : STATES_TESTED;
    if (isRare) this.#scarce = this.#scarce.filter((transition) => this.#tested[transition]! < wanted);
    return isRare;
  }
}
