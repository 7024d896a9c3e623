/** Defines transactions and extracts them from a recorded history. */

import type { RecordedHistory } from "../formats/history-file.ts";
import { type RecordedMethodFormat, type Recording, recordingOf } from "../operations/recording.ts";
import { canonicalText, isList, isSameValue, type Value } from "../operations/value.ts";

/** Several reads, writes and appends that a client wanted to take effect together. */
export interface Transaction {
  readonly client: string;
  readonly steps: readonly TransactionStep[];
  /** Pending is one that may have committed, may still do so, or never. */
  readonly outcome: "committed" | "pending" | "failed";
  /** Position of the invocation in the history. */
  readonly invoked: number;
  /** Position of the return; infinite where there is none. */
  readonly returned: number;
}

export interface TransactionStep {
  readonly kind: "read" | "write" | "append";
  readonly key: Value;
  /** What was written, or what a committed transaction read. */
  readonly value: Value;
}

const kinds: ReadonlyMap<Value | undefined, TransactionStep["kind"]> = new Map([
  ["r", "read"],
  ["read", "read"],
  ["w", "write"],
  ["write", "write"],
  ["append", "append"],
]);

/** What a step does. Keywords keep their colon where a file also has strings of that name. */
function kindOf(word: Value | undefined): TransactionStep["kind"] | undefined {
  return kinds.get(word) ?? (typeof word === "string" ? kinds.get(word.replace(/^[:']+/, "")) : undefined);
}

/** `undefined` if the value is no list of steps. A read may lack its value, except in a result. */
function stepsIn(value: Value, isResult = false): readonly TransactionStep[] | undefined {
  if (!isList(value)) return undefined;
  const steps: TransactionStep[] = [];
  for (const item of value) {
    if (!isList(item) || item.length < 2 || item.length > 3) return undefined;
    const kind = kindOf(item[0]);
    if (kind === undefined || (item.length === 2 && (isResult || kind !== "read"))) return undefined;
    steps.push({ kind, key: item[1]!, value: item[2] ?? null });
  }
  return steps;
}

/** Whether the arguments of a call are the steps of a transaction that reads. */
export const hasReadStep = (args: readonly Value[]): boolean =>
  stepsIn(args)?.some(({ kind }) => kind === "read") === true;

/** Whether a return tells of the steps that were called, perhaps with what was read. */
function isAnswerTo(value: Value, args: readonly Value[]): boolean {
  const told = stepsIn(value);
  const called = stepsIn(args)!;
  if (told?.length !== called.length) return false;
  return told.every(({ kind, key, value }, index) => {
    const wanted = called[index]!;
    return (
      kind === wanted.kind &&
      isSameValue(key, wanted.key) &&
      (kind === "read" || isSameValue(value, wanted.value))
    );
  });
}

const shape: RecordedMethodFormat = {
  argsOf: (value) => (stepsIn(value) === undefined ? undefined : (value as readonly Value[])),
  takes: "a list of steps, such as [[:r x nil] [:w x 1] [:append y 2]],",
  needsValue: true,
  resultOf: (value) => (stepsIn(value, true) === undefined ? undefined : value),
  returns: "the steps of the transaction, with what was read,",
  needsResult: true,
  isRepeated: isAnswerTo,
};

/** How logs write transactions: `txn`, or what a log calls one that only reads or only writes. */
export const transactionLogFormat: Recording = recordingOf("instance", {
  txn: { shape, names: ["transaction", "read", "write", "append", "r", "w"] },
});

/** The transactions of a history that was read with `transactionLogFormat`, by invocation. */
export function transactionsOf({ history, failed = [] }: RecordedHistory): Transaction[] {
  const transactions = history.map((operation): Transaction => {
    const { client, invoked } = operation;
    if (operation.kind === "pending")
      return {
        client,
        steps: stepsOf(operation, operation.args),
        outcome: "pending",
        invoked,
        returned: Infinity,
      };
    const { returned, result } = operation;
    return { client, steps: stepsOf(operation, result), outcome: "committed", invoked, returned };
  });
  for (const call of failed) {
    const { client, args, invoked } = call;
    transactions.push({ client, steps: stepsOf(call, args), outcome: "failed", invoked, returned: Infinity });
  }
  return transactions.sort((a, b) => a.invoked - b.invoked);
}

/** The steps in `value`. Each of several independent databases has keys of its own. */
function stepsOf({ instance }: { readonly instance?: string }, value: Value): readonly TransactionStep[] {
  const steps = stepsIn(value)!;
  return instance === undefined ? steps : steps.map((step) => ({ ...step, key: [instance, step.key] }));
}

/** A key that only equal values share. Numbers, which are common, stand for themselves. */
export function valueKey(value: Value): string | number {
  return typeof value === "number" ? value : canonicalText(value);
}
