/** Puts it to the test while a search goes on, too, whether the ids that it takes for interchangeable are. */

import { Breach } from "../../model/audit/breach.ts";
import type { Instance } from "../../model/instance.ts";
import { isProgram } from "../../model/packed-steps.ts";
import { muted } from "../../schema/drafts/alarm.ts";
import { SymmetryTest } from "./interchangeable.ts";
import type { IdGroup } from "./symmetry.ts";

/** As many states with a step by each action are tested for whether all ids are interchangeable there. */
const STATES_TESTED = 100;
/** Fewer for a program, whose type check has shown that they are. */
const STATES_OF_PROGRAM = 3;
/** So is one state in as many, for some ids together. */
const STATES_PER_TEST = 512;

export class SymmetryWatch {
  readonly #test: SymmetryTest;
  readonly #isProgram: boolean;
  /** Steps found so far, by transition: the kernel's. */
  readonly #fired: Float64Array;
  readonly #firedBefore: Float64Array;
  /** States tested, by transition that had steps there. */
  readonly #tested: Int32Array;
  /** Transitions that few of the states tested had steps by. */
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
   * Called when the steps of `state`, the one with that index, were counted.
   * @param isEarly whether it is one of the first few thousand, all of which the properties are asked about
   * @throws Breach if there are ids that are not interchangeable
   */
  left(index: number, isEarly: boolean, state: Int32Array): void {
    const isRare = this.#hasScarceStep();
    const isChosen = index % STATES_PER_TEST === 0;
    if (!isRare && !isChosen && (this.#isProgram || !isEarly)) return;
    this.#require(state, isRare, isChosen ? index / STATES_PER_TEST : undefined);
  }

  /** @param seed chooses some exchanges to test together, unless `isRare` asks for all */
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

  /** Whether the steps counted last are of an action that few of the states tested had. */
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
