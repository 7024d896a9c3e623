import * as fc from "fast-check";
import { expect, test } from "vitest";
import { majorityOf } from "../members.ts";
import { asObservation } from "../observation.ts";
import { INITIAL_OBSERVER_STATE, type Observed } from "../observed.ts";
import { checkCommitQuorum, hasCommittedEntries } from "../observed-commits.ts";
import { advanceObserver, isRefusedCommitStep } from "../observer.ts";
import { MemoizingObserver } from "../remembering-observer.ts";

const NODES = 3;
const rules = { reaccepts: false, quorum: majorityOf };
const LOGS = [[], [1], [1, 1], [1, 2], [2]].map((terms) =>
  terms.map((term) => ({ term, value: `v${term}` })),
);

const observation = fc
  .tuple(fc.integer({ min: 1, max: 3 }), fc.boolean(), fc.constantFrom(...LOGS), fc.nat(2))
  .map(([term, leads, log, committed]) => ({ term, leads, log, committed: Math.min(committed, log.length) }));

/** A step shows one observation at some nodes, and leaves the others as they were. */
const step = fc.tuple(fc.subarray([0, 1, 2], { minLength: 1 }), observation);

function observeDirectly(before: Observed, shown: readonly unknown[]): Observed {
  const seen = shown.map((one) => asObservation(one, NODES));
  const sight = { nodes: [...seen.entries()] };
  const after = advanceObserver(before, sight, rules);
  const isHeldByAll =
    isRefusedCommitStep(before, after) && seen.every((one) => hasCommittedEntries(one, after.committed));
  return checkCommitQuorum(advanceObserver(before, sight, { ...rules, isHeldByAll }), seen, rules.quorum);
}

test("the observer that remembers its results agrees with the one that does not, on random runs", async () => {
  const observer = new MemoizingObserver(rules);
  const property = fc.property(fc.array(step, { maxLength: 6 }), (steps) => {
    const shown = new Array<unknown>(NODES).fill({ term: 0 });
    let before = INITIAL_OBSERVER_STATE;
    for (const [[first, ...others], seen] of steps) {
      shown[first!] = seen;
      for (const node of others) shown[node] = { ...seen, leads: false };
      const after = observeDirectly(before, shown);
      expect(observer.after(before, shown)).toEqual(after);
      before = after;
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
