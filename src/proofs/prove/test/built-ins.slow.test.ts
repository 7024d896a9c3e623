import { expect, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { type Instance, instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { randomSeeds, sampleOf } from "../../../test/fixtures/tiers.ts";
import { BUILT_INS } from "../values/built-in.ts";
import { Unprovable } from "../values/execution.ts";
import { callsOf } from "./fixtures/built-in-calls.ts";
import { checked } from "./fixtures/checked.ts";
import { makersFrom } from "./fixtures/random-program.ts";

/** @returns whether some step was compared.  @throws Difference */
async function isCompared(make: () => Model): Promise<boolean> {
  let instance: Instance;
  try {
    instance = instantiate(make());
  } catch {
    // The real function has refused its arguments, so there is no model.
    return false;
  }
  try {
    return (await checked(instance, { share: 0.05, sizes: 3 })).summary.steps > 0;
  } catch (error) {
    if (error instanceof Unprovable) return false;
    throw new Error(`${(error as Error).message}\n${make}`, { cause: error });
  }
}

const calls = BUILT_INS.map((one, i) => [`${one.name} of ${one.owner}`, one, i] as const);

test.for(sampleOf(calls, 24))("%s is read exactly, or refused", async ([, builtIn, i]) => {
  let compared = 0;
  const tryCalls = async (seeds: readonly number[]): Promise<void> => {
    const sources = seeds.flatMap((seed) => callsOf(builtIn, new Random(seed * calls.length + i)));
    for (const make of makersFrom(sources)) compared += Number(await isCompared(make));
  };
  // The methods of arrays have the most ways to go wrong.
  const weight = builtIn.parameters.includes("callback") && builtIn.owner !== "system" ? 4 : 1;
  await tryCalls(randomSeeds(weight));
  if (builtIn.name === "interned") return expect(compared).toBe(0);
  for (let seed = 0; seed < 60 && compared === 0; seed++) await tryCalls([seed]);
  expect(compared).toBeGreaterThan(0);
});
