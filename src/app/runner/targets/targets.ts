/** Resolves the name of a target, which is an entry of the catalog or a file, to its models. */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { didYouMean } from "../../../base/suggestion.ts";
import type { CatalogEntry, LoadCatalog, PinnedRun } from "../../../modelling/model/catalog.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { displayPath } from "../../../modelling/model/stack.ts";
import { extensionOf, splitPathAndExport } from "../files/extension.ts";
import { readText, requireFile } from "../files/text-file.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";
import { type ExportedModel, loadExportedModels, recordSourceFiles } from "./model-file.ts";

export interface CheckTarget {
  /** Its name on the command line. */
  readonly name: string;
  readonly model: Model;
  readonly reference: ModelReference;
  /** Where the model's author wrote it. */
  readonly origin: ModelReference;
  /** The file it was found in, where a file was named. */
  readonly file?: string;
  /** Its name in that file. */
  readonly export?: string;
  /** Bounds and faults that come with the target, where it is one run of a suite or a mutant. */
  readonly pinned?: PinnedRun;
  /** The same model with an invariant, if the catalog has one. */
  readonly proof?: ModelReference | undefined;
}

type Opener = (path: string, loadCatalog: LoadCatalog, seconds?: number) => Promise<ExportedModel[]>;

const openModels: Opener = (path, _, seconds) => loadExportedModels(path, seconds);

/** How files are opened, by extension. */
const openers: { readonly [extension: string]: Opener } = {
  ".ts": openModels,
  ".mts": openModels,
  ".js": openModels,
  ".mjs": openModels,
  async ".ado"(path, loadCatalog) {
    const { formatErrors, protocolsOf, theoremsOf } = await import("../../../systems/language/load.ts");
    const source = readText(path);
    // This includes missing files: the user may still create them.
    const imported = new Set<string>();
    const texts = new Map<string, string>();
    const readImported = (file: string): string => {
      imported.add(file);
      const text = texts.get(file) ?? readText(file);
      texts.set(file, text);
      return text;
    };
    const over = protocolsOf(source, path, readImported);
    recordSourceFiles(path, [...imported]);
    const catalogs = await Promise.all(over.map((name) => loadCatalog(name)));
    const protocols = new Map(catalogs.flat().map(({ model, over: one }) => [model.name, one]));
    const known = [...protocols].flatMap(([name, one]) => (one?.kind === "implementation" ? [name] : []));
    const read = theoremsOf(path, source, (name) => protocols.get(name), known, readImported);
    if ("errors" in read) throw new ProgramError(formatErrors(read.errors));
    if (read.entries.length === 0)
      throw new UsageError(`${path}: it states no theorem, so there is nothing to check`);
    return read.entries.map(({ name, ...entry }) => ({ export: name, ...entry }));
  },
};

/** The runs of the pinned suite, in the order of the catalog. */
export async function loadPinnedTargets(loadCatalog: LoadCatalog): Promise<CheckTarget[]> {
  const catalog = await loadCatalog(undefined, "pinned");
  return catalog.flatMap((entry) =>
    (entry.pinned ?? []).map((pinned) => ({ ...catalogEntryToTarget(entry), pinned })),
  );
}

/** An entry of the catalog as a target. */
export function catalogEntryToTarget({ model, reference, proof }: CatalogEntry): CheckTarget {
  return { name: model.name, model, reference, origin: reference, proof };
}

/** The target with its invariant. A model file has its own. */
export async function withInvariant(target: CheckTarget): Promise<CheckTarget> {
  const { proof } = target;
  return proof === undefined
    ? target
    : { ...target, model: await loadModel(proof), reference: proof, origin: proof };
}

/** The protocols of the catalog that have an invariant. */
export async function loadProvableTargets(loadCatalog: LoadCatalog): Promise<CheckTarget[]> {
  const catalog = await loadCatalog(undefined, "pinned");
  return catalog
    .filter(({ proof, mutant }) => proof !== undefined && mutant === undefined)
    .map(catalogEntryToTarget);
}

/**
 * Resolves `name` to one model of the catalog, or to the models of a file. The file is relative to `folder`, and may
 * take `stepSeconds` to load.
 * @throws UsageError if nothing has that name, or the file cannot be read.
 */
export async function findTargets(
  name: string,
  loadCatalog: LoadCatalog,
  { folder = ".", stepSeconds }: { readonly folder?: string; readonly stepSeconds?: number } = {},
): Promise<CheckTarget[]> {
  const { path, wanted } = splitPathAndExport(name);
  const open = openers[extensionOf(path)];
  if (open !== undefined) {
    const file = folder === "." ? path : displayPath(resolve(folder, path));
    return openFile(file, wanted, (found) => open(found, loadCatalog, stepSeconds));
  }
  const catalog = await loadCatalog(name);
  const entry = catalog.find(({ model }) => model.name === name);
  if (entry !== undefined) {
    const { mutant } = entry;
    // By default, a mutant runs at the bounds at which it is caught.
    return [{ ...catalogEntryToTarget(entry), ...(mutant !== undefined && { pinned: mutant.at }) }];
  }
  throw new UsageError(unknownTargetText(name, catalog));
}

/** The file of models that a target names, if it names one. */
export function modelFileOf(name: string): string | undefined {
  const { path } = splitPathAndExport(name);
  return openers[extensionOf(path)] === undefined ? undefined : path;
}

async function openFile(
  path: string,
  wanted: string | undefined,
  open: (path: string) => Promise<ExportedModel[]>,
): Promise<CheckTarget[]> {
  requireFile(path);
  const found = await open(path);
  const chosen = found.filter((candidate) => wanted === undefined || candidate.export === wanted);
  if (chosen.length === 0) {
    const names = found.map((candidate) => candidate.export).join(", ");
    throw new UsageError(`${path}: no model is exported as ${wanted}; its models: ${names}`);
  }
  return chosen.map(({ export: name, model, reference, origin }) => ({
    name: found.length === 1 ? path : `${path}:${name}`,
    model,
    reference,
    origin,
    file: path,
    export: name,
  }));
}

function unknownTargetText(name: string, catalog: readonly CatalogEntry[]): string {
  if (name !== "" && existsSync(name)) {
    return `${name}: not a model file; those end in ${Object.keys(openers).join(", ")}`;
  }
  const file = Object.keys(openers)
    .map((extension) => name + extension)
    .find(existsSync);
  if (file !== undefined) return `unknown target ${JSON.stringify(name)}; did you mean the file ${file}?`;
  const suggestion = didYouMean(
    name,
    catalog.map(({ model }) => model.name),
  );
  return `unknown target ${JSON.stringify(name)}; ${suggestion ?? "`muchado list` shows the names, and a file can be given by its path"}`;
}
