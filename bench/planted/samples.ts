/** The models on which planted faults are tried, and their formulas. */

import { createHash } from "node:crypto";
import { withInvariant } from "../../models/proofs/with-invariant.ts";
import { type Instance, instantiate } from "../../src/modelling/model/instance.ts";
import type { Model } from "../../src/modelling/model/model.ts";
import { runWithinWorkBudget } from "../../src/proofs/prove/logic/work.ts";
import { digestOfFormulas } from "../../src/proofs/prove/stages/digest.ts";
import { settingOf } from "../../src/proofs/prove/test/fixtures/checked.ts";
import { randomPrograms } from "../../src/proofs/prove/test/fixtures/random-program.ts";

const BUNDLED = ["two-phase-commit", "paxos", "single-paxos"];
const PUBLISHED = ["abd", "bracha", "bully", "lamport-mutex", "sharded-store", "viewstamped", "zab"];
const PROGRAMS = 200;

/** Names of protocols, and seeds of random programs. */
export const SAMPLES = [...BUNDLED, ...PUBLISHED, ...Array.from({ length: PROGRAMS }, (_, i) => String(i))];

export async function instanceOf(sample: string): Promise<Instance> {
  return instantiate(await modelOf(sample));
}

async function modelOf(sample: string): Promise<Model> {
  if (BUNDLED.includes(sample)) return withInvariant(sample);
  if (PUBLISHED.includes(sample))
    return (await import(`../../src/proofs/prove/test/fixtures/published/${sample}.js`)).default;
  return [...randomPrograms([Number(sample)])][0]!.model;
}

/** Some random programs unroll loops for a minute. */
const MAX_STEPS = 300_000;

/** @returns `undefined` if the translation refuses the model, fails or takes long: no proof then gets to the check */
export function digestOf(instance: Instance): string | undefined {
  try {
    const text = runWithinWorkBudget(MAX_STEPS, () => digestOfFormulas(instance.model, settingOf(instance)));
    return text && createHash("sha256").update(text).digest("base64url");
  } catch {
    return undefined;
  }
}
