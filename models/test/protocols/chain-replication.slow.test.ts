import { describe, expect, test } from "vitest";
import type { PinnedRun } from "../../../src/index.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import chainReplication from "../../protocols/chain-replication.ts";
import { check, outcome } from "../fixtures/check.ts";

/** States, transitions and depth; our own counts. */
const runs: readonly (readonly [PinnedRun, readonly number[]])[] = [
  [{ bounds: { epochs: 2, updates: 2 } }, [3832, 16083, 22]],
  [{ bounds: { servers: 4, epochs: 2 } }, [2928, 11581, 21]],
  [{ faults: { crash: 0 } }, [10782, 46425, 23]],
  [{ bounds: { updates: 2 }, faults: { crash: 2, suspect: 2 } }, [261971, 1315376, 36]],
  [{ bounds: { servers: 4 }, faults: { crash: 2, suspect: 2 } }, [272928, 1302285, 33]],
  [{ bounds: { epochs: 4 }, faults: { crash: 3, suspect: 3 } }, [470413, 2126278, 35]],
];

const tried = runs.filter(([, [states]]) => isLong || states! < 100_000);

describe("Chain Replication refines the ADO at many bounds, whatever the master drops", () => {
  test.each(tried)("at %j", (run, counts) => {
    expect(outcome(check(chainReplication, run))).toEqual(counts);
  });
});

test.runIf(isLong)("what follows from refinement holds of Chain Replication with two updates", () => {
  const properties = ["sorts-to-ado-21", "refines-smr"];
  const run = { bounds: { updates: 2 }, faults: { crash: 2, suspect: 2 }, properties };
  expect(outcome(check(chainReplication, run))).toEqual([261971, 1315376, 36]);
});

test("Chain Replication passes a direct check of the properties that follow from refinement", () => {
  const properties = ["sorts-to-ado-21", "refines-smr"];
  expect(outcome(check(chainReplication, { properties }))).toEqual(expect.any(Array));
});
