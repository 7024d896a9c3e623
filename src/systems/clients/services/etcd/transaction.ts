/** Transactions: comparisons that choose between two lists of operations. All changes of a transaction get one revision. */

import type { Json } from "../../../nodes/hosts/host.ts";
import { EtcdRefusal, enumItem, type Fields, type Message, readFields, unsupported } from "./messages.ts";
import {
  deleteOperation,
  type Operation,
  type Plan,
  putOperation,
  rangeOperation,
  requireKey,
} from "./operations.ts";
import { absentKey, compareValues, type EtcdState, isInRange, type KeyRange, keysAt } from "./store.ts";
import { rangeText, valueText } from "./texts.ts";

/** The default of etcd's `--max-txn-ops`. */
const MAX_OPERATIONS = 128;

/** An operation within a transaction. */
interface Part extends Operation {
  /** What follows `request_` and `response_` in the names of its fields. */
  readonly name: string;
}

/** @param mostOperations how long each of its lists may be */
export function transactionOperation(message: Json, mostOperations = MAX_OPERATIONS): Operation {
  const request = readFields("Txn", message);
  const longest = Math.max(request.compare.length, request.success.length, request.failure.length);
  const comparisons = request.compare.map((one) => readFields("Compare", one));
  const success = request.success.map((one) => readPart(one, mostOperations - longest));
  const failure = request.failure.map((one) => readPart(one, mostOperations - longest));
  const parts = [...success, ...failure];
  const listText = (list: readonly Part[]): string => list.map(({ text }) => text).join(", ") || "nothing";
  const condition = comparisons.map(comparisonText).join(" and ") || "true";
  return {
    text: `if ${condition} then ${listText(success)}${failure.length > 0 ? ` else ${listText(failure)}` : ""}`,
    isReadOnly: parts.every(({ isReadOnly }) => isReadOnly),
    // This holds of a transaction that has only comparisons, too.
    isSerializable: parts.every(({ name, isSerializable }) => name === "range" && isSerializable),
    checkForm() {
      if (longest > mostOperations) throw new EtcdRefusal("too many operations in txn request");
      for (const comparison of comparisons) requireKey(comparison);
      for (const part of parts) part.checkForm();
    },
    possibleWrites() {
      const branches = [success, failure].map(distinctWritesOf);
      return {
        puts: [...new Set(branches.flatMap(({ puts }) => puts))],
        deletions: branches.flatMap(({ deletions }) => deletions),
      };
    },
    plan(state) {
      const succeeded = comparisons.every((comparison) => holds(state, comparison));
      return planBranch(state, succeeded ? success : failure, succeeded);
    },
  };
}

function readPart(message: Message, mostOperations: number): Part {
  const [field = "nothing", request = {}] = Object.entries(message)[0] ?? [];
  const name = field.replace("request_", "");
  switch (name) {
    case "range":
      return { ...rangeOperation(request), name };
    case "put":
      return { ...putOperation(request, true), name };
    case "delete_range":
      return { ...deleteOperation(request), name };
    case "txn":
      return { ...transactionOperation(request, mostOperations), name };
    default:
      throw unsupported(`an operation with ${field} in a transaction`);
  }
}

function planBranch(state: EtcdState, parts: readonly Part[], succeeded: boolean): Plan {
  const plans = parts.map((part) => part.plan(state));
  const firstRefusal = (kind: keyof Plan["refusals"]): EtcdRefusal | undefined =>
    plans.find(({ refusals }) => refusals[kind])?.refusals[kind];
  return {
    refusals: { ofWrite: firstRefusal("ofWrite"), ofRead: firstRefusal("ofRead") },
    apply: (revision) => ({
      // The header of a nested transaction stays empty.
      header: {},
      succeeded,
      responses: plans.map(({ apply }, i) => ({ [`response_${parts[i]!.name}`]: apply(revision) })),
    }),
  };
}

/**
 * What a list of operations might write. As in etcd, the puts of a nested transaction are not tested against the deletions of later
 * ones, and a deletion without an upper end clashes with nothing.
 * @throws EtcdRefusal if a key might be put twice, or be put and deleted
 */
function distinctWritesOf(parts: readonly Part[]): ReturnType<Operation["possibleWrites"]> {
  const puts: string[] = [];
  const deletions: KeyRange[] = [];
  for (const name of ["delete_range", "txn", "put"])
    for (const part of parts.filter((one) => one.name === name)) {
      const writes = part.possibleWrites();
      const isWritten = (key: string): boolean =>
        puts.includes(key) || deletions.some((range) => range.range_end !== "\0" && isInRange(key, range));
      if (writes.puts.some(isWritten)) throw new EtcdRefusal("duplicate key given in txn request");
      puts.push(...writes.puts);
      deletions.push(...writes.deletions);
    }
  return { puts, deletions };
}

const TARGETS = ["version", "create_revision", "mod_revision", "value", "lease"] as const;
const RELATIONS = [
  { symbol: "=", orders: [0] },
  { symbol: ">", orders: [1] },
  { symbol: "<", orders: [-1] },
  { symbol: "≠", orders: [-1, 1] },
];

/** A comparison must hold of every key in its range. An absent key has zeros, but no value that could be compared. */
function holds(state: EtcdState, comparison: Fields<"Compare">): boolean {
  const target = enumItem(TARGETS, comparison.target, "target");
  const { orders } = enumItem(RELATIONS, comparison.result, "result");
  const found = keysAt(state, comparison);
  if (found.length === 0 && target === "value") return false;
  return (found.length > 0 ? found : [absentKey(comparison.key)]).every((one) => {
    const actual = target === "lease" ? BigInt(one.lease) : one[target];
    return orders.includes(compareValues(actual, comparison[target]));
  });
}

function comparisonText(comparison: Fields<"Compare">): string {
  const target = enumItem(TARGETS, comparison.target, "target");
  const { symbol } = enumItem(RELATIONS, comparison.result, "result");
  const operand = target === "value" ? valueText(comparison.value) : comparison[target];
  return `${target.replace("_revision", "")}(${rangeText(comparison)}) ${symbol} ${operand}`;
}
