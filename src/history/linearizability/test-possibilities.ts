/** For tests: possibilities against the offline checker and brute force. */

import fc from "fast-check";
import { expect } from "vitest";
import { register } from "../objects/register.ts";
import { HistoryRecorder } from "../operations/history-recorder.ts";
import type { Value } from "../operations/value.ts";
import { linearize } from "./linearize.ts";
import { abandoned, type Call, invoked, possibilitiesOf, responded } from "./possibilities.ts";
import { refutationOf } from "./replay.ts";

const object = register(0);
const write = (value: number): Call => ({ method: "write", args: [value] });
const read: Call = { method: "read", args: [] };
const start = possibilitiesOf<Value>([0]);

interface Turn {
  readonly client: number;
  readonly call: Call;
  readonly choice: number;
}

const turns = fc.array(
  fc.record({
    client: fc.integer({ min: 1, max: 3 }),
    call: fc.constantFrom(
      read,
      read,
      write(1),
      write(2),
      { method: "cas", args: [0, 1] },
      { method: "cas", args: [1, 2] },
    ),
    choice: fc.nat(11),
  }),
  { minLength: 4, maxLength: 14 },
);

/** The same history as events for the possibilities and as a record. */
function play(all: readonly Turn[]) {
  const recorder = new HistoryRecorder();
  const inFlight = new Map<number, Call>();
  let set = start;
  let called = 0;
  for (const { client, call, choice } of all) {
    const current = inFlight.get(client);
    if (current === undefined) {
      if (called++ >= 6) continue;
      recorder.invoke({ client: `${client}`, ...call });
      inFlight.set(client, call);
      set = invoked(set, client, call);
      continue;
    }
    inFlight.delete(client);
    if (choice >= 10) {
      recorder.abandon(`${client}`);
      set = abandoned(set, object, client);
    } else {
      const possible =
        current.method === "read" ? [0, 1, 2] : current.method === "cas" ? [false, true] : [null];
      const result = possible[choice % possible.length]!;
      recorder.complete(`${client}`, result);
      set = responded(set, object, client, result);
    }
  }
  return { history: recorder.history(), set };
}

/** Plays so many random histories, and expects possibilities to be left exactly if there is a linearization. */
export function comparePossibilities(numRuns: number): void {
  const seen = { linearizable: 0, "not-linearizable": 0, unknown: 0, pending: 0 };
  fc.assert(
    fc.property(turns, (all) => {
      const { history, set } = play(all);
      const verdict = linearize(history, object).kind;
      seen[verdict]++;
      if (history.some(({ kind }) => kind === "pending")) seen.pending++;
      expect(set.length > 0).toBe(verdict === "linearizable");
      const extend = (order: readonly number[]): boolean =>
        refutationOf(order, history, object) === undefined ||
        history.some((_, index) => !order.includes(index) && extend([...order, index]));
      expect(set.length > 0).toBe(extend([]));
    }),
    { numRuns },
  );
  expect(seen.unknown).toBe(0);
  expect(seen.linearizable).toBeGreaterThan(numRuns / 5);
  expect(seen["not-linearizable"]).toBeGreaterThan(numRuns / 5);
  expect(seen.pending).toBeGreaterThan(numRuns / 5);
}
