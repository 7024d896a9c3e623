/** The sequential specification of a bank with transfers between accounts. */

import type { History } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isList, type Value } from "../operations/value.ts";
import { addIntegers, isInteger } from "./counter.ts";

/** Balances other than 0 by account. */
type Balances = { readonly [account: string]: number | bigint };

interface Accounts {
  readonly balances: Balances;
  /** Whether these are only the changes to balances that nobody has read yet. */
  readonly isRelative: boolean;
}

/** Accounts between which money is moved: transfer, and read, which answers all balances. Where it is not given what they begin
 *  with, that is what the first read says: its answer then has to be an argument too, which `copyReadResultsToArguments` adds. */
export function sequentialBankObject(initial?: Value): SequentialObject<Accounts> {
  const known = initial === undefined ? undefined : balancesOf(initial);
  if (initial !== undefined && known === undefined)
    throw new RangeError('a bank begins with its balances, such as {"a": 10, "b": 0} or [10, 0]');
  return {
    initial: { balances: (known ?? {}) as Balances, isRelative: known === undefined },
    apply(accounts, method, args) {
      const { balances, isRelative } = accounts;
      if (method === "transfer") {
        const { from, to, amount } = args[0] as { from: Value; to: Value; amount: number | bigint };
        const paid = addToBalance(balances, accountOf(from), -amount);
        return [{ balances: addToBalance(paid, accountOf(to), amount), isRelative }, null];
      }
      const [answer] = args;
      if (!isRelative) return [accounts, balances];
      return answer === undefined
        ? [accounts, null]
        : [{ balances: answer as Balances, isRelative: false }, answer];
    },
    key: ({ balances, isRelative }) => `${isRelative ? "+" : ""}${canonicalText(balances)}`,
    describe: ({ balances, isRelative }) =>
      isRelative ? `unknown, changed by ${canonicalText(balances)}` : canonicalText(balances),
    isReadOnly: ({ method }) => method === "read" && known !== undefined,
  };
}

/** The history with what each read answered as its argument. */
export function copyReadResultsToArguments(history: History): History {
  return history.map((operation) =>
    operation.method === "read" && operation.kind === "complete"
      ? { ...operation, args: [operation.result] }
      : operation,
  );
}

function addToBalance(balances: Balances, account: string, amount: number | bigint): Balances {
  const { [account]: old = 0, ...others } = balances;
  const balance = addIntegers(old, amount);
  return balance === 0 ? others : { ...others, [account]: balance };
}

const accountOf = (name: Value): string => (typeof name === "string" ? name : canonicalText(name));

/** Balances as the object has them, from a map or a list; `undefined` if they are none. */
export function balancesOf(value: Value): Value | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const entries = isList(value)
    ? value.map((balance, i) => [String(i), balance] as const)
    : Object.entries(value);
  if (!entries.every(([, balance]) => isInteger(balance))) return undefined;
  return Object.fromEntries(entries.filter(([, balance]) => balance !== 0));
}

export function isBankTransfer(value: Value): boolean {
  if (typeof value !== "object" || value === null || isList(value)) return false;
  const { from, to, amount } = value;
  return from !== undefined && to !== undefined && amount !== undefined && isInteger(amount);
}
