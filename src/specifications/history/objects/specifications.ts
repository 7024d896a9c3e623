/** Defines named specifications and lists the built-in ones. */

import type { History } from "../operations/history.ts";
import { type Recording, recordingOf, shapes } from "../operations/recording.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import type { Value } from "../operations/value.ts";
import { bank, withAnswersAsArguments } from "./bank.ts";
import {
  attemptShape,
  balancesShape,
  containsShape,
  incrementShape,
  membersShape,
  numberShape,
  transactionShape,
  transferShape,
} from "./call-shapes.ts";
import { counter } from "./counter.ts";
import { keyValueStore } from "./key-value-store.ts";
import { listAppend } from "./list-append.ts";
import { lock } from "./lock.ts";
import { queue } from "./queue.ts";
import { register } from "./register.ts";
import { stack } from "./stack.ts";
import { valueSet } from "./value-set.ts";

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
export function withInitialValue(specification: Specification, value: Value): Specification {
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
  {
    name: "lock",
    about: "a lock with acquire and release, at first free",
    object: lock(),
    startingAt: lock,
    recording: recordingOf("instance", {
      acquire: { shape: attemptShape, names: ["lock"] },
      release: { shape: attemptShape, names: ["unlock"] },
    }),
  },
  {
    name: "set",
    about: "a set with add, remove, contains and read, at first empty",
    object: valueSet(),
    startingAt: valueSet,
    recording: recordingOf("instance", {
      add: { shape: shapes.update, names: ["insert", "broadcast"] },
      remove: { shape: shapes.update, names: ["delete"] },
      contains: { shape: containsShape },
      read: { shape: membersShape },
    }),
  },
  {
    name: "queue",
    about: "a first-in, first-out queue with enqueue and dequeue, at first empty",
    object: queue(),
    startingAt: queue,
    recording: recordingOf("instance", {
      enqueue: { shape: shapes.update, names: ["enq", "offer", "send"] },
      dequeue: { shape: shapes.query, names: ["deq", "poll", "receive"] },
    }),
  },
  {
    name: "counter",
    about: "a counter with add, subtract, increment, decrement and read, at first 0",
    object: counter(),
    startingAt: counter,
    recording: recordingOf("instance", {
      read: { shape: shapes.query },
      add: { shape: numberShape },
      subtract: { shape: numberShape },
      increment: { shape: incrementShape, names: ["inc"] },
      decrement: { shape: incrementShape, names: ["dec"] },
    }),
  },
  {
    name: "bank",
    about: "accounts with transfer and read, at first as the first read says",
    object: bank(),
    startingAt: bank,
    callsOf: withAnswersAsArguments,
    recording: recordingOf("instance", {
      transfer: { shape: transferShape },
      read: { shape: balancesShape },
    }),
  },
  {
    name: "list-append",
    about: "transactions of reads, writes and appends, as Elle has them, at first without keys",
    object: listAppend(),
    startingAt: listAppend,
    recording: recordingOf("instance", { txn: { shape: transactionShape } }),
  },
  {
    name: "stack",
    about: "a last-in, first-out stack with push and pop, at first empty",
    object: stack(),
    startingAt: stack,
    recording: recordingOf("instance", { push: { shape: shapes.update }, pop: { shape: shapes.query } }),
  },
];
