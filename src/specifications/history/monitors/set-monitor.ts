/** Decides the history of a set as one of transactions: each value is a register that says whether it is a member. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { requirementsByIsolationLevel } from "../isolation/isolation-level.ts";
import { orderTransactions } from "../isolation/order-transactions.ts";
import { type Transaction, valueKey } from "../isolation/transaction.ts";
import { INITIAL_VERSION, type KeyVersions, type VersionRead } from "../isolation/versions.ts";
import { loggedSetMembers } from "../objects/value-set.ts";
import { type Operation, operationResultOf } from "../operations/history.ts";
import type { Value } from "../operations/value.ts";
import type { LinearizationMonitorResult } from "./stays.ts";

/** The calls that concern one value, by their indices. */
interface Member {
  readonly isInitial: boolean;
  /** Its adds and removes, by invocation. */
  readonly writers: number[];
  readonly sightings: { readonly reader: number; readonly isPresent: boolean }[];
}

/** How many steps the search for an order may take for each call. */
const STEPS_OF_EACH = 20;
/** With more adds and removes of one value, a set has few states, and trying orders is quicker. */
const MAX_WRITERS = 32;

/**
 * Where each value is added once, every answer only says which calls precede which, and one sorting decides. An answer that
 * fits before an add as well as after a remove is a choice for the search of `isolation`.
 */
export function linearizeSetHistory(
  operations: readonly Operation[],
  initial: readonly Value[],
  keepGoing: () => boolean,
): LinearizationMonitorResult {
  const transactions = operations.map(transactionOf);
  const members = membersIn(operations, transactions, initial);
  if (typeof members === "string") return members;
  if (members.some(({ writers }) => writers.length > MAX_WRITERS)) return "undecided";
  const versions = members.flatMap((member) =>
    member.sightings.length === 0 ? [] : [versionsOf(member, operations, transactions)],
  );
  if (versions.some(({ reads }) => reads.some(({ sources }) => sources.length === 0))) return "none";
  const ordering = orderTransactions(
    { transactions, versions, originals: [] },
    requirementsByIsolationLevel["strict-serializable"],
    (steps) => steps < STEPS_OF_EACH * operations.length && keepGoing(),
  );
  if (ordering.kind !== "ordered") return ordering.kind === "cut" ? "undecided" : "none";
  return ordering.order;
}

function transactionOf(operation: Operation): Transaction {
  const { client, invoked } = operation;
  return operation.kind === "complete"
    ? { client, steps: [], outcome: "committed", invoked, returned: operation.returned }
    : { client, steps: [], outcome: "pending", invoked, returned: Infinity };
}

function membersIn(
  operations: readonly Operation[],
  times: readonly Transaction[],
  initial: readonly Value[],
): Member[] | "none" | "undecided" {
  const members = new Map<string | number, Member>();
  for (const value of initial) members.set(valueKey(value), { isInitial: true, writers: [], sightings: [] });
  const first = new Set(members.values());
  const memberOf = (value: Value): Member =>
    getOrCreate(members, valueKey(value), () => ({ isInitial: false, writers: [], sightings: [] }));
  const writes: Write[] = [];
  const reads: WholeRead[] = [];
  for (const index of [...operations.keys()].sort((a, b) => times[a]!.invoked - times[b]!.invoked)) {
    const operation = operations[index]!;
    const { method, args } = operation;
    const result = operationResultOf(operation);
    if (method === "add" || method === "remove") {
      if ((result ?? null) !== null) return "none";
      const member = memberOf(args[0] ?? null);
      member.writers.push(index);
      writes.push({ member, time: times[index]! });
    } else if (method !== "read" && method !== "contains") return "undecided";
    else if (result === undefined) continue;
    else if (method === "contains") {
      if (typeof result !== "boolean") return "none";
      memberOf(args[0] ?? null).sightings.push({ reader: index, isPresent: result });
    } else {
      const shown = loggedSetMembers(result)?.map(memberOf);
      if (shown === undefined || new Set(shown).size < shown.length) return "none";
      reads.push({ reader: index, shown, time: times[index]! });
    }
  }
  addSightings(reads, writes, first);
  return [...members.values()];
}

interface Write {
  readonly member: Member;
  readonly time: Transaction;
}

interface WholeRead {
  readonly reader: number;
  readonly shown: readonly Member[];
  readonly time: Transaction;
}

/**
 * Turns reads of the whole set into sightings of values. A read says nothing new of a value if it agrees with the read that
 * was called before it, and no add or remove of the value can come between the two. Both lists are by invocation.
 */
function addSightings(
  reads: readonly WholeRead[],
  writes: readonly Write[],
  initial: ReadonlySet<Member>,
): void {
  let before = initial;
  let near: Write[] = [];
  let called = 0;
  for (const { reader, shown, time } of reads) {
    while (called < writes.length && writes[called]!.time.invoked < time.returned)
      near.push(writes[called++]!);
    const present = new Set(shown);
    const news = new Set(near.map(({ member }) => member));
    for (const member of shown) if (!before.has(member)) news.add(member);
    for (const member of before) if (!present.has(member)) news.add(member);
    for (const member of news) member.sightings.push({ reader, isPresent: present.has(member) });
    before = present;
    near = near.filter((write) => write.time.returned > time.invoked);
  }
}

/** A sighting's sources are the writers of what it shows that were called in time and not certainly overwritten. */
function versionsOf(
  { isInitial, writers, sightings }: Member,
  operations: readonly Operation[],
  times: readonly Transaction[],
): KeyVersions {
  const areWritersSequential = writers.every(
    (one, i) => i === 0 || times[writers[i - 1]!]!.returned < times[one]!.invoked,
  );
  const changedBy = sightings.reduce(
    (first, { reader, isPresent }) =>
      isPresent === isInitial ? first : Math.min(first, times[reader]!.returned),
    Infinity,
  );
  const reads = sightings.map(({ reader, isPresent }): VersionRead => {
    const { invoked, returned } = times[reader]!;
    const lastDone = times[writers.findLast((one) => times[one]!.returned < invoked) ?? -1];
    const sources = writers.filter(
      (one) =>
        (operations[one]!.method === "add") === isPresent &&
        times[one]!.invoked < returned &&
        times[one]!.returned > (lastDone?.invoked ?? -Infinity),
    );
    if (lastDone === undefined && isInitial === isPresent && invoked < changedBy)
      sources.push(INITIAL_VERSION);
    const after = areWritersSequential ? writers.indexOf(sources[0]!) + 1 : 0;
    return { transaction: reader, sources, after, value: isPresent };
  });
  return {
    key: null,
    chain: areWritersSequential ? writers : [],
    loose: areWritersSequential ? [] : writers,
    reads,
  };
}
