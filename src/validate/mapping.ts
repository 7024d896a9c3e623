/** What the events of a log are to a model. */

import type { Model } from "../model/model.ts";

/** What is known of a step that an event tells of; the less it is, the more steps the event can be. */
export interface Known<Action = string | readonly string[] | null, Choice = unknown> {
  /**
   * The action or fault, or several that it can have been; any at all without it. `null` where it changed nothing: a server told of its state,
   * or crashed with nothing to lose.
   */
  readonly action?: Action;
  /**
   * Values of parameters, as the model has them: nodes are counted from 0. Of a message or record some fields are enough, and a
   * function says whether a value fits: `{ at: 2, message: { ballot: 7 }, quorum: (q) => q.includes(2) }`.
   */
  readonly with?: unknown extends Choice
    ? { readonly [parameter: string]: unknown }
    : keyof Choice extends never
      ? { readonly [parameter: string]: never }
      : { readonly [P in keyof Choice]?: Pattern<Choice[P]> };
  /** Whether the state after the step is as the event says: `true`, `false`, or what is wrong. */
  // biome-ignore lint/suspicious/noExplicitAny: a model does not tell the type of its states; who writes the mapping knows it
  after?(state: any): boolean | string;
}

/** What can be known of a value. */
type Pattern<V> =
  | V
  | ((value: V) => boolean)
  | (V extends object ? { readonly [K in keyof V]?: Pattern<V[K]> } : never);

/** What can be known of the steps of a model. */
type KnownOf<M> =
  M extends Model<infer _, infer Choices>
    ? unknown extends Choices
      ? Known
      :
          | { readonly [A in keyof Choices]: Known<A, Choices[A]> }[keyof Choices]
          | Known<readonly (keyof Choices)[], Together<Choices[keyof Choices]>>
          | Known<null, { readonly [_ in never]: unknown }>
    : never;

type ActionOf<M> =
  M extends Model<infer _, infer Choices> ? (unknown extends Choices ? string : keyof Choices) : never;

/** A list. That it has no `action` of its own has the compiler name the right one where one is misspelt. */
interface Several<K> extends ReadonlyArray<K> {
  readonly action?: never;
}

/** The fields of all types of a union. */
type Together<U> = {
  readonly [K in U extends unknown ? keyof U : never]: U extends { readonly [_ in K]: infer V } ? V : never;
};

/** An event as it stands in a log. */
// biome-ignore lint/suspicious/noExplicitAny: who writes a mapping knows what the log has
export type Logged = any;

/**
 * How a log is read with a model in mind: everything but `event` may be left out. `satisfies Mapping<typeof model>` makes a mistake of
 * bounds, actions and parameters that `model` does not have, and of values that its parameters cannot have.
 */
export interface Mapping<M extends Model = Model> {
  /**
   * The step of the model that an event tells of, or the steps it can be one of; `null` for an event that is none of the model's.
   * Every other event has to be explained.
   */
  event(event: Logged): KnownOf<M> | Several<KnownOf<M>> | null;
  /** Whose event it is: those of one node happened in their order. Without it, those of one file did. */
  node?(event: Logged): string | number;
  /** When it happened, in milliseconds by the clock of its node. */
  time?(event: Logged): number;
  /** The event's vector clock: how many events of each node it knows of, by what `node` calls them. */
  clock?(event: Logged): { readonly [node: string]: number };
  /** Bounds that the model needs to have this event, such as its ballot: the largest of all events are taken. */
  bounds?(event: Logged): { readonly [K in keyof M["bounds"]]?: number } | undefined;
  /** Actions whose every step is in the log: none of them is filled in. */
  readonly logged?: readonly ActionOf<M>[];
}

/** What is wrong with a mapping, or with what it makes of an event. */
export class MappingError extends TypeError {
  override readonly name = "MappingError";
}
