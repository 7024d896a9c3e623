/** Samples the behaviour of the built-in models, to tell when the revision of one must rise. */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { loadCatalog } from "../models/all.ts";
import type { CatalogEntry } from "../src/modelling/model/catalog.ts";
import { isCompanionProperty } from "../src/modelling/model/companions.ts";
import { type Instance, instantiate } from "../src/modelling/model/instance.ts";
import { enabledSteps, initialStates } from "../src/modelling/model/plain.ts";
import { makeFixedSeedRandom } from "../src/search/explore/steps/sample.ts";
import { theoremsOf } from "../src/systems/language/load.ts";

export const REVISIONS_FILE = new URL("../../models/revisions.json", import.meta.url);

export interface Revisions {
  [name: string]: { readonly revision: number; readonly sample: string | null };
}

export const readRevisions = (): Revisions => JSON.parse(readFileSync(REVISIONS_FILE, "utf8"));

/** Something that has a revision: a built-in model, or the way in which programs run over one. */
export interface Revised {
  readonly name: string;
  /** The model that it is made from. */
  readonly base: string;
  /** A digest of its behaviour; `null` if it needs a compiler. The compiled code has a digest of its own. */
  sample(): string | null;
}

/** All that has a revision. Programs have none: they are known by their text. */
export async function allRevised(): Promise<Revised[]> {
  const entries = (await loadCatalog()).filter(({ reference }) => reference.identity !== undefined);
  return entries.flatMap((entry) => {
    const { model, mutant, over, needsCompiler } = entry;
    const revised = (name: string, instance: () => Instance): Revised => ({
      name,
      base: mutant?.of ?? model.name,
      sample: () => (needsCompiler ? null : sampleOf(instance())),
    });
    return [
      revised(model.name, () => instantiate(model, mutant?.at.bounds, mutant?.at.faults)),
      ...(over?.kind === "implementation" ? [revised(`over ${model.name}`, () => programOver(entry))] : []),
    ];
  });
}

function programOver({ model, over }: CatalogEntry): Instance {
  const program = `
    ADO Register { shared value : int := 0; method set(n) { this.value := n; } }
    DApp Writer(register: Register) { proc write(n) { this.register.set(n)!; } }
    theorem sample: never Writer register.value == 2 over ${model.name} given clients = 1, each write(1);`;
  const read = theoremsOf("sample.ado", program, () => over);
  if ("errors" in read) throw new Error(`the sample program has errors: ${JSON.stringify(read.errors)}`);
  return instantiate(read.entries[0]!.model);
}

const WALKS = 4;
const WALK_STEPS = 25;

/** A digest of the layout of states, the names of properties, and all steps that are enabled along a few fixed random walks. */
function sampleOf(instance: Instance): string {
  const hash = createHash("sha256");
  const declared = instance.properties.filter(([, property]) => !isCompanionProperty(property));
  hash.update(JSON.stringify([instance.address, declared.map(([name, { kind }]) => [name, kind])]));
  const random = makeFixedSeedRandom();
  const first = initialStates(instance);
  for (let walk = 0; walk < WALKS; walk++) {
    let states = first;
    for (let step = 0; step < WALK_STEPS && states.length > 0; step++) {
      const enabled = [...enabledSteps(instance, states[random(states.length)]!)];
      for (const { label, after } of enabled)
        hash.update(JSON.stringify([label.action, label.choice, after]));
      states = enabled.map(({ after }) => after);
    }
  }
  return hash.digest("hex").slice(0, 16);
}
