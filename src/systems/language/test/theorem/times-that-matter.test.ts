/** What no client can tell is left out of programs: compared with a search of everything. */

import { expect, test } from "vitest";
import { compareAnswers } from "../fixtures/times-that-matter.ts";

test("a search without what no client can tell answers as one of everything, after as many steps", () => {
  expect(Math.min(...Object.values(compareAnswers(6)))).toBeGreaterThan(0);
});
