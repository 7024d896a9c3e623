import { expect, test } from "vitest";
import { check, type Model, type PinnedRun } from "../../../src/index.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import bank, { mutants as bankMutants } from "../../clients/bank.ts";
import lockedStore, { mutants as lockedStoreMutants } from "../../clients/locked-store.ts";

/** `holds`, or the violated property. */
async function verdictOf(model: Model, { bounds = {}, faults = {} }: PinnedRun): Promise<string> {
  const result = await check(model, { bounds, faults });
  return result.holds ? "holds" : (result.counterexample?.name ?? String(result));
}

const FAULTS = isLong
  ? [
      { late: 1, crash: 1 },
      { lost: 1, late: 0, crash: 1 },
    ]
  : [{ late: 0, crash: 1 }];

test.for(
  [lockedStore, bank].flatMap((model) => FAULTS.map((faults) => [model.name, faults, model] as const)),
)("%s is linearizable with the faults %j", async ([, faults, model]) => {
  expect(await verdictOf(model, { faults })).toBe("holds");
});

/** The property that catches each mutant. */
const CATCHES: { readonly [name: string]: string } = {
  "locked-store/early-release": "linearizable",
  "locked-store/read-without-lock": "linearizable",
  "locked-store/write-without-lock": "linearizable",
  "locked-store/ignores-answer": "linearizable",
  "locked-store/early-unlock": "linearizable",
  "bank/ignores-no": "conserves-money",
  "bank/commit-on-fail": "conserves-money",
  "bank/decision-not-recorded": "conserves-money",
  "bank/early-forget": "conserves-money",
  "bank/reads-past-lock": "linearizable",
};

const mutants = [lockedStoreMutants, bankMutants].flatMap((all) => (isLong ? all : all.slice(0, 1)));

test.for(mutants)("the mutant $model.name is caught", async ({ model, at, survivesAt = [] }) => {
  expect(await verdictOf(model, at)).toBe(CATCHES[model.name]);
  for (const smaller of survivesAt) expect(await verdictOf(model, smaller)).toBe("holds");
});
