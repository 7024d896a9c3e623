/** What a run does that violates a property of runs, told by its states. */

import { StateMemo } from "../explore/properties/memo.ts";
import type { Instance } from "../model/instance.ts";
import { isFine, type RunProperty } from "../model/property.ts";

/**
 * A violating run comes to a start, and from there on stays inside for ever; and if some states are wanted, it comes to one of
 * them again and again.
 */
export interface Pursuit {
  readonly starts: "first states" | "some" | "all";
  /** Whether `some` state inside is a start. */
  isStart(state: Int32Array): boolean;
  isInside(state: Int32Array): boolean;
  /** Missing where all are as good. */
  readonly isWanted?: (state: Int32Array) => boolean;
}

export function pursuitOf(instance: Instance, property: RunProperty<unknown>): Pursuit {
  const memo = (test: (draft: unknown) => boolean): ((state: Int32Array) => boolean) => {
    const answers = new StateMemo(instance, test);
    return (state) => answers.answer(state);
  };
  const fails = memo((draft) => !isFine(property.test(draft)));
  const always = (): boolean => true;
  switch (property.kind) {
    case "eventually":
      return { starts: "first states", isStart: always, isInside: fails };
    case "leadsTo":
      return { starts: "some", isStart: memo((draft) => isFine(property.from(draft))), isInside: fails };
    case "infinitelyOften":
      return { starts: "all", isStart: always, isInside: fails };
    case "stable":
      return { starts: "all", isStart: always, isInside: always, isWanted: fails };
  }
}
