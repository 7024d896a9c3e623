import { expect, test, vi } from "vitest";
import { counters, type Draft, run } from "./fixtures/counters.ts";
import { describePackedSearches } from "./fixtures/packed-search.ts";

describePackedSearches(4);

test("A predicate with further parameters after the state gets their default values", () => {
  const isBelow = ({ x }: Draft, most = 9): boolean => x < most;
  const { violations } = run(counters(({ always }) => ({ properties: { low: always(isBelow) } })));
  expect(violations.map(({ depth }) => depth)).toEqual([9]);
});

test("a misspelt property gets a warning", () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  run(
    counters(({ always }) => ({ properties: { below: always(() => false) } })),
    { properties: ["belov"] },
  );
  const warnings = warn.mock.calls.map(([text]) => text);
  warn.mockRestore();
  expect(warnings).toEqual([expect.stringMatching(/not checked: .* has no property "belov".*below/)]);
});
