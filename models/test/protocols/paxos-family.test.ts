import { describe, expect, test } from "vitest";
import { BoundsError, instantiate } from "../../../src/index.ts";
import multiPaxos from "../../protocols/multi-paxos.ts";
import singlePaxos from "../../protocols/single-paxos.ts";
import verticalPaxos from "../../protocols/vertical-paxos.ts";
import { check, expectEveryEvent, expectWhatFollows, outcome, type Pinned } from "../fixtures/check.ts";

const runs: readonly Pinned[] = [
  { model: singlePaxos, run: { bounds: { ballots: 2 } }, counts: [6545, 29798, 17] },
  { model: multiPaxos, run: {}, counts: [7733, 34159, 19] },
  { model: verticalPaxos, run: {}, counts: [12922, 58400, 19] },
];

describe("the Paxos family refines the ADO without being vacuous, in as many states as ever", () => {
  test.each(runs)("$model.name with $run", ({ model, run, counts }) => {
    expect(outcome(check(model, run))).toEqual(counts);
  });
});

test.each([singlePaxos, multiPaxos])("every kind of ADO event occurs in $name", (model) => {
  expectEveryEvent(model);
});

test("what follows from refinement is also checked by itself", () => {
  expectWhatFollows(multiPaxos);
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

  test.each([1, 2])("of %i nodes make sense too", (nodes) => {
    expect(outcome(check(multiPaxos, { bounds: { nodes, ballots: 2 }, faults: { crash: 0 } }))).toEqual(
      expect.any(Array),
    );
  });
});
