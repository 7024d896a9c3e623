/** Defines named specifications and lists the built-in ones. */

import type { History } from "../operations/history.ts";
import { type Recording, recordingOf, shapes } from "../operations/recording.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import type { Value } from "../operations/value.ts";
import { copyReadResultsToArguments, sequentialBankObject } from "./bank.ts";
import {
  containsCallFormat,
  incrementCallFormat,
  integerArgumentCallFormat,
  lockAttemptCallFormat,
  readBalancesCallFormat,
  setMembersCallFormat,
  transactionCallFormat,
  transferCallFormat,
} from "./call-shapes.ts";
import { sequentialCounterObject } from "./counter.ts";
import { keyValueStore } from "./key-value-store.ts";
import { sequentialListAppendObject } from "./list-append.ts";
import { sequentialLockObject } from "./lock.ts";
import { sequentialQueueObject } from "./queue.ts";
import { sequentialRegisterObject } from "./register.ts";
import { sequentialStackObject } from "./stack.ts";
import { sequentialSetObject } from "./value-set.ts";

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
    object: sequentialRegisterObject(),
    startingAt: sequentialRegisterObject,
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
    object: sequentialLockObject(),
    startingAt: sequentialLockObject,
    recording: recordingOf("instance", {
      acquire: { shape: lockAttemptCallFormat, names: ["lock"] },
      release: { shape: lockAttemptCallFormat, names: ["unlock"] },
    }),
  },
  {
    name: "set",
    about: "a set with add, remove, contains and read, at first empty",
    object: sequentialSetObject(),
    startingAt: sequentialSetObject,
    recording: recordingOf("instance", {
      add: { shape: shapes.update, names: ["insert", "broadcast"] },
      remove: { shape: shapes.update, names: ["delete"] },
      contains: { shape: containsCallFormat },
      read: { shape: setMembersCallFormat },
    }),
  },
  {
    name: "queue",
    about: "a first-in, first-out queue with enqueue and dequeue, at first empty",
    object: sequentialQueueObject(),
    startingAt: sequentialQueueObject,
    recording: recordingOf("instance", {
      enqueue: { shape: shapes.update, names: ["enq", "offer", "send"] },
      dequeue: { shape: shapes.query, names: ["deq", "poll", "receive"] },
    }),
  },
  {
    name: "counter",
    about: "a counter with add, subtract, increment, decrement and read, at first 0",
    object: sequentialCounterObject(),
    startingAt: sequentialCounterObject,
    recording: recordingOf("instance", {
      read: { shape: shapes.query },
      add: { shape: integerArgumentCallFormat },
      subtract: { shape: integerArgumentCallFormat },
      increment: { shape: incrementCallFormat, names: ["inc"] },
      decrement: { shape: incrementCallFormat, names: ["dec"] },
    }),
  },
  {
    name: "bank",
    about: "accounts with transfer and read, at first as the first read says",
    object: sequentialBankObject(),
    startingAt: sequentialBankObject,
    callsOf: copyReadResultsToArguments,
    recording: recordingOf("instance", {
      transfer: { shape: transferCallFormat },
      read: { shape: readBalancesCallFormat },
    }),
  },
  {
    name: "list-append",
    about: "transactions of reads, writes and appends, as Elle has them, at first without keys",
    object: sequentialListAppendObject(),
    startingAt: sequentialListAppendObject,
    recording: recordingOf("instance", { txn: { shape: transactionCallFormat } }),
  },
  {
    name: "stack",
    about: "a last-in, first-out stack with push and pop, at first empty",
    object: sequentialStackObject(),
    startingAt: sequentialStackObject,
    recording: recordingOf("instance", { push: { shape: shapes.update }, pop: { shape: shapes.query } }),
  },
];
