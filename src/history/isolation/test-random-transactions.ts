/** For tests: small histories of transactions over a store that keeps them apart badly. */

import fc from "fast-check";
import type { Value } from "../operations/value.ts";
import type { Step, Transaction } from "./transaction.ts";

export interface RandomOptions {
  readonly most: number;
  /** Whether a register can be written twice with the same value. */
  readonly isRepeating: boolean;
}

const outcomes: readonly Transaction["outcome"][] = [...Array(8).fill("committed"), "pending", "failed"];

const step = fc.record({
  isRead: fc.boolean(),
  key: fc.constantFrom("x", "x", "y", "k"),
  small: fc.constantFrom(0, 1, 2),
  /** What is read is what was there so many commits ago. */
  age: fc.constantFrom(0, 0, 0, 0, 0, 1, 2),
  /** When the step is done, if the steps of all transactions mix. */
  moment: fc.integer({ min: 0, max: 30 }),
});

/** Transactions over two registers, `x` and `y`, and a list, `k`. They run one after another and see old states, or
 *  their steps mix and each sees what is there. */
export function randomTransactions({ most, isRepeating }: RandomOptions): fc.Arbitrary<Transaction[]> {
  const transaction = fc.record({
    steps: fc.array(step, { minLength: 2, maxLength: 4, size: "max" }),
    age: fc.constantFrom(0, 0, 0, 1, 1, 2),
    outcome: fc.constantFrom(...outcomes),
    begin: fc.integer({ min: 0, max: 9 }),
    length: fc.integer({ min: 0, max: 9 }),
  });
  const plans = fc.array(transaction, { minLength: 2, maxLength: most, size: "max" });
  return fc.tuple(plans, fc.constantFrom(false, false, true)).map(([plans, isMixed]) => {
    const states: ReadonlyMap<string, Value>[] = [new Map()];
    let written = 10;
    const change = (
      state: ReadonlyMap<string, Value>,
      { kind, key, value }: Step,
    ): ReadonlyMap<string, Value> => {
      if (kind === "read") return state;
      const before = (state.get(key as string) ?? []) as Value[];
      return new Map(state).set(key as string, kind === "append" ? [...before, value] : value);
    };
    const take = (
      { isRead, key, small }: { isRead: boolean; key: string; small: number },
      state: ReadonlyMap<string, Value>,
    ): Step => {
      const isList = key === "k";
      if (isRead) return { kind: "read", key, value: state.get(key) ?? (isList ? [] : null) };
      return {
        kind: isList ? "append" : "write",
        key,
        value: isRepeating && !isList ? small : written++,
      };
    };

    const steps: Step[][] = plans.map(() => []);
    if (isMixed) {
      let state: ReadonlyMap<string, Value> = new Map();
      const moments = plans.flatMap(({ steps }, index) =>
        steps
          .map(({ moment }) => moment)
          .sort((a, b) => a - b)
          .map((moment, at) => ({ moment, index, step: steps[at]! })),
      );
      for (const { index, step } of moments.sort((a, b) => a.moment - b.moment)) {
        const done = take(step, state);
        state = change(state, done);
        steps[index]!.push(done);
      }
    } else {
      for (const [index, plan] of plans.entries()) {
        let own: Step[] = [];
        for (const one of plan.steps) {
          const seen = states[Math.max(0, states.length - 1 - plan.age - one.age)]!;
          own = [...own, take(one, own.reduce(change, seen))];
        }
        steps[index]!.push(...own);
        if (plan.outcome !== "failed" || plan.begin === 0) states.push(own.reduce(change, states.at(-1)!));
      }
    }
    const transactions = plans.map(({ outcome, begin, length }, index): Transaction => {
      // No two events share a position.
      const invoked = 100 * (2 * index + begin) + index;
      const returned = outcome === "committed" ? invoked + 100 * length + 50 : Infinity;
      return { client: String(index), steps: steps[index]!, outcome, invoked, returned };
    });
    return transactions.sort((a, b) => a.invoked - b.invoked);
  });
}
