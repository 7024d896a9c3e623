import { describe, expect, test } from "vitest";
import adore from "../../ado/adore.ts";
import { mutants } from "../../mutants/reconfiguration.ts";
import raftReconfiguration from "../../protocols/raft-reconfiguration.ts";
import { check, outcome } from "../fixtures/check.ts";
import { isAffordable } from "../fixtures/costly.ts";

test("Raft refines the ADO while one server at a time is added or removed", () => {
  expect(outcome(check(raftReconfiguration, { faults: { crash: 0 } }))).toEqual([25014, 147453, 20]);
});

test("Adore refines the ADO, which needs only that configurations overlap", () => {
  expect(outcome(check(adore))).toEqual(expect.any(Array));
});

describe("a defect in reconfiguration", () => {
  const catches: { readonly [defect: string]: string } = {
    "adore/changes-at-once": "refines-ado, 6 steps: PullPre: parent (1,1) < committed (2,1)",
    "adore/changes-two-at-once": "refines-ado, 6 steps: PullPre: parent (1,1) < committed (1,2)",
    // The known way of four servers: two leaders remove one each, and neither quorum knows of the other.
    "raft-reconfiguration/changes-at-once": "refines-ado, 15 steps: PullPre: parent (1,1) < committed (2,1)",
  };
  test.each(mutants.filter(isAffordable))("is caught: $model.about", ({ model, at }) => {
    expect(outcome(check(model, at))).toBe(catches[model.name]);
  });
});
