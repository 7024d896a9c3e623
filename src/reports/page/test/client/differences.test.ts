import { expect, test } from "vitest";
import { textDifference } from "../../client/differences.ts";

test.each([
  ["in enter(), inside = false", "in enter(), inside = true", "in enter(), inside = [false|true]"],
  ["{ballot: 1, data: [a]}", "{ballot: 2, data: [a]}", "{ballot: [1|2], data: [a]}"],
  ["owner = Some(1)", "owner = Some(2)", "owner = Some([1|2])"],
  [
    "owner = Some(2); 1 uncommitted; owned by c1; 2 times left",
    "owner = Some(1); 2 times left",
    "owner = [Some(2); 1 uncommitted; owned by c1|Some(1)]; 2 times left",
  ],
  ["f(a), b", "f(a, c), b", "f(a[|, c]), b"],
  ["x = (1", "x = 1)", "x = [(1|1)]"],
])("the difference between %j and %j is marked in whole words", (before, after, expected) => {
  const { start, end, ...part } = textDifference(before, after);
  expect(`${start}[${part.before}|${part.after}]${end}`).toBe(expected);
});
