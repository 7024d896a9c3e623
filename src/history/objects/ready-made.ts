/** Pairs the objects of common test workloads with the way logs record their calls. */

import { recordingOf, type Shape, shapes } from "../operations/recording.ts";
import { isSame, type Value } from "../operations/value.ts";
import { balancesOf, bank, isTransfer, withAnswers } from "./bank.ts";
import { counter, isInteger } from "./counter.ts";
import { listAppend, microOperationsOf, unanswered } from "./list-append.ts";
import { lock } from "./lock.ts";
import { queue } from "./queue.ts";
import type { Specification } from "./specifications.ts";
import { membersOf, setOf, valueSet } from "./value-set.ts";

/** Takes nothing, and says whether it could be done; logs that say something else there, or nothing, mean yes. */
const attempt: Shape = { ...shapes.command, resultOf: (value) => value !== false, returns: "true or false" };

/** Takes one value of some kind, where `argsOf` says of which. */
const one = (argsOf: Shape["argsOf"], takes: string): Shape => ({
  ...shapes.update,
  argsOf,
  argsOfList: (args) => (args.length === 1 ? argsOf(args[0]!) : undefined),
  takes,
});

const number = one((value) => (isInteger(value) ? [value] : undefined), "a whole number");

/** Takes a number or nothing, which is 1; what it might return is no part of the object. */
const step: Shape = {
  argsOf: (value) => (value === null ? [] : isInteger(value) ? [value] : undefined),
  takes: "a whole number, or nothing for 1,",
  resultOf: () => null,
  returns: "nothing",
  isRepeated: (value, [given = null]) => isSame(value, given),
};

const members: Shape = {
  ...shapes.query,
  resultOf(value) {
    const found = membersOf(value);
    return found && setOf(found);
  },
  returns: "a list or a set",
};

const contains: Shape = {
  ...shapes.call,
  arity: 1,
  argsOf: (value) => [value],
  takes: "one value",
  needsValue: true,
  resultOf: (value) => (typeof value === "boolean" ? value : undefined),
  returns: "true or false",
  needsResult: true,
};

function partsToCall(value: Value): readonly Value[] | undefined {
  const parts = microOperationsOf(value);
  return parts && unanswered(parts);
}

const transaction: Shape = {
  argsOf: partsToCall,
  argsOfList: partsToCall,
  takes: 'a list of reads, writes and appends, such as [["append", "x", 1], ["r", "y", null]],',
  needsValue: true,
  resultOf: (value) => microOperationsOf(value),
  returns: "the same list with what was read",
  needsResult: true,
  isRepeated(value, args) {
    const parts = microOperationsOf(value);
    return parts === undefined || isSame(unanswered(parts), args);
  },
};

const transfer = one(
  (value) => (isTransfer(value) ? [value] : undefined),
  '{"from": account, "to": account, "amount": number}',
);

const balances: Shape = {
  ...shapes.query,
  resultOf: (value: Value) => balancesOf(value),
  returns: "a map or a list of whole numbers",
};

/** Objects that many tests are about. */
export const readyMadeSpecifications: readonly Specification[] = [
  {
    name: "lock",
    about: "a lock with acquire and release, at first free",
    object: lock(),
    startingAt: lock,
    recording: recordingOf("instance", {
      acquire: { shape: attempt, names: ["lock"] },
      release: { shape: attempt, names: ["unlock"] },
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
      contains: { shape: contains },
      read: { shape: members },
    }),
  },
  {
    name: "queue",
    about: "a first-in, first-out queue with enqueue and dequeue, at first empty",
    object: queue(),
    startingAt: queue,
    recording: recordingOf("instance", {
      enqueue: { shape: shapes.update, names: ["offer", "send"] },
      dequeue: { shape: shapes.query, names: ["poll", "receive"] },
    }),
  },
  {
    name: "counter",
    about: "a counter with add, subtract, increment, decrement and read, at first 0",
    object: counter(),
    startingAt: counter,
    recording: recordingOf("instance", {
      read: { shape: shapes.query },
      add: { shape: number },
      subtract: { shape: number },
      increment: { shape: step, names: ["inc"] },
      decrement: { shape: step, names: ["dec"] },
    }),
  },
  {
    name: "bank",
    about: "accounts with transfer and read, at first as the first read says",
    object: bank(),
    startingAt: bank,
    callsOf: withAnswers,
    recording: recordingOf("instance", { transfer: { shape: transfer }, read: { shape: balances } }),
  },
  {
    name: "list-append",
    about: "transactions of reads, writes and appends, as Elle has them, at first without keys",
    object: listAppend(),
    startingAt: listAppend,
    recording: recordingOf("instance", { txn: { shape: transaction } }),
  },
];
