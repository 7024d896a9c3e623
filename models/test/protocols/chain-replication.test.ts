import { describe, expect, test } from "vitest";
import { BoundsError, instantiate, type PinnedRun } from "../../../src/index.ts";
import chainReplication from "../../protocols/chain-replication.ts";
import { check, outcome } from "../fixtures/check.ts";

/** States, transitions and depth; our own counts, as nobody has published any for this granularity of steps. */
const runs: readonly (readonly [PinnedRun, readonly number[]])[] = [
  [{ bounds: { servers: 2 } }, [709, 2496, 15]],
  [{ faults: { suspect: 0 } }, [2966, 11119, 21]],
];

describe("Chain Replication refines the ADO without being vacuous, in as many states as ever", () => {
  test.each(runs)("at %j", (run, counts) => {
    expect(outcome(check(chainReplication, run))).toEqual(counts);
  });
});

test("At its default bounds it refines the ADO, and every kind of event occurs, late ones and failures included", () => {
  const run = check(chainReplication);
  expect(outcome(run)).toEqual([15408, 63908, 23]);
  const events = ["PullOk", "InvokeOk", "PushOk", "LatePull", "LatePush", "ReadFail", "PushFail", "PullFail"];
  for (const event of events) expect(run.coverage.events[event], event).toBeGreaterThan(0);
});

describe("bounds that make no sense are refused in one line", () => {
  test.each([
    ["servers", 1, "2..5"],
    ["epochs", 1, "2..4"],
    ["updates", 0, "1..2"],
  ])("%s=%i", (bound, value, range) => {
    const build = () => instantiate(chainReplication, { [bound]: value });
    expect(build).toThrow(BoundsError);
    expect(build).toThrow(`chain-replication: ${bound}=${value} is not an integer in ${range}`);
  });
});
