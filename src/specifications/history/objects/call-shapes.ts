/** How logs record the arguments and results of calls to the built-in objects, beyond the common `shapes`. */

import { type RecordedMethodFormat, shapes } from "../operations/recording.ts";
import { isSameValue, type Value } from "../operations/value.ts";
import { balancesOf, isBankTransfer } from "./bank.ts";
import { isInteger } from "./counter.ts";
import { microOperationsOf, withoutReadResults } from "./list-append.ts";
import { canonicalSet, loggedSetMembers } from "./value-set.ts";

/** Takes nothing, and says whether it could be done; logs that say something else there, or nothing, mean yes. */
export const lockAttemptCallFormat: RecordedMethodFormat = {
  ...shapes.command,
  resultOf: (value) => value !== false,
  returns: "true or false",
};

/** Takes one value of some kind, where `argsOf` says of which. */
const one = (argsOf: RecordedMethodFormat["argsOf"], takes: string): RecordedMethodFormat => ({
  ...shapes.update,
  argsOf,
  argsOfList: (args) => (args.length === 1 ? argsOf(args[0]!) : undefined),
  takes,
});

export const integerArgumentCallFormat = one(
  (value) => (isInteger(value) ? [value] : undefined),
  "a whole number",
);

/** Takes a number or nothing, which is 1; what it might return is no part of the object. */
export const incrementCallFormat: RecordedMethodFormat = {
  argsOf: (value) => (value === null ? [] : isInteger(value) ? [value] : undefined),
  takes: "a whole number, or nothing for 1,",
  resultOf: () => null,
  returns: "nothing",
  isRepeated: (value, [given = null]) => isSameValue(value, given),
};

export const setMembersCallFormat: RecordedMethodFormat = {
  ...shapes.query,
  resultOf(value) {
    const found = loggedSetMembers(value);
    return found && canonicalSet(found);
  },
  returns: "a list or a set",
};

export const containsCallFormat: RecordedMethodFormat = {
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
  return parts && withoutReadResults(parts);
}

export const transactionCallFormat: RecordedMethodFormat = {
  argsOf: partsToCall,
  argsOfList: partsToCall,
  takes: 'a list of reads, writes and appends, such as [["append", "x", 1], ["r", "y", null]],',
  needsValue: true,
  resultOf: (value) => microOperationsOf(value),
  returns: "the same list with what was read",
  needsResult: true,
  isRepeated(value, args) {
    const parts = microOperationsOf(value);
    return parts === undefined || isSameValue(withoutReadResults(parts), args);
  },
};

export const transferCallFormat = one(
  (value) => (isBankTransfer(value) ? [value] : undefined),
  '{"from": account, "to": account, "amount": number}',
);

export const readBalancesCallFormat: RecordedMethodFormat = {
  ...shapes.query,
  resultOf: (value: Value) => balancesOf(value),
  returns: "a map or a list of whole numbers",
};
