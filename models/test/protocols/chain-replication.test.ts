import { describe, expect, test } from "vitest";
import { BoundsError, instantiate, type PinnedRun } from "../../../src/index.ts";
import chainReplication from "../../protocols/chain-replication.ts";
import { check, outcome } from "../fixtures/check.ts";

/** States, transitions and depth; our own counts, as nobody has published any for this granularity of steps. */
const runs: readonly (readonly [PinnedRun, readonly number[]])[] = [
  [{ bounds: { servers: 2 } }, [709, 2496, 15]],
  [{ faults: { suspect: 0 } }, [2966, 11119, 21]],
];

describe("Chain Replication refines the ADO without being vacuous, with the pinned number of states", () => {
  test.each(runs)("at %j", (run, counts) => {
    expect(outcome(check(chainReplication, run))).toEqual(counts);
  });
});

test("Chain Replication refines the ADO at its default bounds, with every kind of event", () => {
  const run = check(chainReplication);
  expect(outcome(run)).toEqual([15408, 63908, 23]);
  const events = ["PullOk", "InvokeOk", "PushOk", "LatePull", "LatePush", "ReadFail", "PushFail", "PullFail"];
  for (const event of events) expect(run.coverage.events[event], event).toBeGreaterThan(0);
});

describe("Chain Replication", () => {
  test.each([
    ["servers", 1, "2..5"],
    ["epochs", 1, "2..4"],
    ["updates", 0, "1..2"],
  ])("refuses the bound %s=%i in one line", (bound, value, range) => {
    const build = () => instantiate(chainReplication, { [bound]: value });
    expect(build).toThrow(BoundsError);
    expect(build).toThrow(`chain-replication: ${bound}=${value} is not an integer in ${range}`);
  });
});
