import { describe, expect, test } from "vitest";
import { linearize } from "../../linearizability/linearize.ts";
import type { Operation } from "../../operations/history.ts";
import type { SequentialObject } from "../../operations/sequential-object.ts";
import type { Value } from "../../operations/value.ts";

describe("an object whose apply changes the state in place", () => {
  const call = (method: string, args: readonly Value[], result: Value, at: number): Operation => ({
    kind: "complete",
    client: "a",
    method,
    args,
    result,
    invoked: 2 * at,
    returned: 2 * at + 1,
  });
  /** A stack that does so from one of its calls on. */
  const stack = (sinceCall: number): SequentialObject<Value[]> => {
    let calls = 0;
    return {
      initial: [],
      apply(state, method, args) {
        const own = calls++ < sinceCall ? [...state] : state;
        if (method === "pop") return [own, own.pop() ?? null];
        own.push(args[0]!);
        return [own, null];
      },
      key: (state) => JSON.stringify(state),
    };
  };
  const history = [call("push", [1], null, 0), call("push", [2], null, 1), call("pop", [], 2, 2)];

  test("is reported as a mistake, and not as a history that is not linearizable", () => {
    expect(linearize(history, stack(Number.POSITIVE_INFINITY)).kind).toBe("linearizable");
    expect(() => linearize(history, stack(0))).toThrow("apply of push changed the state that it was given");
  });

  test("is reported even if it changes the state only after many calls", () => {
    const pushes = Array.from({ length: 700 }, (_, i) => call("push", [i % 2], null, i));
    const wrong = [...pushes, call("pop", [], 7, 700)];
    expect(linearize(wrong, stack(Number.POSITIVE_INFINITY)).kind).toBe("not-linearizable");
    expect(() => linearize(wrong, stack(600))).toThrow("apply changed the state that it was given");
  });
});
