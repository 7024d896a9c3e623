/** The adapter through which a model-based test drives and observes a real system. */

import type { Model } from "../../modelling/model/model.ts";

/** How a system of the user's is driven; `S` is what one run has of it: an object, a connection. Every function may be asynchronous. */
export interface DrivenSystem<S, M = Model> {
  /** Begins a run: with a system that is as the model is at first. */
  start(): S | Promise<S>;
  /** Takes the step of each action and fault of the model on the system; `null` where only the model takes it. */
  readonly actions: ActionsOf<M, S>;
  /**
   * What can be seen of the system's state, asked at first and after each step: some fields of the model's state, or all, with the
   * values that they have there.
   */
  observe(system: S): object | Promise<object>;
  /** Ends a run, whatever it came to. */
  end?(system: S): unknown;
}

/** A function for each action of a model. It is given the values of the parameters as the model has them: nodes are counted from 0. */
type ActionsOf<M, S> =
  M extends Model<infer _, infer Choices>
    ? unknown extends Choices
      ? // biome-ignore lint/suspicious/noExplicitAny: who writes the function knows what the parameters of such a model are
        { readonly [action: string]: ((system: S, choice: any) => unknown) | null }
      : { readonly [A in keyof Choices]?: ((system: S, choice: Choices[A]) => unknown) | null }
    : never;
