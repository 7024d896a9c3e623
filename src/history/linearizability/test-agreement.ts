/** For tests: the linearizability checker against brute force. */

import fc from "fast-check";
import { expect } from "vitest";
import { keyValueStore } from "../objects/key-value-store.ts";
import { register } from "../objects/register.ts";
import type { History } from "../operations/history.ts";
import { type Call, HistoryRecorder } from "../operations/history-recorder.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import type { Value } from "../operations/value.ts";
import { linearize } from "./linearize.ts";
import { refutationOf } from "./replay.ts";

/** Tries every order of some of the operations. */
function isLinearizableByForce(history: History, object: SequentialObject<unknown>): boolean {
  const extend = (order: readonly number[]): boolean => {
    if (refutationOf(order, history, object) === undefined) return true;
    return history.some((_, index) => !order.includes(index) && extend([...order, index]));
  };
  return extend([]);
}

type MethodCall = Omit<Call, "client">;

/** Small histories of any verdict: three clients call, return something that the method can return, or
 *  give up. */
function histories(
  calls: readonly MethodCall[],
  results: (call: Call) => readonly Value[],
): fc.Arbitrary<History> {
  const turn = fc.record({
    client: fc.constantFrom("a", "b", "c"),
    call: fc.constantFrom(...calls),
    choice: fc.nat(11),
  });
  return fc.array(turn, { minLength: 4, maxLength: 13 }).map((turns) => {
    const recorder = new HistoryRecorder();
    let called = 0;
    for (const { client, call, choice } of turns) {
      const inFlight = recorder.inFlight(client);
      if (inFlight !== undefined) {
        const possible = results(inFlight);
        if (choice === 11) recorder.abandon(client);
        else recorder.complete(client, possible[choice % possible.length]!);
      } else if (called++ < 6) {
        recorder.invoke({ client, ...call });
      }
    }
    return recorder.history();
  });
}

export const registerCalls: MethodCall[] = [
  { method: "read", args: [] },
  { method: "read", args: [] },
  { method: "write", args: [1] },
  { method: "write", args: [2] },
  { method: "cas", args: [0, 1] },
  { method: "cas", args: [1, 2] },
];

const storeCalls: MethodCall[] = ["x", "y"].flatMap((key) => [
  { method: "get", args: [key] },
  { method: "get", args: [key] },
  { method: "put", args: [key, 1] },
  { method: "append", args: [key, 2] },
  { method: "delete", args: [key] },
  { method: "cas", args: [key, null, 1] },
]);

function registerResults({ method }: Call): readonly Value[] {
  if (method === "read") return [0, 1, 2];
  return method === "cas" ? [false, true] : [null];
}

function storeResults({ method }: Call): readonly Value[] {
  if (method === "get") return [null, 1, [2], [1, 2]];
  return method === "cas" ? [false, true] : [null];
}

/** The same object with nothing that shortens a search. */
export function plain<State>({ initial, apply, key }: SequentialObject<State>): SequentialObject<State> {
  return { initial, apply, key };
}

/** Objects, each with small histories. */
export const objects = [
  { name: "a register", object: register(0), histories: histories(registerCalls, registerResults) },
  { name: "a key-value store", object: keyValueStore(), histories: histories(storeCalls, storeResults) },
];

/** Compares the verdicts on `numRuns` small histories of an object, and looks at the witnesses. */
export function compareWithForce(
  { object, histories: small }: (typeof objects)[number],
  numRuns: number,
): void {
  const seen = { linearizable: 0, "not-linearizable": 0, unknown: 0, pending: 0 };
  fc.assert(
    fc.property(small, (history) => {
      const verdict = linearize(history, object);
      seen[verdict.kind]++;
      if (history.some((operation) => operation.kind === "pending")) seen.pending++;
      expect(verdict.kind === "linearizable").toBe(isLinearizableByForce(history, plain(object)));
      if (verdict.kind === "linearizable") {
        expect(refutationOf(verdict.linearization, history, plain(object))).toBeUndefined();
      }
    }),
    { numRuns },
  );
  // Without all of these the agreement would say little.
  expect(seen.unknown).toBe(0);
  expect(seen.linearizable).toBeGreaterThan(numRuns / 5);
  expect(seen["not-linearizable"]).toBeGreaterThan(numRuns / 5);
  expect(seen.pending).toBeGreaterThan(numRuns / 5);
}
