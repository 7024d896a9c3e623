/** Negates a liveness property: describes the runs that violate it by tests on single states. */

import type { Instance } from "../../modelling/model/instance.ts";
import { isPassingPropertyResult, type LivenessProperty } from "../../modelling/model/property.ts";
import { MemoizedStateFunction } from "../explore/steps/memo.ts";

/**
 * A violating run reaches a *start* state, and from there on stays *inside* for ever. If there are *accepting* states,
 * it also visits them infinitely often, as in a Büchi automaton.
 */
export interface LivenessViolationPattern {
  readonly starts: "first states" | "some" | "all";
  /** Whether a state that is inside is a start; always true unless `starts` is `"some"`. */
  isStart(state: Int32Array): boolean;
  isInside(state: Int32Array): boolean;
  /** Absent if every state is accepting. */
  readonly isAccepting?: (state: Int32Array) => boolean;
}

export function livenessViolationPatternOf(
  instance: Instance,
  property: LivenessProperty<unknown>,
): LivenessViolationPattern {
  const memo = (test: (draft: unknown) => boolean): ((state: Int32Array) => boolean) => {
    const answers = new MemoizedStateFunction(instance, test);
    return (state) => answers.answer(state);
  };
  const fails = memo((draft) => !isPassingPropertyResult(property.test(draft)));
  const always = (): boolean => true;
  switch (property.kind) {
    case "eventually":
      return { starts: "first states", isStart: always, isInside: fails };
    case "leadsTo":
      return {
        starts: "some",
        isStart: memo((draft) => isPassingPropertyResult(property.from(draft))),
        isInside: fails,
      };
    case "infinitelyOften":
      return { starts: "all", isStart: always, isInside: fails };
    case "stable":
      return { starts: "all", isStart: always, isInside: always, isAccepting: fails };
  }
}
