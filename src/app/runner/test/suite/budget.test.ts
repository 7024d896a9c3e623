import { expect, test } from "vitest";
import { allowedBytes } from "../../../../base/machine.ts";
import { BudgetTracker, budgetBytes } from "../../suite/budget.ts";

test("a run may have more memory than usual, but no more than the suite's budget", () => {
  const all = allowedBytes();
  expect(new BudgetTracker({}).limits({ memory: all }).maxBytes).toBe(all);
  expect(new BudgetTracker({ memory: "100M" }).limits({ memory: all }).maxBytes).toBe(budgetBytes("100M"));
  expect(new BudgetTracker({ memory: "100M" }).limits({}).maxBytes).toBe(budgetBytes("100M"));
});
