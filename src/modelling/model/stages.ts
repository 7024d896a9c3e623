/**
 * A body may declare that it has two *stages*: the model's own step, and then the update of a field that is derived from the rest
 * of the state, as the observer's is. The search memoizes the second stage. Everything else calls the whole body.
 */

import type { Scalar } from "../schema/drafts/type.ts";

export interface DerivedField {
  /** A field at the top of the state. */
  readonly name: string;
  readonly type: Scalar<unknown>;
  /** Its value after a step. It only reads the state, in which the field still has its old value. */
  next(state: unknown): unknown;
}

type Body = (state: unknown, choice: unknown) => boolean | undefined | void;

export interface ActionBodyStages {
  readonly first: Body;
  readonly derived: DerivedField;
}

/** The stages are a field of the function, so that an action which gets another body loses them. */
export type TwoStageActionBody = Body & { readonly stages?: ActionBodyStages };

/** The body that takes the step of `first`, and then updates the field. */
export function twoStageActionBody({ first, derived }: ActionBodyStages): TwoStageActionBody {
  const body: Body = (state, choice) => {
    const answer = first(state, choice);
    if (answer !== false) (state as { [name: string]: unknown })[derived.name] = derived.next(state);
    return answer;
  };
  return Object.assign(body, { stages: { first, derived } });
}
