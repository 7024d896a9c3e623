/** Makes the entries of the catalog. Each has an identity, `name@revision`, by which checkpoints and certificates know it. */

import type { AdoImplementation, CatalogEntry, Model, Mutant, Over, PinnedRun } from "../src/index.ts";
import pinned from "./revisions.json" with { type: "json" };

/** `npm run revise` writes these. A revision rises when the states, steps or properties of a model change. */
const revisions: { readonly [name: string]: { readonly revision: number } } = pinned;

const identityOf = (name: string): string => `${name}@${revisions[name]?.revision ?? 1}`;

const moduleOf = (file: string): string => new URL(`./${file}.js`, import.meta.url).href;

/** The entry of a model that is the default export of `file`. */
export function entry(
  kind: CatalogEntry["kind"],
  model: Model,
  file: string,
  pinned: readonly PinnedRun[],
  over?: Over,
): CatalogEntry {
  const reference = { module: moduleOf(file), export: "default", identity: identityOf(model.name) };
  return { kind, model, reference, pinned, ...(over && { over }) };
}

/** Lets programs run over `protocol`, by the one implementation that `exported` has and `file` exports under that name. */
export function over(
  protocol: Model,
  file: string,
  exported: { readonly [name: string]: AdoImplementation },
): Over {
  const [name, implementation] = Object.entries(exported)[0]!;
  const reference = { module: moduleOf(file), export: name, identity: identityOf(`over ${protocol.name}`) };
  return { kind: "implementation", implementation, reference };
}

/** The entries of the models that `file` exports as `findings`. */
export function findingsOf(findings: readonly Model[], file: string): CatalogEntry[] {
  return findings.map((model) => {
    const { name } = model;
    const reference = {
      module: import.meta.url,
      export: "findingModel",
      argument: { file, name },
      identity: identityOf(name),
    };
    return { kind: "protocol", model, reference };
  });
}

/** The model of a finding, for worker threads. */
export async function findingModel({ file, name }: { file: string; name: string }): Promise<Model> {
  const { findings } = (await import(moduleOf(file))) as { findings: readonly Model[] };
  return findings.find((model) => model.name === name)!;
}

/** The entries of the mutants that `file` exports as `mutants`. */
export function mutantsOf(mutants: readonly Mutant[], file: string): CatalogEntry[] {
  return mutants.map((mutant) => {
    const { name } = mutant.model;
    const reference = {
      module: import.meta.url,
      export: "mutantModel",
      argument: { file, name },
      identity: identityOf(name),
    };
    return { kind: "mutant", model: mutant.model, reference, mutant };
  });
}

/** The model of a mutant, for worker threads. */
export async function mutantModel({ file, name }: { file: string; name: string }): Promise<Model> {
  const { mutants } = (await import(moduleOf(file))) as { mutants: readonly Mutant[] };
  return mutants.find(({ model }) => model.name === name)!.model;
}
