import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { linearize } from "../../linearizability/linearize.ts";
import { keyValueStore } from "../../objects/key-value-store.ts";
import { sequentialRegisterObject } from "../../objects/register.ts";
import type { History } from "../../operations/history.ts";
import type { SequentialObject } from "../../operations/sequential-object.ts";
import { canonicalText, type Value } from "../../operations/value.ts";
import { compareWithForce, objects, plain, registerCalls } from "../fixtures/agreement.ts";
import { choicesOf, randomHistory } from "../fixtures/random-history.ts";

test.each(objects)("the checker agrees with brute force on small histories of $name", async (one) => {
  await compareWithForce(one, 250);
});

describe("on histories of some dozens of operations", () => {
  const object = keyValueStore();
  const values = [null, 0, 1, 2];

  /** A history that could happen, with one result replaced, perhaps by the same. */
  const almostLinearizable = fc
    .record({ seed: fc.integer(), which: fc.nat(), result: fc.constantFrom(...values) })
    .map(({ seed, which, result }): History => {
      const choose = choicesOf(seed);
      const history = randomHistory({
        object,
        clients: 5,
        operations: 40,
        lostPerMille: 60,
        choose,
        call: () => {
          const key = ["x", "y"][choose(2)]!;
          if (choose(3) === 0) return { method: "get", args: [key] };
          return choose(2) === 0
            ? { method: "put", args: [key, choose(3)] }
            : { method: "cas", args: [key, choose(3), choose(3)] };
        },
      });
      const reads = history.filter(
        (operation) => operation.method === "get" && operation.kind === "complete",
      );
      const changed = reads[which % reads.length];
      return history.map((operation) =>
        operation === changed && operation.kind === "complete" ? { ...operation, result } : operation,
      );
    });

  test("the checker gives the same verdicts with and without its shortcuts for keys and reads", async () => {
    const seen = { linearizable: 0, "not-linearizable": 0, unknown: 0 };
    await fc.assert(
      fc.property(almostLinearizable, (history) => {
        const verdict = linearize(history, object);
        seen[verdict.kind]++;
        expect(linearize(history, plain(object)).kind).toBe(verdict.kind);
      }),
      { numRuns: 300 },
    );
    expect(seen.unknown).toBe(0);
    expect(seen.linearizable).toBeGreaterThan(50);
    expect(seen["not-linearizable"]).toBeGreaterThan(50);
  });

  test("a history that an object produced is linearizable with respect to that object", async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const choose = choicesOf(seed);
        const call = () => registerCalls[choose(registerCalls.length)]!;
        const history = randomHistory({
          object: sequentialRegisterObject(0),
          clients: 6,
          operations: 60,
          lostPerMille: 30,
          choose,
          call,
        });
        expect(linearize(history, sequentialRegisterObject(0)).kind).toBe("linearizable");
      }),
      { numRuns: 200 },
    );
  });
});

describe("histories of broken objects", () => {
  /** What `run` does to a register that also remembers the value before the last write. */
  function broken(
    run: (
      state: readonly [Value, Value],
      method: string,
      args: readonly Value[],
    ) => readonly [readonly [Value, Value], Value],
  ): SequentialObject<readonly [Value, Value]> {
    return { initial: [0, 0], apply: run, key: canonicalText };
  }

  const mutants = {
    "reads lag one write behind": broken(([now, before], method, args) =>
      method === "read" ? [[now, before], before] : [[args[0]!, now], null],
    ),
    "a write of the value before the last is lost": broken(([now, before], method, args) =>
      method === "read"
        ? [[now, before], now]
        : args[0] === before
          ? [[now, before], null]
          : [[args[0]!, now], null],
    ),
  };

  test.each(Object.entries(mutants))("are rejected when %s", (_, mutant) => {
    const choose = choicesOf(7);
    const call = () =>
      choose(2) === 0 ? { method: "read", args: [] } : { method: "write", args: [choose(3)] };
    const history = randomHistory({
      object: mutant,
      clients: 3,
      operations: 200,
      lostPerMille: 0,
      choose,
      call,
    });
    expect(linearize(history, sequentialRegisterObject(0)).kind).toBe("not-linearizable");
  });
});
