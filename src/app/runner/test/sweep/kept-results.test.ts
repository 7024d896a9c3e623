import { expect, test } from "vitest";
import { loadCatalog } from "../../../../../models/all.ts";
import { checkOptions } from "../../../cli/options/check-options.ts";
import { readCommandLine } from "../../../cli/options/command-line.ts";
import { folder } from "../../../cli/test/fixtures/command.ts";
import { planRuns } from "../../plan/plan.ts";
import { SweepResultCache } from "../../sweep/kept-results.ts";

test("a sweep saves and reloads the results of a novelty search and a full search separately", async () => {
  const [plan] = await planRuns(checkOptions(readCommandLine(["check", "paxos"]).typed), loadCatalog);
  const kept = folder();
  const entries = async () => {
    const results = await SweepResultCache.open(kept, plan!);
    return [(await results.entryFor(plan!))!, (await results.entryFor(plan!, true))!] as const;
  };
  const [full, novelty] = await entries();
  full.keep({ ending: "cut", states: 9, work: 2, isChecked: false });
  novelty.keep({ ending: "complete", states: 3, work: 1, isChecked: false, isReduced: true });
  expect((await entries()).map(({ result }) => result?.ending)).toEqual(["cut", "complete"]);
});
