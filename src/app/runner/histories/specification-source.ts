/** Resolves the name of a specification: a built-in one, an ADO of a program, or an export of a module. */

import { existsSync } from "node:fs";
import { didYouMean } from "../../../base/suggestion.ts";
import {
  builtInSpecifications,
  type Specification,
} from "../../../specifications/history/objects/specifications.ts";
import { extensionOf, splitPathAndExport } from "../files/extension.ts";
import { readText } from "../files/text-file.ts";
import { ProgramError, UsageError } from "../process/usage-error.ts";

/** Plain data from which any thread can load a specification. */
export type SpecificationSource =
  | { readonly kind: "built-in"; readonly name: string }
  | {
      readonly kind: "program";
      readonly file: string;
      readonly text: string;
      /** The texts of the files that it imports, by their paths. */
      readonly imported: ReadonlyMap<string, string>;
      readonly ado: string | undefined;
    }
  | { readonly kind: "module"; readonly module: string; readonly export: string };

/** @throws UsageError if nothing has that name, or the file cannot be read. */
export async function findSpecification(name: string | undefined): Promise<SpecificationSource> {
  if (name === undefined) {
    throw new UsageError(
      `say what the history is compared with, such as --spec register, or for transactions --consistency serializable; ${available()}`,
    );
  }
  if (builtInSpecifications.some((known) => known.name === name)) return { kind: "built-in", name };
  const { path, wanted } = splitPathAndExport(name);
  switch (extensionOf(path)) {
    case ".ado": {
      const text = readText(path);
      const { readImportedSources } = await import("../../../systems/language/recorded-specification.ts");
      const imported = readImportedSources(path, text, readText);
      return { kind: "program", file: path, text, imported, ado: wanted };
    }
    case ".ts":
    case ".mts":
    case ".js":
    case ".mjs":
      readText(path);
      return moduleSource(path, wanted);
    default:
      throw new UsageError(unknownSpecificationText(name));
  }
}

/** @throws UsageError if the program has errors, or its object is no specification. */
export async function loadSpecification(source: SpecificationSource): Promise<Specification> {
  switch (source.kind) {
    case "built-in":
      return builtInSpecifications.find(({ name }) => name === source.name)!;
    case "program": {
      const { NoSpecification, loadAdoSpecification } = await import(
        "../../../systems/language/recorded-specification.ts"
      );
      try {
        const { file, text, imported, ado } = source;
        return loadAdoSpecification(file, text, ado, (path) => imported.get(path) ?? readText(path));
      } catch (error) {
        if (error instanceof NoSpecification) throw new ProgramError(error.message);
        throw error;
      }
    }
    case "module": {
      const exported = (await import(source.module)) as { readonly [name: string]: unknown };
      return exported[source.export] as Specification;
    }
  }
}

async function moduleSource(path: string, wanted: string | undefined): Promise<SpecificationSource> {
  const { loadModuleExports } = await import("../targets/model-file.ts");
  const { module, exports } = await loadModuleExports(path);
  const names = exports.filter(([, value]) => isSpecificationLike(value)).map(([name]) => name);
  if (names.length === 0) {
    throw new UsageError(
      `${path}: no specification is exported; write \`export default { name, about, object, recording }\``,
    );
  }
  const chosen = wanted ?? names[0]!;
  if (!names.includes(chosen)) {
    throw new UsageError(
      `${path}: no specification is exported as ${chosen}; its specifications: ${names.join(", ")}`,
    );
  }
  return { kind: "module", module, export: chosen };
}

function isSpecificationLike(value: unknown): boolean {
  const { object, recording } = (value ?? {}) as Partial<Specification>;
  return (
    typeof object?.apply === "function" &&
    typeof object.key === "function" &&
    recording?.methods instanceof Map
  );
}

function unknownSpecificationText(name: string): string {
  if (name !== "" && existsSync(name))
    return `${name}: no specification; those are ADOs in .ado files, or exports of .ts or .js files`;
  const suggestion = didYouMean(
    name,
    builtInSpecifications.map((known) => known.name),
  );
  return `unknown specification ${JSON.stringify(name)}; ${suggestion === undefined ? available() : `${suggestion} ${available("There")}`}`;
}

function available(there = "there"): string {
  const builtIn = builtInSpecifications.map(({ name, about }) => `${name} (${about})`);
  return `${there} are ${builtIn.join(", ")}, with FILE.ado:Name any ADO of a program, and with FILE.ts:export an object in TypeScript`;
}
