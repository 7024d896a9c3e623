import { expect, test } from "vitest";
import { allRevised, readRevisions } from "../../build/revisions.ts";

test("every built-in model behaves as it did at its revision", async () => {
  const pinned = readRevisions();
  const changed = (await allRevised()).filter((one) => one.sample() !== pinned[one.name]?.sample);
  const names = changed.map(({ name }) => name);
  expect(names, "these have changed: run `npm run revise`").toEqual([]);
});
