import { describe, expect, it } from "vitest";
import { loadCatalog } from "../all.ts";
import { entries, expectFoundByName, expectToHold, expectViolated } from "./fixtures/applications.ts";

/** Theorems that hold, with what there is to see; the larger ones are among the slow tests. */
const holding = {
  KV_free_survives_crash: { states: 779, steps: 2_250, depth: 15 },
  KV_can_be_set: { states: 14, steps: 21, depth: 13 },
  both_can_enter: { states: 560, steps: 1_584, depth: 14 },
  lock_can_be_taken: { states: 156, steps: 342, depth: 8 },
  Speculator_can_show: { states: 190, steps: 344, depth: 10 },
  Speculator_appends_twice: { states: 15, steps: 14, depth: 5 },
  Speculator_can_show_all: { states: 9, steps: 8, depth: 5 },
  TM_agrees: { states: 91, steps: 126, depth: 13 },
  TM_can_commit: { states: 91, steps: 126, depth: 13 },
  TM_repaired_can_commit: { states: 80, steps: 120, depth: 13 },
  TM_repaired_settles: { states: 80, steps: 120, depth: 13 },
  TM_repaired_transaction: { states: 182, steps: 280, depth: 18 },
  TM_repaired_two_transactions: { states: 211, steps: 323, depth: 23 },
  TM_repaired_returns: { states: 500, steps: 816, depth: 13 },
};

/** What is to turn out violated, with the length of the shortest way there. */
const violated = {
  KV_preempted: 4,
  TM_settles: 11,
  TM_two_transactions: 18,
  "kv-lock-free-in-place": 8,
  "kv-lock-free-index-first:KV_free_no_dangling_index": 7,
  "kv-two-steps": 8,
  "lock-taken-over": 8,
  "speculator-shows-early": 3,
  "tapir-told-before-push": 5,
};

describe("an application that is loaded by name", () => {
  it.each(["mutex", "kv-remembers-client"])("equals its entry in the catalog: %s", expectFoundByName);

  it("comes with all other applications if the name is that of its program", async () => {
    expect(await loadCatalog("kv-lock")).toHaveLength((await loadCatalog()).length);
  });
});

describe("a bundled theorem", () => {
  it.each(Object.entries(holding))("%s holds, and nothing of it is vacuous", expectToHold);
});

describe("a bundled counterexample or mutant", () => {
  it.each(Object.entries(violated))("%s is violated", expectViolated);
});

describe("the list of applications", () => {
  it("has every name once", () => {
    const names = entries.map(({ model }) => model.name);
    expect(new Set(names).size).toBe(names.length);
  });

  it("names a theorem as the parent of every mutant", () => {
    for (const { mutant } of entries) {
      if (mutant !== undefined) expect(entries.map(({ model }) => model.name)).toContain(mutant.of);
    }
  });
});
