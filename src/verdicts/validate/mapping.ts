/** The types of a mapping, which a user writes to translate the events of a log into steps of a model. */

import type { Model } from "../../modelling/model/model.ts";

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

/** An event that is several steps in a row, such as a batch of entries. No other step comes between them. */
export interface KnownSequence<Step = Known> {
  /** The steps, or a function that lists them for the state before the event. An empty list means that nothing changed. */
  // biome-ignore lint/suspicious/noExplicitAny: as for `after`
  readonly steps: readonly Step[] | ((state: any) => readonly Step[]);
  /** Whether the state after the last step agrees with the event. */
  after?: NonNullable<Known["after"]>;
  readonly action?: never;
  readonly with?: never;
}

/** One way to read an event. */
export type EventInterpretation = Known | KnownSequence;

export const isStepSequence = (reading: EventInterpretation): reading is KnownSequence => "steps" in reading;

/** A value, a predicate on it, or patterns for some of its fields. */
type Pattern<V> =
  V | ((value: V) => boolean) | (V extends object ? { readonly [K in keyof V]?: Pattern<V[K]> } : never);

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

type ReadingOf<M> = KnownOf<M> | KnownSequence<KnownOf<M>>;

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

/** An event as parsed from a log. An integer beyond 2^53 is a `bigint`. */
// biome-ignore lint/suspicious/noExplicitAny: who writes a mapping knows what the log has
export type RawLogEventValue = any;

/** An event and its location: `server.log:17`. */
export interface LoggedEvent {
  readonly value: RawLogEventValue;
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
  event(event: RawLogEventValue): ReadingOf<M> | Several<ReadingOf<M>> | null;
  /** The node that logged the event. The events of one node happened in order; by default, each file is one node. */
  node?(event: RawLogEventValue): string | number | bigint;
  /** When it happened, in milliseconds by the clock of its node. */
  time?(event: RawLogEventValue): number | bigint;
  /** The event's vector clock: how many events of each node it knows of, keyed by the names that `node` returns. */
  clock?(event: RawLogEventValue): { readonly [node: string]: number };
  /** The bounds that the model needs for this event, such as its ballot. The maximum over all events, ignored ones included, is used. */
  bounds?(event: RawLogEventValue): { readonly [K in keyof M["bounds"]]?: number } | undefined;
  /** Changes each first state of the model to the one in which the log begins. It reads as many events as it needs. */
  // biome-ignore lint/suspicious/noExplicitAny: as for `after`
  first?(state: any, events: Iterable<RawLogEventValue>): void;
  /** Actions that the log always records, so that their steps are never filled in. */
  readonly logged?: readonly ActionOf<M>[];
}

/** The model's `system` threw `cause`, or declares what cannot be. */
export class ModelBuildError extends Error {}

/** A mistake in a mapping, or in its answer for an event. */
export class MappingError extends TypeError {
  override readonly name = "MappingError";
}
