/** Limits how often a fault occurs, by a counter in the state. */

import type { TwoStageActionBody } from "./stages.ts";

interface Named {
  readonly name: string;
  readonly body: TwoStageActionBody;
}

/** The transition of a fault, which counts its steps in the state. */
export function budgetedFaultTransition<T extends Named>(
  transition: T,
  budget: number,
): T & { readonly budget: number } {
  const { name, body } = transition;
  const counting =
    (step: TwoStageActionBody): TwoStageActionBody =>
    (state, choice) => {
      const { spent } = state as { spent: { [fault: string]: number } };
      if (spent[name] === budget) return false;
      const answer = step(state, choice);
      if (answer !== false) spent[name]!++;
      return answer;
    };
  const stages = body.stages && { stages: { ...body.stages, first: counting(body.stages.first) } };
  return { ...transition, budget, body: Object.assign(counting(body), stages) };
}
