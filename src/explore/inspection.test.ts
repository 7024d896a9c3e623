import { expect, test } from "vitest";
import { counters, run } from "./test-counters.ts";

test("A misspelt field is found in an action that one state in 90,000 enables", () => {
  const rare = counters(({ action }) => ({
    actions: {
      reset: action({}, (s) => {
        if (s.x !== 201 || s.y !== 133) return false;
        if ((s as { z?: number }).z === 1) s.x = 0;
      }),
    },
  }));
  expect(run(rare).fault).toMatchObject({ message: expect.stringContaining("z is not a field"), depth: 334 });
});
