import * as fc from "fast-check";
import { expect, test } from "vitest";
import { guidedLinearizationSearch } from "../../linearizability/guided-search.ts";
import { defaultLinearizeLimits, linearize } from "../../linearizability/linearize.ts";
import { whyNotLinearization } from "../../linearizability/replay.ts";
import { compareCompleteCallsFirst } from "../../linearizability/search.ts";
import type { Operation } from "../../operations/history.ts";
import type { SequentialObject } from "../../operations/sequential-object.ts";
import { isLinearizableByForce, objects, plain } from "../fixtures/agreement.ts";
import { choicesOf, randomHistory } from "../fixtures/random-history.ts";

test("the guided search finds only orders that brute force allows, also for the prefix at which it gives up", async () => {
  const { object, histories } = objects[0]!;
  const seen = { found: 0, cut: 0, none: 0 };
  const agrees = fc.property(histories, (history) => {
    const operations = history.toSorted(compareCompleteCallsFirst);
    const outcome = guidedLinearizationSearch(
      operations,
      object as SequentialObject<unknown>,
      defaultLinearizeLimits,
    );
    seen[outcome.kind]++;
    if (outcome.kind === "found")
      expect(whyNotLinearization(outcome.order, operations, object)).toBeUndefined();
    const end = outcome.kind === "found" ? Number.POSITIVE_INFINITY : outcome.furthest;
    const prefix = operations.map(
      (one): Operation =>
        one.kind === "complete" && one.returned >= end ? { ...one, kind: "pending" } : one,
    );
    expect(isLinearizableByForce(prefix, plain(object as SequentialObject<unknown>))).toBe(true);
  });
  await fc.assert(agrees, { numRuns: 200, seed: 1 });
  expect(seen.none).toBe(0);
  expect(Math.min(seen.found, seen.cut)).toBeGreaterThan(20);
});

/** Each key has the revision at which it was created. */
const revisions: SequentialObject<Readonly<Record<string, number>>> = {
  initial: {},
  apply(at, method, [key]) {
    const revision = Object.keys(at).length + 1;
    return method === "list" ? [at, at] : [{ ...at, [String(key)]: revision }, revision];
  },
  key: (at) => JSON.stringify(at),
};

test("a history whose timed-out calls are ordered only by a much later read needs few configurations", () => {
  let key = 0;
  const history = randomHistory({
    object: revisions,
    clients: 8,
    operations: 400,
    lostPerMille: 50,
    choose: choicesOf(1),
    call: () => (++key % 100 === 0 ? { method: "list", args: [] } : { method: "create", args: [key] }),
  });
  expect(history.filter(({ kind }) => kind === "pending").length).toBeGreaterThan(30);
  expect(linearize(history, revisions, { maxConfigurations: 10_000 }).kind).toBe("linearizable");
});
