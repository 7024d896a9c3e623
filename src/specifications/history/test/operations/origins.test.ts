import { expect, test } from "vitest";
import { linearize } from "../../linearizability/linearize.ts";
import { keyValueStore } from "../../objects/key-value-store.ts";
import { sequentialRegisterObject } from "../../objects/register.ts";
import type { History } from "../../operations/history.ts";
import { firstUnwrittenValueRead } from "../../operations/origins.ts";
import type { Value } from "../../operations/value.ts";
import { type Choose, choicesOf, randomHistory } from "../fixtures/random-history.ts";

const ofRegister = (choose: Choose) =>
  [
    { method: "read", args: [] },
    { method: "write", args: [choose(9)] },
    { method: "cas", args: [choose(9), choose(9)] },
  ][choose(3)]!;
const ofStore = (choose: Choose) =>
  [
    { method: "get", args: ["k"] },
    { method: "put", args: ["k", choose(9)] },
    { method: "delete", args: ["k"] },
    { method: "cas", args: ["k", choose(9), choose(9)] },
  ][choose(4)]!;

test("a read is blamed for a value that nobody wrote only if the object could not have answered it", () => {
  let found = 0;
  for (const [object, call] of [
    [sequentialRegisterObject(0), ofRegister],
    [keyValueStore(), ofStore],
  ] as const) {
    for (let seed = 1; seed <= 200; seed++) {
      const choose = choicesOf(seed);
      const made = randomHistory<never>({
        object: object as never,
        clients: 3,
        operations: 12,
        lostPerMille: 50,
        choose,
        call,
      });
      expect(firstUnwrittenValueRead(made, object as never)).toBeUndefined();
      const wrong = withAnother(made, choose(made.length), choose(12));
      if (firstUnwrittenValueRead(wrong, object as never) === undefined) continue;
      found++;
      expect(linearize(wrong, object as never).kind).toBe("not-linearizable");
    }
  }
  expect(found).toBeGreaterThan(20);
});

function withAnother(history: History, index: number, result: Value): History {
  return history.map((operation, i) =>
    i === index && operation.kind === "complete" && /read|get/.test(operation.method)
      ? { ...operation, result }
      : operation,
  );
}
