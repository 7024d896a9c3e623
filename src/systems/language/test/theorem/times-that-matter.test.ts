/** What no client can tell is left out of programs: compared with a search of everything. */

import { expect, test } from "vitest";
import { compareAnswers } from "../fixtures/times-that-matter.ts";

test("dropping the times that no client can observe keeps a search's result and depth", async () => {
  expect(Math.min(...Object.values(await compareAnswers(6)))).toBeGreaterThan(0);
});
