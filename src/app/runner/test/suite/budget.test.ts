import { expect, test } from "vitest";
import { allowedMemoryBytes } from "../../../../base/machine.ts";
import { BudgetTracker, memoryBudgetBytes } from "../../suite/budget.ts";

test("a run may have more memory than usual, but no more than the suite's budget", () => {
  const all = allowedMemoryBytes();
  expect(new BudgetTracker({}).limits({ memory: all }).maxBytes).toBe(all);
  expect(new BudgetTracker({ memory: "100M" }).limits({ memory: all }).maxBytes).toBe(
    memoryBudgetBytes("100M"),
  );
  expect(new BudgetTracker({ memory: "100M" }).limits({}).maxBytes).toBe(memoryBudgetBytes("100M"));
});
