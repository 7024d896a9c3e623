import { expect, test } from "vitest";
import { isLong, sliceOf } from "../../src/test/fixtures/length.ts";
import { mutants } from "../mutants/reconfiguration.ts";
import raftReconfiguration from "../protocols/raft-reconfiguration.ts";
import { check, outcome } from "./fixtures/check.ts";

test.each(
  sliceOf([
    ["one at a time, with a crash: the default bounds", {}, [21_551, 132_319, 21]],
    ["by joint consensus", { bounds: { joint: 1 }, faults: { crash: 0 } }, [55_188, 345_947, 20]],
  ] as const),
)("Raft refines the ADO while servers change %s", (_, run, counts) => {
  expect(outcome(check(raftReconfiguration, { ...run, reduce: "symmetry" }))).toEqual(counts);
});

// `muchado mutants` makes these searches, too.
test
  .runIf(isLong)
  .each(mutants.flatMap(({ model, survivesAt = [] }) => survivesAt.map((at) => ({ model, at }))))(
  "A defect in reconfiguration survives below its least bounds: $model.name at $at.bounds",
  ({ model, at }) => {
    expect(check(model, at).verdict).toBe("holds");
  },
);
