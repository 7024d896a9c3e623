/** Defines named specifications and lists the built-in ones. */

import type { History } from "../operations/history.ts";
import { type Recording, recordingOf, shapes } from "../operations/recording.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import type { Value } from "../operations/value.ts";
import { keyValueStore } from "./key-value-store.ts";
import { readyMadeSpecifications } from "./ready-made.ts";
import { register } from "./register.ts";

/** An object to compare recorded histories with. */
export interface Specification {
  readonly name: string;
  readonly about: string;
  readonly object: SequentialObject<unknown>;
  readonly recording: Recording;
  /** The history with its calls as the object takes them, if that is more than what logs have. */
  readonly callsOf?: (history: History) => History;
  /** The object as it is where it begins with another value.  @throws RangeError if it cannot begin so */
  readonly startingAt?: (value: Value) => SequentialObject<unknown>;
}

/** The specification with an object that begins with `value`.  @throws RangeError if there is none */
export function startingWith(specification: Specification, value: Value): Specification {
  const { object, startingAt } = specification;
  // A copy of a built-in one with another object is that object's.
  const isForeign = builtInSpecifications.some(
    (known) => known.startingAt === startingAt && known.object !== object,
  );
  if (startingAt === undefined || isForeign)
    throw new RangeError(`${specification.name} begins as it says; write another \`initial\` in its object`);
  return { ...specification, object: startingAt(value) };
}

/** The objects that `muchado linearize` knows by name. */
export const builtInSpecifications: readonly Specification[] = [
  {
    name: "register",
    about: "a register with read, write and cas, at first null; with keys, a register for each key",
    object: register(),
    startingAt: register,
    recording: recordingOf("instance", {
      read: { shape: shapes.query },
      write: { shape: shapes.update },
      cas: { shape: shapes.compareAndSet },
    }),
  },
  {
    name: "kv",
    about: "a key-value store with get, put, append, delete and cas; an absent key reads as null",
    object: keyValueStore(),
    startingAt: keyValueStore,
    recording: recordingOf("argument", {
      get: { shape: shapes.query, names: ["read"] },
      put: { shape: shapes.update, names: ["set", "write"] },
      append: { shape: shapes.update },
      delete: { shape: shapes.command, names: ["remove"] },
      cas: { shape: shapes.compareAndSet },
    }),
  },
  ...readyMadeSpecifications,
];
