import { describe, expect, it } from "vitest";
import { exploreParallel, instantiate } from "../../src/index.ts";
import { isLong, sampleOf, sampleOfEach } from "../../src/test/fixtures/tiers.ts";
import {
  entries,
  entryOf,
  expectFoundByName,
  expectToHold,
  expectViolated,
} from "./fixtures/applications.ts";

/** Theorems that hold, with what there is to see. */
const holding = {
  KV_abort_sizes: { states: 2_899, steps: 9_638, depth: 30 },
  KV_abort_consistent: { states: 1_609, steps: 3_592, depth: 25 },
  KV_abort_unlocks: { states: 33, steps: 33, depth: 13 },
  KV_free_sets_once: { states: 6_037, steps: 21_165, depth: 27 },
  KV_free_appends_once: { states: 33, steps: 59, depth: 12 },
  KV_retry_consistent: { states: 17_987, steps: 52_980, depth: 30 },
  KV_retry_unlocks: { states: 62, steps: 66, depth: 16 },
  KV_correct: { states: 34_445, steps: 149_914, depth: 42 },
  KV_consistent: { states: 1_117, steps: 3_180, depth: 25 },
  KV_unlocks: { states: 1_965, steps: 5_742, depth: 25 },
  KV_lock_outlives_its_holder: { states: 240, steps: 896, depth: 11 },
  KV_holder_can_crash: { states: 13, steps: 25, depth: 6 },
  KV_free_lock_lets_pass: { states: 10, steps: 15, depth: 6 },
  KV_direct: { states: 10_111, steps: 40_384, depth: 14 },
  KV_direct_sizes: { states: 189, steps: 530, depth: 6 },
  KV_remembering: { states: 1_748, steps: 6_092, depth: 21 },
  KV_remembering_sizes: { states: 821, steps: 2_724, depth: 12 },
  mutex: { states: 3_682, steps: 16_402, depth: 27 },
  mutex_for_three: { states: 11_656, steps: 53_910, depth: 29 },
  holder_is_owner: { states: 3_682, steps: 16_402, depth: 27 },
  owner_is_inside: { states: 1_126, steps: 3_578, depth: 20 },
  KV_free_unopposed: { states: 774, steps: 3_315, depth: 15 },
  mutex_over_multi_paxos: { states: 11_764, steps: 46_403, depth: 24 },
  TAPIR_serializable: { states: 5_130, steps: 10_274, depth: 24 },
  TAPIR_decision_survives: { states: 5_157, steps: 10_326, depth: 26 },
  TAPIR_atomic: { states: 5_157, steps: 10_326, depth: 26 },
  TAPIR_can_commit: { states: 5_157, steps: 10_326, depth: 26 },
  TAPIR_releases: { states: 5_157, steps: 10_326, depth: 26 },
  TM_commits_only_what_all_want: { states: 91, steps: 126, depth: 13 },
  TM_can_abort: { states: 91, steps: 126, depth: 13 },
  TM_transaction: { states: 87, steps: 126, depth: 11 },
  TM_repaired_agrees: { states: 80, steps: 120, depth: 13 },
  TM_repaired_commits_only_what_all_want: { states: 80, steps: 120, depth: 13 },
  TM_in_sequence: { states: 9_439, steps: 18_278, depth: 77 },
  TM_two_recoveries: { states: 43_128, steps: 254_443, depth: 37 },
  TM_broken_locks: { states: 157_992, steps: 538_900, depth: 69 },
  TM_conserves_money: { states: 104_616, steps: 546_651, depth: 46 },
  TM_refusal_is_final: { states: 24_251, steps: 106_598, depth: 46 },
  TM_can_empty_account: { states: 99, steps: 170, depth: 40 },
  TM_recovers_commit: { states: 1_924, steps: 7_714, depth: 34 },
  TM_recovers_abort: { states: 1_924, steps: 7_714, depth: 34 },
  KV_remembering_late: { states: 8_661, steps: 47_895, depth: 18 },
  KV_free_late: { states: 8_895, steps: 43_944, depth: 24 },
  numbered_mutex: { states: 136_816, steps: 1_041_784, depth: 35 },
  numbered_owner_is_inside: { states: 94_886, steps: 656_390, depth: 35 },
  numbered_lock_is_reused: { states: 120, steps: 265, depth: 16 },
};

