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
  const source = new URL(`../../models/${file}.ts`, import.meta.url).href;
  return { kind, model, reference, source, pinned, ...(over && { over }) };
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
  return findings.map((model) => listedEntry("protocol", { file, list: "findings" }, model));
}

/** The entries of the mutants that `file` exports as `mutants`. */
export function mutantsOf(mutants: readonly Mutant[], file: string): CatalogEntry[] {
  return mutants.map((mutant) => ({
    ...listedEntry("mutant", { file, list: "mutants" }, mutant.model),
    mutant,
  }));
}

/** Where a list of models or mutants is exported. */
type Listing = { readonly file: string; readonly list: string };

function listedEntry(kind: CatalogEntry["kind"], listing: Listing, model: Model): CatalogEntry {
  const { name } = model;
  const reference = {
    module: import.meta.url,
    export: "listedModel",
    argument: { ...listing, name },
    identity: identityOf(name),
  };
  return { kind, model, reference };
}

/** A model from such a list, for worker threads. */
export async function listedModel({ file, list, name }: Listing & { readonly name: string }): Promise<Model> {
  const items: readonly (Model | Mutant)[] = (await import(moduleOf(file)))[list];
  return items.map((item) => ("model" in item ? item.model : item)).find((model) => model.name === name)!;
}
