import { describe, expect, test } from "vitest";
import { BoundsError, instantiate } from "../../../src/index.ts";
import multiPaxos from "../../protocols/multi-paxos.ts";
import singlePaxos from "../../protocols/single-paxos.ts";
import verticalPaxos from "../../protocols/vertical-paxos.ts";
import { expectEveryEvent, outcome, withTwoBallots } from "../fixtures/check.ts";

/** States, transitions and depth; our own counts. */
const runs = [
  { model: singlePaxos, counts: [6545, 29798, 17] },
  { model: multiPaxos, counts: [7733, 34159, 19] },
  { model: verticalPaxos, counts: [12922, 58400, 19] },
];

describe("the Paxos family refines the ADO without being vacuous, in as many states as ever", () => {
  test.each(runs)("$model.name with two ballots", ({ model, counts }) => {
    expect(outcome(withTwoBallots(model))).toEqual(counts);
  });
});

test.each([singlePaxos, multiPaxos, verticalPaxos])("every kind of ADO event occurs in $name", (model) => {
  expectEveryEvent(model);
});

describe("bounds", () => {
  test("of a log that is too long are refused in one line", () => {
    const bounds = { ballots: 4, entries: 2 };
    for (const model of [multiPaxos, verticalPaxos]) {
      expect(() => instantiate(model, bounds)).toThrow(BoundsError);
      expect(() => instantiate(model, bounds)).toThrow(
        `${model.name}: ballots × entries = 8; a log has 6 methods`,
      );
    }
  });

  test("of one ballot are too few for Vertical Paxos, which would have nothing to read", () => {
    expect(() => instantiate(verticalPaxos, { ballots: 1 })).toThrow("ballots=1 is not an integer in 2..4");
  });
});
