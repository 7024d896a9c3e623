/** Facts about built-in objects, beyond their methods, that decide a history sooner. */

import type { CompleteOperation, Operation } from "./history.ts";
import type { SequentialObject } from "./sequential-object.ts";
import type { Value } from "./value.ts";

export interface SequentialObjectTraits {
  readonly origins?: ValueOriginTrait;
  readonly collection?: CollectionTrait;
}

/** Where the values of an object come from, if each that a result shows is one that the object began with or that a call
 *  brought. Then a value that nobody brought is found at once. */
export interface ValueOriginTrait {
  /** What the object can show at first. */
  readonly initial: readonly Value[];
  /** The values that a call may bring; `undefined` where it makes others of them, so that nothing can be said. */
  brings(operation: Operation): readonly Value[] | undefined;
  /** The values that the result of an operation shows. */
  shows(operation: CompleteOperation): readonly Value[];
}

/** That an object is a queue, a stack or a set, with the methods of the built-in one. */
export interface CollectionTrait {
  readonly kind: "queue" | "stack" | "set";
  /** Its initial items, in the order of insertion. */
  readonly initial: readonly Value[];
}

const known = new WeakMap<
  object,
  { readonly traits: SequentialObjectTraits; readonly initial: unknown; readonly apply: unknown }
>();

/** The object, with its traits. They are no field of it: whoever makes another object of a copy would have to change them too. */
export function withSequentialObjectTraits<State>(
  object: SequentialObject<State>,
  traits: SequentialObjectTraits,
): SequentialObject<State> {
  known.set(object, { traits, initial: object.initial, apply: object.apply });
  return object;
}

export function sequentialObjectTraitsOf(object: SequentialObject<unknown>): SequentialObjectTraits {
  const entry = known.get(object);
  return entry?.initial === object.initial && entry?.apply === object.apply ? entry.traits : {};
}
