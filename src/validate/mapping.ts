/** The types of a mapping, which a user writes to translate the events of a log into steps of a model. */

import type { Model } from "../model/model.ts";

/** What an event reveals about a step. The less it reveals, the more steps match it. */
export interface Known<Action = string | readonly string[] | null, Choice = unknown> {
  /**
   * The action or fault, or a list of candidates; if absent, any action matches. `null` means that the event changed
   * nothing: a server reported its state, or crashed with nothing to lose.
   */
  readonly action?: Action;
  /**
   * Values of parameters, as the model represents them: nodes are counted from 0. A message or record may give only
   * some of its fields, and a function tests a value: `{ at: 2, message: { ballot: 7 }, quorum: (q) => q.includes(2)
   * }`.
   */
  readonly with?: unknown extends Choice
    ? { readonly [parameter: string]: unknown }
    : keyof Choice extends never
      ? { readonly [parameter: string]: never }
      : { readonly [P in keyof Choice]?: Pattern<Choice[P]> };
  /** Whether the state after the step agrees with the event: `true`, `false`, or a description of the difference. */
  // biome-ignore lint/suspicious/noExplicitAny: a model does not tell the type of its states; who writes the mapping knows it
  after?(state: any): boolean | string;
}

/** A value, a predicate on it, or patterns for some of its fields. */
type Pattern<V> =
  | V
  | ((value: V) => boolean)
  | (V extends object ? { readonly [K in keyof V]?: Pattern<V[K]> } : never);

/** {@link Known}, typed by the actions and parameters of a model. */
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

/** A list of alternatives. `action?: never` makes the compiler suggest the right name for a misspelt action. */
interface Several<K> extends ReadonlyArray<K> {
  readonly action?: never;
}

/** The fields of all types of a union. */
type Together<U> = {
  readonly [K in U extends unknown ? keyof U : never]: U extends { readonly [_ in K]: infer V } ? V : never;
};

/** An event as parsed from a log. */
// biome-ignore lint/suspicious/noExplicitAny: who writes a mapping knows what the log has
export type Logged = any;

/** An event and its location: `server.log:17`. */
export interface LoggedEvent {
  readonly value: Logged;
  readonly place: string;
  /** Its file, if the log has several. */
  readonly file?: string;
}

/**
 * Translates the events of a log into steps of a model. Only `event` is required. With
 * `satisfies Mapping<typeof model>`, the compiler rejects unknown bounds, actions and parameters, and values of the
 * wrong type.
 */
export interface Mapping<M extends Model = Model> {
  /**
   * The step that an event stands for, or a list of alternatives; `null` to ignore the event. Every other event has to
   * be explained.
   */
  event(event: Logged): KnownOf<M> | Several<KnownOf<M>> | null;
  /** The node that logged the event. The events of one node happened in order; by default, each file is one node. */
  node?(event: Logged): string | number;
  /** When it happened, in milliseconds by the clock of its node. */
  time?(event: Logged): number;
  /** The event's vector clock: how many events of each node it knows of, keyed by the names that `node` returns. */
  clock?(event: Logged): { readonly [node: string]: number };
  /** The bounds that the model needs for this event, such as its ballot. The maximum over all events is used. */
  bounds?(event: Logged): { readonly [K in keyof M["bounds"]]?: number } | undefined;
  /** Actions that the log always records, so that their steps are never filled in. */
  readonly logged?: readonly ActionOf<M>[];
}

/** A mistake in a mapping, or in its answer for an event. */
export class MappingError extends TypeError {
  override readonly name = "MappingError";
}
