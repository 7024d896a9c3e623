import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { explore, instantiate } from "../../src/index.ts";
import { theoremsOf } from "../../src/systems/language/load.ts";
import { loadCatalog } from "../all.ts";

const catalog = await loadCatalog(undefined, "pinned");

// `transactions.slow.test.ts` has more mistakes of the manager.
test.each([
  ["KV_correct", "a set stores no value", "data.insert(hash(k), v)!;", ""],
  ["KV_correct", "a set stores no size", "meta.insert(hash(k), len(v))!;", ""],
  [
    "TM_linearizable",
    "the manager ignores a NO",
    "if (firstVote == None) { abort; }",
    "if (firstVote == None) { firstVote := Some(0); }",
  ],
  [
    "TM_linearizable",
    "the manager never decides",
    /decision := log.decide\(tx, COMMIT\)[\s\S]*?abort; \}/,
    "",
  ],
  [
    "TM_repaired_commits_only_what_all_want",
    "the manager ignores a NO",
    "if (res != YES)",
    "if (res == FAIL)",
  ],
  ["TM_repaired_settles", "the manager never decides", /^ {4}decide\(tx\);/gm, ""],
])("%s is in the pinned suite, and is violated there if %s", (name, _, right, wrong) => {
  const { source, pinned = [] } = catalog.find(({ model }) => model.name === name)!;
  expect(pinned).toHaveLength(1);
  const read = theoremsOf(name, readFileSync(new URL(source!), "utf8").replace(right, wrong));
  if ("errors" in read) throw new Error(read.errors[0]!.message);
  const { model } = read.entries.find((entry) => entry.name === name)!;
  expect(explore(instantiate(model, pinned[0]!.bounds, pinned[0]!.faults)).ending).toBe("violation");
});