/** What is to turn out violated, with the length of the shortest way there. */
const violated = {
  KV_abort_halfway: 24,
  KV_free_duel: 9,
  KV_lock_blocks: 9,
  KV_again: 14,
  KV_again_late: 11,
  KV_lock_taken_late: 12,
  mutex_late: 18,
  "kv-fresh-request": 14,
  "kv-lock-abort-goes-on": 21,
  "kv-lock-free-fresh-request": 26,
  "kv-lock-free-index-first": 14,
  "kv-lock-read-without-lock": 11,
  "kv-lock-retry-goes-on": 19,
  "kv-lock-retry-ignores-answer": 17,
  "kv-lock-retry-unread": 19,
  "kv-lock-write-without-lock": 20,
  "kv-remembers-client": 9,
  "lock-answer-ignored": 8,
  "lock-release-by-non-owner": 12,
  "speculator-keeps-guess": 5,
  "tapir-pushes-undecided": 11,
  "tm-commit-on-fail": 11,
  "tm-decide-not-pushed": 10,
  "tm-ignores-no": 10,
};

/** The largest theorems. */
const large = {
  KV_abort: { states: 63_657, steps: 259_326, depth: 38 },
  KV_abort_returns: { states: 46_079, steps: 107_830, depth: 25 },
  KV_free_correct: { states: 110_054, steps: 526_048, depth: 36 },
  KV_free_no_dangling_index: { states: 18_509, steps: 82_006, depth: 26 },
  TAPIR_atomic_despite_failure: { states: 59_100, steps: 149_292, depth: 27 },
  TAPIR_late: { states: 51_717, steps: 140_638, depth: 26 },
  KV_retry: { states: 465_112, steps: 2_222_712, depth: 50 },
  KV_retry_returns: { states: 46_079, steps: 107_830, depth: 25 },
  KV_correct_for_three: { states: 47_779, steps: 196_062, depth: 34 },
  Speculator_shows_what_lasts: { states: 305_273, steps: 948_184, depth: 20 },
  Speculator_goes_back: { states: 305_273, steps: 948_184, depth: 20 },
  KV_free_correct_for_three: { states: 349_558, steps: 1_410_306, depth: 20 },
  TM_linearizable: { states: 716_374, steps: 3_813_788, depth: 60 },
  TM_any_two: { states: 1_358_748, steps: 5_955_968, depth: 44 },
  TM_late_recovery: { states: 333_141, steps: 1_756_396, depth: 60 },
  TM_releases_locks: { states: 256_599, steps: 1_126_074, depth: 46 },
  TM_forgets_commits: { states: 431_961, steps: 2_137_051, depth: 55 },
};

const OF_RUNS = ["leadsTo", "infinitelyOften"];

describe("a bundled theorem", () => {
  it.each(Object.entries(holding))("%s holds, and nothing of it is vacuous", expectToHold);
});

describe("a bundled counterexample or mutant", () => {
  it.each(Object.entries(violated))("%s is violated", expectViolated);
});

describe("a large bundled theorem", () => {
  const tried = Object.entries(large).filter(([, { states }]) => isLong || states < 100_000);

  it.each(sampleOf(tried, 1))("%s holds", async (name, figures) => {
    for (const workers of [1, 2]) {
      const { ending, states, transitions, depth } = await search(name, workers);
      expect({ ending, states, steps: transitions, depth }).toEqual({ ending: "complete", ...figures });
    }
  });
});

describe("a bundled theorem or mutant", () => {
  const others = entries.filter(({ model }) => !(model.name in large));
  const tried = sampleOfEach(others, ({ kind }) => kind, 4).map(({ model }) => model.name);

  it.each(tried)("%s gives the same result with one worker and with two", async (name) => {
    const [alone, together] = [await search(name, 1), await search(name, 2)];
    const figures = ({ ending, states, transitions, depth }: typeof alone) => [
      ending,
      states,
      transitions,
      depth,
    ];
    expect(figures(together)).toEqual(figures(alone));
    const { model } = entryOf(name);
    // Runs are judged when the search is complete.
    const isOfStates = instantiate(model).properties.every(([, { kind }]) => !OF_RUNS.includes(kind));
    expect(alone.ending).toBe(model.expected === "violated" && isOfStates ? "violation" : "complete");
    expect(together.violations.map(({ property, depth }) => [property, depth])).toEqual(
      alone.violations.map(({ property, depth }) => [property, depth]),
    );
  });
});

function search(name: string, workers: number) {
  const { model, reference } = entryOf(name);
  return exploreParallel(instantiate(model), { workers, reference });
}

it.each([
  ["kv-lock-abort-early-unlock", 26],
  ["kv-lock-abort-ignores-answer", 23],
])("%s is violated after %i steps", async (name, length) => {
  const { violations } = await search(name, 2);
  expect(violations.map(({ depth }) => depth)).toEqual([length]);
});

describe("an application that is loaded by name", () => {
  it.each(entries.map(({ model }) => model.name))("equals its entry in the catalog: %s", expectFoundByName);
});
