/** A certificate is worth little if a broken protocol would get it too, so each mutant must fail in a run of `muchado ci`. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { check, instantiate, type Mutant } from "../../../src/index.ts";
import { packageFolder } from "../../../src/modelling/model/stack.ts";
import { sampleOfEach } from "../../../src/test/fixtures/tiers.ts";
import type { Config, ConfiguredRun } from "../../../src/verdicts/gate/config.ts";
import { catalog } from "../../catalog.ts";

const PROTOCOLS = ["single-paxos", "multi-paxos", "cas-paxos", "vertical-paxos", "chain-replication", "raft"];

const config: Config = JSON.parse(readFileSync(join(packageFolder, "muchado.config.json"), "utf8"));
const mutants = catalog
  .flatMap(({ mutant }) => mutant ?? [])
  .filter(({ of, survives }) => PROTOCOLS.includes(of) && survives === undefined);

test("each protocol has mutants", () => {
  expect(new Set(mutants.map(({ of }) => of))).toEqual(new Set(PROTOCOLS));
});

test.each(sampleOfEach(mutants, ({ of }) => of, 2).map((mutant) => [mutant.model.name, mutant] as const))(
  "%s is violated in a certified run of its protocol",
  async (_, mutant) => {
    expect(await catchingRun(mutant), "no run of muchado.config.json catches it").toBeDefined();
  },
);

/** A configured run of the mutant's protocol that the mutant violates. The runs that are likely to catch it come first. */
async function catchingRun(mutant: Mutant): Promise<ConfiguredRun | undefined> {
  const runs = (config.runs ?? [])
    .filter(({ target, expected }) => target === mutant.of && expected !== "violated")
    .toSorted((a, b) => shortfall(a, mutant) - shortfall(b, mutant));
  for (const run of runs) {
    const { bounds = {}, faults = {}, reduce = "none", properties } = run;
    const result = await check(mutant.model, { bounds, faults, reduce, ...(properties && { properties }) });
    expect(result.failure).toBeNull();
    if (result.verdict === "violated") return run;
  }
  return undefined;
}

/** How many bounds and faults of a run are below those at which the mutant is known to fail. */
function shortfall(run: ConfiguredRun, { model, at }: Mutant): number {
  const { bounds, budgets } = instantiate(model, run.bounds, run.faults);
  const given = { ...bounds, ...budgets };
  return Object.entries({ ...at.bounds, ...at.faults }).filter(([name, least]) => given[name]! < least)
    .length;
}
