import { expect, test } from "vitest";
import { allowedBytes } from "../../../../base/machine.ts";
import { BudgetTracker, bytesOf } from "../../suite/budget.ts";

test("a run may take the memory that it is given, be that more than is usual, but no more than all may", () => {
  const all = allowedBytes();
  expect(new BudgetTracker({}).limits({ memory: all }).maxBytes).toBe(all);
  expect(new BudgetTracker({ memory: "100M" }).limits({ memory: all }).maxBytes).toBe(bytesOf("100M"));
  expect(new BudgetTracker({ memory: "100M" }).limits({}).maxBytes).toBe(bytesOf("100M"));
});
