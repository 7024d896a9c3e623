import { describe, expect, test } from "vitest";
import { isLong, sampleOf } from "../../../src/test/fixtures/tiers.ts";
import casPaxos from "../../protocols/cas-paxos.ts";
import multiPaxos from "../../protocols/multi-paxos.ts";
import singlePaxos from "../../protocols/single-paxos.ts";
import verticalPaxos from "../../protocols/vertical-paxos.ts";
import { check, expectEveryEvent, expectWhatFollows, outcome, type Pinned } from "../fixtures/check.ts";

const noCrash = { crash: 0 };
const runs: readonly Pinned[] = [
  { model: singlePaxos, run: {}, counts: [441513, 2607753, 25] },
  {
    model: multiPaxos,
    run: { bounds: { inherited: 1 }, faults: { crash: 0 } },
    counts: [101665, 539222, 24],
  },
  { model: casPaxos, run: {}, counts: [441513, 2607753, 25] },
  {
    model: verticalPaxos,
    run: { bounds: { variant: 2, ballots: 3, configurations: 3 } },
    counts: [47596, 208655, 29],
  },
  { model: singlePaxos, run: { bounds: { ballots: 4 }, faults: noCrash }, counts: [5745025, 35218076, 32] },
  { model: multiPaxos, run: { bounds: { entries: 2 } }, counts: [307097, 1726623, 27] },
  { model: multiPaxos, run: { bounds: { ballots: 3 } }, counts: [565837, 3249054, 28] },
  {
    model: multiPaxos,
    run: { bounds: { entries: 2, inherited: 1 }, faults: noCrash },
    counts: [6118273, 39936646, 32],
  },
  { model: casPaxos, run: { bounds: { ballots: 4 }, faults: noCrash }, counts: [5745025, 35218076, 32] },
  { model: verticalPaxos, run: { bounds: { entries: 2 } }, counts: [280106, 1561564, 25] },
  {
    model: verticalPaxos,
    run: { bounds: { ballots: 3, configurations: 3 } },
    counts: [4132842, 24735920, 29],
  },
  {
    model: verticalPaxos,
    run: { bounds: { variant: 2, ballots: 3, configurations: 3, entries: 2 }, faults: noCrash },
    counts: [264160, 1604654, 37],
  },
];

const isHuge = ({ counts: [states] }: Pinned): boolean => states > 1_000_000;
const tried = sampleOf(
  runs.filter((run) => isLong || !isHuge(run)),
  2,
);

describe("the Paxos family refines the ADO without being vacuous, with the pinned numbers of states", () => {
  test.each(tried)("$model.name with $run", ({ model, run, counts }) => {
    expect(outcome(check(model, run))).toEqual(counts);
  });
});

test("every kind of ADO event occurs in cas-paxos", () => {
  expectEveryEvent(casPaxos);
});

test.each([singlePaxos, multiPaxos, casPaxos, verticalPaxos])(
  "$name passes a direct check of the properties that follow from refinement",
  (model) => {
    expectWhatFollows(model);
  },
);

test("Vertical Paxos II has every kind of ADO event but a late pull, as it elects only the latest", () => {
  const { coverage } = check(verticalPaxos, { bounds: { variant: 2, ballots: 3 } });
  expect(coverage.events.LatePush).toBeGreaterThan(0);
  expect(coverage.events.LatePull ?? 0).toBe(0);
});

test.each([1, 2, 4])("Multi-Paxos holds with %i nodes too", (nodes) => {
  expect(outcome(check(multiPaxos, { bounds: { nodes, ballots: 2 }, faults: noCrash }))).toEqual(
    expect.any(Array),
  );
});
