/** The state that a program keeps beside a cluster. It maps the names in the cluster's logs to the invocations they stand for. */

import type { CompiledAdo } from "../compile/flow.ts";
import { printFieldValues } from "../compile/print-state.ts";
import { type InvokedMethod, runMethodLog } from "../compile/run-procedure.ts";
import type { Value } from "../compile/values.ts";

/** Plain and canonical, as {@link Value}s are. */
export interface InvocationLedger {
  /** The state of the object before any method. */
  readonly first: readonly Value[];
  /** The invocations, sorted by their names in the logs. */
  readonly calls: readonly (readonly [name: string, call: InvokedMethod])[];
  /** For each client, the round that it leads or led last. */
  readonly tenures: readonly (readonly [me: number, tenure: LeaderTenure])[];
}

export interface LeaderTenure {
  readonly round: number;
  /** How many methods the client has invoked in the round; the last of them may not be in the cluster yet. */
  readonly invoked: number;
  /** How many of those methods the client knows to be committed. */
  readonly told: number;
}

export const emptyInvocationLedger = (first: readonly Value[]): InvocationLedger => ({
  first,
  calls: [],
  tenures: [],
});

export const leaderTenureOf = ({ tenures }: InvocationLedger, me: number): LeaderTenure | undefined =>
  tenures.find(([client]) => client === me)?.[1];

export function withLeaderTenure(
  ledger: InvocationLedger,
  me: number,
  tenure: LeaderTenure | undefined,
): InvocationLedger {
  const others = ledger.tenures.filter(([client]) => client !== me);
  const added = tenure === undefined ? [] : [[me, tenure] as const];
  return { ...ledger, tenures: [...others, ...added].sort(([a], [b]) => a - b) };
}

export function addLedgerCall(ledger: InvocationLedger, name: string, call: InvokedMethod): InvocationLedger {
  const calls = [...ledger.calls, [name, call] as const].sort(([a], [b]) => (a < b ? -1 : 1));
  return { ...ledger, calls };
}

export function removeLedgerCalls(ledger: InvocationLedger, names: readonly string[]): InvocationLedger {
  return { ...ledger, calls: ledger.calls.filter(([name]) => !names.includes(name)) };
}

/** Runs the methods of a log. Returns the object's state after them, and the answer of the last one. */
export function replayLog(
  type: CompiledAdo,
  { first, calls }: InvocationLedger,
  log: readonly string[],
): ReturnType<typeof runMethodLog> {
  const invoked = log.map((name) => {
    const call = calls.find(([known]) => known === name)?.[1];
    if (call === undefined) throw new Error(`a log of ${type.name} has ${name}, which no client invoked`);
    return call;
  });
  return runMethodLog(type, first, invoked);
}

export function printLedger({ fields }: CompiledAdo, { first, calls }: InvocationLedger): string {
  const text = calls.map(([name, { me, request }]) => `${name} is c${me}'s ${request.method}`);
  return calls.length === 0 ? printFieldValues(fields, first) : text.join(", ");
}
