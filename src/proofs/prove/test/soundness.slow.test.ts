/** The stage for all sizes must be sound by itself, so these tests leave out the stages that would find a defect sooner. */

import { expect, test } from "vitest";
import { catalog } from "../../../../models/catalog.ts";
import { withInvariant } from "../../../../models/proofs/with-invariant.ts";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import { isLong, randomSeeds } from "../../../test/fixtures/tiers.ts";
import { dischargeObligation } from "../solver/discharge.ts";
import type { SolverQueryRunner } from "../solver/queries.ts";
import { QUICK_STRATEGIES } from "../solver/strategies.ts";
import { ParameterizedModelTranslation } from "../stages/all-sizes.ts";
import { Unprovable } from "../values/execution.ts";
import { settingOf } from "./fixtures/checked.ts";
import { outcomeOf } from "./fixtures/fuzz.ts";
import { programWith, randomPrograms } from "./fixtures/random-program.ts";
import { withQueries } from "./fixtures/solver.ts";

const ONCE_FAILED = {
  "exits with an array whose items are chosen under a quantifier":
    "for (const e of quorum) { if (e > n) { xs = ys; break; } if (s.chosen.every((i) => i > e)) ys.push(e); }",
  "reads the size of a set that its last iteration has changed":
    "for (let i = 0; i < y; i++) s.chosen.add(s.chosen.size);",
  "compares only constants, and never ends":
    "for (let e = table.size; e <= seen.size; e++) if (!seen.has(e)) seen.add(e);",
};

test.for(Object.entries(ONCE_FAILED))("a loop that %s is not misread", ([, statements]) =>
  withQueries(async (queries) => {
    expect(await outcomeOf(programWith(statements), queries)).not.toBe("proved");
  }),
);

/** `MUCHADO_TEST_PROGRAMS=100-200` tries the programs with those seeds. */
function programSeeds(): number[] {
  const [first, end] = process.env.MUCHADO_TEST_PROGRAMS?.split("-").map(Number) ?? [];
  if (first === undefined) return randomSeeds(50);
  return Array.from({ length: (end ?? first + 1) - first }, (_, i) => first + i);
}

test("no random program is misread, and no false one is proved", { timeout: 0 }, () =>
  withQueries(async (queries) => {
    const seeds = programSeeds();
    const counts = { refused: 0, open: 0, proved: 0 };
    for (const program of randomPrograms(seeds)) {
      const repeat = `repeat with MUCHADO_TEST_PROGRAMS=${program.seed}\n${program.source}`;
      const outcome = await outcomeOf(program, queries).catch((cause) => {
        throw new Error(`${cause.message}\n${repeat}`, { cause });
      });
      expect(outcome === "proved" && program.isFalse, repeat).toBe(false);
      counts[outcome]++;
    }
    expect(counts.open + counts.proved).toBeGreaterThanOrEqual(Math.floor(seeds.length / 3));
    if (process.env.MUCHADO_TEST_PROGRAMS) console.log(counts);
  }),
);

async function isProved(instance: Instance, queries: SolverQueryRunner): Promise<boolean> {
  try {
    const all = new ParameterizedModelTranslation(instance.model, settingOf(instance, queries));
    await all.stateObligations();
    for (const obligation of all.open)
      if (!(await dischargeObligation(obligation, QUICK_STRATEGIES, queries)).isProved) return false;
    return true;
  } catch (error) {
    if (error instanceof Unprovable) return false;
    throw error;
  }
}

const killed = catalog.flatMap(({ mutant }) =>
  mutant !== undefined &&
  mutant.survives === undefined &&
  /(-paxos|^raft|^chain-replication)$/.test(mutant.of)
    ? [mutant]
    : [],
);

test.runIf(isLong).for(killed.map(({ model, at }) => [model.name, at] as const))(
  "the mutant %s is not proved",
  ([name, { bounds, faults }]) =>
    withQueries(async (queries) => {
      expect(await isProved(instantiate(withInvariant(name), bounds, faults), queries)).toBe(false);
    }),
);
